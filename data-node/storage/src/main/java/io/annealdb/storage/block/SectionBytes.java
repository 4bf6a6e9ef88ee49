package io.annealdb.storage.block;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import com.google.common.primitives.Bytes;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.ZstdFrames;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A long section of a footer while it is written. What a million series need would fill a heap, so
 * many bytes are packed as they come: into a zstd frame behind that of the section's head. For one
 * thread.
 */
final class SectionBytes implements Closeable {
    /** More are packed. */
    private static final int PLAIN_BYTES_MAX = 1 << 17;

    private final ByteWriter plain = new ByteWriter(1 << 12);
    private final ByteArrayOutputStream packed = new ByteArrayOutputStream(0);
    private final List<byte[]> parts = new ArrayList<>(); // of what is stored
    private ZstdOutputStreamNoFinalizer frame; // null while there are few
    private long packedBytes; // before they were

    /** Takes the next bytes. */
    ByteWriter out() {
        return plain;
    }

    /** To be called now and then, between two entries. */
    void written() throws IOException {
        if (plain.size() >= PLAIN_BYTES_MAX) {
            pack();
        }
    }

    private void pack() throws IOException {
        if (frame == null) {
            frame = new ZstdOutputStreamNoFinalizer(packed, Sections.LEVEL);
        }
        frame.write(plain.array(), 0, plain.size());
        packedBytes += plain.size();
        plain.clear();
        takePacked();
    }

    private void takePacked() {
        parts.add(packed.toByteArray());
        packed.reset();
    }

    /**
     * Ends the section.
     *
     * @param head what comes before all that was written
     */
    Sections.Packed end(ByteWriter head) throws IOException {
        if (frame == null) {
            head.writeBytes(plain.array(), 0, plain.size());
            return Sections.pack(head.toBytes());
        }
        pack();
        frame.close();
        long rawBytes = head.size() + packedBytes;
        Sections.checkLength(rawBytes);
        takePacked();
        parts.add(0, ZstdFrames.compress(head.toBytes(), Sections.LEVEL));
        byte[] stored = Bytes.concat(parts.toArray(byte[][]::new));
        parts.clear();
        return stored.length == rawBytes
                ? new Sections.Packed(Sections.withEmptyFrame(stored), (int) rawBytes)
                : new Sections.Packed(stored, (int) rawBytes);
    }

    @Override
    public void close() throws IOException {
        if (frame != null) {
            frame.close();
        }
    }
}
