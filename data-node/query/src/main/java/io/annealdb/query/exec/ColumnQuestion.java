package io.annealdb.query.exec;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Its answer has the fields of a measurement, which most shards have alike. */
public sealed interface ColumnQuestion<A> extends Question<A> {
    /** "" if no fields are wanted. */
    String measurement();

    /** The answer may leave out other fields. */
    FieldChoice choice();

    /** Whether the answer has the measurement's tags too. */
    default boolean tags() {
        return false;
    }

    MeasurementColumns columns(A answer);

    A withColumns(A answer, MeasurementColumns columns);

    /** The fields of a measurement, each with all types that the shard holds of it. */
    record Fields(String measurement, FieldChoice choice)
            implements ColumnQuestion<Map<String, Set<FieldType>>> {
        /** For a read that brings no columns. */
        public static final Fields NONE = new Fields("");

        public Fields(String measurement) {
            this(measurement, FieldChoice.ALL);
        }

        @Override
        public MeasurementColumns columns(Map<String, Set<FieldType>> answer) {
            return MeasurementColumns.of(answer);
        }

        @Override
        public Map<String, Set<FieldType>> withColumns(
                Map<String, Set<FieldType>> answer, MeasurementColumns columns) {
            return columns.fields();
        }

        @Override
        public Map<String, Set<FieldType>> answer(ShardContent copy, Means means) {
            return choice.applyTo(copy.fields(measurement));
        }

        @Override
        public Map<String, Set<FieldType>> ofNothing() {
            return Map.of();
        }
    }

    /** The fields and the tags of a measurement, for a statement that names all tags. */
    record Columns(SeriesPredicate.MeasurementIs series, FieldChoice choice)
            implements ColumnQuestion<MeasurementColumns> {
        public Columns(String measurement, FieldChoice choice) {
            this(new SeriesPredicate.MeasurementIs(measurement), choice);
        }

        @Override
        public String measurement() {
            return series.name();
        }

        @Override
        public boolean tags() {
            return true;
        }

        @Override
        public MeasurementColumns columns(MeasurementColumns answer) {
            return answer;
        }

        @Override
        public MeasurementColumns withColumns(
                MeasurementColumns answer, MeasurementColumns columns) {
            return columns;
        }

        @Override
        public MeasurementColumns answer(ShardContent copy, Means means) {
            return MeasurementColumns.of(
                    choice.applyTo(copy.fields(measurement())), copy.tagKeys(series));
        }

        @Override
        public MeasurementColumns ofNothing() {
            return MeasurementColumns.of(Map.of());
        }
    }

    /**
     * @param fields each with all its types
     */
    record MeasurementColumns(Map<String, Set<FieldType>> fields, SortedSet<String> tags) {
        /** Without tags. */
        public static MeasurementColumns of(Map<String, Set<FieldType>> fields) {
            return new MeasurementColumns(fields, Collections.emptySortedSet());
        }

        /**
         * @param tags by measurement: of this one alone
         */
        public static MeasurementColumns of(
                Map<String, Set<FieldType>> fields, SortedMap<String, SortedSet<String>> tags) {
            SortedSet<String> all = new TreeSet<>();
            tags.values().forEach(all::addAll);
            return new MeasurementColumns(fields, all);
        }
    }

    /**
     * The fields of a measurement, and, where little is to be read, what its rows come to: one
     * exchange for a statement that was planned with the fields of a while ago.
     *
     * @param measurement "" if no fields are wanted
     * @param scan that of the totals, made once for all shards
     */
    record Planned(
            String measurement,
            FieldChoice choice,
            TotalsQuestion totals,
            ShardContent.Scan scan,
            Allowance allowance)
            implements ColumnQuestion<PlannedTotals> {
        public Planned(
                String measurement,
                FieldChoice choice,
                TotalsQuestion totals,
                Allowance allowance) {
            this(measurement, choice, totals, totals.scan(), allowance);
        }

        @Override
        public MeasurementColumns columns(PlannedTotals answer) {
            return MeasurementColumns.of(answer.fields());
        }

        @Override
        public PlannedTotals withColumns(PlannedTotals answer, MeasurementColumns columns) {
            return new PlannedTotals(columns.fields(), answer.totals());
        }

        @Override
        public PlannedTotals answer(ShardContent copy, Means means) {
            return new PlannedTotals(
                    measurement.isEmpty() ? Map.of() : choice.applyTo(copy.fields(measurement)),
                    ShortReads.totals(copy, this, means));
        }

        @Override
        public PlannedTotals ofNothing() {
            return new PlannedTotals(Map.of(), Optional.of(totals.ofNothing()));
        }

        @Override
        public Planned within(long bytesMax) {
            return new Planned(measurement, choice, totals.within(bytesMax), scan, allowance);
        }
    }

    /**
     * @param fields as {@link Fields} has them
     * @param totals empty if they have to be asked for alone
     */
    record PlannedTotals(Map<String, Set<FieldType>> fields, Optional<GroupTotals> totals) {}

    /**
     * As {@link Planned}, for the rows of a scan.
     *
     * @param names of the measurement whose fields are wanted; of "" for none
     * @param tags whether its tags are wanted too
     */
    record PlannedScan(Columns names, boolean tags, ShardContent.Scan scan, Allowance allowance)
            implements ColumnQuestion<PlannedRows> {
        @Override
        public String measurement() {
            return names.measurement();
        }

        @Override
        public FieldChoice choice() {
            return names.choice();
        }

        @Override
        public MeasurementColumns columns(PlannedRows answer) {
            return answer.columns();
        }

        @Override
        public PlannedRows withColumns(PlannedRows answer, MeasurementColumns columns) {
            return new PlannedRows(columns, answer.rows());
        }

        @Override
        public PlannedRows answer(ShardContent copy, Means means) {
            return new PlannedRows(
                    tags
                            ? names.answer(copy, means)
                            : MeasurementColumns.of(choice().applyTo(copy.fields(measurement()))),
                    ShortReads.rows(copy, scan, allowance, means));
        }

        @Override
        public PlannedRows ofNothing() {
            return new PlannedRows(MeasurementColumns.of(Map.of()), Optional.of(List.of()));
        }
    }

    /**
     * @param rows empty if they need a scan of their own
     */
    record PlannedRows(MeasurementColumns columns, Optional<List<SeriesColumns>> rows) {}
}
