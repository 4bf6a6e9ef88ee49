package io.annealdb.storage.shard.read;

import com.google.common.collect.ImmutableSortedSet;
import io.annealdb.points.KeySort;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.NameSource;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSketch;
import io.annealdb.points.TagValue;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.index.SeriesListing;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.roaringbitmap.RoaringBitmap;

/** Names as the series index of a database has them, of the series that are visible. */
public abstract class IndexedNames implements NameSource {
    private static final int SERIES_A_CHECKPOINT = 1_024;

    private final SeriesIndex index;

    protected IndexedNames(SeriesIndex index) {
        this.index = index;
    }

    /** Numbers of the series that match and have a visible point; the caller's own. */
    public abstract RoaringBitmap visible(SeriesPredicate predicate);

    /** Run now and then in long work; ends it by throwing. */
    protected abstract void checkpoint();

    @Override
    public SortedSet<String> measurements(SeriesPredicate predicate) {
        return measurements(predicate, MeasurementRange.ALL);
    }

    @Override
    public SortedSet<String> measurements(SeriesPredicate predicate, MeasurementRange range) {
        Optional<String> only = predicate.onlyMeasurement();
        if (only.isPresent()) {
            return range.isBefore(only.get()) || visible(predicate).isEmpty()
                    ? ImmutableSortedSet.of()
                    : ImmutableSortedSet.of(only.get());
        }
        if (range.after() != null
                && knowsVisibleCheaply()
                && predicate instanceof SeriesPredicate.MeasurementMatches some) {
            // A later page: to select the series first would try all names again for each.
            return index.catalog()
                    .measurements(
                            visible(new SeriesPredicate.Every()), range, some.pattern()::find);
        }
        return index.catalog().measurements(visible(predicate), range);
    }

    /** Whether asking for all visible series costs little more than asking for some. */
    protected boolean knowsVisibleCheaply() {
        return true;
    }

    @Override
    public Page<SeriesKey> series(SeriesPredicate predicate, Page.Wanted<SeriesKey> wanted) {
        Page.Builder<SeriesKey> page =
                new Page.Builder<>(wanted, keys -> KeySort.sorted(keys, SeriesKey::bytes));
        index.catalog()
                .forEachKey(
                        visible(predicate),
                        wanted.after(),
                        (key, id) -> {
                            page.add(key);
                            return !page.isLeftOut(key);
                        });
        return page.build();
    }

    @Override
    public void forEachSeries(SeriesPredicate predicate, Consumer<SeriesKey> each) {
        int[] seen = {0};
        index.catalog()
                .forEachKey(
                        visible(predicate),
                        (key, id) -> {
                            if (++seen[0] % SERIES_A_CHECKPOINT == 0) {
                                checkpoint();
                            }
                            each.accept(key);
                        });
    }

    @Override
    public SortedMap<String, Long> seriesCounts(SeriesPredicate predicate, MeasurementRange range) {
        RoaringBitmap visible = visible(predicate);
        Optional<String> only = predicate.onlyMeasurement();
        return only.isPresent() && range.after() == null && !visible.isEmpty()
                ? new TreeMap<>(Map.of(only.get(), visible.getLongCardinality()))
                : index.catalog().seriesCounts(visible, range);
    }

    @Override
    public SeriesSketch count(SeriesPredicate predicate, boolean alone) {
        RoaringBitmap found = visible(predicate);
        if (alone) {
            return new SeriesSketch(found.getLongCardinality());
        }
        try (SeriesListing all = index.catalog().listing()) {
            return all.sketch(found);
        }
    }

    @Override
    public SortedMap<String, SortedSet<String>> tagKeys(SeriesPredicate predicate) {
        return tagKeys(predicate, MeasurementRange.ALL);
    }

    @Override
    public SortedMap<String, SortedSet<String>> tagKeys(
            SeriesPredicate predicate, MeasurementRange range) {
        RoaringBitmap visible = visible(predicate);
        Set<String> named = predicate.onlyMeasurements(1).orElse(Set.of());
        if (named.size() == 1 && range.after() == null && !visible.isEmpty()) {
            String only = named.iterator().next();
            return new TreeMap<>(Map.of(only, index.catalog().tagKeysOf(only, visible)));
        }
        return index.catalog().tagKeys(visible, range);
    }

    @Override
    public SortedSet<String> allTags(SeriesPredicate predicate) {
        RoaringBitmap visible = visible(predicate);
        return predicate
                .onlyMeasurement()
                .map(only -> index.catalog().tagKeysOf(only, visible))
                .orElseGet(() -> index.catalog().allTags(visible));
    }

    @Override
    public Page<TagValue> tagValues(
            SeriesPredicate predicate, Set<String> keys, Page.Wanted<TagValue> wanted) {
        return firstTagValues(predicate, keys, wanted, Long.MAX_VALUE);
    }

    @Override
    public Page<TagValue> firstTagValues(
            SeriesPredicate predicate,
            Set<String> keys,
            Page.Wanted<TagValue> wanted,
            long valuesMax) {
        return index.catalog()
                .tagValues(
                        visible(predicate), predicate.onlyMeasurement(), keys, wanted, valuesMax);
    }
}
