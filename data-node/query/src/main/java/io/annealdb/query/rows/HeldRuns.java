package io.annealdb.query.rows;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TagFinder;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs of rows in memory, which group after group asks for its own: those of a series, a
 * measurement or a tag's value are found without a look at the others. For one thread.
 */
public final class HeldRuns {
    /** So few are looked through for each group. */
    private static final int FEW_RUNS = 4;

    private static final HeldRuns NONE = new HeldRuns(List.of());

    private final List<SeriesColumns> runs;
    private Map<SeriesKey, List<SeriesColumns>> bySeries; // null until it is needed
    private Map<String, HeldRuns> byMeasurement; // likewise
    private Map<String, HeldRuns> byTag; // likewise
    private String tag; // by which that is

    /**
     * @param runs not copied
     */
    public HeldRuns(List<SeriesColumns> runs) {
        this.runs = runs;
    }

    public List<SeriesColumns> all() {
        return runs;
    }

    /** Those of some series, in their order; not to be changed. */
    public List<SeriesColumns> of(SeriesPredicate predicate) {
        if (runs.size() > FEW_RUNS && predicate instanceof SeriesPredicate.SeriesIs one) {
            if (bySeries == null) {
                bySeries = runs.stream().collect(Collectors.groupingBy(SeriesColumns::series));
            }
            return bySeries.getOrDefault(one.key(), List.of());
        }
        Predicate<SeriesKey> matcher = SeriesMatcher.of(predicate);
        return Each.filter(narrowed(predicate).runs, run -> matcher.test(run.series()));
    }

    /** Has all runs that match, and perhaps others. */
    private HeldRuns narrowed(SeriesPredicate predicate) {
        if (runs.size() <= FEW_RUNS) {
            return this;
        }
        if (predicate instanceof SeriesPredicate.MeasurementIs is) {
            if (byMeasurement == null) {
                byMeasurement = split(SeriesKey::measurement);
            }
            return byMeasurement.getOrDefault(is.name(), NONE);
        }
        if (predicate instanceof SeriesPredicate.TagIs is) {
            if (!is.tag().equals(tag)) {
                TagFinder finder = new TagFinder(is.tag());
                byTag = split(series -> finder.values(series)[0]);
                tag = is.tag();
            }
            return byTag.getOrDefault(is.value(), NONE);
        }
        HeldRuns left = this;
        if (predicate instanceof SeriesPredicate.All all) {
            for (SeriesPredicate part : all.parts()) {
                left = left.narrowed(part);
            }
        }
        return left;
    }

    private Map<String, HeldRuns> split(Function<SeriesKey, String> nameOf) {
        return runs.stream()
                .collect(
                        Collectors.groupingBy(
                                run -> nameOf.apply(run.series()),
                                Collectors.collectingAndThen(Collectors.toList(), HeldRuns::new)));
    }
}
