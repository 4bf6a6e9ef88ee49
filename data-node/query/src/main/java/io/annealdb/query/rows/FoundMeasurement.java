package io.annealdb.query.rows;

import com.google.common.collect.Sets;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.ColumnReader;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.NamedMeasurements;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Prefetch;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.plan.SourceTags;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A measurement that FROM names, and where it is: in shards, or in one subquery.
 *
 * @param fields each as the type that reads take (rules.md S5)
 * @param mixedFields those that some shard has in a type which cannot be read as that type
 * @param hiddenFields those that one shard has in types which its scans leave out
 * @param subqueryTags the tags that the subquery groups by: a statement that names one is shown its
 *     rows, whatever their fields hold; null for shards, whose rows are those of fields
 * @param shards where its sources were opened; null for a subquery
 */
public record FoundMeasurement(
        String name,
        List<SeriesSource> sources,
        Map<String, FieldType> fields,
        Set<String> mixedFields,
        Set<String> hiddenFields,
        Set<String> subqueryTags,
        OpenShards shards) {
    public FoundMeasurement {
        sources = List.copyOf(sources);
        fields = Map.copyOf(fields);
        mixedFields = Set.copyOf(mixedFields);
        hiddenFields = Set.copyOf(hiddenFields);
        subqueryTags = subqueryTags == null ? null : Set.copyOf(subqueryTags);
    }

    /**
     * As shards have it.
     *
     * @param held its fields, of each shard that has any; one at least
     */
    public static FoundMeasurement stored(
            String name,
            OpenShards open,
            List<ShardSource> shards,
            List<Map<String, Set<FieldType>>> held) {
        Map<String, Set<FieldType>> types = held.size() == 1 ? held.get(0) : new HashMap<>();
        Set<String> hidden = new HashSet<>();
        for (Map<String, Set<FieldType>> ofShard : held) {
            addMixed(ofShard, hidden);
            if (ofShard != types) {
                FieldType.addAll(types, ofShard);
            }
        }
        Map<String, FieldType> fields = new HashMap<>();
        types.forEach((field, all) -> fields.put(field, first(all)));
        Set<String> mixed = new HashSet<>();
        addMixed(types, mixed);
        return new FoundMeasurement(name, List.copyOf(shards), fields, mixed, hidden, null, open);
    }

    private static FieldType first(Set<FieldType> types) {
        return types.size() == 1 ? types.iterator().next() : Collections.min(types);
    }

    /** Adds the fields that have values which cannot be read as the first type. */
    private static void addMixed(Map<String, Set<FieldType>> types, Set<String> fields) {
        types.forEach((field, all) -> {
            if (all.size() > 1 && !allCanBe(field, all)) {
                fields.add(field);
            }
        });
    }

    /**
     * Whether its rows can be read together with those of others in the same sources.
     *
     * @param first of the others
     * @param theirs the fields of all others
     */
    boolean goesWith(FoundMeasurement first, Map<String, FieldType> theirs) {
        return mixedFields.equals(first.mixedFields)
                && hiddenFields.equals(first.hiddenFields)
                && fields.entrySet().stream()
                        .allMatch(field ->
                                theirs.getOrDefault(field.getKey(), field.getValue())
                                        == field.getValue());
    }

    boolean isSubquery() {
        return subqueryTags != null;
    }

    /** Another one with the same fields, in the same sources. */
    public FoundMeasurement named(String other) {
        return new FoundMeasurement(
                other, sources, fields, mixedFields, hiddenFields, subqueryTags, shards);
    }

    /** Whether any column is read of both in the same way. */
    boolean isReadLike(FoundMeasurement other) {
        return fields.equals(other.fields)
                && mixedFields.equals(other.mixedFields)
                && hiddenFields.equals(other.hiddenFields)
                && Objects.equals(subqueryTags, other.subqueryTags);
    }

    /** The same sources, with other fields. */
    FoundMeasurement withFields(Map<String, FieldType> others) {
        return new FoundMeasurement(
                name, sources, others, mixedFields, hiddenFields, subqueryTags, shards);
    }

    /** The same, read from other sources. */
    FoundMeasurement withSources(List<SeriesSource> others) {
        return new FoundMeasurement(
                name, others, fields, mixedFields, hiddenFields, subqueryTags, shards);
    }

    /** Announces a scan of some of its sources, in their order. */
    Prefetch prefetch(List<SeriesSource> inOrder, ShardContent.Scan scan) {
        List<ShardSource> stored =
                Each.map(
                        Each.filter(inOrder, ShardSource.class::isInstance),
                        ShardSource.class::cast);
        return stored.isEmpty() ? Prefetch.NONE : shards.prefetch(stored, scan);
    }

    /** Whether all values can be read as the first type. */
    private static boolean allCanBe(String field, Set<FieldType> types) {
        return types.stream().allMatch(new ColumnReader.Wanted(field, first(types))::canBe);
    }

    boolean subquery() {
        return subqueryTags != null;
    }

    /**
     * Whether it may have values of a name in a type; functions take a subquery's tags for texts.
     */
    boolean mayGive(ColumnReader.Wanted column) {
        FieldType type = fields.get(column.name());
        if (type == null && subquery() && subqueryTags.contains(column.name())) {
            type = FieldType.STRING;
        }
        return column.canBe(type) || mixedFields.contains(column.name());
    }

    /**
     * The tags of all their series; of subqueries those that these group by themselves.
     *
     * @param ofEach whether those of each stored measurement are kept too
     */
    public static SourceTags tags(List<FoundMeasurement> all, OpenShards open, boolean ofEach) {
        SortedSet<String> tags = new TreeSet<>();
        Map<String, Set<String>> byMeasurement = ofEach ? new HashMap<>() : null;
        Map<List<SeriesSource>, List<FoundMeasurement>> stored = new LinkedHashMap<>();
        for (FoundMeasurement each : all) {
            if (each.subquery()) {
                tags.addAll(each.subqueryTags);
            } else {
                stored.computeIfAbsent(each.sources, shards -> new ArrayList<>()).add(each);
            }
        }
        stored.forEach((sources, measurements) -> {
            List<ShardSource> shards = Each.map(sources, ShardSource.class::cast);
            for (SeriesPredicate series :
                    NamedMeasurements.predicates(Each.map(measurements, FoundMeasurement::name))) {
                open.askMerged(
                        shards,
                        new NameQuestion.TagKeys(series),
                        keys -> {
                            keys.values().forEach(tags::addAll);
                            if (ofEach) {
                                keys.forEach((name, own) ->
                                        byMeasurement.merge(name, own, FoundMeasurement::union));
                            }
                        });
            }
        });
        return new SourceTags(tags, byMeasurement);
    }

    /** Changes neither. */
    private static Set<String> union(Set<String> some, Set<String> more) {
        return some.containsAll(more) ? some : Sets.union(some, more).immutableCopy();
    }
}
