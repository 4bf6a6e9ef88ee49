package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.annealdb.points.FieldType;
import io.annealdb.points.MeasurementPage;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryContext;
import io.annealdb.query.exec.MeasurementPages;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.NamedMeasurements;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.rows.FoundMeasurement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the measurements that a regular expression or a list of names in FROM means, and their
 * fields.
 */
final class MatchingMeasurements {
    private final OpenShards open;
    private final List<ShardSource> shards;
    private final SeriesPredicate matching;

    /**
     * The fields of a measurement.
     *
     * @param parts of each node or shard that has any; changed by {@link #and}
     */
    private record Held(List<Map<String, Set<FieldType>>> parts) {
        static Held of(Map<String, Set<FieldType>> fields) {
            List<Map<String, Set<FieldType>>> parts = new ArrayList<>(1);
            if (!fields.isEmpty()) {
                parts.add(fields);
            }
            return new Held(parts);
        }

        /** Equal parts say no more than one of them. */
        Held and(Held other) {
            other.parts.stream().filter(part -> !parts.contains(part)).forEach(parts::add);
            return this;
        }

        int fieldCount() {
            int count = 0;
            for (Map<String, Set<FieldType>> part : parts) {
                count += part.size();
            }
            return count;
        }

        boolean hasSeveralTypes() {
            return Iterables.any(
                    parts, part -> Iterables.any(part.values(), types -> types.size() > 1));
        }
    }

    MatchingMeasurements(OpenShards open, List<ShardSource> shards, SeriesPredicate matching) {
        this.open = open;
        this.shards = shards;
        this.matching = matching;
    }

    /** By name. */
    List<FoundMeasurement> find(QueryContext context) {
        MeasurementPages<Held> all =
                new MeasurementPages<>(
                        context,
                        range -> new MeasurementPage<>(range, Held::fieldCount, Held::and),
                        this::fill);
        List<FoundMeasurement> found = new ArrayList<>();
        Held last = null; // most have the fields of the one before
        while (all.hasNext()) {
            context.checkCancelled();
            Map.Entry<String, Held> next = all.next();
            Held held = next.getValue();
            if (!held.parts.isEmpty()) {
                found.add(
                        held.equals(last)
                                ? Iterables.getLast(found).named(next.getKey())
                                : FoundMeasurement.stored(next.getKey(), open, shards, held.parts));
                last = held;
            }
        }
        return found;
    }

    private void fill(MeasurementPage<Held> page) {
        NameQuestion.FieldsByMeasurement question =
                new NameQuestion.FieldsByMeasurement(matching, page.range());
        open.askMerged(
                shards,
                question,
                some -> some.forEach((name, fields) -> page.add(name, Held.of(fields))));
        if (shards.size() > 1) {
            fillByShard(
                    new TreeMap<>(Maps.filterValues(page.entries(), Held::hasSeveralTypes)),
                    page.range());
        }
    }

    /** Several types of a field are read differently in one shard than in several. */
    private void fillByShard(Map<String, Held> mixed, MeasurementRange range) {
        mixed.values().forEach(held -> held.parts.clear());
        for (SeriesPredicate named : NamedMeasurements.predicates(mixed.keySet())) {
            open.ask(
                    shards,
                    new NameQuestion.FieldsByMeasurement(named, range),
                    (shard, some) ->
                            some.forEach((name, fields) -> mixed.get(name).and(Held.of(fields))));
        }
    }
}
