package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.codec.ZstdFrames;
import io.annealdb.storage.disk.Directory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The pieces of a file's statistics, each of which is read by itself: a query of a few series must
 * not unpack those of a million. Immutable.
 *
 * <pre>
 *   a zstd frame for each piece │ a frame that zstd skips, with their table
 * </pre>
 *
 * So the section can also be unpacked as a whole. One without the table is one piece.
 */
final class StatisticsPieces {
    /** A piece ends with the block that makes it so long, unpacked. */
    private static final int PIECE_BYTES = 1 << 17;

    private static final int SKIPPED_FRAME = 0x184D2A50;
    private static final int MAGIC = 0x50534E41; // "ANSP"

    /** After the table: its length, its checksum, the magic. */
    private static final int END_BYTES = 3 * Integer.BYTES;

    /** Of each piece, ascending. */
    private final int[] firstBlock;

    private final Sections.Place[] places;

    private StatisticsPieces(int[] firstBlock, Sections.Place[] places) {
        this.firstBlock = firstBlock;
        this.places = places;
    }

    /** Reads the table at the end of a section. Damage there is found with the whole section. */
    static StatisticsPieces read(Directory.ReadFile file, Sections.Place section)
            throws IOException {
        byte[] table = table(file, section);
        if (table.length == 0) {
            return new StatisticsPieces(new int[1], new Sections.Place[] {section});
        }
        ByteReader in = new ByteReader(table, 0, table.length);
        int[] firstBlock = new int[in.readCount(in.remaining(), "pieces of statistics")];
        Sections.Place[] places = new Sections.Place[firstBlock.length];
        long offset = section.offset();
        for (int piece = 0; piece < places.length; piece++) {
            firstBlock[piece] = in.readCount(Integer.MAX_VALUE, "blocks before a piece");
            int stored = in.readCount(section.storedBytes(), "stored bytes of a piece");
            int raw = in.readCount(section.rawBytes(), "bytes of a piece");
            places[piece] = new Sections.Place(offset, stored, raw, in.readInt());
            offset += stored;
        }
        if (places.length == 0 || firstBlock[0] != 0) {
            throw new MalformedException("no piece of statistics begins with the first block");
        }
        return new StatisticsPieces(firstBlock, places);
    }

    /** Empty if the section has none. */
    private static byte[] table(Directory.ReadFile file, Sections.Place section)
            throws IOException {
        if (section.rawBytes() <= PIECE_BYTES || section.storedBytes() == section.rawBytes()) {
            return new byte[0];
        }
        long endAt = section.offset() + section.storedBytes() - END_BYTES;
        ByteReader end = new ByteReader(Sections.bytesAt(file, endAt, END_BYTES), 0, END_BYTES);
        int length = end.readInt();
        int crc = end.readInt();
        if (end.readInt() != MAGIC || length < 0 || length > section.storedBytes() - END_BYTES) {
            return new byte[0];
        }
        byte[] table = Sections.bytesAt(file, endAt - length, length);
        return Sections.crc(table) == crc ? table : new byte[0];
    }

    int count() {
        return places.length;
    }

    int pieceOf(int block) {
        int found = Arrays.binarySearch(firstBlock, block);
        return found >= 0 ? found : ~found - 1;
    }

    int firstBlock(int piece) {
        return firstBlock[piece];
    }

    Sections.Place place(int piece) {
        return places[piece];
    }

    /** Makes the section, block by block. For one thread. */
    static final class Builder {
        private final ByteWriter plain = new ByteWriter(1 << 12);
        private final List<byte[]> frames = new ArrayList<>();
        private final ByteWriter entries = new ByteWriter(0);
        private int blocks;
        private int blocksPacked;
        private long rawBytes;
        private long storedBytes;

        /** Takes the statistics of the next block. */
        ByteWriter nextBlock() {
            if (plain.size() >= PIECE_BYTES) {
                pack();
            }
            blocks++;
            return plain;
        }

        /** So far, unpacked. */
        long rawBytes() {
            return rawBytes + plain.size();
        }

        private void pack() {
            byte[] frame = ZstdFrames.compress(plain.toBytes(), Sections.LEVEL);
            if (frame.length == plain.size()) {
                frame = Sections.withEmptyFrame(frame);
            }
            frames.add(frame);
            entries.writeUnsigned(blocksPacked);
            entries.writeUnsigned(frame.length);
            entries.writeUnsigned(plain.size());
            entries.writeInt(Sections.crc(frame));
            blocksPacked = blocks;
            rawBytes += plain.size();
            storedBytes += frame.length;
            plain.clear();
        }

        Sections.Packed end() throws IOException {
            if (frames.isEmpty()) {
                return Sections.pack(plain.toBytes());
            }
            pack();
            Sections.checkLength(rawBytes);
            byte[] last = tableFrame(0);
            if (storedBytes + last.length == rawBytes) { // it would count as not packed
                last = tableFrame(1);
            }
            ByteBuffer all = ByteBuffer.allocate((int) storedBytes + last.length);
            frames.forEach(all::put);
            frames.clear();
            return new Sections.Packed(all.put(last).array(), (int) rawBytes);
        }

        private byte[] tableFrame(int padding) {
            ByteWriter table = new ByteWriter(entries.size() + Integer.BYTES);
            table.writeUnsigned(frames.size());
            table.writeBytes(entries.array(), 0, entries.size());
            ByteWriter frame = new ByteWriter(table.size() + 2 * END_BYTES);
            frame.writeInt(SKIPPED_FRAME);
            frame.writeInt(padding + table.size() + END_BYTES);
            frame.writeBytes(new byte[padding], 0, padding);
            frame.writeBytes(table.array(), 0, table.size());
            frame.writeInt(table.size());
            frame.writeInt(Sections.crc(table.toBytes()));
            frame.writeInt(MAGIC);
            return frame.toBytes();
        }
    }
}
