package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.MeasurementPage;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryContext;
import io.annealdb.query.exec.FieldChoice;
import io.annealdb.query.exec.MeasurementPages;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.NamedMeasurements;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.rows.FoundMeasurement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the measurements that a regular expression or a list of names in FROM means, and their
 * fields.
 */
final class MatchingMeasurements {
    private final OpenShards open;
    private final List<ShardSource> shards;
    private final SeriesPredicate matching;
    private final FieldChoice choice;

    /**
     * Of the current page, those with several types of a field: these are read differently in one
     * shard than in several.
     */
    private final Map<String, Held> byShard = new HashMap<>();

    /** Most measurements have the fields of the one before. */
    private Held last = Held.NOTHING;

    /**
     * The fields of a measurement.
     *
     * @param parts of each node or shard that has any
     */
    private record Held(List<Map<String, Set<FieldType>>> parts) {
        static final Held NOTHING = new Held(List.of());

        /** Equal parts say no more than one of them. */
        Held and(Held other) {
            if (parts.isEmpty() || this == other) {
                return other;
            }
            if (parts.containsAll(other.parts)) {
                return this;
            }
            return new Held(
                    Stream.concat(parts.stream(), other.parts.stream()).distinct().toList());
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

    MatchingMeasurements(
            OpenShards open,
            List<ShardSource> shards,
            SeriesPredicate matching,
            FieldChoice choice) {
        this.open = open;
        this.shards = shards;
        this.matching = matching;
        this.choice = choice;
    }

    /** By name. */
    List<FoundMeasurement> find(QueryContext context) {
        MeasurementPages<Held> all =
                new MeasurementPages<>(
                        context,
                        range -> new MeasurementPage<>(range, Held::fieldCount, Held::and),
                        this::fill);
        List<FoundMeasurement> found = new ArrayList<>();
        Held before = null;
        while (all.hasNext()) {
            context.checkCancelled();
            Map.Entry<String, Held> next = all.next();
            Held held = byShard.getOrDefault(next.getKey(), next.getValue());
            if (!held.parts.isEmpty()) {
                found.add(
                        held.equals(before)
                                ? Iterables.getLast(found).named(next.getKey())
                                : FoundMeasurement.stored(next.getKey(), open, shards, held.parts));
                before = held;
            }
        }
        return found;
    }

    private Held held(Map<String, Set<FieldType>> fields) {
        if (fields.isEmpty()) {
            return Held.NOTHING;
        }
        if (last.parts.isEmpty() || !last.parts.get(0).equals(fields)) {
            last = new Held(List.of(fields));
        }
        return last;
    }

    private void fill(MeasurementPage<Held> page) {
        NameQuestion.FieldsByMeasurement question =
                new NameQuestion.FieldsByMeasurement(matching, page.range(), choice);
        open.askMerged(
                shards, question, some -> page.addAll(Maps.transformValues(some, this::held)));
        if (shards.size() > 1) {
            fillByShard(page);
        }
    }

    private void fillByShard(MeasurementPage<Held> page) {
        byShard.clear();
        List<String> mixed =
                Each.map(
                        Each.filter(page.entries(), each -> each.getValue().hasSeveralTypes()),
                        Map.Entry::getKey);
        mixed.forEach(name -> byShard.put(name, Held.NOTHING));
        for (SeriesPredicate named : NamedMeasurements.predicates(mixed)) {
            open.ask(
                    shards,
                    new NameQuestion.FieldsByMeasurement(named, page.range(), choice),
                    (shard, some) ->
                            some.forEach((name, fields) ->
                                    byShard.merge(name, held(fields), Held::and)));
        }
    }
}
