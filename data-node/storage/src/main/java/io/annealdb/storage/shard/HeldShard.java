package io.annealdb.storage.shard;

import io.annealdb.points.Delete;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.Settling;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardScrub;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.SummedView;
import io.annealdb.storage.block.PendingIndex;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.read.LocalView;
import io.annealdb.storage.shard.read.RestingSums;
import io.annealdb.storage.shard.state.Merge;
import io.annealdb.storage.shard.state.Rewritten;
import io.annealdb.storage.shard.state.ShardCondition;
import io.annealdb.storage.shard.state.ShardServices;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.roaringbitmap.RoaringBitmap;

/**
 * A shard of this folder, open or at rest. At rest it has no file open and little on the heap;
 * whoever asks for more than {@link Rest} tells opens it. Its monitor is taken before any lock of
 * the {@link LocalShard}.
 */
public final class HeldShard extends ForwardingShard {
    /** Opens the shard, and is notified when it is closed. */
    public interface Opener {
        LocalShard open(ShardSpec spec, ShardOpening opening) throws IOException;

        /** From here on it may be flushed. */
        void opened(LocalShard shard);

        void closed(LocalShard shard);
    }

    private final ShardSpec spec;
    private final ShardServices services;
    private final ShardCondition condition;
    private final Opener opener;
    private volatile LocalShard open;
    private volatile Rest rest = Rest.EMPTY; // set before open is null again
    private volatile long blocksRead; // before it rested last
    private volatile long lastWriteMillis; // the same
    private volatile boolean read; // since it was opened
    private SoftReference<RestingSums> restingSums; // up to 128 KiB; null if there are none
    private volatile boolean mergeFailed; // before it rested last
    private int lossesAtRest;
    private int users;
    private volatile boolean unchecked; // it rests as the start found it
    private boolean openedBefore;
    private boolean gone;

    /** How often {@link #restUnlessUsed} has found it unused in a row. */
    private volatile int unused;

    public HeldShard(
            ShardSpec spec,
            ShardServices services,
            ShardHealth health,
            String trouble,
            Opener opener) {
        this.spec = spec;
        this.services = services;
        this.condition = new ShardCondition(spec, services, health, trouble);
        this.opener = opener;
    }

    /**
     * @param counts whether that keeps the shard from its rest
     */
    private synchronized LocalShard enter(boolean counts) throws IOException {
        if (gone) {
            throw new IOException(this + " is closed");
        }
        if (open == null) {
            LocalShard opened =
                    opener.open(spec, new ShardOpening(spec, services, condition, openedBefore));
            RestingSums sums = restingSums == null ? null : restingSums.get();
            if (lossesAtRest == losses() && health() == ShardHealth.WHOLE) {
                if (sums != null) {
                    opened.resumeSums(sums);
                }
                rest.seriesByFile().ifPresent(opened::resumeSeries);
            }
            restingSums = null;
            open = opened;
            openedBefore = true;
            unchecked = false;
            open.state.wroteAt(lastWriteMillis);
            open.takeIntoUse();
            opener.opened(open);
            unused = 0;
        }
        users++;
        unused = counts ? 0 : unused;
        return open;
    }

    private synchronized void leave() {
        users--;
    }

    @Override
    <T> T use(Use<T> use) throws IOException {
        return use(use, true);
    }

    private <T> T use(Use<T> use, boolean counts) throws IOException {
        LocalShard shard = enter(counts);
        try {
            return use.of(shard);
        } finally {
            leave();
        }
    }

    @Override
    <T> T look(Use<T> use) throws IOException {
        return use(use, false);
    }

    /**
     * As {@link #look}, for what {@link Rest} keeps: a shard that is opened for it is closed at
     * once, since whoever asks goes through all shards faster than idle ones are closed.
     */
    private <T> T lookAndRest(Use<T> use) throws IOException {
        boolean rested = !isOpen();
        T found = look(use);
        if (rested) {
            rest();
        }
        return found;
    }

    private void workAndRest(Work work) throws IOException {
        lookAndRest(shard -> {
            work.on(shard);
            return shard;
        });
    }

    @Override
    void work(Work work) throws IOException {
        LocalShard shard = enter(true);
        try {
            work.on(shard);
        } finally {
            leave();
        }
    }

    /** As {@link #look}, for what tells no exception of the disk. */
    <T> T ask(Use<T> use) {
        try {
            return look(use);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Opens it, if that is not done; whoever works with the result must be the only one. */
    public LocalShard opened() throws IOException {
        return use(shard -> shard);
    }

    /**
     * At the start: lets it rest without having been open, if all its rows are in files and nothing
     * there looks wrong. The footers of these files remain to be {@linkplain #check checked}.
     *
     * @return false if it has to be opened
     */
    public boolean restUnopened() {
        if (health() == ShardHealth.WHOLE) {
            RestReader.read(services.root(), spec)
                    .ifPresent(found -> {
                        rest = found;
                        unchecked = true;
                    });
        }
        return unchecked;
    }

    /** Whether it has not been open since {@link #restUnopened}, nor has that been tried. */
    public boolean isUnchecked() {
        return unchecked;
    }

    /** Opens it, which checks its files, and lets it rest again. */
    public synchronized void check() throws IOException {
        if (unchecked && !gone) {
            unchecked = false;
            workAndRest(LocalShard::loadSmallFiles);
        }
    }

    /**
     * What it is while it rests; empty if it is open. Waits for nobody: very many series take
     * seconds to open, and a node that says nothing of itself meanwhile counts as dead.
     */
    Optional<Rest> atRest() {
        return open == null ? Optional.of(rest) : Optional.empty();
    }

    /** Whether it has nothing, not even folders, since it was never opened. */
    synchronized boolean isUnbegun() {
        return !gone && open == null && rest == Rest.EMPTY;
    }

    public boolean isOpen() {
        return open != null;
    }

    /**
     * Closes the shard's files, unless somebody uses it or it has rows in memory.
     *
     * @return whether it rests
     */
    public synchronized boolean rest() {
        if (open == null) {
            return true;
        }
        if (users > 0) {
            return false;
        }
        Optional<Rest> closed = open.rest();
        if (closed.isPresent()) {
            rest = closed.get();
            restingSums = open.restingSums().map(SoftReference::new).orElse(null);
            lossesAtRest = losses();
            mergeFailed = open.upkeep().hasFailed();
            blocksRead += open.blocksRead();
            lastWriteMillis = Math.max(lastWriteMillis, open.lastWriteMillis());
            opener.closed(open);
            open = null;
            read = false;
        }
        return open == null;
    }

    /**
     * As {@link #rest}, when the heap is short: if nobody has used it for some seconds, or it has
     * deletes, which take heap in each of the shards that they went to. One that rests forgets a
     * long list of its series.
     */
    public void restForHeap() {
        LocalShard shard = open;
        if (shard != null && (unused > 1 || shard.hasDeletes())) {
            rest();
        }
        if (!isOpen()) {
            lighten();
        }
    }

    private synchronized void lighten() {
        rest = rest.light();
    }

    /** Whether it keeps any deletes, settled or not. */
    public boolean hasDeletes() {
        LocalShard shard = open;
        return shard == null ? rest.deletes() : shard.hasDeletes();
    }

    /** Numbers of all series that the shard holds something of; it may be opened to say so. */
    public RoaringBitmap seriesIds() throws IOException {
        Optional<RoaringBitmap> known = atRest().flatMap(Rest::series);
        return known.isPresent() ? known.get() : lookAndRest(LocalShard::seriesIds);
    }

    /** The same, if all of them are visible and nothing need be opened or read to say so. */
    Optional<RoaringBitmap> knownVisible() {
        LocalShard shard = open;
        if (shard != null) {
            return shard.knownVisible();
        }
        Rest resting = rest;
        return resting.deletes() ? Optional.empty() : resting.series();
    }

    /** A view for its series, which keeps no shard open that could name them at rest. */
    LocalView viewOfSeries() throws IOException {
        return isOpen() && !hasDeletes() ? look(LocalShard::view) : view();
    }

    /** That of its database. */
    public SeriesIndex index() {
        return services.index();
    }

    /** The heap that its open files take, about; empty unless it was read since it was opened. */
    public OptionalLong heapBytesIfRead() {
        LocalShard shard = open;
        return shard != null && read
                ? OptionalLong.of(shard.filesHeapBytes())
                : OptionalLong.empty();
    }

    /** Called now and then: lets it rest that nobody has used for so many calls. */
    public void restUnlessUsed(int calls) {
        if (isOpen()) {
            restIfUnused(calls);
        }
    }

    private synchronized void restIfUnused(int calls) {
        if (open != null && ++unused > calls) {
            rest();
        }
    }

    /** Whether it rests, and has files that are merged, or deletes that go, once it is cold. */
    public boolean restsUnmerged() {
        return !mergeFailed && atRest().filter(resting -> !resting.merged()).isPresent();
    }

    /** Of all its files; opens nothing. */
    public PendingIndex pendingIndex() {
        LocalShard shard = open;
        return shard == null ? rest.pendingIndex() : shard.pendingIndex();
    }

    /** Writes those that are {@linkplain PendingIndex#isDue due}; on the executor of side files. */
    public void writeIndexes(boolean provisionally) throws IOException {
        workAndRest(shard -> shard.writeIndexes(provisionally));
    }

    /** A merge that has failed may be planned again; opens nothing. */
    public void allowMergeRetry() {
        mergeFailed = false;
        LocalShard shard = open;
        if (shard != null) {
            shard.upkeep().allowRetry();
        }
    }

    /** Opens it, and has its files merged soon. */
    public void mergeCold() throws IOException {
        work(shard -> shard.upkeep().mergeCold());
    }

    /** Runs a merge that it has planned; if it has come to rest since, it does so again. */
    public Rewritten merge(Merge merge) throws IOException {
        return lookAndRest(shard -> shard.upkeep().run(merge));
    }

    /** When it was last written to, as far as that is known; 0: not since the start. */
    public long lastWriteMillis() {
        LocalShard shard = open;
        return shard == null ? lastWriteMillis : shard.lastWriteMillis();
    }

    /** Notes that what was here is gone; durable on return. */
    public void markMissing(String why) throws IOException {
        work(shard -> shard.markMissing(why));
    }

    /** Closes it for good, without a flush. */
    public void close() throws IOException {
        end(LocalShard::close);
    }

    /** Flushes, and takes no more rows. If the disk refuses, it goes on as it is. */
    public void flushLast() throws IOException {
        flush(); // most of them, while nobody has to wait
        synchronized (this) {
            if (open != null) {
                open.flushLast();
            }
            gone = true;
        }
    }

    /** Closes it for good, since its folders go. */
    public void closeToDrop() throws IOException {
        end(LocalShard::closeToDrop);
    }

    private synchronized void end(Work close) throws IOException {
        gone = true;
        if (open != null) {
            close.on(open);
            opener.closed(open);
            open = null;
        }
    }

    @Override
    public ShardSpec spec() {
        return spec;
    }

    @Override
    public ShardHealth health() {
        return condition.health();
    }

    @Override
    public String trouble() {
        return condition.trouble();
    }

    @Override
    public int losses() {
        return condition.losses();
    }

    @Override
    public Settling settling() {
        return new HeldSettling(this);
    }

    @Override
    public List<Delete> deletes() {
        return deletesAbove(SettledCells.NONE);
    }

    @Override
    public List<Delete> deletesAbove(SettledCells others) {
        boolean none = atRest().filter(resting -> !resting.deletes()).isPresent();
        return none ? List.of() : ask(shard -> shard.deletesAbove(others));
    }

    @Override
    public LocalView view() throws IOException {
        LocalView view = use(LocalShard::view);
        read = true;
        return view;
    }

    @Override
    public boolean awaitReadable(Duration timeout) {
        LocalShard shard = open;
        return shard == null || shard.awaitReadable(timeout);
    }

    @Override
    public boolean isSummed() {
        LocalShard shard = open;
        return shard == null ? rest.root().isPresent() : shard.isSummed();
    }

    @Override
    public SummedView summedView() throws IOException {
        SummedView view = use(LocalShard::summedView);
        read = true;
        return view;
    }

    @Override
    public ShardRoot root() throws IOException {
        Optional<ShardRoot> known = atRest().flatMap(Rest::root);
        return known.isPresent() ? known.get() : lookAndRest(LocalShard::root);
    }

    @Override
    public ShardRoot root(SettledCells others) throws IOException {
        Optional<ShardRoot> known =
                atRest().filter(resting -> !resting.deletes()).flatMap(Rest::root);
        return known.isPresent() ? known.get() : look(shard -> shard.root(others));
    }

    @Override
    public ShardRoot rootLeavingOut(CellSet leftOut) throws IOException {
        return leftOut.isEmpty() ? root() : look(shard -> shard.rootLeavingOut(leftOut));
    }

    @Override
    public void flush() throws IOException {
        keepHealthIfRefused();
        if (isOpen()) {
            work(LocalShard::flush);
        }
    }

    @Override
    public void endIntake() throws IOException {
        LocalShard now = open;
        if (now != null) { // a shard with an intake does not rest
            now.endIntake();
        }
    }

    @Override
    public ShardScrub scrub() {
        return new HeldScrub(this);
    }

    @Override
    public long bytes() {
        return atRest().map(Rest::bytes).orElseGet(() -> ask(LocalShard::bytes));
    }

    @Override
    public long rowCount() {
        return atRest().map(Rest::rows).orElseGet(() -> ask(LocalShard::rowCount));
    }

    @Override
    public Stamp highestStamp() {
        return atRest().map(Rest::highest).orElseGet(() -> ask(LocalShard::highestStamp));
    }

    @Override
    public long blocksRead() {
        LocalShard now = open;
        return blocksRead + (now == null ? 0 : now.blocksRead());
    }

    @Override
    public String toString() {
        return "shard " + spec.id() + " of " + spec.database();
    }

    /** As {@link ShardScrub#checkPresence}. */
    void checkPresence() throws IOException {
        keepHealthIfRefused();
        LocalShard shard = open;
        if (shard != null) {
            shard.scrub().checkPresence();
        } else if (rest.files() > 0
                && !new RestingFiles(services, spec).arePresent(rest, health())) {
            recoverAtRest();
        }
    }

    private void keepHealthIfRefused() throws IOException {
        if (health() != ShardHealth.WHOLE) {
            synchronized (this) {
                if (!gone) { // or it would be listed again
                    condition.keepIfRefused();
                }
            }
        }
    }

    /** An empty log is begun again; all else the opening finds, and reports as a loss. */
    private synchronized void recoverAtRest() throws IOException {
        if (!gone && open == null) {
            services.owner().checkFolder();
            new RestingFiles(services, spec).restoreLog();
            lookAndRest(shard -> shard);
        }
    }
}
