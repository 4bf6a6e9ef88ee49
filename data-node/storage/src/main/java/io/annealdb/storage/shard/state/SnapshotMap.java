package io.annealdb.storage.shard.state;

import com.google.common.base.Suppliers;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * A map by names of which snapshots are taken between changes. What changes after a snapshot goes
 * into a small map in front of the large one, so a change copies about the root of all entries. For
 * one thread at a time; a snapshot is for any.
 */
final class SnapshotMap<V> {
    private Map<String, V> base = new HashMap<>();

    /** Null unless the base is shared with snapshots. */
    private Supplier<Optional<Majority<V>>> majorityOfBase;

    /** Empty unless the base is shared. */
    private Map<String, V> recent = Map.of();

    private boolean recentShared = true;

    /** Null if there is none. */
    V get(String name) {
        V found = recent.get(name);
        return found != null ? found : base.get(name);
    }

    void put(String name, V value) {
        if (!isBaseShared() || (long) recent.size() * recent.size() >= base.size()) {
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

    private boolean isBaseShared() {
        return majorityOfBase != null;
    }

    private Map<String, V> ownBase() {
        if (isBaseShared()) {
            base = new HashMap<>(base);
            base.putAll(recent);
            majorityOfBase = null;
            recent = Map.of();
            recentShared = true;
        }
        return base;
    }

    /** The entries as they are; {@code absent} for any other name. */
    MapSnapshot<V> snapshot(V absent) {
        if (!isBaseShared()) {
            Map<String, V> shared = base;
            majorityOfBase = Suppliers.memoize(() -> Majority.of(shared));
        }
        recentShared = true;
        return new MapSnapshot<>(recent, base, majorityOfBase, absent);
    }
}
