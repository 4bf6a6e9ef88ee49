package io.annealdb.storage.shard;

import com.google.common.util.concurrent.Uninterruptibles;
import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.FileIntake;
import io.annealdb.storage.Forgetting;
import io.annealdb.storage.FreshOutcome;
import io.annealdb.storage.FreshWrite;
import io.annealdb.storage.LateOutcome;
import io.annealdb.storage.PinnedFiles;
import io.annealdb.storage.Settling;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardScrub;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.SummedView;
import io.annealdb.storage.block.PendingIndex;
import io.annealdb.storage.cache.CacheSize;
import io.annealdb.storage.shard.read.LocalPins;
import io.annealdb.storage.shard.read.LocalView;
import io.annealdb.storage.shard.read.RestingSums;
import io.annealdb.storage.shard.read.ShardDigest;
import io.annealdb.storage.shard.read.ShardRoots;
import io.annealdb.storage.shard.read.SubcellReader;
import io.annealdb.storage.shard.state.JournalShare;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.state.Snapshot;
import io.annealdb.storage.shard.write.BlockSalvage;
import io.annealdb.storage.shard.write.LocalForgetting;
import io.annealdb.storage.shard.write.LocalIntake;
import io.annealdb.storage.shard.write.Rewrites;
import io.annealdb.storage.shard.write.ShardWrites;
import io.annealdb.storage.shard.write.Upkeep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.roaringbitmap.RoaringBitmap;

/** A shard that is open: its {@link ShardState}, and all who read it or work on it. */
public final class LocalShard implements Shard {
    final ShardState state;
    private final ShardRoots roots;
    private final ShardDigest digest;
    private final Rewrites rewrites;
    private final Upkeep upkeep;
    private final LocalSettling settling;
    private final ShardWrites writes;
    private final SubcellReader subcells;

    /** The last one begun. */
    private final AtomicReference<LocalIntake> intake = new AtomicReference<>();

    private Optional<RestingSums> restingSums = Optional.empty(); // guarded by its HeldShard

    LocalShard(ShardState state) {
        this.state = state;
        this.digest = new ShardDigest(state);
        this.roots = new ShardRoots(state, digest);
        this.rewrites = new Rewrites(state, digest);
        this.upkeep = new Upkeep(state, rewrites);
        this.settling = new LocalSettling(state, roots, upkeep);
        this.writes = new ShardWrites(state);
        this.subcells = new SubcellReader(state.spec().grid(), state.services());
        state.watch().salvageWith(new BlockSalvage(state));
    }

    @Override
    public ShardSpec spec() {
        return state.spec();
    }

    @Override
    public ShardHealth health() {
        return state.condition().health();
    }

    @Override
    public String trouble() {
        return state.condition().trouble();
    }

    @Override
    public int losses() {
        return state.condition().losses();
    }

    @Override
    public boolean markWhole(int losses) throws IOException {
        upkeep.checkpoint(); // else the next opening finds the damage of a log again
        settling.makeDurable();
        state.lock().lock();
        try {
            state.checkOpen();
            if (!state.takesFiles()) {
                LocalIntake.removeUnfinished(state);
            }
        } finally {
            state.lock().unlock();
        }
        return state.condition().whole(losses);
    }

    /** Notes that what was here is gone; durable on return. */
    public void markMissing(String why) throws IOException {
        state.markMissing(why);
    }

    @Override
    public void markIncomplete(String why) throws IOException {
        state.makeFoldersAlone();
        state.condition().incomplete(why);
    }

    /** Notes outside of its folders that the shard has some: without them it is lost, not new. */
    public void keepFolders() throws IOException {
        state.condition().keep();
    }

    @Override
    public List<FreshOutcome> writeFresh(List<FreshWrite> fresh) throws IOException {
        return writes.fresh(fresh);
    }

    @Override
    public void store(Rows rows) throws IOException {
        writes.store(rows);
    }

    @Override
    public Rows storeUnsettled(Rows rows) throws IOException {
        return writes.storeUnsettled(rows);
    }

    @Override
    public LateOutcome storeLate(Rows rows) throws IOException {
        return writes.late(rows);
    }

    @Override
    public FreshOutcome deleteFresh(Delete delete) throws IOException {
        return writes.fresh(delete);
    }

    @Override
    public void store(Delete delete) throws IOException {
        writes.store(delete);
    }

    @Override
    public LateOutcome storeLate(Delete delete) throws IOException {
        return writes.late(delete);
    }

    @Override
    public Settling settling() {
        return settling;
    }

    public Upkeep upkeep() {
        return upkeep;
    }

    @Override
    public List<Delete> deletes() {
        return deletesAbove(SettledCells.NONE);
    }

    @Override
    public List<Delete> deletesAbove(SettledCells others) {
        return state.deleteLog().kept().above(settling.settled().max(others));
    }

    /** Numbers of all series that the shard holds something of; none once it is closed. */
    public RoaringBitmap seriesIds() {
        Snapshot now;
        state.maintenance().lock(); // files that come in have numbers before they are the shard's
        try {
            if (state.isClosed()) {
                return new RoaringBitmap();
            }
            now = state.snapshot();
        } finally {
            state.maintenance().unlock();
        }
        try (now) {
            return now.ids(); // may look up millions of keys, for which no flush must wait
        }
    }

    /** The series of its only file, if that is all it has; shared, not to be changed. */
    Optional<RoaringBitmap> knownVisible() {
        state.lock().lock();
        try {
            List<ShardFile> files = state.files().files();
            boolean known =
                    !state.isClosed()
                            && !state.hasUnflushedRows()
                            && health() == ShardHealth.WHOLE
                            && !hasDeletes()
                            && files.size() == 1
                            && files.get(0).file().knowsIds();
            return known ? Optional.of(files.get(0).file().ids()) : Optional.empty();
        } finally {
            state.lock().unlock();
        }
    }

    @Override
    public LocalView view() throws IOException {
        state.watch().setAside();
        state.lock().lock();
        try {
            state.checkOpen();
            return viewOf(state.snapshot());
        } finally {
            state.lock().unlock();
        }
    }

    @Override
    public boolean isSummed() {
        return digest.isCurrent() || roots.known().isPresent();
    }

    @Override
    public SummedView summedView() throws IOException {
        state.checkOpen();
        return roots.summed(this::viewOf);
    }

    private LocalView viewOf(Snapshot snapshot) {
        state.lock().lock();
        try {
            return new LocalView(
                    snapshot,
                    state.spec().grid(),
                    state.services().index(),
                    subcells,
                    state.types().snapshot());
        } finally {
            state.lock().unlock();
        }
    }

    @Override
    public boolean awaitReadable(Duration timeout) {
        ReentrantLock lock = state.lock();
        if (!lock.isLocked()) {
            return true;
        }
        boolean free = Uninterruptibles.tryLockUninterruptibly(lock, timeout);
        if (free) {
            lock.unlock();
        }
        return free;
    }

    @Override
    public DigestGrid digest() {
        return roots.digest();
    }

    @Override
    public ShardRoot root() {
        return root(SettledCells.NONE);
    }

    @Override
    public ShardRoot root(SettledCells others) {
        return roots.root(others);
    }

    @Override
    public ShardRoot rootLeavingOut(CellSet leftOut) {
        return roots.rootLeavingOut(leftOut);
    }

    @Override
    public Optional<ShardRoot> rootAt(long hlc) {
        return roots.rootAt(hlc);
    }

    /**
     * Closes the shard if nobody is at work on it and all its rows are in files.
     *
     * @return what it is until it is opened again; empty if it stays open
     */
    Optional<Rest> rest() {
        if (!state.merging().tryLock()) {
            return Optional.empty();
        }
        try {
            if (!state.maintenance().tryLock()) {
                return Optional.empty();
            }
            try {
                return upkeep.isIdle() && state.isQuiet() && hasDurableDeletes()
                        ? Optional.of(closeToRest())
                        : Optional.empty();
            } finally {
                state.maintenance().unlock();
            }
        } finally {
            state.merging().unlock();
        }
    }

    private boolean hasDurableDeletes() {
        try {
            state.renewBrokenDeletes();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** As {@link JournalShare#holdsUpJournal}. */
    public boolean holdsUpJournal() {
        state.lock().lock();
        try {
            return state.journaled().holdsUpJournal();
        } finally {
            state.lock().unlock();
        }
    }

    /** Whether it keeps any deletes, settled or not. */
    boolean hasDeletes() {
        return state.deleteLog().kept().size() > 0;
    }

    /** Flushes, and lets go of what can be read from its files again. */
    public void giveBackHeap() throws IOException {
        state.files().files().forEach(file -> file.file().forgetSections());
        flush();
    }

    /** What its files take of the heap while they are open, about. */
    long filesHeapBytes() {
        return state.files().files().stream().mapToLong(file -> file.file().heapBytes()).sum();
    }

    /** By the name of each file; empty if a long one has not been read. */
    private Optional<Map<String, RoaringBitmap>> knownSeries() {
        Map<String, RoaringBitmap> byFile = new HashMap<>();
        for (ShardFile file : state.files().files()) {
            if (!file.file().knowsIds()) {
                return Optional.empty();
            }
            byFile.put(file.entry().name(), file.file().ids());
        }
        return Optional.of(Map.copyOf(byFile));
    }

    /** Gives its files the series that they had when it came to rest. */
    void resumeSeries(Map<String, RoaringBitmap> byFile) {
        for (ShardFile file : state.files().files()) {
            RoaringBitmap ids = byFile.get(file.entry().name());
            if (ids != null) {
                file.file().assumeIds(ids);
            }
        }
    }

    /** Reads which series its small files have, which it goes on knowing when it rests. */
    void loadSmallFiles() {
        try (Snapshot now = state.snapshot()) {
            now.files().forEach(file -> file.file().loadIfSmall());
        }
    }

    /** Of all its files. */
    PendingIndex pendingIndex() {
        PendingIndex all = PendingIndex.NONE;
        for (ShardFile file : state.files().files()) {
            all = all.plus(file.file().pendingIndex());
        }
        return all;
    }

    /** As {@link HeldShard#writeIndexes}. */
    void writeIndexes(boolean provisionally) {
        for (ShardFile file : state.files().files()) {
            if (file.file()
                    .pendingIndex()
                    .isDue(state.services().index().storedEnd(), provisionally)) {
                state.watch().writeIndex(file.file(), provisionally);
            }
        }
    }

    /** As {@link ShardDigest#resume}. */
    void resumeSums(RestingSums sums) {
        digest.resume(sums);
    }

    /** As {@link ShardDigest#toRest}, once {@link #rest} has closed it. */
    Optional<RestingSums> restingSums() {
        return restingSums;
    }

    private Rest closeToRest() {
        Rest rest =
                new Rest(
                        roots.known(),
                        hasDeletes(),
                        settling.fence(),
                        settling.settled(),
                        highestStamp(),
                        bytes(),
                        rowCount(),
                        state.files().files().size(),
                        knownSeries(),
                        upkeep.isMerged(),
                        pendingIndex());
        restingSums = digest.toRest(rest.root().isPresent());
        try {
            state.close();
        } catch (IOException e) {
            state.services().metrics().failures.inc(); // all that was acknowledged is on disk
        }
        return rest;
    }

    @Override
    public void flush() throws IOException {
        upkeep.flush();
    }

    /**
     * A flush after which it may be closed at once. A root that was known is summed again while
     * that is cheap: whoever asked for it would have the shard opened again.
     */
    public void flushToRest() throws IOException {
        boolean known = roots.known().isPresent();
        flush();
        try {
            if (known) {
                root();
            }
        } catch (UncheckedIOException | IllegalStateException | DamagedException e) {
            // It was closed meanwhile, or whoever asks for the root meets the same.
        }
    }

    /** Merges some of the files, if there are many; until few are left. */
    public void compact() throws IOException {
        rewrites.compact();
    }

    @Override
    public void compactFully() throws IOException {
        rewrites.compactFully();
    }

    @Override
    public Forgetting forgetting(int witnesses) throws IOException {
        return new LocalForgetting(state, rewrites, witnesses);
    }

    @Override
    public PinnedFiles pinFiles() throws IOException {
        flush();
        state.lock().lock();
        try {
            return new LocalPins(
                    Snapshot.of(
                            state.files().files(), state.active(), null, state.deleteLog().kept()));
        } finally {
            state.lock().unlock();
        }
    }

    @Override
    public FileIntake receiveFiles() throws IOException {
        state.services().owner().checkRoom(0);
        state.makeFoldersAlone();
        LocalIntake next = new LocalIntake(state);
        LocalIntake before = intake.getAndSet(next);
        if (before != null) {
            before.close();
        }
        return next;
    }

    @Override
    public void endIntake() throws IOException {
        LocalIntake last = intake.getAndSet(null);
        if (last != null) {
            last.close();
        }
    }

    @Override
    public ShardScrub scrub() {
        return new LocalScrub(state, upkeep);
    }

    /** The opening has come to its end: from now on the shard holds what the journal had of it. */
    void takeIntoUse() {
        state.takeIntoUse();
    }

    /** Of the shard's caches together; takes no lock. */
    public CacheSize cacheSize() {
        return state.cacheSize();
    }

    /** Takes no lock, so it may miss what has just come. */
    public boolean hasCachedRows() {
        return !state.active().isEmpty();
    }

    /** Whether reads would gain more from a flush than it costs; takes no lock. */
    public boolean isCacheReadOften() {
        return state.active().isReadOften();
    }

    public boolean hasUnflushedRows() {
        return state.hasUnflushedRows();
    }

    /** For the engine: when the shard took rows last, as the engine noted it. */
    public long lastWriteMillis() {
        return state.lastWriteMillis();
    }

    @Override
    public long bytes() {
        return state.bytes();
    }

    @Override
    public long rowCount() {
        return state.rowCount();
    }

    @Override
    public Stamp highestStamp() {
        return state.highestStamp();
    }

    @Override
    public long blocksRead() {
        return state.watch().blocksRead();
    }

    /** As {@link HeldShard#flushLast}. */
    void flushLast() throws IOException {
        state.refuseRows(true);
        try {
            flush();
        } catch (IOException | RuntimeException e) {
            state.refuseRows(false);
            throw e;
        }
    }

    /** Closes a shard whose folders go, with all that it has. */
    void closeToDrop() throws IOException {
        close();
        state.underLock(state.journaled()::drop);
    }

    /** Closes without a flush; a merge or a copy that is under way is given up. */
    public void close() throws IOException {
        state.beginClosing();
        try {
            endIntake();
        } finally {
            state.close();
        }
    }

    @Override
    public String toString() {
        return state.toString();
    }
}
