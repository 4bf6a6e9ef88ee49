package io.annealdb.query.exec;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.ImmutableLongArray;
import com.google.common.primitives.Ints;
import io.annealdb.points.Each;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.codec.PredicateCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The names that shards had together when they were asked last. Only small answers are kept: beside
 * a large one a round trip does not count. Any thread may use it.
 */
final class KnownUnions {
    /** Of the heap, about: for a question with its answer, and for an entry of a map or a set. */
    private static final int UNION_BYTES_MAX = 512 << 10;

    private static final int QUESTION_BYTES = 512;
    private static final int ENTRY_BYTES = 80;

    /**
     * A question to some shards.
     *
     * @param where its condition, encoded: the automata of regular expressions are not to be kept
     * @param rest all else that tells it from other questions
     */
    record Key<A>(ImmutableLongArray shards, ByteBuffer where, List<?> rest) {
        long heapBytes() {
            long ofChoice =
                    rest.getLast() instanceof FieldChoice.Terms terms ? terms.heapBytes() : 0;
            return QUESTION_BYTES
                    + (long) Long.BYTES * shards.length()
                    + where.capacity()
                    + ofChoice;
        }
    }

    private final Cache<Key<?>, Union<?>> unions;

    KnownUnions(long bytesMax) {
        unions =
                CacheBuilder.newBuilder()
                        .concurrencyLevel(1) // else one union has a quarter of the room
                        .maximumWeight(bytesMax)
                        .weigher((Key<?> key, Union<?> union) -> Ints.saturatedCast(union.bytes))
                        .build();
    }

    /** Empty where answers are not kept. */
    static <A> Optional<Key<A>> key(List<ShardSource> shards, NameQuestion<A> question) {
        Class<?> kind = question.getClass();
        if (question instanceof NameQuestion.FieldsByMeasurement fields) {
            return key(
                    shards,
                    fields.where(),
                    List.of(kind, place(fields.range()), fields.choice().terms()));
        }
        if (question instanceof NameQuestion.AllFields fields) {
            return key(
                    shards, new SeriesPredicate.MeasurementIs(fields.measurement()), List.of(kind));
        }
        if (question instanceof NameQuestion.Measurements names) {
            return key(shards, names.where(), List.of(kind, place(names.range())));
        }
        if (question instanceof NameQuestion.TagKeys keys) {
            return key(shards, keys.where(), List.of(kind, place(keys.range())));
        }
        if (question instanceof NameQuestion.TagValues values) {
            return key(
                    shards,
                    values.where(),
                    List.of(kind, values.keys(), values.valuesMax(), place(values.wanted())));
        }
        return question instanceof NameQuestion.Series series
                ? key(
                        shards,
                        series.where(),
                        List.of(kind, series.groups(), place(series.wanted())))
                : Optional.empty();
    }

    /** For the first page of each shard by itself, whatever its size. */
    static <A> Optional<Key<A>> keyOfPages(List<ShardSource> shards, SeriesPredicate where) {
        return key(shards, where, List.of(Page.class));
    }

    private static <A> Optional<Key<A>> key(
            List<ShardSource> shards, SeriesPredicate where, List<?> rest) {
        ImmutableLongArray ids =
                ImmutableLongArray.copyOf(shards.stream().mapToLong(ShardSource::shard));
        try {
            return Optional.of(new Key<>(ids, ByteBuffer.wrap(PredicateCodec.encode(where)), rest));
        } catch (IllegalArgumentException tooLarge) {
            return Optional.empty();
        }
    }

    /**
     * Without the size of a page, which shrinks as more queries run: a small answer is the same.
     */
    private static Optional<String> place(MeasurementRange range) {
        return Optional.ofNullable(range.after());
    }

    private static Page.Wanted<?> place(Page.Wanted<?> wanted) {
        return wanted.within(UNION_BYTES_MAX);
    }

    /**
     * Takes the parts of an answer as they come.
     *
     * @param nothing the part of a shard without names
     */
    <A> Union<A> begin(Key<A> key, A nothing) {
        return new Union<>(key, nothing);
    }

    @SuppressWarnings("unchecked") // it was kept under an equal key
    <A> Optional<Union<A>> find(Key<A> key) {
        return Optional.ofNullable((Union<A>) unions.getIfPresent(key));
    }

    /** The different parts that nodes have given. It does not change once it is kept. */
    final class Union<A> {
        private final Key<A> key;
        private final A nothing;
        private final List<A> parts = new ArrayList<>();
        private long bytes;

        private Union(Key<A> key, A nothing) {
            this.key = key;
            this.nothing = nothing;
            this.bytes = key.heapBytes();
        }

        /** An empty one, for another answer to the same question. */
        Union<A> again() {
            return new Union<>(key, nothing);
        }

        void add(A part) {
            if (isSmall() && !part.equals(nothing) && !parts.contains(part)) {
                parts.add(part);
                bytes += heapBytes(part);
            }
            if (!isSmall()) {
                parts.clear();
            }
        }

        List<A> parts() {
            return Collections.unmodifiableList(parts);
        }

        boolean hasPartsOf(Union<A> other) {
            return isSmall()
                    && parts.size() == other.parts.size()
                    && parts.containsAll(other.parts);
        }

        private boolean isSmall() {
            return bytes <= UNION_BYTES_MAX;
        }

        /** All parts have come: it replaces the answer before it. */
        void keep() {
            if (isSmall()) {
                unions.put(key, this);
            } else {
                forget();
            }
        }

        /** The question has no answer that could be assumed. */
        void forget() {
            unions.invalidate(key);
        }
    }

    private static long heapBytes(Object names) {
        if (names instanceof Page<?> page) {
            return Each.sum(page.names(), Page.Name::heapBytes);
        }
        if (names instanceof Map<?, ?> map) {
            return heapBytes(map.keySet()) + Each.sum(map.values(), KnownUnions::heapBytes);
        }
        if (names instanceof Collection<?> some) {
            return Each.sum(some, KnownUnions::heapBytes);
        }
        if (names instanceof Long) {
            return 2 * ENTRY_BYTES; // a shard, with its page
        }
        return names instanceof String text ? ENTRY_BYTES + 2L * text.length() : 0;
    }
}
