package io.annealdb.repair.message;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.SubcellSet;
import java.util.ArrayList;
import java.util.List;

/** Questions as bytes; docs/format/repair-messages.md has the layout. */
public final class QuestionCodec {
    private static final int COMPARE = 1;
    private static final int DELETE_IDS = 2;
    private static final int DELETES = 3;
    private static final int CELLS = 4;
    private static final int SERIES = 5;
    private static final int LEAVES = 6;
    private static final int SERIES_SYMBOLS = 7;
    private static final int SUBCELL_SYMBOLS = 8;
    private static final int NARROW = 9;
    private static final int CELL_SLICES = 10;
    private static final int CELL_REST = 11;
    private static final int IN_SLICES = 12;
    private static final int STAMPS = 13;
    private static final int STAMPS_OF_WINDOWS = 14;

    /** Flags of COMPARE. */
    private static final int CONTENT_ONLY = 1;

    private static final int SETTLED = 2;
    private static final int SETTLED_HASH = 4;

    private static final int CELL_COUNT = GridGeometry.WINDOWS * GridGeometry.BUCKETS;

    private QuestionCodec() {}

    public static byte[] encode(Question question) {
        switch (question) {
            case Question.Compare compare -> {
                ByteWriter out = MessageHead.begin(COMPARE, 64);
                boolean settled = !compare.settled().equals(SettledCells.NONE);
                boolean hashed = compare.settledHash() != 0;
                out.writeByte(
                        (compare.contentOnly() ? CONTENT_ONLY : 0)
                                | (settled ? SETTLED : 0)
                                | (hashed ? SETTLED_HASH : 0)
                                | Capability.bits(
                                        compare.capabilities(), each -> each.questionBit));
                out.writeUnsigned(compare.salt());
                CellDigest content = compare.root().content();
                out.writeLong(content.low());
                out.writeLong(content.high());
                out.writeLong(content.version());
                out.writeUnsigned(content.values());
                out.writeLong(compare.root().deletes());
                if (settled) {
                    compare.settled().write(out);
                }
                if (hashed) {
                    out.writeLong(compare.settledHash());
                }
                return out.toBytes();
            }
            case Question.DeleteIds ids -> {
                ByteWriter out = MessageHead.begin(DELETE_IDS, 16);
                out.writeLong(ids.after());
                return out.toBytes();
            }
            case Question.Deletes deletes -> {
                ByteWriter out = MessageHead.begin(DELETES, 1024);
                out.writeUnsigned(deletes.wanted().size());
                deletes.wanted().forEach(out::writeLong);
                out.writeUnsigned(deletes.bodies().size());
                deletes.bodies().forEach(out::writeBlock);
                return out.toBytes();
            }
            case Question.Cells cells -> {
                ByteWriter out = MessageHead.begin(CELLS, 32);
                out.writeUnsigned(cells.salt());
                out.writeLong(cells.windows());
                out.writeLong(cells.buckets());
                return out.toBytes();
            }
            case Question.Series series -> {
                ByteWriter out = MessageHead.begin(SERIES, 16 + series.cells().size() * 2);
                out.writeUnsigned(series.salt());
                write(out, series.cells());
                return out.toBytes();
            }
            case Question.SeriesSymbols symbols -> {
                ByteWriter out = MessageHead.begin(SERIES_SYMBOLS, 16 + symbols.cells().size() * 2);
                out.writeUnsigned(symbols.salt());
                out.writeUnsigned(symbols.from());
                out.writeUnsigned(symbols.count());
                write(out, symbols.cells());
                return out.toBytes();
            }
            case Question.SubcellSymbols symbols -> {
                ByteWriter out = MessageHead.begin(SUBCELL_SYMBOLS, 64);
                out.writeUnsigned(symbols.salt());
                out.writeUnsigned(symbols.from());
                out.writeUnsigned(symbols.count());
                out.writeByte(symbols.bits());
                symbols.cells().write(out);
                return out.toBytes();
            }
            case Question.Narrow narrow -> {
                ByteWriter out = MessageHead.begin(NARROW, 1024);
                narrow.subcells().write(out);
                return out.toBytes();
            }
            case Question.CellSlices slices -> {
                ByteWriter out = MessageHead.begin(CELL_SLICES, 16);
                out.writeUnsigned(slices.salt());
                out.writeUnsigned(slices.cell().index());
                return out.toBytes();
            }
            case Question.CellRest rest -> {
                ByteWriter out = MessageHead.begin(CELL_REST, 16);
                out.writeUnsigned(rest.salt());
                out.writeUnsigned(rest.cell().index());
                out.writeLong(rest.slices().bits());
                return out.toBytes();
            }
            case Question.InSlices sliced -> {
                byte[] inner = encode(sliced.question());
                ByteWriter out = MessageHead.begin(IN_SLICES, 16 + inner.length);
                out.writeLong(sliced.slices().bits());
                out.writeBlock(inner);
                return out.toBytes();
            }
            case Question.Stamps stamps -> {
                ByteWriter out =
                        MessageHead.begin(
                                stamps.scope().hasOneWindow() ? STAMPS : STAMPS_OF_WINDOWS, 32);
                StampsCodec.write(out, stamps);
                return out.toBytes();
            }
            case Question.Leaves leaves -> {
                ByteWriter out = MessageHead.begin(LEAVES, 16 + leaves.leaves().size() * 12);
                out.writeUnsigned(leaves.salt());
                LeafQuestionCodec.write(out, leaves.leaves());
                return out.toBytes();
            }
        }
    }

    /**
     * @throws MalformedException if the bytes are no question
     */
    public static Question decode(byte[] bytes) {
        ByteReader in = MessageHead.open(bytes);
        int kind = in.readByte();
        Question question =
                switch (kind) {
                    case COMPARE -> compare(in);
                    case DELETE_IDS -> new Question.DeleteIds(in.readLong());
                    case DELETES -> new Question.Deletes(longs(in), blocks(in));
                    case CELLS -> new Question.Cells(salt(in), in.readLong(), in.readLong());
                    case SERIES -> new Question.Series(salt(in), cells(in));
                    case LEAVES -> new Question.Leaves(salt(in), LeafQuestionCodec.read(in));
                    case SERIES_SYMBOLS ->
                            new Question.SeriesSymbols(
                                    salt(in),
                                    in.readCount(Question.SeriesSymbols.COUNT_MAX, "symbols"),
                                    in.readCount(Question.SeriesSymbols.COUNT_MAX, "symbols"),
                                    cells(in));
                    case SUBCELL_SYMBOLS ->
                            new Question.SubcellSymbols(
                                    salt(in),
                                    in.readCount(Question.SeriesSymbols.COUNT_MAX, "symbols"),
                                    in.readCount(Question.SeriesSymbols.COUNT_MAX, "symbols"),
                                    in.readByte(),
                                    CellSet.read(in));
                    case NARROW -> new Question.Narrow(SubcellSet.read(in));
                    case CELL_SLICES -> new Question.CellSlices(salt(in), cell(in.readUnsigned()));
                    case CELL_REST ->
                            new Question.CellRest(
                                    salt(in), cell(in.readUnsigned()), new SliceSet(in.readLong()));
                    case IN_SLICES -> inSlices(in);
                    case STAMPS -> StampsCodec.readOfWindow(in);
                    case STAMPS_OF_WINDOWS -> StampsCodec.readOfWindows(in);
                    default -> throw new MalformedException("no question of kind " + kind);
                };
        in.end();
        return question;
    }

    private static Question.InSlices inSlices(ByteReader in) {
        SliceSet slices = new SliceSet(in.readLong());
        byte[] inner = in.readBlock();
        int kind = MessageHead.open(inner).readByte();
        if (kind != SERIES && kind != SERIES_SYMBOLS && kind != LEAVES) {
            throw new MalformedException("no question of kind " + kind + " about slices");
        }
        return new Question.InSlices(slices, decode(inner));
    }

    private static Question.Compare compare(ByteReader in) {
        int flags = in.readByte();
        int salt = salt(in);
        CellDigest content =
                new CellDigest(in.readLong(), in.readLong(), in.readLong(), in.readUnsigned());
        ShardRoot root = new ShardRoot(content, in.readLong());
        return new Question.Compare(
                salt,
                root,
                (flags & CONTENT_ONLY) != 0,
                (flags & SETTLED) != 0 ? SettledCells.read(in) : SettledCells.NONE,
                (flags & SETTLED_HASH) != 0 ? in.readLong() : 0,
                Capability.of(flags, each -> each.questionBit));
    }

    private static int salt(ByteReader in) {
        return in.readCount(Integer.MAX_VALUE, "as a salt");
    }

    static List<Long> longs(ByteReader in) {
        int size = in.readCount(in.remaining() / Long.BYTES, "ids");
        List<Long> ids = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            ids.add(in.readLong());
        }
        return ids;
    }

    static List<byte[]> blocks(ByteReader in) {
        int size = in.readCount(in.remaining(), "bodies");
        List<byte[]> blocks = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            blocks.add(in.readBlock());
        }
        return blocks;
    }

    private static List<Cell> cells(ByteReader in) {
        int size = in.readCount(Math.min(CELL_COUNT, in.remaining()), "cells");
        List<Cell> cells = new ArrayList<>(size);
        long last = 0;
        for (int i = 0; i < size; i++) {
            cells.add(cell(last += in.readZigzag()));
        }
        return cells;
    }

    private static void write(ByteWriter out, List<Cell> cells) {
        out.writeUnsigned(cells.size());
        int last = 0;
        for (Cell cell : cells) {
            out.writeZigzag(cell.index() - last);
            last = cell.index();
        }
    }

    static Cell cell(long index) {
        if (index < 0 || index >= CELL_COUNT) {
            throw new MalformedException("no cell " + index);
        }
        return Cell.ofIndex((int) index);
    }
}
