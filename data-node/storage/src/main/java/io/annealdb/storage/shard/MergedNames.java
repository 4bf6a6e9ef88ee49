package io.annealdb.storage.shard;

import io.annealdb.points.FieldType;
import io.annealdb.points.MeasurementPage;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.read.IndexedNames;
import io.annealdb.storage.shard.read.LocalView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.roaringbitmap.RoaringBitmap;

/**
 * The names in several shards of one database. The shards share one series index, which is read
 * once: each contributes only the numbers of its series, and one at rest is not opened for that.
 */
public final class MergedNames extends IndexedNames {
    private final SeriesIndex index;
    private final List<HeldShard> shards;
    private final Runnable progress;

    /**
     * @param shards at least one
     * @param progress called before each shard, and as {@link LocalView#setCheckpoint}; ends the
     *     work by throwing
     * @throws IOException if they are not of one database
     */
    public static MergedNames of(List<HeldShard> shards, Runnable progress) throws IOException {
        SeriesIndex index = shards.get(0).index();
        for (HeldShard shard : shards) {
            if (shard.index() != index) {
                throw new IOException(shard + " is of another database than " + shards.get(0));
            }
        }
        return new MergedNames(index, shards, progress);
    }

    private MergedNames(SeriesIndex index, List<HeldShard> shards, Runnable progress) {
        super(index);
        this.index = index;
        this.shards = List.copyOf(shards);
        this.progress = progress;
    }

    @Override
    public RoaringBitmap visible(SeriesPredicate predicate) {
        RoaringBitmap visible = new RoaringBitmap();
        for (HeldShard shard : shards) {
            progress.run();
            visible.or(shard.knownVisible().orElseGet(() -> visibleIn(shard, predicate)));
        }
        // Selected last: opening a shard may add series to the index.
        return index.catalog().select(predicate, visible, progress);
    }

    @Override
    protected void checkpoint() {
        progress.run();
    }

    /** All visible series that match, and perhaps others. */
    private RoaringBitmap visibleIn(HeldShard shard, SeriesPredicate predicate) {
        try (LocalView view = shard.viewOfSeries()) {
            view.setCheckpoint(progress);
            return view.hasDeletes() ? view.visible(predicate) : view.held();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    @Override
    public SortedMap<String, Map<String, Set<FieldType>>> fieldsByMeasurement(
            SeriesPredicate predicate,
            MeasurementRange range,
            UnaryOperator<Map<String, Set<FieldType>>> narrow) {
        boolean byName = isOfMeasurements(predicate);
        List<String> names = byName ? List.copyOf(measurements(predicate, range)) : List.of();
        MergedFields merged = new MergedFields(names, narrow);
        MeasurementPage<Map<String, Set<FieldType>>> page = MeasurementPage.ofFields(range);
        for (HeldShard shard : shards) {
            progress.run();
            try (LocalView view = view(shard)) {
                view.setCheckpoint(progress);
                if (byName) {
                    merged.add(view);
                } else {
                    page.addAll(view.fieldsByMeasurement(predicate, range, narrow));
                }
            }
        }
        page.addAll(merged.entries());
        return page.toMap();
    }

    @Override
    public Map<String, Set<FieldType>> fields(String measurement) {
        Map<String, Set<FieldType>> union = new HashMap<>();
        Map<String, Set<FieldType>> last = null; // shards with equal fields share the map
        for (HeldShard shard : shards) {
            progress.run();
            try (LocalView view = view(shard)) {
                view.setCheckpoint(progress);
                Map<String, Set<FieldType>> fields = view.fields(measurement);
                if (fields != last) {
                    FieldType.addAll(union, fields);
                    last = fields;
                }
            }
        }
        return union;
    }

    /** Whether it matches all series of a measurement or none. */
    private static boolean isOfMeasurements(SeriesPredicate predicate) {
        if (predicate instanceof SeriesPredicate.Any any) {
            return any.parts().stream().allMatch(MergedNames::isOfMeasurements);
        }
        return predicate instanceof SeriesPredicate.Every
                || predicate instanceof SeriesPredicate.MeasurementIs
                || predicate instanceof SeriesPredicate.MeasurementMatches;
    }

    private static LocalView view(HeldShard shard) {
        try {
            return shard.view();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }
}
