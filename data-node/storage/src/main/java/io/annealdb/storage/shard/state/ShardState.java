package io.annealdb.storage.shard.state;

import io.annealdb.points.Stamp;
import io.annealdb.storage.RewritePace;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.cache.CacheSize;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.log.ShardLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/**
 * What one shard has, on disk and in memory, and the locks that guard it; the package says which
 * guards what. It knows nobody who reads it or works on it.
 */
public final class ShardState {
    private final ShardSpec spec;
    private final ShardServices services;
    private final ShardCondition condition;
    private final ReentrantLock lock = new ReentrantLock();
    private final ReentrantLock merging = new ReentrantLock();
    private final ReentrantLock maintenance = new ReentrantLock();
    private final ShardFiles files;
    private final ShardLog log;
    private final DeleteLog deleteLog;
    private final JournalShare journaled;
    private final FieldTypes types;
    private final SettlingKeeper keeper;
    private final DamageWatch watch;

    /** Changed under the lock; a writer looks at it before, as a guess. */
    private volatile RowCache active = new RowCache();

    private RowCache flushing;

    private final LoggedRows logged = new LoggedRows();

    /** First segment whose rows are not in {@link #flushing}; 0 if nothing is flushing. */
    private long flushingBelow;

    private volatile Stamp highest;

    /** Changed under the lock. */
    private volatile int contentChanges;

    /** Changed under the lock. */
    private volatile CacheSize cacheSize = CacheSize.NONE;

    private volatile long lastWriteMillis;

    /** Intakes of files that are open; guarded by the lock. */
    private int intakes;

    private final AtomicInteger guests = new AtomicInteger();

    /** Until then its opening may fail, and is forgotten. */
    private boolean inUse;

    /** Changed under the lock. */
    private volatile boolean hasFolders;

    private volatile boolean closing;

    /** Guarded by the lock. */
    private boolean refusesRows;

    /** Set under all locks. */
    private volatile boolean closed;

    public ShardState(
            ShardSpec spec,
            ShardServices services,
            ShardFiles files,
            ShardLog log,
            DeleteLog deleteLog,
            FieldTypes types,
            SettlingKeeper keeper,
            ShardCondition condition,
            boolean hasFolders) {
        this.spec = spec;
        this.services = services;
        this.files = files;
        this.log = log;
        this.deleteLog = deleteLog;
        this.types = types;
        this.condition = condition;
        files.beforeEachChange(condition::keepIfRefused);
        this.hasFolders = hasFolders;
        this.journaled =
                new JournalShare(
                        services.journal(), spec.id(), services.options().journalBytesMax());
        this.keeper = keeper;
        this.watch =
                new DamageWatch(services, keeper, condition, files, merging, this::changeContent);
        this.highest = deleteLog.kept().highest();
        files.files().forEach(file -> raise(file.file().summary().maxStamp()));
    }

    public ShardSpec spec() {
        return spec;
    }

    public ShardServices services() {
        return services;
    }

    public ShardCondition condition() {
        return condition;
    }

    public ReentrantLock lock() {
        return lock;
    }

    /** Held for a whole merge of files, also a full one: these follow one another. */
    public ReentrantLock merging() {
        return merging;
    }

    /**
     * Held for a whole flush, for the switch at an intake's end, and for the first and last steps
     * of a full compaction: these follow one another.
     */
    public ReentrantLock maintenance() {
        return maintenance;
    }

    public ShardFiles files() {
        return files;
    }

    public ShardLog log() {
        return log;
    }

    public DeleteLog deleteLog() {
        return deleteLog;
    }

    public JournalShare journaled() {
        return journaled;
    }

    public FieldTypes types() {
        return types;
    }

    public SettlingKeeper keeper() {
        return keeper;
    }

    /** Observes the shard's block files. */
    public DamageWatch watch() {
        return watch;
    }

    /** The cache that takes rows; without the lock it may be another a moment later. */
    public RowCache active() {
        return active;
    }

    /** The cache that is on its way into a file, null if there is none; under the lock. */
    public RowCache flushing() {
        return flushing;
    }

    /** The log's first segment whose rows are not in {@link #flushing}. */
    public long flushingBelow() {
        return flushingBelow;
    }

    /**
     * The active cache steps back, and an empty one takes its place, unless one is on its way into
     * a file already.
     *
     * @param evenIfEmpty whether also without a row in the cache or the log
     * @return whether there is one to write
     */
    public boolean stepBack(boolean evenIfEmpty) throws IOException {
        lock.lock();
        try {
            if (flushing != null) {
                return true;
            }
            if (active.isEmpty() && log.isEmpty() && !evenIfEmpty) {
                return false;
            }
            services.owner().checkFolder();
            makeFolders();
            flushingBelow = log.rotate();
            journaled.stepBack();
            logged.stepBack();
            flushing = active;
            active = active.successor();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** The cache that stepped back is in the files from that switch on. */
    public void publishFlushed(Runnable listSwitch) {
        underLock(() -> {
            listSwitch.run();
            flushing.markFlushed();
            logged.flushed();
            flushing = null;
            countCacheBytes();
        });
    }

    /** Under the lock. */
    public void raise(Stamp stamp) {
        if (stamp.compareTo(highest) > 0) {
            highest = stamp;
        }
    }

    public Stamp highestStamp() {
        return highest;
    }

    /**
     * Gives a shard its folders that has lived in the journal alone; on disk on return. Under the
     * lock.
     */
    public void makeFolders() throws IOException {
        if (!hasFolders) {
            services.root().makeFolder(files.folder());
            deleteLog.begin();
            log.beginUnlessThere();
            files.begin();
            condition.keep();
            hasFolders = true;
        }
    }

    public void makeFoldersAlone() throws IOException {
        if (!hasFolders) {
            lock.lock();
            try {
                checkOpen();
                makeFolders();
            } finally {
                lock.unlock();
            }
        }
    }

    /** Notes that what was here is gone; durable on return. */
    public void markMissing(String why) throws IOException {
        makeFoldersAlone();
        keeper.lost();
        condition.missing(why);
    }

    public boolean hasFolders() {
        return hasFolders;
    }

    /** All deletes that the shard has now are on disk when this returns. */
    public void forceDeletes() throws IOException {
        renewBrokenDeletes();
        deleteLog.force();
    }

    /** Writes the log of deletes anew if a write or fsync of it has failed. */
    public void renewBrokenDeletes() throws IOException {
        lock.lock();
        try {
            if (deleteLog.isBroken()) {
                checkOpen();
                deleteLog.renewIfBroken();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Sees to it that deletes are taken again after a purge that failed; under no lock. */
    public void recoverFromFailedPurge() throws IOException {
        if (deleteLog.isInDoubt()) {
            files.exclusively(
                    lock,
                    () -> {
                        checkOpen();
                        files.rewriteManifest();
                        deleteLog.confirm();
                    });
        }
    }

    /** Under the lock: rows have gone into the journal or the log, up to there. */
    public void appended(ShardLog.Position end) {
        logged.appended(end);
    }

    /** Fsyncs the logs as far as the caches' rows go; false if only a flush can save these. */
    public boolean fsyncRows() {
        List<ShardLog.Position> ends;
        lock.lock();
        try {
            ends = logged.all();
        } finally {
            lock.unlock();
        }
        try {
            for (ShardLog.Position end : ends) {
                ShardLog.force(end);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    public Snapshot snapshot() {
        lock.lock();
        try {
            if (closed) {
                throw new UncheckedIOException(new IOException(this + " is closed"));
            }
            return Snapshot.of(files.files(), active, flushing, deleteLog.kept());
        } finally {
            lock.unlock();
        }
    }

    /** A switch of files or deletes after which the digest begins anew. */
    public void changeContent(Runnable change) {
        underLock(() -> {
            change.run();
            contentChanges++;
        });
    }

    /** Another number after each {@link #changeContent}. */
    public int contentChanges() {
        return contentChanges;
    }

    public void underLock(Runnable change) {
        lock.lock();
        try {
            change.run();
        } finally {
            lock.unlock();
        }
    }

    public void countIntakes(int more) {
        underLock(() -> intakes += more);
    }

    /** Whether files of another owner are coming in; under the lock. */
    public boolean takesFiles() {
        return intakes > 0;
    }

    /** Whoever works with the shard for longer than a call, and pins no file meanwhile. */
    public AtomicInteger guests() {
        return guests;
    }

    /** Whether nobody is at work on the shard, and all its rows are in files. */
    public boolean isQuiet() {
        lock.lock();
        try {
            return !closed
                    && active.isEmpty()
                    && flushing == null
                    && log.isEmpty()
                    && intakes == 0
                    && guests.get() == 0
                    && watch.isIdle()
                    && !files.isAnyRead();
        } finally {
            lock.unlock();
        }
    }

    /** Takes the cache that the opening has filled from the log, in place of the empty one. */
    public void beginWith(RowCache replayed) {
        active = replayed;
        countCacheBytes();
        raise(replayed.highestStamp());
    }

    /** The opening has come to its end: from now on the shard holds what the journal had of it. */
    public void takeIntoUse() {
        long inFiles = files.journal();
        underLock(() -> {
            journaled.taken(inFiles);
            inUse = true;
            services.owner().cached(cacheSize);
        });
    }

    public boolean hasUnflushedRows() {
        lock.lock();
        try {
            return !active.isEmpty() || flushing != null;
        } finally {
            lock.unlock();
        }
    }

    public long bytes() {
        lock.lock();
        try {
            return log.bytes() + deleteLog.bytes() + files.bytes();
        } finally {
            lock.unlock();
        }
    }

    public long rowCount() {
        lock.lock();
        try {
            return active.rows() + (flushing == null ? 0 : flushing.rows()) + files.rows();
        } finally {
            lock.unlock();
        }
    }

    /** Of the shard's caches together; takes no lock. */
    public CacheSize cacheSize() {
        return cacheSize;
    }

    /** Under the lock, after caches changed. */
    public void countCacheBytes() {
        count(flushing == null ? active.size() : active.size().plus(flushing.size()));
    }

    private void count(CacheSize size) {
        if (inUse) {
            services.owner().cached(size.minus(cacheSize));
        }
        cacheSize = size;
    }

    /** For the engine: when the shard took rows last, as the engine noted it. */
    public long lastWriteMillis() {
        return lastWriteMillis;
    }

    public void wroteAt(long millis) {
        lastWriteMillis = millis;
    }

    /** From now on merges and copies that are under way give up. */
    public void beginClosing() {
        closing = true;
    }

    public boolean isClosing() {
        return closing;
    }

    /**
     * Ends a merge, however long it would take, when the shard is to be closed, or a damaged file
     * of it to be set aside.
     */
    public void checkMergeGoesOn(long valuesRead, long bytesWritten) throws IOException {
        checkNotClosing(valuesRead, bytesWritten);
        if (watch.waitsForMerge()) {
            throw new IOException(this + " has a damaged file, which is set aside first");
        }
    }

    /** For long work, which whoever closes the shard waits for. */
    public void checkNotClosing(long valuesRead, long bytesWritten) throws IOException {
        if (closing) {
            throw new IOException(this + " is closed");
        }
    }

    public RewritePace compactionPace() {
        return services.owner().compactionPace(this::checkMergeGoesOn);
    }

    /** Under one of the locks: what a closed shard took would be lost with its folder. */
    public void checkOpen() throws IOException {
        if (closed) {
            throw new IOException(this + " is closed");
        }
    }

    /** While the last flush before its folders move is under way; see {@link #checkTakesRows}. */
    public void refuseRows(boolean refuse) {
        underLock(() -> refusesRows = refuse);
    }

    /** Under the lock: rows that went into the journal would not move with the folders. */
    public void checkTakesRows() throws IOException {
        if (closed || refusesRows) {
            throw new IOException(this + " is closed");
        }
    }

    public boolean isClosed() {
        return closed;
    }

    public void close() throws IOException {
        merging.lock();
        maintenance.lock();
        try {
            if (!closed) {
                underLock(() -> {
                    closed = true;
                    count(CacheSize.NONE);
                });
                files.close();
                log.close();
                deleteLog.close();
            }
        } finally {
            maintenance.unlock();
            merging.unlock();
        }
    }

    @Override
    public String toString() {
        return "shard " + spec.id() + " of " + spec.database();
    }
}
