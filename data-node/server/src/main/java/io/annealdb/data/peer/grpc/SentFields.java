package io.annealdb.data.peer.grpc;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.MapMaker;
import io.annealdb.points.FieldType;
import io.annealdb.proto.NamesOfShardsRequest;
import io.annealdb.proto.PlannedRequest;
import io.annealdb.proto.ShardNames;
import io.annealdb.proto.ShardTotals;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.ColumnQuestion.MeasurementColumns;
import io.annealdb.query.exec.Question;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Numbers the sets of fields that this node sends, so that a caller gets each once: most shards
 * have the same. Any thread may use it.
 */
final class SentFields {
    private static final int FIELDS_MAX = 50_000;

    private final LongSupplier unused;
    private final Cache<Map<String, Set<FieldType>>, Long> numbers =
            CacheBuilder.newBuilder()
                    .concurrencyLevel(1) // else one set has a quarter of the room
                    .maximumWeight(FIELDS_MAX)
                    .weigher((Map<String, Set<FieldType>> fields, Long number) -> 1 + fields.size())
                    .build();

    /** The same by identity, without a comparison of fields: shards share immutable maps. */
    private final Map<Map<String, Set<FieldType>>, Long> ofInstances =
            new MapMaker().weakKeys().makeMap();

    /**
     * @param unused numbers that are positive, and never the same twice, in this process or another
     */
    SentFields(LongSupplier unused) {
        this.unused = unused;
    }

    private long numberOf(Map<String, Set<FieldType>> fields) {
        return ofInstances.computeIfAbsent(fields, this::numberOfEqual);
    }

    private long numberOfEqual(Map<String, Set<FieldType>> fields) {
        Long number = numbers.getIfPresent(fields);
        if (number == null) {
            number = unused.getAsLong();
            numbers.put(Map.copyOf(fields), number);
        }
        return number;
    }

    Reply replyTo(PlannedRequest request) {
        return new Reply(request);
    }

    /**
     * Names the fields of a shard's answer by their number, for a caller that takes numbers.
     *
     * @return the answer as it is to be sent: without its fields if the caller has them
     */
    <A> A leaveOutKnown(
            NamesOfShardsRequest request, Question<A> question, A answer, ShardNames.Builder out) {
        if (!request.hasKnown()
                || out.getColumnsAsShard() != 0
                || !(question instanceof ColumnQuestion<A> asked)) {
            return answer;
        }
        MeasurementColumns columns = asked.columns(answer);
        out.setFieldsNumber(numberOf(columns.fields()));
        return request.getKnown().getNumbersList().contains(out.getFieldsNumber())
                ? asked.withColumns(answer, new MeasurementColumns(Map.of(), columns.tags()))
                : answer;
    }

    /** The fields in one reply. For one thread. */
    final class Reply {
        private final PlannedRequest request;
        private final Set<Long> received;

        private Reply(PlannedRequest request) {
            this.request = request;
            this.received = new HashSet<>(request.getKnown().getNumbersList());
        }

        /**
         * Names a shard's fields by their number, and lists them unless the caller has them.
         *
         * @param place of the shard in the request
         */
        void add(int place, Map<String, Set<FieldType>> fields, ShardTotals.Builder out) {
            long number = numberOf(fields);
            out.setFieldsNumber(number);
            if (request.hasKnown() ? received.add(number) : !isKnownAt(place, number)) {
                out.addAllFields(ColumnNameMessages.encode(fields));
            }
        }

        /** A caller of an earlier release knows numbers by shard. */
        private boolean isKnownAt(int place, long number) {
            return place < request.getKnownFieldsCount() && request.getKnownFields(place) == number;
        }
    }
}
