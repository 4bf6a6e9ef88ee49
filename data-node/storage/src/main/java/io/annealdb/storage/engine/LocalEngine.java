package io.annealdb.storage.engine;

import com.codahale.metrics.Gauge;
import com.codahale.metrics.MetricRegistry;
import io.annealdb.points.Delete;
import io.annealdb.points.NameSource;
import io.annealdb.points.ShardId;
import io.annealdb.points.time.Scheduler;
import io.annealdb.storage.Engine;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.FirstFailure;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardScrub;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.index.SeriesHeap;
import io.annealdb.storage.log.Journal;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.shard.LocalShard;
import io.annealdb.storage.shard.MergedNames;
import io.annealdb.storage.shard.state.FieldInterner;
import io.annealdb.storage.shard.state.Merge;
import io.annealdb.storage.shard.state.Rewritten;
import io.annealdb.storage.shard.state.ShardServices;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The engine over one data folder:
 *
 * <pre>
 *   node.id      the folder's own id          shards.log          shards held, and their health
 *   orphans/     shards not owned, aside
 *   dropped/     shards dropped, aside
 *   series/DB/   series files and log,       data/DB/RP/ID/      manifest, *.block, deletes
 *                deletes for shards to come   wal/DB/RP/ID/       segments of the log
 * </pre>
 *
 * Opening, dropping and closing are one at a time; writes and reads go to the shards directly.
 */
public final class LocalEngine implements Engine {
    private static final Logger LOG = LoggerFactory.getLogger(LocalEngine.class);
    private static final String LOCK_NAME = "lock";
    private static final Duration MAKE_ROOM_EVERY = Duration.ofSeconds(1);

    /** A stop is to be over soon, however many shards there are. */
    private static final Duration FLUSHED_AT_STOP = Duration.ofSeconds(8);

    private final EngineOptions options;
    private final Directory root;
    private final InstantSource clock;
    private final Scheduler scheduler;
    private final StorageMetrics metrics;
    private final RecordFile.SyncObserver syncs;
    private final CacheRelief caches;
    private final WriteGate gate;
    private final HeapShortage shortage;
    private final Closeable folderLock;
    private final FolderIdentity identity;
    private final OrphanFolders orphans;
    private final DroppedFolders dropped;
    private final Journal journal;
    private final OpenShards open = new OpenShards();
    private final Databases databases;
    private final HeldShards shards;
    private final ShardRemoval removal;
    private final ShardOwner owner;
    private final SeriesHeap seriesHeap;
    private Scheduler.Task idleFlushes = () -> {};
    private final PurgePauses purgePauses;
    private final ColdMerges coldMerges;
    private final PendingIndexes pendingIndexes;
    private final FolderWatch folderWatch;
    private Scheduler.Task rests = () -> {};
    private Scheduler.Task seriesSweeps = () -> {};
    private Scheduler.Task roomMaking = () -> {};
    private volatile boolean closed;

    private LocalEngine(
            EngineOptions options,
            Directory root,
            InstantSource clock,
            Scheduler scheduler,
            MetricRegistry registry,
            Closeable folderLock)
            throws IOException {
        this.options = options;
        this.root = root;
        this.clock = clock;
        this.scheduler = scheduler;
        this.metrics = new StorageMetrics(registry);
        this.syncs = metrics.syncObserver(options.fsyncDelay());
        this.shortage = new HeapShortage(clock, scheduler, this::giveBackHeap);
        this.caches = new CacheRelief(open, options.cacheBytesMax(), shortage, scheduler, metrics);
        this.gate = new WriteGate(root, options, clock, caches, shortage);
        this.seriesHeap = new SeriesHeap(options.limits().seriesHeapBytesMax());
        this.folderLock = folderLock;
        this.identity = FolderIdentity.open(root);
        this.dropped = DroppedFolders.open(root, identity.shards());
        this.journal =
                Journal.open(
                        root,
                        identity.shards().journalFrom(),
                        identity.shards()::journalFrom,
                        options.logSegmentBytes(),
                        syncs);
        this.orphans = new OrphanFolders(root);
        MergeQueue merges = new MergeQueue(scheduler::execute, this::merge);
        this.owner =
                new ShardOwner(
                        identity,
                        open,
                        gate,
                        new CompactionRate(
                                options.limits().compactBytesPerSecond(),
                                clock,
                                LocalEngine::pause),
                        merges,
                        scheduler::execute,
                        caches,
                        clock);
        this.databases = new Databases(this::openDatabase);
        this.shards =
                new HeldShards(
                        options,
                        root,
                        clock,
                        identity.shards(),
                        journal,
                        dropped,
                        databases,
                        caches::flushIfFull);
        this.removal =
                new ShardRemoval(
                        root, clock, identity.shards(), shards, databases, dropped, orphans, gate);
        this.purgePauses = new PurgePauses(clock);
        this.coldMerges =
                new ColdMerges(
                        shards.loaded(),
                        options.coldAfter(),
                        purgePauses::isPaused,
                        clock,
                        metrics);
        this.pendingIndexes =
                new PendingIndexes(
                        shards.loaded(), options.unindexedSeriesMax(), owner.sideFiles(), clock);
        this.folderWatch = new FolderWatch(identity, journal, shards, owner, metrics);
        registry.gauge("storage.cache.bytes", () -> (Gauge<Long>) caches::bytes);
        registry.gauge("storage.series.heap.bytes", () -> (Gauge<Long>) seriesHeap::bytes);
        registry.gauge("storage.series.heap.ratio", () -> (Gauge<Double>) seriesHeap::ratio);
        registry.gauge(
                "storage.heap.shortage", () -> (Gauge<Integer>) () -> shortage.level().ordinal());
        registry.gauge(
                "storage.shards",
                () -> (Gauge<Integer>) () -> shards.loaded().size() + shards.pendingCount());
        registry.gauge("storage.shards.pending", () -> (Gauge<Integer>) shards::pendingCount);
        registry.gauge("storage.shards.open", () -> (Gauge<Integer>) open::size);
        registry.gauge("storage.compactions.waiting", () -> (Gauge<Integer>) merges::size);
        registry.gauge("storage.journal.bytes", () -> (Gauge<Long>) journal::bytes);
        registry.gauge("storage.shards.unopened", () -> (Gauge<Integer>) shards::unopenedCount);
        registry.gauge("storage.read-only", () -> (Gauge<Integer>) () -> gate.isReadOnly() ? 1 : 0);
    }

    private void merge(ShardId id, Merge merge) {
        try {
            HeldShard shard = shards.get(List.of(id)).get(0);
            boolean purges = merge == Merge.FULL && shard.hasDeletes();
            Rewritten rewritten = shard.merge(merge);
            if (purges) {
                purgePauses.purged(id, rewritten);
                databases
                        .known(shard.spec().database())
                        .ifPresent(store -> store.sweep().makeDue());
            }
        } catch (IOException | UncheckedIOException e) {
            if (!closed && shards.get(id).isPresent()) {
                metrics.failures.inc();
                LOG.warn(
                        "Shard {} could not be opened to merge its files; they stay as they are",
                        id,
                        e);
            }
        }
    }

    private static void pause(long millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /**
     * Opens a data folder; an empty one is made ready. Shards that are gone or broken are opened
     * all the same, and say so by their {@link Shard#health()}. A full disk keeps no whole shard
     * from being opened and read; what cannot be opened at all is {@link #unopened()}.
     *
     * @throws IOException if another process has the folder, or the disk fails
     */
    public static LocalEngine open(
            EngineOptions options,
            Directory root,
            InstantSource clock,
            Scheduler scheduler,
            MetricRegistry metrics)
            throws IOException {
        Closeable lock = root.lock(LOCK_NAME);
        LocalEngine engine = null;
        try {
            engine = new LocalEngine(options, root, clock, scheduler, metrics, lock);
            engine.start();
            return engine;
        } catch (UncheckedIOException e) {
            lock.close();
            throw new IOException(e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private Databases.Database openDatabase(String name) throws IOException {
        DatabaseStore store =
                DatabaseStore.open(root, name, options, seriesHeap, clock, scheduler, metrics);
        ShardServices services =
                new ShardServices(
                        root,
                        options,
                        scheduler,
                        metrics,
                        store.index(),
                        store.sweep()::makeDue,
                        new FieldInterner(),
                        journal,
                        syncs,
                        owner);
        return new Databases.Database(store, services, owner.opener(store));
    }

    private void start() throws IOException {
        shards.start();
        rests = scheduler.every(IdleShards.LOOK_EVERY, this::letRest);
        seriesSweeps = scheduler.every(SeriesSweep.INTERVAL, this::sweepSeriesIfDue);
        if (options.limits().freeBytesMin() > 0) {
            roomMaking = scheduler.every(MAKE_ROOM_EVERY, removal::makeRoom);
        }
        if (!options.flushAfterIdle().isZero()) {
            IdleFlush idle =
                    new IdleFlush(
                            open,
                            options.flushAfterIdle(),
                            options.coldAfter(),
                            purgePauses::isPaused,
                            clock,
                            metrics);
            idleFlushes = scheduler.every(idle.interval(), idle::look);
        }
    }

    void sweepSeriesIfDue() {
        databases.sweepsDue().forEach(this::sweepSeries);
    }

    /** Forgets the series of a database that none of its shards holds any more. */
    void sweepSeries(String database) {
        SeriesSweep sweep;
        List<HeldShard> holders;
        shards.load(database); // not under the lock, which new shards wait for
        synchronized (this) { // no shard is being made
            Optional<DatabaseStore> known = databases.known(database);
            if (known.isEmpty() || closed) {
                return;
            }
            sweep = known.get().sweep();
            sweep.begin();
            holders = shards.of(database);
        }
        sweep.end(holders);
    }

    /** Closes the files of shards that nobody uses, and looks after those that rest. */
    void letRest() {
        IdleShards.close(shards.loaded(), open, options);
        ShardChecks.checkSome(shards.loaded(), metrics);
        coldMerges.look();
        gate.lookIfReadOnly();
        if (!gate.isReadOnly()) {
            pendingIndexes.look();
        }
        folderWatch.look();
    }

    @Override
    public UUID folderId() {
        return identity.id();
    }

    @Override
    public synchronized Shard openOrCreate(ShardSpec spec) throws IOException {
        return open(spec, HeldShards.Origin.NEW);
    }

    @Override
    public synchronized Shard openAsMissing(ShardSpec spec) throws IOException {
        return open(spec, HeldShards.Origin.LOST);
    }

    @Override
    public synchronized Shard openToFill(ShardSpec spec) throws IOException {
        return open(spec, HeldShards.Origin.OTHER_OWNERS);
    }

    private Shard open(ShardSpec spec, HeldShards.Origin origin) throws IOException {
        Optional<Shard> known = shards.get(spec.id());
        if (known.isPresent()) {
            return known.get();
        }
        checkOpen();
        return shards.open(spec, origin);
    }

    @Override
    public synchronized void begin(Collection<ShardSpec> some) throws IOException {
        checkOpen();
        shards.begin(some);
    }

    @Override
    public synchronized void beginAsMissing(Collection<ShardSpec> some) throws IOException {
        checkOpen();
        shards.beginAsMissing(some);
    }

    private void checkOpen() throws IOException {
        if (closed) {
            throw new IOException("the storage engine is closed");
        }
    }

    @Override
    public Optional<Shard> shard(ShardId id) {
        return shards.get(id);
    }

    @Override
    public NameSource names(List<ShardId> ids, Runnable progress) throws IOException {
        return MergedNames.of(shards.get(ids), progress);
    }

    @Override
    public List<Shard> shards() {
        return List.copyOf(shards.all());
    }

    @Override
    public Optional<Shard> loadedFrom(ShardId id) {
        return shards.loadedFrom(id);
    }

    @Override
    public List<Shard> loadedShards() {
        return List.copyOf(shards.loaded());
    }

    @Override
    public void loadNewest() {
        shards.loadNewest(scheduler);
    }

    @Override
    public boolean isNewestPending() {
        return shards.isNewestPending();
    }

    @Override
    public void awaitNewest() {
        shards.awaitNewest();
        caches.flushIfFull();
    }

    @Override
    public void loadPending() {
        shards.loadPending(scheduler);
    }

    @Override
    public int pendingCount() {
        return shards.pendingCount();
    }

    @Override
    public boolean isPending(ShardId id) {
        return shards.isPending(id);
    }

    @Override
    public Optional<ShardSpec> spec(ShardId id) {
        return shards.spec(id);
    }

    @Override
    public List<ShardSpec> specs() {
        return shards.specs();
    }

    @Override
    public Map<ShardSpec, String> unopened() {
        return shards.unopened();
    }

    @Override
    public Map<String, Integer> seriesCounts() {
        return databases.seriesCounts();
    }

    @Override
    public ShardScrub.Logs scrubSeries() throws IOException {
        return databases.scrubSeries();
    }

    @Override
    public Optional<String> writeRefusal() {
        return gate.refusal();
    }

    @Override
    public boolean refusesWrites() {
        return !gate.standingRefusal().isEmpty();
    }

    @Override
    public void heapIsNearlyFull(DoubleSupplier liveShare) {
        shortage.notice(liveShare);
    }

    private void giveBackHeap() {
        shards.loaded().forEach(HeldShard::restForHeap); // not those with rows in memory
        for (LocalShard shard : open) {
            try {
                shard.giveBackHeap();
            } catch (IOException | RuntimeException e) {
                metrics.failures.inc();
                LOG.error("{} keeps its cache, though the heap is nearly full", shard, e);
            }
        }
        seriesHeap.makeRoom();
        seriesHeap.clearCaches();
    }

    @Override
    public Optional<String> warning() {
        if (shortage.level() != HeapShortage.Level.NONE) {
            return Optional.of(HeapShortage.warning());
        }
        if (!seriesHeap.isNearlyFull()) {
            return Optional.empty();
        }
        return databases
                .largestIndex()
                .map(largest ->
                        "series take %.0f %% of their heap, then rows of new ones are refused: %s"
                                .formatted(100 * seriesHeap.ratio(), largest.newestOrigin()));
    }

    @Override
    public synchronized void drop(ShardId id) throws IOException {
        removal.drop(id);
    }

    @Override
    public synchronized void setAside(ShardId id) throws IOException {
        removal.setAside(id);
    }

    @Override
    public synchronized void keepDropped(ShardId id) throws IOException {
        removal.keepDropped(id);
    }

    @Override
    public Set<ShardId> dropped() {
        return dropped.ids();
    }

    @Override
    public Map<ShardId, Long> droppedBytes() throws IOException {
        return dropped.bytes();
    }

    @Override
    public synchronized void dropOrphans(ShardId id) throws IOException {
        orphans.drop(id);
    }

    @Override
    public Map<ShardId, Long> orphans() throws IOException {
        return orphans.bytes();
    }

    @Override
    public Set<ShardId> orphanIds() throws IOException {
        return orphans.ids();
    }

    @Override
    public synchronized void dropEmptyDatabase(String database) throws IOException {
        removal.dropEmptyDatabase(database);
    }

    @Override
    public synchronized void keepForNewShards(String database, Delete delete) throws IOException {
        checkOpen();
        databases.get(database).store().keep(delete);
    }

    @Override
    public synchronized void forgetKeptDeletes(String database, long closedHlc) throws IOException {
        checkOpen();
        databases.get(database).store().forgetKept(closedHlc);
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        shards.stop();
        caches.stop();
        pendingIndexes.stop();
        shortage.stop();
        idleFlushes.cancel();
        rests.cancel();
        folderWatch.close();
        seriesSweeps.cancel();
        roomMaking.cancel();
        FirstFailure failure = new FirstFailure();
        long until = clock.millis() + FLUSHED_AT_STOP.toMillis();
        for (HeldShard shard : shards.loaded()) {
            failure.of(() -> closeShard(shard, until));
        }
        databases.close(failure);
        failure.of(gate.isFolderGone() ? journal::abandon : journal::close);
        failure.of(identity::close);
        failure.of(folderLock::close);
        failure.rethrow();
    }

    /** What there is no time to flush is in the logs, and read from there at the next start. */
    private void closeShard(HeldShard shard, long untilMillis) throws IOException {
        try {
            if (clock.millis() <= untilMillis && !gate.isFolderGone()) {
                shard.flush();
            }
        } finally {
            shard.close();
        }
    }
}
