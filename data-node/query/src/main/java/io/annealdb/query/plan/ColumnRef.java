package io.annealdb.query.plan;

import io.annealdb.points.FieldType;

/**
 * A field or tag that a statement names.
 *
 * @param type the type its values are read as; null for a tag, and for a name that no source has
 * @param asStored whether each value is shown in the type that it was written in: the field has
 *     several, and nothing is computed from it
 */
public record ColumnRef(String name, FieldType type, boolean tag, boolean asStored)
        implements CallInput {
    public ColumnRef(String name, FieldType type, boolean tag) {
        this(name, type, tag, false);
    }

    public boolean field() {
        return type != null;
    }

    /** Whether all its values are texts: then it may order rows of one time. */
    public boolean isText() {
        return tag || type == FieldType.STRING && !asStored;
    }

    /** With its type, as InfluxDB writes it: {@code usage::float}. */
    public String typedName() {
        if (tag) {
            return name + "::tag";
        }
        return type == null ? name : name + "::" + InfluxTypes.of(type).influxName();
    }
}
