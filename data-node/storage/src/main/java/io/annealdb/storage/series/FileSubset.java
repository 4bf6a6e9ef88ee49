package io.annealdb.storage.series;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * Some series of a file, and the chunks that have their keys. A file may have the series of years:
 * a walk reads only these chunks, so that its cost goes with the series that are asked for. For any
 * thread.
 */
public final class FileSubset implements SortedSeries {
    /** With fewer of these series in a chunk, most of its keys are skipped. */
    private static final int DENSE_MIN = 16;

    /** The chunks of fewer series may be among those that the table keeps. */
    private static final int READ_AHEAD_MIN = 256;

    private final SortedTable keys;
    private final RoaringBitmap series;
    private final BitSet chunks;
    private final boolean whole;
    private final boolean sparse;
    private final NumberFilter filter;

    /**
     * @param series at least one
     * @param chunks those with their keys, and perhaps others
     * @param whole whether these are all series of the file
     */
    FileSubset(SortedTable keys, RoaringBitmap series, BitSet chunks, boolean whole) {
        this.keys = keys;
        this.series = series;
        this.chunks = chunks;
        this.whole = whole;
        this.sparse = !whole && size() < (long) DENSE_MIN * chunks.cardinality();
        this.filter = new NumberFilter(series, sparse);
    }

    @Override
    public int size() {
        return series.getCardinality();
    }

    public boolean has(int number) {
        return filter.has(number);
    }

    /** How many chunks a walk reads. */
    public int chunkCount() {
        return chunks.cardinality();
    }

    @Override
    public List<byte[]> cuts(int countMax) {
        int count = chunks.cardinality();
        int parts = Math.min(count, countMax + 1);
        List<byte[]> cuts = new ArrayList<>();
        int chunk = chunks.nextSetBit(0);
        for (int passed = 0; cuts.size() + 1 < parts; passed++) {
            if (passed == (long) count * (cuts.size() + 1) / parts) {
                cuts.add(keys.separator(chunk));
            }
            chunk = chunks.nextSetBit(chunk + 1);
        }
        return cuts;
    }

    @Override
    public KeyWalk walk(KeyRange range) {
        return new Walk(range);
    }

    private final class Walk implements KeyWalk {
        private final KeyRange range;
        private final TableCursor cursor = keys.cursorOver(chunks);

        /** The chunk in which the range ends. */
        private final int lastChunk;

        private boolean begun;

        Walk(KeyRange range) {
            this.range = range;
            this.lastChunk =
                    range.to() == null
                            ? Integer.MAX_VALUE
                            : keys.chunkOf(range.to(), range.to().length, 0);
            cursor.endWith(lastChunk);
            if (sparse && size() >= READ_AHEAD_MIN) {
                cursor.readAhead();
            }
        }

        @Override
        public boolean next() {
            boolean more = begun || range.from() == null ? step() : seek();
            begun = true;
            return more && isInRange();
        }

        private boolean seek() {
            return cursor.seek(range.from(), range.from().length)
                    && (has(cursor.number()) || step());
        }

        private boolean step() {
            if (sparse) {
                return cursor.nextOf(filter);
            }
            while (cursor.next()) {
                if (whole || has(cursor.number())) {
                    return true;
                }
            }
            return false;
        }

        private boolean isInRange() {
            return cursor.chunk() < lastChunk
                    || cursor.compareTo(range.to(), range.to().length) < 0;
        }

        @Override
        public byte[] key() {
            return cursor.key();
        }

        @Override
        public int length() {
            return cursor.length();
        }

        @Override
        public int number() {
            return cursor.number();
        }
    }
}
