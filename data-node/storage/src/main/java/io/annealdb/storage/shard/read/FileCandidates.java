package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.SeriesFinder;
import io.annealdb.storage.index.TagGroups;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.IntFunction;
import org.roaringbitmap.RoaringBitmap;

/**
 * Series of one block file in its order, which is that of their keys. Their keys are not read: each
 * comes under that of its group.
 */
final class FileCandidates implements SortedCandidates {
    private static final int BATCH_SERIES = 128;

    /**
     * What all parts share.
     *
     * @param places of the series in the file
     * @param keys the real ones, by the numbers of series
     */
    private record Source(
            BlockFile file,
            RoaringBitmap numbers,
            BitSet places,
            TagGroups groups,
            IntFunction<SeriesKey> keys) {}

    private final Source source;
    private final int from;
    private final int to;
    private final int size;

    /**
     * @param numbers of series that the file has, at least one; not to be changed from here on
     * @param keys the real key of any series of the shard
     */
    static FileCandidates of(
            BlockFile file, RoaringBitmap numbers, TagGroups groups, IntFunction<SeriesKey> keys) {
        BitSet places = places(file, numbers);
        return new FileCandidates(
                new Source(file, numbers, places, groups, keys),
                places.nextSetBit(0),
                places.length(),
                numbers.getCardinality());
    }

    /** Looks up the series that are wanted, or the others if these are fewer. */
    private static BitSet places(BlockFile file, RoaringBitmap numbers) {
        if (2L * numbers.getCardinality() < file.seriesCount()) {
            return file.places(numbers);
        }
        BitSet places = file.places(RoaringBitmap.andNot(file.ids(), numbers));
        places.flip(0, file.seriesCount());
        return places;
    }

    private FileCandidates(Source source, int from, int to, int size) {
        this.source = source;
        this.from = from;
        this.to = to;
        this.size = size;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public SeriesKey begin() {
        return from == source.places.nextSetBit(0) ? null : key(source.file.idAt(from));
    }

    @Override
    public RoaringBitmap numbers() {
        return source.numbers;
    }

    @Override
    public SeriesKey key(int id) {
        return source.keys.apply(id);
    }

    @Override
    public List<Candidates> parts(int partsMax) {
        int count = Math.min(partsMax, size);
        List<Candidates> parts = new ArrayList<>(count);
        int begin = from;
        for (int part = 0; part < count; part++) {
            int series = (int) ((part + 1L) * size / count - (long) part * size / count);
            int end = after(begin, series);
            parts.add(new FileCandidates(source, begin, end, series));
            begin = source.places.nextSetBit(end);
        }
        return parts;
    }

    /** The place after the last of so many series, of which the first stands at a place. */
    private int after(int place, int series) {
        int begin = place;
        int left = series;
        for (int end = source.places.nextClearBit(begin);
                end - begin < left;
                end = source.places.nextClearBit(begin)) {
            left -= end - begin;
            begin = source.places.nextSetBit(end);
        }
        return begin + left;
    }

    @Override
    public Iterator<Candidate> iterator() {
        return new Walk();
    }

    /** Takes some series at a time: their groups lie all over a table, and are fetched together. */
    private final class Walk implements Iterator<Candidate> {
        private final SeriesFinder finder = source.file.finder();
        private final int[] ids = new int[BATCH_SERIES];
        private final int[] groups = new int[BATCH_SERIES];
        private int place = from;
        private int count;
        private int next;

        @Override
        public boolean hasNext() {
            if (next == count) {
                fill();
            }
            return next < count;
        }

        private void fill() {
            next = 0;
            for (count = 0; count < ids.length && place >= 0 && place < to; count++) {
                ids[count] = finder.idAt(place);
                place = source.places.nextSetBit(place + 1);
            }
            for (int at = 0; at < count; at++) {
                groups[at] = source.groups.groupOf(ids[at]);
            }
        }

        @Override
        public Candidate next() {
            if (!hasNext()) {
                throw new NoSuchElementException("no more series");
            }
            SeriesKey key = source.groups.newKey(groups[next]);
            return new Candidate(key, ids[next++]);
        }
    }
}
