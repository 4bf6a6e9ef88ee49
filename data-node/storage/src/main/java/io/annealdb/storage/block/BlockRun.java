package io.annealdb.storage.block;

import io.annealdb.points.SeriesSummary;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.merge.Feed;
import io.annealdb.storage.merge.Run;

/** One block of a file, of which the columns asked for are decoded. */
final class BlockRun extends Run {
    private final BlockFile file;
    private final int block;
    private final BlockReader reader;
    private BlockDecoder decoder;

    BlockRun(BlockReader reader, int block, Feed feed) {
        super(feed, reader.index().minTime(block), reader.index().maxTime(block));
        this.reader = reader;
        this.file = reader.file();
        this.block = block;
    }

    @Override
    public int rows() {
        return reader.index().rows(block);
    }

    @Override
    public SeriesSummary.Column[] summary() {
        return reader.statistics(block, feed.columns());
    }

    @Override
    protected boolean hasFewTexts() {
        return true; // a ShapeBuffer ends its block after 1 MiB of them
    }

    @Override
    protected Object source() {
        return file;
    }

    @Override
    protected boolean mayHaveStampBelow(Stamp stamp) {
        return file.summary().minStamp().compareTo(stamp) < 0;
    }

    @Override
    protected boolean hasOnlyStampsBelow(Stamp stamp) {
        return file.summary().maxStamp().compareTo(stamp) < 0;
    }

    @Override
    protected void load(boolean whole) {
        decoder = reader.decoder(block);
        size = reader.index().rows(block);
        try {
            keys = whole ? reader.arrays().take(size) : reader.arrays().takeAtLeast(size);
            decoder.times(keys);
        } catch (MalformedException e) {
            throw file.damagedBlock(block, e);
        }
    }

    @Override
    protected void loadColumn(int place, int rows) {
        int column = feed.column(place);
        long[] values = reader.arrays().take(rows);
        try {
            texts[place] = decoder.column(column, reader.index().shape(block).type(column), values);
        } catch (MalformedException e) {
            throw file.damagedBlock(block, e);
        }
        bits[place] = values;
    }

    @Override
    protected long[] part(long[] column, int from, int to) {
        long[] part = reader.arrays().take(to - from);
        System.arraycopy(column, from, part, 0, part.length);
        return part;
    }

    @Override
    protected void loadStamps(int from, int to) {
        try {
            stamps = decoder.stamps();
            stampTable = reader.stampsOf(stamps, from, to);
        } catch (MalformedException e) {
            throw file.damagedBlock(block, e);
        }
    }
}
