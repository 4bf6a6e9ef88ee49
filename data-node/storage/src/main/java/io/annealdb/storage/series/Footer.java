package io.annealdb.storage.series;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.storage.TooNewException;
import io.annealdb.storage.disk.Directory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * What stands at the end of a series file, and leads to all else.
 *
 * <pre>
 *   6 × { offset 8 │ length 4 │ crc32c 4 } │ crc32c 4 (of these) │ "ANSF" │ version 1
 * </pre>
 */
final class Footer {
    /** Where the chunks of the keys lie. */
    static final int KEYS = 0;

    /** Where those of the names lie. */
    static final int NAMES = 1;

    /** The numbers of the series, as a bitmap. */
    static final int NUMBERS = 2;

    /** Of each number, ascending, the chunk with its key. */
    static final int PLACES = 3;

    static final int FILTER = 4;

    /** The tags that some series have. */
    static final int TAGS = 5;

    static final int SECTIONS = 6;

    private static final byte[] MAGIC = "ANSF".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;

    /** The magic and the version, at both ends. */
    static final int HEAD_BYTES = MAGIC.length + 1;

    private static final int PLACES_BYTES = SECTIONS * 16;
    private static final int BYTES = PLACES_BYTES + Integer.BYTES + HEAD_BYTES;

    private final FileSource.Place[] places = new FileSource.Place[SECTIONS];

    static void writeHead(Output out) throws IOException {
        out.write(MAGIC, 0, MAGIC.length);
        out.write(new byte[] {VERSION}, 0, 1);
    }

    /** Writes a section, and notes where it lies. */
    void write(int section, byte[] content, Output out) throws IOException {
        places[section] =
                new FileSource.Place(
                        out.position(), content.length, Checksum.of(content, 0, content.length));
        out.write(content, 0, content.length);
    }

    void end(Output out) throws IOException {
        ByteWriter bytes = new ByteWriter(BYTES);
        for (FileSource.Place place : places) {
            bytes.writeLong(place.offset());
            bytes.writeInt(place.length());
            bytes.writeInt(place.checksum());
        }
        bytes.writeInt(Checksum.of(bytes.array(), 0, bytes.size()));
        out.write(bytes.array(), 0, bytes.size());
        writeHead(out);
    }

    /**
     * @throws DamagedSeriesException if the file does not end as one that was written whole
     * @throws TooNewException if a later version wrote it
     */
    static Footer read(String path, Directory.ReadFile file) throws IOException {
        byte[] bytes = new byte[BYTES];
        if (file.size() < BYTES) {
            throw new DamagedSeriesException(path, "is cut short");
        }
        file.read(file.size() - BYTES, ByteBuffer.wrap(bytes));
        int magicAt = BYTES - 1 - MAGIC.length;
        if (!Arrays.equals(bytes, magicAt, BYTES - 1, MAGIC, 0, MAGIC.length)) {
            throw new DamagedSeriesException(path, "does not end as a series file does");
        }
        if (bytes[BYTES - 1] > VERSION) {
            // No checksum covers a later version: it is believed if both ends name it.
            ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
            file.read(0, head);
            if (head.get(HEAD_BYTES - 1) != bytes[BYTES - 1]) {
                throw new DamagedSeriesException(path, "begins and ends with different versions");
            }
            throw new TooNewException(path, bytes[BYTES - 1], VERSION);
        }
        if (Checksum.get(bytes, PLACES_BYTES) != Checksum.of(bytes, 0, PLACES_BYTES)) {
            throw new DamagedSeriesException(path, "fails the checksum of its end");
        }
        Footer footer = new Footer();
        ByteReader in = new ByteReader(bytes, 0, PLACES_BYTES);
        for (int section = 0; section < SECTIONS; section++) {
            footer.places[section] =
                    new FileSource.Place(in.readLong(), in.readInt(), in.readInt());
        }
        return footer;
    }

    FileSource.Place place(int section) {
        return places[section];
    }
}
