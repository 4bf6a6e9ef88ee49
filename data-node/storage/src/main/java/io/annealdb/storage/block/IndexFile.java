package io.annealdb.storage.block;

import io.annealdb.points.Shape;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.log.RecordScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * Where the blocks of very many series lie, by the numbers that these have on this node: written
 * beside a block file, so that a start need not look up each of its keys. It says nothing that the
 * block file does not, and nobody syncs it: one that is gone, cut short or of another file is made
 * anew.
 *
 * <pre>
 *   record 1: which block file, what numbers mean, how many │ records 2: numbers, lists in parts
 * </pre>
 */
final class IndexFile {
    static final String SUFFIX = ".index";

    static final LogFormat FORMAT = new LogFormat("ANBI", 1);

    private static final int HEAD = 1;
    private static final int NUMBERS = 2;
    private static final int PARTS = 3;

    private IndexFile() {}

    /** Beside a block file. */
    static String path(String blockFile) {
        return SideFiles.path(blockFile, SUFFIX);
    }

    /**
     * What tells a block file from all others.
     *
     * @param crc of the places of its sections, which have the checksum of each
     */
    record Identity(long bytes, int crc) {
        void write(ByteWriter out) {
            out.writeLong(bytes);
            out.writeInt(crc);
        }

        static Identity read(ByteReader in) {
            return new Identity(in.readLong(), in.readInt());
        }
    }

    /**
     * @param meaning what numbers mean
     * @param statistics where those of each block begin
     */
    static void write(
            Directory directory,
            String path,
            Identity of,
            long meaning,
            BlockIndex index,
            PackedList statistics)
            throws IOException {
        SideFiles.write(
                directory,
                path,
                FORMAT,
                out -> {
                    ByteWriter head = new ByteWriter(64);
                    of.write(head);
                    head.writeLong(meaning);
                    head.writeUnsigned(index.seriesCount());
                    head.writeUnsigned(index.blockCount());
                    out.append(RecordFile.record(HEAD, head.toBytes()));
                    ByteBuffer numbers = ByteBuffer.allocate(index.numbers.serializedSizeInBytes());
                    index.numbers.serialize(numbers);
                    out.append(RecordFile.record(NUMBERS, numbers.array()));
                    for (PackedList list : index.lists(statistics)) {
                        list.write(record -> out.append(RecordFile.record(PARTS, record)));
                    }
                });
    }

    /**
     * @throws IOException if there is none, or a later version wrote it
     * @throws MalformedException if it is not whole, or of another block file, or its numbers mean
     *     other series by now
     */
    static BlockIndex read(
            Directory directory,
            String path,
            Identity of,
            SeriesNumbering numbering,
            Shape[] shapes)
            throws IOException {
        Reader reader = new Reader(of, numbering);
        RecordScan scan = RecordScan.scanUpToDamage(directory, path, FORMAT, reader::take);
        if (scan.damaged() || scan.torn() || !reader.isWhole()) {
            throw new MalformedException("it is not whole");
        }
        return new BlockIndex(shapes, reader.numbers, reader.lists);
    }

    private static final class Reader {
        private static final int LISTS = 11;
        private static final int LISTS_OF_BLOCKS = 7;

        private final Identity of;
        private final SeriesNumbering numbering;
        private final List<PackedList> lists = new ArrayList<>();
        private long meaning;
        private RoaringBitmap numbers;
        private int list;
        private int part;

        Reader(Identity of, SeriesNumbering numbering) {
            this.of = of;
            this.numbering = numbering;
        }

        void take(int kind, byte[] payload, long position) throws IOException {
            ByteReader in = new ByteReader(payload, 0, payload.length);
            switch (kind) {
                case HEAD -> head(in);
                case NUMBERS -> numbers(ByteBuffer.wrap(payload));
                case PARTS -> parts(in);
                default -> throw new MalformedException("a record of kind " + kind);
            }
        }

        private void head(ByteReader in) {
            if (!Identity.read(in).equals(of)) {
                throw new MalformedException("it is of another block file");
            }
            meaning = in.readLong();
            int series = in.readCount(Integer.MAX_VALUE - 1, "series");
            int blocks = in.readCount(Integer.MAX_VALUE - 1, "blocks");
            lists.add(PackedList.ofParts(series + 1));
            while (lists.size() < LISTS) {
                lists.add(PackedList.ofParts(lists.size() <= LISTS_OF_BLOCKS ? blocks : series));
            }
        }

        private void numbers(ByteBuffer in) throws IOException {
            RoaringBitmap read = new RoaringBitmap();
            read.deserialize(in);
            if (!numbering.holds(meaning, read)) {
                throw new MalformedException("its numbers mean other series by now");
            }
            numbers = read;
        }

        private void parts(ByteReader in) {
            while (in.remaining() > 0) {
                while (list < lists.size() && part == lists.get(list).parts()) {
                    list++;
                    part = 0;
                }
                if (list == lists.size()) {
                    throw new MalformedException("it is too long");
                }
                lists.get(list).readPart(part++, in);
            }
        }

        boolean isWhole() {
            return numbers != null && list == lists.size() - 1 && part == lists.get(list).parts();
        }
    }
}
