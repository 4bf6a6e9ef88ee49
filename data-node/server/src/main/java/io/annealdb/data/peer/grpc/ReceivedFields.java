package io.annealdb.data.peer.grpc;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.annealdb.points.FieldType;
import io.annealdb.proto.FieldsNumbers;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The sets of fields that one peer has sent of each measurement, by the numbers of its {@link
 * SentFields}. Any thread may use it.
 */
final class ReceivedFields {
    private static final int FIELDS_MAX = 50_000;

    /** Of so many sets of a measurement's fields, those that a reply does not name are dropped. */
    private static final int SETS_MAX = 64;

    /** What a measurement weighs by itself, in fields. */
    private static final int MEASUREMENT_WEIGHT = 2;

    private final Cache<String, Map<Long, Map<String, Set<FieldType>>>> measurements =
            CacheBuilder.newBuilder()
                    .concurrencyLevel(1) // else one measurement has a quarter of the room
                    .maximumWeight(FIELDS_MAX)
                    .weigher(ReceivedFields::weight)
                    .build();

    private static int weight(String measurement, Map<Long, Map<String, Set<FieldType>>> sets) {
        return MEASUREMENT_WEIGHT + sets.values().stream().mapToInt(set -> 1 + set.size()).sum();
    }

    Call callAbout(String measurement) {
        return new Call(measurement);
    }

    /** The sets of one request and its reply. For one thread at a time. */
    final class Call {
        private final String measurement;
        private final Map<Long, Map<String, Set<FieldType>>> known;
        private final Map<Long, Map<String, Set<FieldType>>> inReply = new HashMap<>();

        private Call(String measurement) {
            this.measurement = measurement;
            this.known =
                    Objects.requireNonNullElse(measurements.getIfPresent(measurement), Map.of());
        }

        /** The numbers of the sets that the peer need not send. */
        FieldsNumbers known() {
            return FieldsNumbers.newBuilder().addAllNumbers(known.keySet()).build();
        }

        /**
         * The fields of a shard in the reply.
         *
         * @param number 0 if they have none
         * @param listed those in the shard's answer; asked for if the number is new
         */
        Map<String, Set<FieldType>> fields(
                long number, Supplier<Map<String, Set<FieldType>>> listed) {
            Map<String, Set<FieldType>> fields = inReply.getOrDefault(number, known.get(number));
            if (fields == null) {
                fields = Map.copyOf(listed.get());
            }
            if (number != 0) {
                inReply.put(number, fields);
            }
            return fields;
        }

        /** Keeps the new sets of the reply for later calls. */
        void keep() {
            if (!known.keySet().containsAll(inReply.keySet())) {
                if (known.size() < SETS_MAX) {
                    inReply.putAll(known);
                }
                measurements.put(measurement, Map.copyOf(inReply));
            }
        }
    }
}
