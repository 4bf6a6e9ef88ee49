package io.annealdb.repair.hop;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SeriesCount;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import io.annealdb.repair.compare.ReplicaSnapshot;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A snapshot that gives slices and counts by reading all rows of a cell. */
abstract class ListedSnapshot implements ReplicaSnapshot {
    private final GridGeometry grid;
    private final ItemHash hash;

    ListedSnapshot(GridGeometry grid) {
        this.grid = grid;
        this.hash = new ItemHash(grid.key());
    }

    /** The series of a cell, with their sums in all of it. */
    abstract Map<SeriesKey, CellDigest> series(int window, int bucket);

    abstract Rows rows(SeriesKey series, long first, long last, int rowsMax, long textBytesMax);

    @Override
    public SeriesSums seriesSums(int window, int bucket, SliceSet slices) {
        return sums(window, bucket, slices);
    }

    private SeriesSums sums(int window, int bucket, SliceSet slices) {
        Map<SeriesKey, CellDigest> sums = series(window, bucket);
        if (!slices.isAll()) {
            sums.replaceAll((key, whole) ->
                    slices.spans(grid, window).stream()
                            .map(span -> leaf(key, span.first(), span.last()).digest())
                            .reduce(CellDigest.EMPTY, CellDigest::plus));
            sums.values().removeIf(CellDigest.EMPTY::equals);
        }
        return ListedSums.of(hash, sums);
    }

    @Override
    public List<CellDigest> sliceSums(int window, int bucket) {
        return IntStream.range(0, SliceSet.SLICES)
                .mapToObj(slice -> sums(window, bucket, SliceSet.NONE.with(slice)).total())
                .toList();
    }

    @Override
    public Optional<StampSums> stampSums(StampSums.Scope scope, Predicate<Stamp> marks) {
        Map<Stamp, StampSums.Sum> sums = new TreeMap<>();
        List<StampSums.Bucket> buckets = new ArrayList<>();
        long valuesMax = 0;
        for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
            SetMultimap<Integer, SeriesKey> marked = HashMultimap.create();
            Multiset<SeriesKey> values = HashMultiset.create();
            long total = 0;
            for (Leaf leaf : scope.contains(bucket) ? leaves(scope, bucket) : List.<Leaf>of()) {
                for (int value = 0; value < leaf.valueCount(); value++) {
                    Stamp stamp = leaf.stamp(value);
                    long version = leaf.digestOfValues(new int[] {value}).version();
                    long time = leaf.rows().time(leaf.row(value));
                    sums.merge(
                            stamp,
                            new StampSums.Sum(stamp, version, time, time),
                            ListedSnapshot::plus);
                    total += version;
                    values.add(leaf.series());
                    if (marks.test(stamp)) {
                        marked.put(grid.window(time), leaf.series());
                    }
                }
            }
            valuesMax =
                    marked.values().stream().mapToLong(values::count).reduce(valuesMax, Math::max);
            buckets.add(
                    new StampSums.Bucket(
                            total,
                            values.size(),
                            values.elementSet().size(),
                            window -> List.copyOf(marked.get(window))));
        }
        return sums.size() > scope.stampsMax()
                ? Optional.empty()
                : Optional.of(new StampSums(List.copyOf(sums.values()), buckets, valuesMax));
    }

    private List<Leaf> leaves(StampSums.Scope scope, int bucket) {
        List<Leaf> leaves = new ArrayList<>();
        for (int window = scope.firstWindow(); window <= scope.lastWindow(); window++) {
            for (SeriesKey key : series(window, bucket).keySet()) {
                for (SliceSet.Span span : scope.slices().spans(grid, window)) {
                    leaves.add(leaf(key, span.first(), span.last()));
                }
            }
        }
        return leaves;
    }

    private static StampSums.Sum plus(StampSums.Sum one, StampSums.Sum other) {
        return new StampSums.Sum(
                one.stamp(),
                one.version() + other.version(),
                Math.min(one.first(), other.first()),
                Math.max(one.last(), other.last()));
    }

    @Override
    public SeriesPass pass(SeriesPass.Scope scope) {
        Set<SeriesKey> all = new TreeSet<>();
        for (int window = scope.firstWindow(); window <= scope.lastWindow(); window++) {
            for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
                if (scope.contains(bucket)) {
                    all.addAll(series(window, bucket).keySet());
                }
            }
        }
        return new Pass(
                all.iterator(),
                grid.windowStart(scope.firstWindow()),
                grid.windowLast(scope.lastWindow()));
    }

    private final class Pass implements SeriesPass {
        private final Iterator<SeriesKey> keys;
        private final long first;
        private final long last;
        private SeriesKey key;
        private long from;

        Pass(Iterator<SeriesKey> keys, long first, long last) {
            this.keys = keys;
            this.first = first;
            this.last = last;
        }

        @Override
        public boolean next() {
            key = keys.hasNext() ? keys.next() : null;
            from = first;
            return key != null;
        }

        @Override
        public SeriesKey series() {
            return key;
        }

        @Override
        public Optional<SeriesCount> count() {
            Leaf leaf = leaf(key, first, last);
            return Optional.of(
                    new SeriesCount(
                            key,
                            leaf.size(),
                            leaf.valueCount(),
                            leaf.rows().minTime(),
                            leaf.rows().maxTime()));
        }

        @Override
        public Rows nextPage(int rowsMax, long textBytesMax) {
            Rows page = versions(key, from, last, rowsMax, textBytesMax);
            from = page.isEmpty() ? from : page.maxTime() + 1;
            return page;
        }
    }

    @Override
    public abstract Rows versions(
            SeriesKey series, long first, long last, int rowsMax, long textBytesMax);

    @Override
    public CellDigest versionSum(SeriesKey key, long first, long last) {
        return leaf(key, first, last).digest();
    }

    private Leaf leaf(SeriesKey key, long first, long last) {
        return new Leaf(
                key, rows(key, first, last, Integer.MAX_VALUE, Long.MAX_VALUE), hash, List.of());
    }
}
