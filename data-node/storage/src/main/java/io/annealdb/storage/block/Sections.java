package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.codec.ZstdFrames;
import io.annealdb.storage.disk.Directory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** The parts of a footer: each compressed if that helps, each with a checksum of its own. */
final class Sections {
    static final int SERIES = 0;
    static final int INDEX = 1;
    static final int MEASUREMENTS = 2;
    static final int STATISTICS = 3;
    static final int STAMPS = 4;
    static final int DIGEST = 5;
    static final int COUNT = 6;
    static final int ENTRY_BYTES = 20;

    static final int LEVEL = 3;
    static final int RAW_BYTES_MAX = 1 << 30;

    /**
     * A section as it is stored.
     *
     * @param rawBytes its length before it was packed
     */
    record Packed(byte[] stored, int rawBytes) {
        boolean isPlain() {
            return stored.length == rawBytes;
        }

        /** All of it at once; {@link SectionReader} is for those that grow with the series. */
        byte[] raw() {
            return isPlain() ? stored : ZstdFrames.decompress(stored, 0, stored.length, rawBytes);
        }
    }

    /** Where a section lies: plain if both lengths are equal. */
    record Place(long offset, int storedBytes, int rawBytes, int crc) {
        void write(ByteWriter out) {
            out.writeLong(offset);
            out.writeInt(storedBytes);
            out.writeInt(rawBytes);
            out.writeInt(crc);
        }

        static Place read(ByteReader in) {
            return new Place(in.readLong(), in.readInt(), in.readInt(), in.readInt());
        }

        Packed read(Directory.ReadFile file, long fileBytes) throws IOException {
            if (storedBytes < 0
                    || rawBytes < 0
                    || rawBytes > RAW_BYTES_MAX
                    || offset < 0
                    || offset + storedBytes > fileBytes) {
                throw new MalformedException("a section of the footer lies outside of the file");
            }
            byte[] stored = bytesAt(file, offset, storedBytes);
            if (Sections.crc(stored) != crc) {
                throw new MalformedException("a section of the footer fails its checksum");
            }
            return new Packed(stored, rawBytes);
        }
    }

    private Sections() {}

    static byte[] bytesAt(Directory.ReadFile file, long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        file.read(offset, ByteBuffer.wrap(bytes));
        return bytes;
    }

    static Packed pack(byte[] raw) {
        byte[] packed = ZstdFrames.compress(raw, LEVEL);
        return new Packed(packed.length < raw.length ? packed : raw, raw.length);
    }

    /** Of equal lengths a reader takes the bytes as they are: an empty frame makes them longer. */
    static byte[] withEmptyFrame(byte[] stored) {
        byte[] empty = ZstdFrames.compress(new byte[0], LEVEL);
        byte[] longer = Arrays.copyOf(stored, stored.length + empty.length);
        System.arraycopy(empty, 0, longer, stored.length, empty.length);
        return longer;
    }

    static void checkLength(long rawBytes) throws IOException {
        if (rawBytes > RAW_BYTES_MAX) {
            throw new IOException(
                    "so large a file could not be read: its footer has a part of "
                            + rawBytes
                            + " bytes");
        }
    }

    static int crc(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
