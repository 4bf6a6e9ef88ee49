package io.annealdb.query.plan;

import io.annealdb.points.FieldType;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The fields and tags of all sources of a statement together, and the types in which some of these
 * sources are read. Tags are looked up when first needed.
 */
public final class Schema {
    private final Map<String, FieldType> fields;
    private final Map<String, FieldType> types;
    private final Set<String> shownAsStored;
    private final Supplier<SourceTags> tagLookup;
    private final boolean tagsHaveRows;
    private final SubqueryColumns subqueryColumns;
    private SourceTags tags;

    /**
     * @param fields with the type of each that reads take
     * @param tagsHaveRows whether a row may have tags alone: that of a subquery may, of shards not
     */
    public Schema(
            Map<String, FieldType> fields,
            Supplier<SourceTags> tagLookup,
            boolean tagsHaveRows,
            SubqueryColumns subqueryColumns) {
        this(fields, fields, Set.of(), tagLookup, tagsHaveRows, subqueryColumns);
    }

    private Schema(
            Map<String, FieldType> fields,
            Map<String, FieldType> types,
            Set<String> shownAsStored,
            Supplier<SourceTags> tagLookup,
            boolean tagsHaveRows,
            SubqueryColumns subqueryColumns) {
        this.fields = Map.copyOf(fields);
        this.types = Map.copyOf(types);
        this.shownAsStored = Set.copyOf(shownAsStored);
        this.tagLookup = tagLookup;
        this.tagsHaveRows = tagsHaveRows;
        this.subqueryColumns = subqueryColumns;
    }

    /**
     * The same, for sources that have fields of their own types.
     *
     * @param own of the fields that these sources have
     * @param asStored fields of several types, each value to be shown as it is
     */
    public Schema readAs(Map<String, FieldType> own, Set<String> asStored) {
        Map<String, FieldType> all = new HashMap<>(fields);
        all.putAll(own);
        return new Schema(fields, all, asStored, this::sourceTags, tagsHaveRows, subqueryColumns);
    }

    public boolean tagsHaveRows() {
        return tagsHaveRows;
    }

    /** Whether a field only shows a tag: wildcards then take it for one. */
    boolean showsTag(String field) {
        return subqueryColumns.shownTags().contains(field);
    }

    /** The fields and columns that a wildcard shows. */
    Stream<String> listedFields() {
        return Stream.concat(fields.keySet().stream(), subqueryColumns.empty().stream())
                .filter(name -> !subqueryColumns.implied().contains(name));
    }

    /** Of all sources; in the first type that any has. */
    public Map<String, FieldType> fields() {
        return fields;
    }

    /** The type that a field is read as; null if no source has it. */
    FieldType type(String field) {
        return types.get(field);
    }

    boolean isShownAsStored(String field) {
        return shownAsStored.contains(field);
    }

    public SortedSet<String> tags() {
        return sourceTags().all();
    }

    /** Those that series of one of the sources may have. */
    public Set<String> tagsOf(String measurement) {
        return sourceTags().of(measurement);
    }

    private SourceTags sourceTags() {
        if (tags == null) {
            tags = tagLookup.get();
        }
        return tags;
    }
}
