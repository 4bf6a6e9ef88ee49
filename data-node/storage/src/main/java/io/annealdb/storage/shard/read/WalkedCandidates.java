package io.annealdb.storage.shard.read;

import io.annealdb.points.MeasurementRange;
import io.annealdb.points.SeriesKey;
import io.annealdb.storage.index.OrderedSeries;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.index.SeriesListing;
import io.annealdb.storage.series.KeyRange;
import io.annealdb.storage.series.KeyWalk;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import org.roaringbitmap.RoaringBitmap;

/**
 * Series with keys in the files of the index: each part of a scan finds their order while it reads,
 * so that all threads share that work, and each key is read once.
 */
final class WalkedCandidates implements KeyedCandidates {
    /** The keys of fewer series are looked up one by one. */
    private static final int WALKED_MIN = 64;

    private final SeriesIndex index;
    private final SeriesListing listing;
    private final RoaringBitmap numbers;
    private final OrderedSeries series;
    private final KeyRange range;
    private final int size;

    /**
     * @param numbers not to be changed from here on
     * @param series the same in order
     */
    WalkedCandidates(
            SeriesIndex index, SeriesListing listing, RoaringBitmap numbers, OrderedSeries series) {
        this(index, listing, numbers, series, KeyRange.ALL, numbers.getCardinality());
    }

    private WalkedCandidates(
            SeriesIndex index,
            SeriesListing listing,
            RoaringBitmap numbers,
            OrderedSeries series,
            KeyRange range,
            int size) {
        this.index = index;
        this.listing = listing;
        this.numbers = numbers;
        this.series = series;
        this.range = range;
        this.size = size;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public SeriesKey begin() {
        byte[] from = range.from();
        return from == null ? null : SeriesKey.ofCanonical(from, 0, from.length);
    }

    @Override
    public RoaringBitmap numbers() {
        return numbers;
    }

    @Override
    public SeriesKey key(int id) {
        return listing.key(id);
    }

    @Override
    public Set<String> measurements() {
        if (size >= SnapshotSeries.LISTED_MIN) {
            return index.catalog().measurements(numbers, MeasurementRange.ALL);
        }
        Set<String> names = new HashSet<>();
        forEach(each -> names.add(each.key().measurement()));
        return names;
    }

    @Override
    public Candidates among(int[] ids) {
        RoaringBitmap some = RoaringBitmap.bitmapOfUnordered(ids.clone());
        return ids.length < WALKED_MIN
                ? new ListedCandidates(ids, listing::key, some)
                : new WalkedCandidates(index, listing, some, listing.inOrder(some));
    }

    @Override
    public KeyedCandidates after(SeriesKey key) {
        return within(KeyRange.after(key.bytes()), size);
    }

    private KeyedCandidates within(KeyRange keys, int count) {
        return new WalkedCandidates(index, listing, numbers, series, keys, count);
    }

    @Override
    public List<Candidates> parts(int partsMax) {
        List<KeyRange> ranges = series.parts(partsMax);
        List<Candidates> parts = new ArrayList<>();
        for (KeyRange each : ranges) {
            each.notBefore(range.from())
                    .ifPresent(left -> parts.add(within(left, size / ranges.size())));
        }
        return parts;
    }

    @Override
    public Iterator<Candidate> iterator() {
        KeyWalk walk = series.walk(range);
        return new Iterator<>() {
            private boolean more = walk.next();

            @Override
            public boolean hasNext() {
                return more;
            }

            @Override
            public Candidate next() {
                if (!more) {
                    throw new NoSuchElementException("no more series");
                }
                Candidate next = new Candidate(walk.series(), walk.number());
                more = walk.next();
                return next;
            }
        };
    }
}
