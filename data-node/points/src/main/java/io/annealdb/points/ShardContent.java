package io.annealdb.points;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What a copy of a shard holds, to be read: of visible points alone, merged by stamp, deletes
 * applied. For one thread.
 */
public interface ShardContent extends NameSource {
    /** The fields of a measurement, each with all types that the shard holds of it. */
    @Override
    Map<String, Set<FieldType>> fields(String measurement);

    @Override
    default SortedMap<String, Map<String, Set<FieldType>>> fieldsByMeasurement(
            SeriesPredicate predicate,
            MeasurementRange range,
            UnaryOperator<Map<String, Set<FieldType>>> narrow) {
        return NameSource.fieldsOf(
                measurements(predicate, range), range, name -> narrow.apply(fields(name)));
    }

    /** As {@link #namesBetween}, and perhaps those of other series, where that costs less. */
    default NameSource namesAround(long minTime, long maxTime) {
        return namesBetween(minTime, maxTime);
    }

    /** The names of the series that have a visible point in a range of time, both ends included. */
    default NameSource namesBetween(long minTime, long maxTime) {
        return new ScannedNames(
                series -> fieldsByMeasurement(series, MeasurementRange.ALL),
                (scan, each) -> parts(scan, 1).forEach(part -> part.rows().forEachRemaining(each)),
                minTime,
                maxTime);
    }

    /** False only if the shard is not for any of these times, both ends included. */
    default boolean mayHold(long minTime, long maxTime) {
        return true;
    }

    /** What a scan of so much time would read; reads nothing. */
    ScanCost cost(SeriesPredicate series, long minTime, long maxTime);

    /**
     * The same by a sample of the series, without those that other shards have answered.
     *
     * @return empty if the scan looks at more series than so many
     */
    Optional<ScanEstimate> estimate(Scan scan, int seriesMax);

    /**
     * What to read.
     *
     * @param fields names, in the order wanted; no row is returned that has none of them
     * @param minTime first time in ns, included
     * @param maxTime last time in ns, included
     * @param rowsMax rows of a series after which no more are needed; some may come all the same
     * @param ranges of some of the fields; rows outside may come all the same
     * @param ranking present if rowsMax counts the rows of several series together
     * @param filter leaves out more rows, for a shard that applies it
     * @param progress present if series that other shards have answered are not needed
     * @param onlyCounted fields of which it only matters which rows have a value; any may come
     */
    record Scan(
            SeriesPredicate series,
            List<String> fields,
            long minTime,
            long maxTime,
            boolean ascending,
            long rowsMax,
            List<FieldRange> ranges,
            Optional<Ranking> ranking,
            Optional<Filter> filter,
            Optional<ScanProgress> progress,
            Set<String> onlyCounted) {
        public Scan {
            fields = List.copyOf(fields);
            ranges = List.copyOf(ranges);
            if (rowsMax < 1) {
                throw new IllegalArgumentException("a scan of " + rowsMax + " rows a series");
            }
        }

        /** Of one shard, whatever others have. */
        public Scan(
                SeriesPredicate series,
                List<String> fields,
                long minTime,
                long maxTime,
                boolean ascending,
                long rowsMax,
                List<FieldRange> ranges,
                Optional<Ranking> ranking,
                Optional<Filter> filter) {
            this(
                    series,
                    fields,
                    minTime,
                    maxTime,
                    ascending,
                    rowsMax,
                    ranges,
                    ranking,
                    filter,
                    Optional.empty(),
                    Set.of());
        }

        /** Rows of each series. */
        public Scan(
                SeriesPredicate series,
                List<String> fields,
                long minTime,
                long maxTime,
                boolean ascending,
                long rowsMax,
                List<FieldRange> ranges) {
            this(
                    series,
                    fields,
                    minTime,
                    maxTime,
                    ascending,
                    rowsMax,
                    ranges,
                    Optional.empty(),
                    Optional.empty());
        }

        /** All rows. */
        public Scan(
                SeriesPredicate series,
                List<String> fields,
                long minTime,
                long maxTime,
                boolean ascending) {
            this(series, fields, minTime, maxTime, ascending, Long.MAX_VALUE, List.of());
        }

        /** The same of another time, both ends included. */
        public Scan between(long first, long last) {
            return new Scan(
                    series, fields, first, last, ascending, rowsMax, ranges, ranking, filter);
        }

        /**
         * The same with limits that count the rows of each series in one shard. Which rows are the
         * first of all may change between two views of it; these are among them in both.
         */
        public Scan unranked() {
            return unranked(series, minTime, maxTime);
        }

        /** As {@link #unranked}, of the rows of one series that follow the one at a time. */
        public Scan restOf(SeriesKey one, long time) {
            SeriesPredicate only = new SeriesPredicate.SeriesIs(one);
            return ascending
                    ? unranked(only, time + 1, maxTime)
                    : unranked(only, minTime, time - 1);
        }

        private Scan unranked(SeriesPredicate some, long first, long last) {
            return new Scan(
                    some,
                    fields,
                    first,
                    last,
                    ascending,
                    rowsMax,
                    ranges,
                    Optional.empty(),
                    filter.map(each -> new Filter(each.picker, each.rowsMax, Optional.empty())));
        }

        /** The same, where the limit counts the rows of a series in all shards together. */
        public Scan limitedAcrossShards() {
            return limitedAcrossShards(Optional.empty());
        }

        /**
         * @param groupTags as those of a {@link ScanProgress}
         */
        public Scan limitedAcrossShards(Optional<List<String>> groupTags) {
            if (filteredRowsMax() == Long.MAX_VALUE) {
                return this;
            }
            return new Scan(
                    series,
                    fields,
                    minTime,
                    maxTime,
                    ascending,
                    rowsMax,
                    ranges,
                    ranking,
                    filter,
                    Optional.of(new ScanProgress(ascending, groupTags)),
                    onlyCounted);
        }

        /** {@link #rowsMax} for a shard that applies the filter. */
        public long filteredRowsMax() {
            return filter.isPresent() ? filter.get().rowsMax() : rowsMax;
        }

        /** {@link #ranking} for a shard that applies the filter. */
        public Optional<Ranking> filteredRanking() {
            return filter.isPresent() ? filter.get().ranking() : ranking;
        }

        /** Whether that counts the rows of all series of a measurement together. */
        public boolean ranksMeasurements() {
            return filteredRanking().filter(by -> !by.isByGroup()).isPresent();
        }
    }

    /**
     * Of the rows of each group of a measurement's series, only the first in order of time are
     * needed.
     *
     * @param groupTags series with the same values of these are a group
     * @param tieTags rows of one time follow one another by the values of these, then by the keys
     *     of their series. Empty if something else decides: then all rows are needed that have the
     *     time of a needed one
     */
    record Ranking(List<String> groupTags, Optional<List<String>> tieTags) {
        public Ranking {
            groupTags = List.copyOf(groupTags);
        }

        /** Where each measurement is one group. */
        public static Ranking byTags(List<String> tieTags) {
            return new Ranking(List.of(), Optional.of(tieTags));
        }

        public boolean isByGroup() {
            return !groupTags.isEmpty();
        }
    }

    /**
     * Which rows of a scan are needed; others may come all the same. It has a limit of its own,
     * which counts the rows that are picked: so a shard that ignores the filter stops no sooner.
     *
     * @param rowsMax as that of a {@link Scan}
     * @param ranking as that of a {@link Scan}
     */
    record Filter(RowPicker picker, long rowsMax, Optional<Ranking> ranking) {}

    /**
     * The same scan of less time at one of its ends, where that spares many series of its only
     * measurement; else itself.
     *
     * @param suffices whether some rows of such a time, all picked by its filter, make those of
     *     other times needless
     */
    default Scan nearEdge(
            Scan scan, boolean earliest, Predicate<Iterator<SeriesColumns>> suffices) {
        return scan;
    }

    /** Some series of a scan, for one thread to read while others read other parts. */
    interface Part {
        /** Offers whole blocks by their statistics, and gives the rows of those not taken. */
        void read(RowSink sink);

        /**
         * Runs of at most some thousand rows: series by series in order of their keys, each in
         * order of time. Where a field has several types, the first of {@link FieldType}'s order
         * that the shard holds in that measurement is taken, numeric ones cast to it, others left
         * out (rules.md S5).
         */
        Iterator<SeriesColumns> rows();

        /** Whether it is known to have a single series. */
        default boolean isOneSeries() {
            return false;
        }
    }

    /**
     * What a scan reads, cut into parts for as many threads, each series whole in one of them, in
     * the order of the scan. Nothing else may be asked for meanwhile.
     *
     * @param partsMax fewer are given where there is little to read
     */
    List<Part> parts(Scan scan, int partsMax);

    /**
     * @param tags by which series are told apart
     * @param groupsMax with more groups, about, series come in the order of their keys: in another
     *     one each part may have every group
     */
    record Grouping(List<String> tags, int groupsMax) {}

    /**
     * The same for a reader who needs no more of a series than its measurement and some tags.
     * Series may come in any order then, and under a key that has only these: equal for many, but
     * another object for each.
     *
     * @param scan without a ranking
     */
    default List<Part> partsByTags(Scan scan, Grouping grouping, int partsMax) {
        return parts(scan, partsMax);
    }
}
