package io.annealdb.storage.shard.state;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The value that nearly all names of a map have. Values count by identity.
 *
 * @param exceptions all names that have another value, and perhaps a few more
 */
public record Majority<V>(V value, Set<String> exceptions) {
    /** One name in so many may have another value. */
    private static final int NAMES_AN_EXCEPTION = 16;

    /** Empty if there is no such value. */
    static <V> Optional<Majority<V>> of(Map<String, V> map) {
        V candidate = candidate(map.values());
        Set<String> exceptions = new HashSet<>();
        for (Map.Entry<String, V> entry : map.entrySet()) {
            if (entry.getValue() != candidate) {
                exceptions.add(entry.getKey());
                if (exceptions.size() > map.size() / NAMES_AN_EXCEPTION) {
                    return Optional.empty();
                }
            }
        }
        return Optional.ofNullable(candidate).map(value -> new Majority<>(value, exceptions));
    }

    /** Boyer and Moore's vote: if more than half are one value, it is this. Null of none. */
    private static <V> V candidate(Iterable<V> values) {
        V candidate = null;
        int lead = 0;
        for (V value : values) {
            candidate = lead == 0 ? value : candidate;
            lead += value == candidate ? 1 : -1;
        }
        return candidate;
    }

    /** After a few entries were put into the map. */
    Majority<V> with(Map<String, V> entries) {
        Set<String> more = Set.copyOf(Maps.filterValues(entries, each -> each != value).keySet());
        return more.isEmpty() ? this : new Majority<>(value, Sets.union(exceptions, more));
    }
}
