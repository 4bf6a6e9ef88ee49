package io.annealdb.query.show;

import com.google.common.collect.Iterators;
import com.google.common.collect.Maps;
import io.annealdb.points.MeasurementPage;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSketch;
import io.annealdb.query.QueryContext;
import io.annealdb.query.exec.HashSlot;
import io.annealdb.query.exec.Inquiry;
import io.annealdb.query.exec.MeasurementPages;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.show.SchemaReader.Place;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Counts series without listing them. A node counts those of its shards in its index, and the
 * counts of several nodes add up where these read different {@linkplain HashSlot hash slots}.
 */
final class SeriesCardinality {
    private static final long UNKNOWN = NameQuestion.SeriesCounts.UNKNOWN;

    private final OpenShards open;
    private final List<Place> places;

    /** The places, cut into parts that have no series in common. */
    private final List<Part> parts = new ArrayList<>();

    /**
     * @param slots one bit, which only parts with the same series have in common
     */
    private record Part(Place place, BitSet slots) {}

    /**
     * @param slots of the parts that have answered
     */
    private record Count(long series, BitSet slots) {
        /** Two answers for one part, as after a failover, may have counted the same series. */
        Count plus(Count other) {
            if (series == UNKNOWN || other.series == UNKNOWN || slots.intersects(other.slots)) {
                return new Count(UNKNOWN, slots);
            }
            BitSet both = (BitSet) slots.clone();
            both.or(other.slots);
            return new Count(series + other.series, both);
        }
    }

    SeriesCardinality(OpenShards open, List<Place> places) {
        this.open = open;
        this.places = places;
        List<ShardSource> all = places.stream().flatMap(place -> place.shards().stream()).toList();
        int divisor = open.areOnOneNode(all) ? 1 : HashSlot.commonDivisor(all);
        for (int remainder = 0; remainder < divisor; remainder++) {
            BitSet slots = new BitSet();
            slots.set(remainder);
            for (Place place : places) {
                List<ShardSource> shards = HashSlot.having(place.shards(), remainder, divisor);
                parts.add(new Part(new Place(place.series(), shards), slots));
            }
        }
    }

    /** Of all measurements together: exact where nodes can count, else to a percent. */
    long estimate() {
        List<Count> counts = new ArrayList<>();
        if (isCountable()) {
            ask(
                    series -> new NameQuestion.SeriesCount(series, true),
                    (sketch, slots) -> counts.add(new Count(sketch.exact(), slots)));
            counts.removeIf(count -> count.series == 0);
            long exact = counts.stream().reduce(Count::plus).map(Count::series).orElse(0L);
            if (exact != UNKNOWN) {
                return exact;
            }
        }
        SeriesSketch all = new SeriesSketch();
        for (Place place : places) {
            open.askMerged(
                    place.shards(),
                    new NameQuestion.SeriesCount(place.series(), false),
                    all::merge);
        }
        return all.estimate();
    }

    /**
     * Exact counts, some of which may be {@link NameQuestion.SeriesCounts#UNKNOWN}; empty if nodes
     * cannot count.
     */
    Optional<Iterator<Map.Entry<String, Long>>> byMeasurement(QueryContext context) {
        if (!isCountable()) {
            return Optional.empty();
        }
        return Optional.of(
                Iterators.transform(
                        new MeasurementPages<>(
                                context,
                                range -> new MeasurementPage<>(range, count -> 1, Count::plus),
                                this::fill),
                        each -> Map.entry(each.getKey(), each.getValue().series)));
    }

    private void fill(MeasurementPage<Count> page) {
        ask(
                series -> new NameQuestion.SeriesCounts(series, page.range()),
                (counts, slots) ->
                        page.addAll(
                                Maps.transformValues(counts, count -> new Count(count, slots))));
    }

    private boolean isCountable() {
        return parts.stream().allMatch(part -> open.areOnOneNode(part.place.shards()));
    }

    /** Asks all parts in one round trip. */
    private <A> void ask(
            Function<SeriesPredicate, NameQuestion<A>> question, BiConsumer<A, BitSet> each) {
        List<Inquiry<A>> inquiries = new ArrayList<>();
        for (Part part : parts) {
            inquiries.add(
                    new Inquiry<>(
                            part.place.shards(),
                            new Question.Merged<>(question.apply(part.place.series())),
                            (shard, answer) -> each.accept(answer, part.slots)));
        }
        open.ask(inquiries);
    }
}
