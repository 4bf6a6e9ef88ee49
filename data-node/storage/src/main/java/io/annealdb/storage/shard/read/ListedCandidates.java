package io.annealdb.storage.shard.read;

import com.google.common.primitives.Ints;
import io.annealdb.points.SeriesKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.IntFunction;
import org.roaringbitmap.RoaringBitmap;

/** Series whose keys are in memory. */
final class ListedCandidates implements KeyedCandidates {
    private final int[] ids;
    private final int from;
    private final int to;
    private final IntFunction<SeriesKey> keys;
    private final RoaringBitmap numbers;

    /**
     * @param ids in the order of the keys
     * @param keys by the numbers of the series
     * @param numbers the same as the ids, not to be changed from here on
     */
    ListedCandidates(int[] ids, IntFunction<SeriesKey> keys, RoaringBitmap numbers) {
        this(ids, 0, ids.length, keys, numbers);
    }

    /** In any order; some may come several times. */
    static ListedCandidates of(List<Candidate> series) {
        Map<Integer, SeriesKey> keys = new HashMap<>();
        series.forEach(each -> keys.put(each.id(), each.key()));
        return of(keys, keys::get);
    }

    /**
     * @param keys by the numbers of the series
     * @param others the keys of all other series of the shard
     */
    static ListedCandidates of(Map<Integer, SeriesKey> keys, IntFunction<SeriesKey> others) {
        List<Integer> sorted = new ArrayList<>(keys.keySet());
        sorted.sort(Comparator.comparing(keys::get));
        int[] ids = Ints.toArray(sorted);
        return new ListedCandidates(
                ids,
                id -> {
                    SeriesKey key = keys.get(id);
                    return key != null ? key : others.apply(id);
                },
                RoaringBitmap.bitmapOf(ids));
    }

    private ListedCandidates(
            int[] ids, int from, int to, IntFunction<SeriesKey> keys, RoaringBitmap numbers) {
        this.ids = ids;
        this.from = from;
        this.to = to;
        this.keys = keys;
        this.numbers = numbers;
    }

    @Override
    public int size() {
        return to - from;
    }

    @Override
    public SeriesKey begin() {
        return from == 0 ? null : keys.apply(ids[from]);
    }

    @Override
    public RoaringBitmap numbers() {
        return numbers;
    }

    @Override
    public SeriesKey key(int id) {
        return keys.apply(id);
    }

    @Override
    public Set<String> measurements() {
        Set<String> names = new HashSet<>();
        for (int next = from; next < to; next = afterMeasurement(next)) {
            names.add(keys.apply(ids[next]).measurement());
        }
        return names;
    }

    /**
     * A place up to which all series have the measurement of the one at a place; they are sorted.
     */
    private int afterMeasurement(int place) {
        SeriesKey first = keys.apply(ids[place]);
        int last = to - 1;
        while (last > place && !first.startsAs(keys.apply(ids[last]))) {
            last = (place + last) / 2;
        }
        return last + 1;
    }

    @Override
    public Candidates among(int[] some) {
        return new ListedCandidates(some, keys, RoaringBitmap.bitmapOf(some));
    }

    @Override
    public KeyedCandidates after(SeriesKey key) {
        int low = from;
        int high = to;
        while (low < high) {
            int middle = low + high >>> 1;
            if (keys.apply(ids[middle]).compareTo(key) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return new ListedCandidates(ids, low, to, keys, numbers);
    }

    @Override
    public List<Candidates> parts(int partsMax) {
        int count = Math.min(partsMax, size());
        List<Candidates> parts = new ArrayList<>(count);
        for (int part = 0; part < count; part++) {
            int begin = from + (int) ((long) size() * part / count);
            int end = from + (int) ((long) size() * (part + 1) / count);
            parts.add(new ListedCandidates(ids, begin, end, keys, numbers));
        }
        return parts;
    }

    @Override
    public Iterator<Candidate> iterator() {
        return new Iterator<>() {
            private int next = from;

            @Override
            public boolean hasNext() {
                return next < to;
            }

            @Override
            public Candidate next() {
                if (next == to) {
                    throw new NoSuchElementException("no more series");
                }
                int id = ids[next++];
                return new Candidate(keys.apply(id), id);
            }
        };
    }
}
