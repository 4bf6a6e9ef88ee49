package io.annealdb.storage.shard.state;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A map by names of which snapshots are taken between changes. What changes after a snapshot goes
 * into a small map in front of the large one, so a change copies about the root of all entries. For
 * one thread at a time; a snapshot is for any.
 */
final class SnapshotMap<V> {
    private Map<String, V> base = new HashMap<>();
    private boolean baseShared;

    /** Empty unless the base is shared. */
    private Map<String, V> recent = Map.of();

    private boolean recentShared = true;

    /** Null if there is none. */
    V get(String name) {
        return find(recent, base, name);
    }

    private static <V> V find(Map<String, V> recent, Map<String, V> base, String name) {
        V found = recent.get(name);
        return found != null ? found : base.get(name);
    }

    void put(String name, V value) {
        if (!baseShared || (long) recent.size() * recent.size() >= base.size()) {
            ownBase().put(name, value);
            return;
        }
        if (recentShared) {
            recent = new HashMap<>(recent);
            recentShared = false;
        }
        recent.put(name, value);
    }

    void remove(String name) {
        ownBase().remove(name);
    }

    void forEach(BiConsumer<String, V> visitor) {
        ownBase().forEach(visitor);
    }

    private Map<String, V> ownBase() {
        if (baseShared) {
            base = new HashMap<>(base);
            base.putAll(recent);
            baseShared = false;
            recent = Map.of();
            recentShared = true;
        }
        return base;
    }

    /** The entries as they are; {@code absent} for any other name. */
    Function<String, V> snapshot(V absent) {
        baseShared = true;
        recentShared = true;
        Map<String, V> sharedRecent = recent;
        Map<String, V> sharedBase = base;
        return name -> {
            V found = find(sharedRecent, sharedBase, name);
            return found != null ? found : absent;
        };
    }
}
