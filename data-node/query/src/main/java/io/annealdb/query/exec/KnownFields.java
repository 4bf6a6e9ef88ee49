package io.annealdb.query.exec;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.MapMaker;
import com.google.common.primitives.Ints;
import io.annealdb.points.FieldType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/** The fields and tags that shards had when they were asked last. Any thread may use it. */
final class KnownFields {
    /** Of the heap, about: for a shard of a measurement, and for a name that shards share. */
    private static final int SHARD_BYTES = 64;

    private static final int NAME_BYTES = 128;
    private static final int MEASUREMENT_BYTES = 512;

    private record Key(String measurement, FieldChoice.Terms choice) {}

    private final Cache<Key, OfMeasurement> measurements;

    /**
     * By identity: the kept copy that a map of an answer was last found equal to. The shards of a
     * node answer with the same map, so it is compared once, however many fields it has.
     */
    private final Map<Map<String, Set<FieldType>>, Map<String, Set<FieldType>>> keptAs =
            new MapMaker().weakKeys().weakValues().makeMap();

    KnownFields(long bytesMax) {
        measurements =
                CacheBuilder.newBuilder()
                        .concurrencyLevel(1) // else one measurement has a quarter of the room
                        .maximumWeight(bytesMax)
                        .weigher((Key _, OfMeasurement known) -> known.bytes())
                        .build();
    }

    /** What is noted in the result is kept from {@link OfMeasurement#keep} on. */
    OfMeasurement of(String measurement, FieldChoice choice) {
        Key key = new Key(measurement, choice.terms());
        OfMeasurement known = measurements.getIfPresent(key);
        return known == null ? new OfMeasurement(key) : known;
    }

    final class OfMeasurement {
        private final Key key;
        private final ByShard<Map<String, Set<FieldType>>> fields =
                new ByShard<>(Map::copyOf, Map::size);
        private final ByShard<SortedSet<String>> tags =
                new ByShard<>(UnaryOperator.identity(), Set::size);
        private int keptBytes;

        private OfMeasurement(Key key) {
            this.key = key;
        }

        synchronized Optional<Map<String, Set<FieldType>>> fields(long shard) {
            return Optional.ofNullable(fields.shards.get(shard));
        }

        synchronized Optional<ColumnQuestion.MeasurementColumns> columns(long shard) {
            SortedSet<String> known = tags.shards.get(shard);
            return known == null
                    ? Optional.empty()
                    : fields(shard).map(of -> new ColumnQuestion.MeasurementColumns(of, known));
        }

        /**
         * Remembers what an answer says of fields and tags; its map of fields must never change.
         *
         * @param withTags whether the shard was asked for them
         * @return the equal ones that are kept, which compare by identity
         */
        synchronized ColumnQuestion.MeasurementColumns note(
                long shard, ColumnQuestion.MeasurementColumns answer, boolean withTags) {
            return new ColumnQuestion.MeasurementColumns(
                    noteFields(shard, answer.fields()),
                    withTags ? tags.put(shard, answer.tags()) : answer.tags());
        }

        private Map<String, Set<FieldType>> noteFields(
                long shard, Map<String, Set<FieldType>> answered) {
            Map<String, Set<FieldType>> kept = keptAs.get(answered);
            if (kept == null || kept != fields.shards.get(shard)) {
                kept = fields.put(shard, answered);
                keptAs.put(answered, kept);
            }
            return kept;
        }

        /** Has it weighed again, if its size has changed. */
        void keep() {
            if (hasResized()) {
                measurements.put(key, this);
            }
        }

        private synchronized boolean hasResized() {
            int before = keptBytes;
            keptBytes = bytes();
            return keptBytes != before;
        }

        /** 0 while it is empty: it is not kept then. */
        private synchronized int bytes() {
            if (fields.shards.isEmpty()) {
                return 0;
            }
            long ofKey = MEASUREMENT_BYTES + key.choice.heapBytes();
            return Ints.saturatedCast(ofKey + fields.bytes() + tags.bytes());
        }
    }

    /** A value for each shard; equal ones are kept once. */
    private static final class ByShard<V> {
        private final Map<Long, V> shards = new HashMap<>();
        private final Map<V, V> distinct = new HashMap<>();
        private final UnaryOperator<V> copy;
        private final ToIntFunction<V> names;
        private V last; // null before the first

        ByShard(UnaryOperator<V> copy, ToIntFunction<V> names) {
            this.copy = copy;
            this.names = names;
        }

        /** Returns the one that is kept. */
        V put(long shard, V value) {
            if (!value.equals(last)) {
                last = distinct.get(value);
            }
            if (last == null) {
                last = copy.apply(value);
                distinct.put(last, last);
            }
            V before = shards.put(shard, last);
            if (before != null
                    && before != last
                    && shards.values().stream().noneMatch(each -> each == before)) {
                distinct.remove(before);
            }
            return last;
        }

        long bytes() {
            long bytes = (long) SHARD_BYTES * shards.size();
            for (V value : distinct.keySet()) {
                bytes += NAME_BYTES * (1L + names.applyAsInt(value));
            }
            return bytes;
        }
    }
}
