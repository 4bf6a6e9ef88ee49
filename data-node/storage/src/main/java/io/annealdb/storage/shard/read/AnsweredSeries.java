package io.annealdb.storage.shard.read;

import io.annealdb.points.FieldType;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.roaringbitmap.RoaringBitmap;

/**
 * The series of a database that shards have answered for a scan with a {@link
 * io.annealdb.points.ScanProgress}. Shards may come in any order: one leaves out only what others
 * have answered whose rows all come before its own. Any thread may use it.
 */
final class AnsweredSeries {
    /** More are kept only where fields keep changing, or shards come in the wrong order. */
    private static final int ANSWERS_MAX = 16;

    /**
     * What some shards have answered; its parts change when it takes in another.
     *
     * @param withRows those that have given rows, but fewer than the limit
     * @param fields by measurement: those that each series had a value of, with their types in the
     *     shard; empty if rows were counted
     * @param end the distance of the farthest row of these shards
     */
    record Answer(
            RoaringBitmap series,
            RoaringBitmap withRows,
            Map<String, Map<String, Set<FieldType>>> fields,
            long end) {
        /** Whether a shard with these fields has none that was not answered. */
        private boolean covers(Function<String, Map<String, Set<FieldType>>> others) {
            return fields.entrySet().stream()
                    .allMatch(own ->
                            own.getValue()
                                    .entrySet()
                                    .containsAll(others.apply(own.getKey()).entrySet()));
        }

        private boolean hasSameFields(Answer other) {
            return other.fields.entrySet().stream()
                    .allMatch(their ->
                            their.getValue()
                                    .equals(fields.getOrDefault(their.getKey(), their.getValue())));
        }

        private Answer with(Answer other) {
            series.or(other.series);
            withRows.or(other.withRows);
            fields.putAll(other.fields);
            return new Answer(series, withRows, fields, Math.max(end, other.end));
        }
    }

    /** Those that were used or added last are at the end. */
    private final List<Answer> answers = new ArrayList<>();

    private final RowTally tally = new RowTally();

    /** As {@link RowTally#add}. */
    synchronized void count(
            long[] given, long begin, long end, long rowsMax, RoaringBitmap answered) {
        tally.add(given, begin, end, rowsMax, answered);
    }

    synchronized boolean isEmpty() {
        return answers.isEmpty();
    }

    /** The answer is not to be used from here on. */
    synchronized void add(Answer answer) {
        if (answers.size() == ANSWERS_MAX) {
            answers.remove(0);
        }
        answers.add(answer);
    }

    /**
     * Leaves of some series those that a shard has to read.
     *
     * @param begin the distance of its nearest row
     * @param fields those of the scan that it has, by measurement
     * @param groups empty if each series is needed
     */
    synchronized void removeFrom(
            RoaringBitmap series,
            long begin,
            Function<String, Map<String, Set<FieldType>>> fields,
            Optional<AnsweredGroups> groups) {
        Answer merged = null;
        for (Iterator<Answer> all = answers.iterator(); all.hasNext(); ) {
            Answer answer = all.next();
            if (answer.end < begin && answer.covers(fields)) {
                series.andNot(answer.series);
                if (merged == null || merged.hasSameFields(answer)) {
                    merged = merged == null ? answer : merged.with(answer);
                    all.remove();
                }
            }
        }
        if (merged != null) {
            answers.add(merged);
            if (groups.isPresent()) {
                groups.get().extend(merged, series);
            }
        }
    }
}
