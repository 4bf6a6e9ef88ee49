package io.annealdb.storage.block;

import com.github.luben.zstd.ZstdInputStream;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.MalformedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads a section of a footer from its start, unpacking a window at a time: that of a million
 * series is too long to be in a heap as a whole. Whatever the bytes hold, a read gives a value or a
 * {@link MalformedException}. For one thread.
 */
final class SectionReader implements AutoCloseable {
    /** Of a number, at most. */
    static final int NUMBER_BYTES = 10;

    private static final int WINDOW_BYTES = 1 << 16;

    private final int rawBytes;

    /** Null once all is unpacked. One that is never closed is left to its finalizer. */
    private InputStream packed;

    private byte[] window;
    private ByteReader in;

    /** Offset of the window in the section. */
    private int windowAt;

    SectionReader(Sections.Packed section) {
        rawBytes = section.rawBytes();
        if (section.isPlain() || rawBytes <= WINDOW_BYTES) {
            window = section.raw();
            in = new ByteReader(window, 0, window.length);
            return;
        }
        window = new byte[WINDOW_BYTES];
        in = new ByteReader(window, 0, 0);
        try {
            packed = new ZstdInputStream(new ByteArrayInputStream(section.stored()));
        } catch (IOException e) {
            throw notZstd(e);
        }
    }

    /** Offset of the next byte in the section. */
    int position() {
        return windowAt + in.position();
    }

    int remaining() {
        return rawBytes - position();
    }

    /**
     * What to read the next bytes with, until this is called again.
     *
     * @param bytes how many it has at least, unless the section ends before
     */
    ByteReader next(int bytes) {
        if (in.remaining() < bytes && packed != null) {
            try {
                advance(Math.min(bytes, remaining()));
            } catch (IOException e) {
                throw notZstd(e);
            }
        }
        return in;
    }

    private void advance(int bytes) throws IOException {
        int kept = in.remaining();
        if (bytes > window.length) {
            window = Arrays.copyOf(window, bytes);
        }
        System.arraycopy(window, in.position(), window, 0, kept);
        windowAt += in.position();
        int end = Math.min(window.length, rawBytes - windowAt);
        boolean isLast = windowAt + end == rawBytes;
        if (packed.readNBytes(window, kept, end - kept) < end - kept
                || isLast && packed.read() >= 0) {
            throw new MalformedException("zstd gave other than " + rawBytes + " bytes");
        }
        in = new ByteReader(window, 0, end);
        if (isLast) {
            close();
        }
    }

    /** Reads a number of things, of which each takes a byte at least. */
    int readCount(String what) {
        return next(NUMBER_BYTES).readCount(remaining(), what);
    }

    byte[] readBytes(int length) {
        byte[] bytes = new byte[length];
        for (int at = 0; at < length; at += WINDOW_BYTES) {
            int part = Math.min(WINDOW_BYTES, length - at);
            next(part).readBytes(bytes, at, part);
        }
        return bytes;
    }

    String readText() {
        return new String(readBytes(readCount("bytes of text")), StandardCharsets.UTF_8);
    }

    /** Unpacks a section, to see that this can be done; its length. */
    static int check(Sections.Packed section) {
        try (SectionReader all = new SectionReader(section)) {
            while (all.remaining() > 0) {
                ByteReader part = all.next(WINDOW_BYTES);
                part.skip(part.remaining());
            }
            return all.position();
        }
    }

    /** Checks that nothing is left. */
    void end() {
        if (remaining() > 0) {
            throw new MalformedException(remaining() + " bytes too many");
        }
    }

    private static MalformedException notZstd(IOException cause) {
        return new MalformedException("bytes are not zstd: " + cause.getMessage());
    }

    @Override
    public void close() {
        try (InputStream open = packed) {
            packed = null;
        } catch (IOException e) {
            throw notZstd(e);
        }
    }
}
