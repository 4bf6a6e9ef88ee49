package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.annealdb.points.FieldType;
import io.annealdb.query.exec.FieldChoice;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.rows.FoundMeasurement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/** Finds the fields of the measurement that is the only source of a statement. */
record SingleMeasurement(OpenShards open, List<ShardSource> shards, String name) {
    /** From so many shards on, nodes merge the fields or tags of a measurement that has many. */
    private static final int MERGED_SHARDS_MIN = 16;

    /** Up to so many, tags cost each shard less than a message of their own. */
    private static final int FEW_TAGS_MAX = 64;

    /** Whether its tags are found faster for all shards of a node than with the fields of each. */
    boolean mergesTags() {
        return hasManyShards()
                && open.knownNames().filter(known -> known.hasManyTags(name)).isPresent();
    }

    private boolean hasManyShards() {
        return shards.size() >= MERGED_SHARDS_MIN;
    }

    /**
     * Empty if no shard has it.
     *
     * @param tags takes those of the measurement; null if they are not needed, or asked for later
     */
    Optional<FoundMeasurement> find(FieldChoice choice, SortedSet<String> tags) {
        boolean mayMerge = choice == FieldChoice.ALL && hasManyShards();
        FieldChoice asked = mayMerge ? FieldChoice.none() : choice;
        List<Map<String, Set<FieldType>>> held = byShard(asked, tags);
        if (tags != null && tags.size() > FEW_TAGS_MAX) {
            open.knownNames().ifPresent(known -> known.noteManyTags(name));
        }
        if (mayMerge && Iterables.any(held, asked::leftOutOf)) {
            held = merged();
        }
        return held.isEmpty()
                ? Optional.empty()
                : Optional.of(FoundMeasurement.stored(name, open, shards, held));
    }

    private List<Map<String, Set<FieldType>>> byShard(FieldChoice choice, SortedSet<String> tags) {
        List<Map<String, Set<FieldType>>> held = new ArrayList<>(1);
        open.columns(
                shards,
                name,
                choice,
                tags != null,
                columns -> {
                    Map<String, Set<FieldType>> fields = columns.fields();
                    if (!fields.isEmpty() && !fields.equals(Iterables.getLast(held, null))) {
                        held.add(fields);
                    }
                    if (tags != null) {
                        tags.addAll(columns.tags());
                    }
                });
        return held;
    }

    /**
     * Fields of one type together, and the others shard by shard: these are read differently in one
     * shard than in several.
     */
    private List<Map<String, Set<FieldType>>> merged() {
        Map<String, Set<FieldType>> union = new HashMap<>();
        open.askMerged(
                shards, new NameQuestion.AllFields(name), some -> FieldType.addAll(union, some));
        Set<String> mixed = Set.copyOf(Maps.filterValues(union, of -> of.size() > 1).keySet());
        union.keySet().removeAll(mixed);
        List<Map<String, Set<FieldType>>> held = new ArrayList<>(List.of(union));
        if (!mixed.isEmpty()) {
            for (Map<String, Set<FieldType>> some :
                    byShard(FieldChoice.of(mixed, List.of()), null)) {
                held.add(Map.copyOf(Maps.filterKeys(some, mixed::contains)));
            }
        }
        held.removeIf(Map::isEmpty);
        return held;
    }
}
