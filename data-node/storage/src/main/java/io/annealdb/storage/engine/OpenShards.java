package io.annealdb.storage.engine;

import io.annealdb.points.ShardId;
import io.annealdb.storage.cache.CacheSize;
import io.annealdb.storage.shard.LocalShard;
import java.util.AbstractCollection;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;

/** The shards that are open now, and what their caches take together. For any thread. */
final class OpenShards extends AbstractCollection<LocalShard> {
    private final Map<ShardId, LocalShard> shards = new ConcurrentSkipListMap<>();
    private final AtomicReference<CacheSize> caches = new AtomicReference<>(CacheSize.NONE);

    @Override
    public boolean add(LocalShard shard) {
        return shards.put(shard.spec().id(), shard) != shard;
    }

    @Override
    public boolean remove(Object shard) {
        return shard instanceof LocalShard open && shards.remove(open.spec().id(), open);
    }

    /** By number, so that work goes around them in one order in every process. */
    @Override
    public Iterator<LocalShard> iterator() {
        return shards.values().iterator();
    }

    @Override
    public int size() {
        return shards.size();
    }

    void cached(CacheSize more) {
        caches.accumulateAndGet(more, CacheSize::plus);
    }

    CacheSize caches() {
        return caches.get();
    }
}
