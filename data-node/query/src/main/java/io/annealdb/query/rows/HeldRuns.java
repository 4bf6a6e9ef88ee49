package io.annealdb.query.rows;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesMatcher;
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
 *
 * @param <R> a run, or what stands for one
 */
final class HeldRuns<R> {
    /** So few are looked through for each group. */
    private static final int FEW_RUNS = 4;

    private final List<R> runs;
    private final Function<R, SeriesKey> seriesOf;
    private Map<SeriesKey, List<R>> bySeries; // null until it is needed
    private Map<String, HeldRuns<R>> byMeasurement; // likewise
    private Map<String, HeldRuns<R>> byTag; // likewise
    private String tag; // by which that is

    /**
     * @param runs not copied
     */
    HeldRuns(List<R> runs, Function<R, SeriesKey> seriesOf) {
        this.runs = runs;
        this.seriesOf = seriesOf;
    }

    List<R> all() {
        return runs;
    }

    /** Those of some series, in their order; not to be changed. */
    List<R> of(SeriesPredicate predicate) {
        if (runs.size() > FEW_RUNS && predicate instanceof SeriesPredicate.SeriesIs one) {
            if (bySeries == null) {
                bySeries = runs.stream().collect(Collectors.groupingBy(seriesOf));
            }
            return bySeries.getOrDefault(one.key(), List.of());
        }
        Predicate<SeriesKey> matcher = SeriesMatcher.of(predicate);
        return Each.filter(narrowed(predicate).runs, run -> matcher.test(seriesOf.apply(run)));
    }

    /** Has all runs that match, and perhaps others. */
    private HeldRuns<R> narrowed(SeriesPredicate predicate) {
        if (runs.size() <= FEW_RUNS) {
            return this;
        }
        if (predicate instanceof SeriesPredicate.MeasurementIs is) {
            if (byMeasurement == null) {
                byMeasurement = split(SeriesKey::measurement);
            }
            return byMeasurement.getOrDefault(is.name(), with(List.of()));
        }
        if (predicate instanceof SeriesPredicate.TagIs is) {
            if (!is.tag().equals(tag)) {
                TagFinder finder = new TagFinder(is.tag());
                byTag = split(series -> finder.values(series)[0]);
                tag = is.tag();
            }
            return byTag.getOrDefault(is.value(), with(List.of()));
        }
        HeldRuns<R> left = this;
        if (predicate instanceof SeriesPredicate.All all) {
            for (SeriesPredicate part : all.parts()) {
                left = left.narrowed(part);
            }
        }
        return left;
    }

    private HeldRuns<R> with(List<R> others) {
        return new HeldRuns<>(others, seriesOf);
    }

    private Map<String, HeldRuns<R>> split(Function<SeriesKey, String> nameOf) {
        return runs.stream()
                .collect(
                        Collectors.groupingBy(
                                run -> nameOf.apply(seriesOf.apply(run)),
                                Collectors.collectingAndThen(Collectors.toList(), this::with)));
    }
}
