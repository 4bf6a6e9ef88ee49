package io.annealdb.storage.shard.state;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The entries of a {@link SnapshotMap} as they were. For any thread. */
public final class MapSnapshot<V> {
    private final Map<String, V> recent;
    private final Map<String, V> base;
    private final Supplier<Optional<Majority<V>>> majorityOfBase;
    private final V absent;

    /**
     * @param recent takes precedence over the base
     * @param absent the value of any other name
     */
    MapSnapshot(
            Map<String, V> recent,
            Map<String, V> base,
            Supplier<Optional<Majority<V>>> majorityOfBase,
            V absent) {
        this.recent = recent;
        this.base = base;
        this.majorityOfBase = majorityOfBase;
        this.absent = absent;
    }

    public V get(String name) {
        V found = recent.get(name);
        return found != null ? found : base.getOrDefault(name, absent);
    }

    /** The first call passes over all entries; later snapshots mostly share what it has found. */
    public Optional<Majority<V>> majority() {
        return majorityOfBase.get().map(majority -> majority.with(recent));
    }
}
