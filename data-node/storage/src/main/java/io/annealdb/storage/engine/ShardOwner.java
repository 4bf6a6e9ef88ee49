package io.annealdb.storage.engine;

import com.google.common.util.concurrent.MoreExecutors;
import io.annealdb.points.Delete;
import io.annealdb.storage.HeapShortException;
import io.annealdb.storage.RewritePace;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.cache.CacheSize;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.shard.LocalShard;
import io.annealdb.storage.shard.ShardOpening;
import io.annealdb.storage.shard.state.Merge;
import io.annealdb.storage.shard.state.ShardServices;
import io.annealdb.storage.shard.state.ShardState;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** What shards ask of their engine while they are open, and how they are opened. */
final class ShardOwner implements ShardServices.Owner {
    private final FolderIdentity identity;
    private final ShardList list;
    private final OpenShards open;
    private final WriteGate gate;
    private final CompactionRate compactionRate;
    private final MergeQueue merges;
    private final Executor sideFiles;
    private final CacheRelief caches;
    private final InstantSource clock;

    ShardOwner(
            FolderIdentity identity,
            OpenShards open,
            WriteGate gate,
            CompactionRate compactionRate,
            MergeQueue merges,
            Executor threads,
            CacheRelief caches,
            InstantSource clock) {
        this.identity = identity;
        this.list = identity.shards();
        this.open = open;
        this.gate = gate;
        this.compactionRate = compactionRate;
        this.merges = merges;
        this.sideFiles = MoreExecutors.newSequentialExecutor(threads);
        this.caches = caches;
        this.clock = clock;
    }

    @Override
    public void keepHealth(ShardSpec spec, ShardHealth health, String trouble) throws IOException {
        list.put(new ShardList.Entry(spec, health, trouble));
    }

    @Override
    public void admit(long bytes) throws IOException {
        gate.admit(bytes);
    }

    @Override
    public void checkRoom(long bytes) throws IOException {
        gate.checkRoom(bytes);
    }

    @Override
    public void checkFolder() throws IOException {
        if (isFolderGone()) {
            throw new IOException(gate.standingRefusal());
        }
    }

    /** Looks at the disk; once it is gone, writes are refused until the next start. */
    boolean isFolderGone() throws IOException {
        if (!gate.isFolderGone() && identity.isGone()) {
            gate.folderIsGone();
        }
        return gate.isFolderGone();
    }

    @Override
    public void checkHeap(long bytes) throws HeapShortException {
        gate.checkHeap(bytes);
    }

    @Override
    public RewritePace compactionPace(RewritePace giveUp) {
        return compactionRate.pace(whileRoomLasts(giveUp));
    }

    @Override
    public RewritePace whileRoomLasts(RewritePace pace) {
        return gate.whileRoomLasts(pace);
    }

    @Override
    public void planMerge(ShardState shard, Merge merge) {
        merges.add(shard.spec().id(), merge, shard.files().files().size());
    }

    @Override
    public Executor sideFiles() {
        return sideFiles;
    }

    @Override
    public void cached(CacheSize more) {
        open.cached(more);
    }

    @Override
    public void grown(ShardState shard) {
        shard.wroteAt(clock.millis());
        caches.grown();
    }

    /** Opens the shards of a database; not under the engine's lock, which comes before theirs. */
    HeldShard.Opener opener(DatabaseStore store) {
        return new HeldShard.Opener() {
            @Override
            public LocalShard open(ShardSpec spec, ShardOpening opening) throws IOException {
                checkFolder();
                Optional<ShardList.Entry> entry = list.entry(spec.id());
                List<Delete> kept = store.keptDeletes(spec.grid().range());
                LocalShard shard;
                if (entry.isPresent() && entry.get().hasFolders()) {
                    shard = opening.open(kept);
                } else if (opening.leftovers()) {
                    shard = opening.adopt(kept);
                    if (entry.isPresent()) {
                        shard.keepFolders(); // they were made just before a crash
                    }
                } else if (entry.isPresent()) {
                    shard = opening.begin(entry.get().journal());
                } else {
                    shard = opening.create(kept);
                }
                return shard;
            }

            @Override
            public void opened(LocalShard shard) {
                open.add(shard);
            }

            @Override
            public void closed(LocalShard shard) {
                open.remove(shard);
            }
        };
    }
}
