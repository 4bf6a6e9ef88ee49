package io.annealdb.storage.cache;

import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import io.annealdb.storage.merge.Feed;
import io.annealdb.storage.merge.LaneColumns;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.merge.SparseRun;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** Rows of one series and of any shapes, which a merge reads right out of their cache. */
final class SparseCacheRun extends SparseRun {
    /** A reader of the first or last values leaves out whole runs. */
    private static final int ROWS_MAX = 256;

    private final Source source;
    private final long[] places;

    /** What the runs of one series share. */
    private record Source(RowChunks chunks, Shape.Column[] lanes, LaneColumns known) {
        Feed feed(int shapeNumber) {
            return known.of(lanes, chunks.shape(shapeNumber));
        }

        /** Marks the lanes that a row feeds; false if there is none. */
        boolean mark(long place, BitSet fed) {
            if (!chunks.isSparse(place)) {
                return mark(feed(chunks.shapeNumber(place)), fed);
            }
            long[] chunk = chunks.chunkOf(place);
            int row = RowChunks.offset(place);
            boolean any = false;
            for (int field = SparseRow.fields(chunk, row) - 1; field >= 0; field--) {
                any |= mark(feed(SparseRow.shapeNumber(chunk, row, field)), fed);
            }
            return any;
        }

        private static boolean mark(Feed feed, BitSet fed) {
            for (int place = 0; place < feed.size(); place++) {
                fed.set(feed.lane(place));
            }
            return !feed.isEmpty();
        }

        void read(long place, ValueSink to) {
            long[] chunk = chunks.chunkOf(place);
            int row = RowChunks.offset(place);
            if (!chunks.isSparse(place)) {
                RowLayout layout = chunks.layout(place);
                Feed feed = feed(layout.shapeNumber());
                for (int i = 0; i < feed.size(); i++) {
                    give(feed.lane(i), layout.value(chunk, row, feed.column(i)), to);
                }
                return;
            }
            int values = SparseRow.values(chunk, row);
            for (int field = SparseRow.fields(chunk, row) - 1; field >= 0; field--) {
                Feed feed = feed(SparseRow.shapeNumber(chunk, row, field));
                for (int i = 0; i < feed.size(); i++) {
                    give(feed.lane(i), chunk[values + field], to);
                }
            }
        }

        private void give(int lane, long bits, ValueSink to) {
            boolean isText = lanes[lane].type() == FieldType.STRING;
            to.take(lane, bits, isText ? chunks.texts()[(int) bits] : null);
        }
    }

    private SparseCacheRun(Source source, BitSet fed, long[] places) {
        super(
                Feed.ofLanes(source.lanes.length, fed),
                source.chunks.time(places[0]),
                source.chunks.time(places[places.length - 1]));
        this.source = source;
        this.places = places;
    }

    /**
     * Adds runs of those rows that feed one of the lanes.
     *
     * @param places in order of time, then stamp
     */
    static void addRuns(
            RowChunks chunks,
            long[] places,
            Shape.Column[] lanes,
            LaneColumns known,
            List<Run> to) {
        Source source = new Source(chunks, lanes, known);
        long[] picked = new long[Math.min(ROWS_MAX, places.length)];
        BitSet fed = new BitSet();
        int count = 0;
        for (int row = 0; row < places.length; row++) {
            if (source.mark(places[row], fed)) {
                picked[count++] = places[row];
            }
            if (count == picked.length || count > 0 && row == places.length - 1) {
                to.add(new SparseCacheRun(source, fed, Arrays.copyOf(picked, count)));
                fed.clear();
                count = 0;
            }
        }
    }

    @Override
    public int rows() {
        return places.length;
    }

    @Override
    protected void load(boolean whole) {
        size = places.length;
        keys = new long[size];
        source.chunks.times(places, keys);
    }

    @Override
    protected void loadStamps(int from, int to) {
        stamps = source.chunks.stampNumbers(places);
        stampTable = source.chunks.stamps();
    }

    @Override
    protected void read(int row, ValueSink to) {
        source.read(places[row], to);
    }
}
