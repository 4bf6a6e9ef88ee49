package io.annealdb.storage.shard.read;

import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.SummedView;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.state.Snapshot;
import java.io.Closeable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The sums over what a shard shows, kept up to date by what came since they were asked for last:
 *
 * <pre>
 *   first time   own sums of the files' footers, dirty cells marked
 *   later        rows that came since: of times of their own ─▶ added; else their cell is dirty
 *                deletes that came since ─▶ what they hide is read, and subtracted
 *   at the end   dirty cells ─▶ emptied here, read from the snapshot, added
 * </pre>
 *
 * A cell is dirty where own sums may count a value that does not show: many series have rows of one
 * time in two places, or deletes reach most series. A flush and a compaction change nothing here,
 * since content stays the same; but a flush counts a cache before it lets go of it. So what it does
 * is guarded by this object, and cells are read without that lock: else no shard could take writes
 * while one of them reads. What comes meanwhile is added to a cell beside what is read of it.
 */
public final class ShardDigest {
    /** Sums that took less reading are not worth their heap while the shard is closed. */
    private static final long KEPT_VALUES_MIN = 100_000;

    /** The first loads the indexes, so the others are seldom overtaken by a flush. */
    private static final int BEGIN_ATTEMPTS = 3;

    private final ShardState shard;
    private final GridGeometry geometry;
    private final SeriesIndex index;
    private final DigestFile file; // guarded by digesting

    /** Null before the first digest, and when the next one is to begin anew. */
    private volatile RunningSums running;

    /** How often a flush or a compaction has let go of what it had read. */
    private int departures;

    /** Held for a whole digest: these follow one another. Taken before this object's lock. */
    private final Lock digesting = new ReentrantLock();

    /**
     * Those when {@link #running} began; once the shard has another, the next digest begins anew.
     */
    private int contentChanges;

    /** About how many values were read to correct the sums of the footers. */
    private long valuesRead;

    /**
     * No index was loaded for the sums. They are not kept: the next change would load all under
     * this object's lock. Guarded by {@link #digesting}.
     */
    private boolean fromFileAlone;

    /** What the first digest may begin with; null if nothing. */
    private volatile Seed seed;

    /**
     * What the shard had come to when the last digest that has ended began; null unless its sums
     * are kept.
     */
    private volatile Changes summed;

    private record Changes(int ofContent, int deletes) {}

    private record Seed(RestingSums sums, int contentChanges) {}

    public ShardDigest(ShardState shard) {
        this.shard = shard;
        this.file = new DigestFile(shard);
        this.geometry = shard.spec().grid();
        this.index = shard.services().index();
    }

    /** Whether no delete and no foreign file has come since the last digest. */
    public boolean isCurrent() {
        return running != null && changes().equals(summed);
    }

    private Changes changes() {
        return new Changes(shard.contentChanges(), shard.deleteLog().kept().size());
    }

    /** The sums of one moment, and the deletes that it had. */
    record Sums(DigestGrid grid, KeptDeletes deletes) {
        ShardRoot rootLeavingOut(CellSet cells, SettledCells settled) {
            return new ShardRoot(grid.totalWithout(cells), deletes.sum(settled, cells));
        }
    }

    /** The sums of the snapshot that is taken now. */
    Sums now() {
        DigestGrid sums = new DigestGrid();
        KeptDeletes deletes = addUp(sums::add, Snapshot::kept);
        return new Sums(sums, deletes);
    }

    /** The same with a view of that snapshot. */
    SummedView summed(Function<Snapshot, ShardView> viewOf) {
        DigestGrid sums = new DigestGrid();
        return addUp(sums::add, snapshot -> new SummedView(viewOf.apply(snapshot.retain()), sums));
    }

    /** The root alone: of a shard that rests it costs one walk over the cells, and copies none. */
    ShardRoot root(SettledCells settled) {
        CellDigest[] total = {CellDigest.EMPTY};
        KeptDeletes deletes = addUp(grid -> total[0] = total[0].plus(grid.total()), Snapshot::kept);
        return new ShardRoot(total[0], deletes.sum(settled, CellSet.NONE));
    }

    /**
     * The root of what is stamped at or below a clock value; empty if {@link NewerRows} does not
     * know what is above.
     */
    Optional<ShardRoot> rootAt(long hlc, SettledCells settled) {
        CellDigest[] total = {CellDigest.EMPTY};
        return addUp(
                grid -> total[0] = total[0].plus(grid.total()),
                snapshot ->
                        above(snapshot, hlc)
                                .map(newer ->
                                        new ShardRoot(
                                                total[0].minus(newer),
                                                snapshot.kept().sum(settled, CellSet.NONE))));
    }

    private Optional<CellDigest> above(Snapshot snapshot, long hlc) {
        NewerRows newer = new NewerRows(snapshot, geometry, hlc);
        if (newer.areElsewhere()) {
            return Optional.empty();
        }
        long[] first;
        shard.lock().lock();
        try {
            first =
                    snapshot.caches().stream()
                            .mapToLong(part -> part.cache().firstAbove(hlc))
                            .toArray();
        } finally {
            shard.lock().unlock();
        }
        return newer.total(first);
    }

    /**
     * Gives the sums of the snapshot that is taken now, in one or two grids that are to be added.
     *
     * @param last asked about that snapshot once all sums were given
     */
    private <T> T addUp(Consumer<DigestGrid> sums, Function<Snapshot, T> last) {
        digesting.lock();
        try {
            Changes before = changes();
            for (int attempt = 1; !begin() && attempt < BEGIN_ATTEMPTS; attempt++) {}
            T result = addUpCounted(sums, last);
            summed = fromFileAlone ? null : before;
            return result;
        } finally {
            if (fromFileAlone) {
                forget();
            }
            digesting.unlock();
        }
    }

    private <T> T addUpCounted(Consumer<DigestGrid> sums, Function<Snapshot, T> last) {
        try (Counted counted = count(sums)) {
            if (!counted.left().isEmpty()) {
                DigestGrid read = read(counted);
                sums.accept(read);
                counted.copy().ifPresent(grid -> grid.add(read));
            }
            if (counted.copy().isPresent() && file.isDue(counted.snapshot(), valuesRead)) {
                file.write(counted.snapshot(), counted.copy().get());
            }
            return last.apply(counted.snapshot());
        }
    }

    /**
     * Begins the first sums without this object's lock, since of very many series they take
     * seconds. False if a flush or a compaction got in between.
     */
    private boolean begin() {
        int before;
        synchronized (this) {
            if (running != null && contentChanges == shard.contentChanges()) {
                return true;
            }
            summed = null;
            running = null;
            valuesRead = seeded().isPresent() ? valuesRead : 0;
            before = departures;
        }
        int changes = shard.contentChanges();
        try (Snapshot snapshot = shard.snapshot()) {
            RunningSums begun = begunFrom(snapshot);
            begun.add(snapshot); // a flush that has counted already lets go of its cache any time
            // From this snapshot: a merge that has left already may drop the deleted rows any time.
            PendingReads deletes = begun.takePendingDeletes(snapshot);
            if (!install(begun, before, changes)) {
                return false;
            }
            addOverlaps(begun, snapshot);
            read(new Counted(snapshot, begun, deletes, Optional.empty()));
            return true;
        }
    }

    /** Reads without this object's lock, unless the caller holds it. */
    private void addOverlaps(RunningSums begun, Snapshot snapshot) {
        try {
            if (begun.needsOverlaps()) {
                long before = shard.watch().blocksRead();
                FileOverlaps overlaps =
                        FileOverlaps.read(snapshot, geometry, index, Thread.holdsLock(this));
                long blocks = shard.watch().blocksRead() - before;
                synchronized (this) {
                    begun.addOverlaps(overlaps);
                    valuesRead += blocks * shard.services().options().rowsPerBlock();
                }
            }
        } finally {
            if (begun.needsOverlaps()) {
                forget();
            }
        }
    }

    /** False if the shard's files have changed since the sums began. */
    private synchronized boolean install(RunningSums begun, int departuresBefore, int changes) {
        boolean current = departures == departuresBefore && changes == shard.contentChanges();
        if (current) {
            running = begun;
            contentChanges = changes;
        }
        return current;
    }

    private RunningSums begunFrom(Snapshot snapshot) {
        List<String> files = RestingSums.namesOf(snapshot.files());
        Optional<RestingSums> stored = file.read(snapshot);
        Optional<RestingSums> kept =
                seeded().filter(sums -> sums.files().equals(files)).or(() -> stored);
        fromFileAlone =
                !snapshot.hasCachedRows()
                        && !snapshot.files().stream().allMatch(each -> each.file().isLoaded())
                        && stored.filter(sums -> sums.deletes() == snapshot.kept().size())
                                .isPresent();
        if (!fromFileAlone) {
            snapshot.load();
        }
        return new RunningSums(
                snapshot, kept, geometry, index, shard.services().options().seriesOnHeapMax());
    }

    /**
     * Has the first digest begin with the sums that {@link #toRest} gave; before anything else is
     * done with a shard that was just opened, and has lost nothing since.
     */
    public synchronized void resume(RestingSums sums) {
        if (sums.deletes() <= shard.deleteLog().kept().size()) {
            seed = new Seed(sums, shard.contentChanges());
            valuesRead = KEPT_VALUES_MIN;
        }
    }

    /**
     * Of a shard that is being closed, with no row in a cache.
     *
     * @param current whether a digest was asked for since it changed last
     * @return empty if they are cheap to make again, or not known
     */
    public synchronized Optional<RestingSums> toRest(boolean current) {
        List<String> files = RestingSums.namesOf(shard.files().files());
        int deletes = shard.deleteLog().kept().size();
        if (current && running != null && contentChanges == shard.contentChanges()) {
            return valuesRead >= KEPT_VALUES_MIN && running.hasCounted(deletes)
                    ? Optional.of(new RestingSums(running.grid(), files, deletes))
                    : Optional.empty();
        }
        return seeded().filter(sums -> sums.files().equals(files));
    }

    /** Empty once files have come in or deletes were purged. */
    private Optional<RestingSums> seeded() {
        return Optional.ofNullable(seed)
                .filter(kept -> kept.contentChanges() == shard.contentChanges())
                .map(Seed::sums);
    }

    /**
     * What a digest counts at once, and what it has left to be read.
     *
     * @param copy of the sums so far, if they may have to go into the {@link DigestFile}
     */
    private record Counted(
            Snapshot snapshot, RunningSums running, PendingReads left, Optional<DigestGrid> copy)
            implements Closeable {
        @Override
        public void close() {
            snapshot.close();
        }
    }

    private synchronized Counted count(Consumer<DigestGrid> sums) {
        int changes;
        Snapshot snapshot;
        shard.lock().lock();
        try {
            changes = shard.contentChanges();
            snapshot = shard.snapshot();
        } finally {
            shard.lock().unlock();
        }
        try {
            count(snapshot, changes);
            PendingReads left = running.takePending(snapshot);
            sums.accept(running.grid());
            Optional<DigestGrid> copy =
                    file.isDue(snapshot, left.isEmpty() ? valuesRead : Long.MAX_VALUE)
                            ? Optional.of(new DigestGrid())
                            : Optional.empty();
            copy.ifPresent(grid -> grid.add(running.grid()));
            return new Counted(snapshot, running, left, copy);
        } catch (RuntimeException e) {
            running = null;
            snapshot.close();
            throw e;
        }
    }

    private void count(Snapshot snapshot, int now) {
        if (running == null || contentChanges != now) {
            running = begunFrom(snapshot);
            addOverlaps(running, snapshot);
        }
        running.add(snapshot);
        contentChanges = now;
    }

    private DigestGrid read(Counted counted) {
        PendingReads.Correction read = null;
        try {
            read = counted.left().read(counted.snapshot(), geometry, index);
            return read.grid();
        } finally {
            complete(counted.running(), read);
        }
    }

    /**
     * @param read null if the cells that were emptied could not be read: then all begins anew
     */
    private synchronized void complete(RunningSums counted, PendingReads.Correction read) {
        if (read == null) {
            running = null;
        } else if (running == counted) {
            running.add(read.grid());
            valuesRead += read.valuesRead();
        }
    }

    /**
     * Called before a compaction lets go of its inputs.
     *
     * @param merged these, and the deletes that it has applied
     */
    public void leaving(Snapshot merged) {
        whileCounting(() -> running.markDropped(merged));
    }

    /** A sum that fails, of series that have rotted on disk, must not keep rows in memory. */
    private synchronized void whileCounting(Runnable count) {
        departures++;
        if (running != null && contentChanges == shard.contentChanges()) {
            try {
                count.run();
            } catch (RuntimeException e) {
                running = null; // the next digest begins anew, and tells who asks for it
            }
        }
    }

    /**
     * Called before a flush lets go of its cache: where nothing of the cache was counted yet, which
     * is the rule while a shard is written to, the sums of the new file are.
     *
     * @param written what the cache has become; empty if deletes hide all of it
     */
    public void flushed(Snapshot snapshot, List<ShardFile> written) {
        whileCounting(() -> running.addFlushed(snapshot, written));
    }

    /** Lets go of all sums: the next digest begins anew. */
    synchronized void forget() {
        running = null;
    }
}
