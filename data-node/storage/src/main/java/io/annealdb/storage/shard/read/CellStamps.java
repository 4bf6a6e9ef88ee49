package io.annealdb.storage.shard.read;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.merge.StampSummer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.roaringbitmap.RoaringBitmap;

/** One pass over the series of some cells, which sums their values by stamp. */
final class CellStamps {
    private final SeriesIndex index;
    private final SeriesReader reader;
    private final StampSums.Scope scope;
    private final List<SeriesReader.Wanted> spans;
    private final ItemHash hash;
    private final StampSummer summer;
    private final MarkedSeries marked;

    // By bucket.
    private final long[] versions = new long[GridGeometry.BUCKETS];
    private final long[] values = new long[GridGeometry.BUCKETS];
    private final int[] counts = new int[GridGeometry.BUCKETS];

    private long allValues; // without those of the series at hand

    CellStamps(
            SeriesIndex index,
            SeriesReader reader,
            GridGeometry geometry,
            StampSums.Scope scope,
            Predicate<Stamp> marks) {
        this.index = index;
        this.reader = reader;
        this.scope = scope;
        this.spans =
                Each.map(
                        spansOf(scope, geometry),
                        span -> SeriesReader.Wanted.versions(span.first(), span.last()));
        this.hash = new ItemHash(geometry.key());
        this.marked = new MarkedSeries(number -> marks.test(stamp(number)));
        this.summer = new StampSummer(geometry, marked::addStamp);
    }

    private static List<SliceSet.Span> spansOf(StampSums.Scope scope, GridGeometry geometry) {
        return scope.hasOneWindow()
                ? scope.slices().spans(geometry, scope.firstWindow())
                : List.of(
                        new SliceSet.Span(
                                geometry.windowStart(scope.firstWindow()),
                                geometry.windowLast(scope.lastWindow())));
    }

    private Stamp stamp(int number) {
        return summer.stamp(number);
    }

    /** Empty if there are too many series, values or stamps. */
    Optional<StampSums> sum(CellMembers members) {
        RoaringBitmap series = seriesOf(members);
        if (series.getLongCardinality() > StampSums.Scope.SERIES_MAX) {
            return Optional.empty();
        }
        index.catalog().forEachToReadWhile(series, this::add);
        if (isFull()) {
            return Optional.empty();
        }
        marked.resolve();
        List<StampSums.Bucket> buckets =
                IntStream.range(0, GridGeometry.BUCKETS).mapToObj(this::bucket).toList();
        return Optional.of(new StampSums(summer.sums(), buckets, marked.valuesMax()));
    }

    private RoaringBitmap seriesOf(CellMembers members) {
        if (!scope.hasOneWindow()) {
            return members.of(
                    new SeriesPass.Scope(scope.firstWindow(), scope.lastWindow(), scope.buckets()));
        }
        RoaringBitmap series = new RoaringBitmap();
        for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
            if (scope.contains(bucket)) {
                series.or(members.of(scope.firstWindow(), bucket, scope.slices()));
            }
        }
        return series;
    }

    private boolean isFull() {
        return summer.stamps() > scope.stampsMax()
                || allValues + summer.seriesValues() > StampSums.Scope.VALUES_MAX;
    }

    /** Whether further series are wanted. */
    private boolean add(SeriesKey key, int id) {
        SeriesHash series = hash.series(key);
        allValues += summer.seriesValues();
        summer.start(series);
        for (SeriesReader.Wanted span : spans) {
            reader.startAll(key, id, span);
            while (!isFull() && reader.next()) {
                summer.add(reader.rows());
            }
        }
        int bucket = GridGeometry.bucket(series);
        versions[bucket] += summer.seriesVersion();
        values[bucket] += summer.seriesValues();
        counts[bucket] += summer.seriesValues() > 0 ? 1 : 0;
        marked.endSeries(id, bucket, Math.toIntExact(summer.seriesValues()));
        return !isFull();
    }

    private StampSums.Bucket bucket(int bucket) {
        return new StampSums.Bucket(
                versions[bucket],
                values[bucket],
                counts[bucket],
                window -> keys(marked.of(window, bucket)));
    }

    private List<SeriesKey> keys(RoaringBitmap series) {
        List<SeriesKey> keys = new ArrayList<>(series.getCardinality());
        index.catalog().forEachKey(series, (key, id) -> keys.add(key));
        return keys;
    }
}
