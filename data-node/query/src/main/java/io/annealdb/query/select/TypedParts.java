package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.exec.PointBudget;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.Schema;
import io.annealdb.query.rows.FoundMeasurement;
import io.annealdb.query.rows.LeftOut;
import io.annealdb.query.rows.MeasurementRead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Binds a SELECT to the measurements of its FROM, each in the types of its own fields. Where the
 * statement does not go with these, but with those of other measurements, it is read as them: what
 * the client is notified of what is left out then.
 *
 * @param schema of all measurements
 * @param within whether it is a subquery: its columns have one type each
 * @param copies whether each measurement is written as one of its own
 */
record TypedParts(
        CompiledSelect select, Schema schema, boolean within, boolean copies, PointBudget budget) {
    /**
     * @param types of the fields of all measurements
     * @param asStored those whose values are shown each in its own type
     */
    private record Typing(Map<String, FieldType> types, Set<String> asStored) {}

    /**
     * Measurements that have the same types, neighbours or not.
     *
     * @param asked the types that they have
     * @param read the types that the statement goes with
     */
    private record Part(
            Typing asked,
            Typing read,
            BoundSelect bound,
            Schema schema,
            List<FoundMeasurement> found) {}

    /**
     * @param notes takes what the client is to know beside the answer
     * @throws QueryException if the statement goes with no measurement
     */
    List<SelectPlan.Part> of(
            List<FoundMeasurement> found, QueryContext context, Consumer<String> notes) {
        LeftOut leftOut = new LeftOut();
        List<List<FoundMeasurement>> alike = new TypeParts(copies).of(found);
        boolean alone = alike.size() == 1;
        BoundSelect common = alone ? null : BoundSelect.bind(select, schema);
        List<Part> parts = new ArrayList<>();
        List<Part> open = new ArrayList<>();
        // The buffered rows of a subquery go with the part that has read them.
        int openMax = schema.tagsHaveRows() ? 1 : SelectPlan.INTERLEAVED_MAX;
        for (List<FoundMeasurement> some : alike) {
            Typing typing = new Typing(alone ? schema.fields() : types(some), asStored(some));
            Part part = Iterables.find(open, each -> each.asked.equals(typing), null);
            if (part == null) {
                if (open.size() == openMax) {
                    open.clear();
                }
                part = bind(typing, common);
                open.add(part);
                parts.add(part);
            }
            part.found.addAll(some);
            look(some, part.read.types, part.read.asStored, leftOut);
        }
        leftOut.report(notes);
        return Each.map(
                parts,
                part ->
                        new SelectPlan.Part(
                                part.bound,
                                part.schema,
                                reads(part.found, part.read.types, context)));
    }

    /**
     * @param common bound to the types of all measurements; null if these are the same
     */
    private Part bind(Typing typing, BoundSelect common) {
        Schema own =
                common == null && typing.asStored.isEmpty()
                        ? schema
                        : schema.readAs(typing.types, typing.asStored);
        try {
            return new Part(typing, typing, BoundSelect.bind(select, own), own, new ArrayList<>());
        } catch (QueryException e) {
            if (common == null) {
                throw e;
            }
            Typing ofAll = new Typing(schema.fields(), Set.of());
            return new Part(typing, ofAll, common, schema, new ArrayList<>());
        }
    }

    private Map<String, FieldType> types(List<FoundMeasurement> some) {
        Map<String, FieldType> types = new HashMap<>(schema.fields());
        types.putAll(TypeParts.types(some));
        return types;
    }

    private List<MeasurementRead> reads(
            List<FoundMeasurement> some, Map<String, FieldType> types, QueryContext context) {
        List<MeasurementRead> reads = new ArrayList<>(some.size());
        for (FoundMeasurement each : some) {
            context.checkCancelled();
            reads.add(
                    reads.isEmpty()
                            ? new MeasurementRead(each, types, select, budget)
                            : reads.get(0).ofOther(each));
        }
        return reads;
    }

    /** The fields whose values may be shown each in its own type. */
    private Set<String> asStored(List<FoundMeasurement> some) {
        Set<String> fields = new HashSet<>();
        if (!within && !select.aggregates()) {
            for (FoundMeasurement each : some) {
                fields.addAll(each.mixedFields());
            }
        }
        return fields;
    }

    private void look(
            List<FoundMeasurement> some,
            Map<String, FieldType> types,
            Set<String> asStored,
            LeftOut leftOut) {
        Set<String> doubtful = new HashSet<>();
        for (FoundMeasurement each : some) {
            doubtful.addAll(each.mixedFields());
            if (each.fields() == types) {
                continue;
            }
            each.fields()
                    .forEach((field, type) -> {
                        if (types.get(field) != type) {
                            doubtful.add(field);
                        }
                    });
        }
        if (!doubtful.isEmpty()) {
            Set<String> named = BoundSelect.fieldsOfOpenType(select, schema, Set.of());
            Set<String> open = BoundSelect.fieldsOfOpenType(select, schema, asStored);
            for (FoundMeasurement each : some) {
                leftOut.look(each, open, types);
                leftOut.lookWithinShards(each, named);
            }
        }
    }
}
