package io.annealdb.data.query;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.annealdb.points.FieldType;
import io.annealdb.points.ShardId;
import io.annealdb.query.exec.Question;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * The fields and tags that shards had when they were asked last. They may have others by now: who
 * uses them has the shard say so with its next answer. Any thread may use it.
 */
final class KnownFields {
    private static final int NAMES_MAX = 50_000;

    private record Place(ShardId shard, String measurement) {}

    private final Cache<Place, Map<String, Set<FieldType>>> fields =
            CacheBuilder.newBuilder()
                    .maximumWeight(NAMES_MAX)
                    .weigher((Place place, Map<String, Set<FieldType>> of) -> 1 + of.size())
                    .build();

    private final Cache<Place, SortedSet<String>> tags =
            CacheBuilder.newBuilder()
                    .maximumWeight(NAMES_MAX)
                    .weigher((Place place, SortedSet<String> of) -> 1 + of.size())
                    .build();

    Optional<Map<String, Set<FieldType>>> of(ShardId shard, String measurement) {
        return Optional.ofNullable(fields.getIfPresent(new Place(shard, measurement)));
    }

    Optional<Question.MeasurementColumns> withTags(ShardId shard, String measurement) {
        SortedSet<String> known = tags.getIfPresent(new Place(shard, measurement));
        return known == null
                ? Optional.empty()
                : of(shard, measurement).map(of -> new Question.MeasurementColumns(of, known));
    }

    /** Remembers what an answer says of fields and tags. */
    void note(ShardId shard, Question<?> question, Object answer) {
        if (question instanceof Question.Planned planned) {
            put(shard, planned.measurement(), ((Question.PlannedTotals) answer).fields());
        } else if (question instanceof Question.PlannedScan planned) {
            Question.MeasurementColumns columns = ((Question.PlannedRows) answer).columns();
            if (planned.tags()) {
                put(shard, planned.measurement(), columns);
            } else {
                put(shard, planned.measurement(), columns.fields());
            }
        } else if (question instanceof Question.Columns columns) {
            put(shard, columns.measurement(), (Question.MeasurementColumns) answer);
        } else if (question instanceof Question.Fields asked) {
            @SuppressWarnings("unchecked") // the answer to that question
            Map<String, Set<FieldType>> now = (Map<String, Set<FieldType>>) answer;
            put(shard, asked.measurement(), now);
        }
    }

    private void put(ShardId shard, String measurement, Question.MeasurementColumns now) {
        put(shard, measurement, now.fields());
        Place place = new Place(shard, measurement);
        if (!now.tags().equals(tags.getIfPresent(place))) {
            tags.put(place, now.tags());
        }
    }

    /**
     * @param measurement "" if no fields were asked for
     */
    private void put(ShardId shard, String measurement, Map<String, Set<FieldType>> now) {
        Place place = new Place(shard, measurement);
        if (!measurement.isEmpty() && !now.equals(fields.getIfPresent(place))) {
            fields.put(place, Map.copyOf(now));
        }
    }
}
