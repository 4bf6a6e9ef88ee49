package io.annealdb.storage.series;

import io.annealdb.storage.disk.Directory;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** Reads the parts of a file, each against its checksum. For any thread. */
final class FileSource {
    /** A part of the file that is read as a whole. */
    record Place(long offset, int length, int checksum) {}

    private final String path;
    private final Directory.ReadFile file;
    private final Runnable whenDamaged;

    /**
     * @param whenDamaged notified of each part that is not what was written
     */
    FileSource(String path, Directory.ReadFile file, Runnable whenDamaged) {
        this.path = path;
        this.file = file;
        this.whenDamaged = whenDamaged;
    }

    byte[] read(long offset, int length) {
        byte[] bytes = new byte[length];
        try {
            file.read(offset, ByteBuffer.wrap(bytes));
        } catch (EOFException e) {
            throw damaged(offset);
        } catch (IOException e) {
            throw new UncheckedIOException(path + " cannot be read", e);
        }
        return bytes;
    }

    byte[] read(Place place) {
        byte[] bytes = read(place.offset, place.length);
        if (Checksum.of(bytes, 0, bytes.length) != place.checksum) {
            throw damaged(place.offset);
        }
        return bytes;
    }

    /** A part that begins with its own checksum. */
    byte[] readChunk(long offset, int length) {
        byte[] bytes = read(offset, length);
        checkChunk(bytes, 0, length, offset);
        return bytes;
    }

    /**
     * Checks such a part in bytes {@code [from, to)}.
     *
     * @param offset of that part in the file
     */
    void checkChunk(byte[] bytes, int from, int to, long offset) {
        if (Checksum.get(bytes, from) != Checksum.of(bytes, from + Integer.BYTES, to)) {
            throw damaged(offset);
        }
    }

    DamagedSeriesException damaged(long offset) {
        whenDamaged.run();
        return new DamagedSeriesException(path, "is damaged at byte " + offset);
    }

    void close() throws IOException {
        file.close();
    }
}
