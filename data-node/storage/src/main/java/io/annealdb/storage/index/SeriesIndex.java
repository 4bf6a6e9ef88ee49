package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.keyed.KeyList;
import io.annealdb.points.time.Scheduler;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.ShardScrub;
import io.annealdb.storage.StorageLimits;
import io.annealdb.storage.TooNewException;
import io.annealdb.storage.block.SeriesNumbering;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.series.DamagedSeriesException;
import io.annealdb.storage.series.PostingsCache;
import io.annealdb.storage.series.SeriesFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.roaringbitmap.RoaringBitmap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The series of one database, numbered in order of appearance. All methods may be called from any
 * thread. The log need not be forced before a write is acknowledged: what names a series durably
 * names it by key.
 *
 * <pre>
 *   new ─▶ in memory and in a log ─▶ in a file ─▶ gone, once no shard holds it ─▶ forgotten
 *                                                ◀── asked for again ──┘
 * </pre>
 */
public final class SeriesIndex implements Closeable {
    static final String LOST =
            "Block files and logs tell these series again as they are read; no data is lost.";

    private static final Logger LOG = LoggerFactory.getLogger(SeriesIndex.class);

    private final Directory directory;

    private final SeriesHeap heap;
    private final StorageMetrics metrics;
    private final Scheduler scheduler;
    private final SeriesFolder folder;
    private final SeriesNumbers numbers;
    private final GoneSeries gone = new GoneSeries();
    private final SeriesCatalog catalog;
    private final SeriesPacker packer;
    private final SeriesAdmission admission;
    private final Runnable giveRoom = this::giveRoom;
    private final PackSchedule schedule;
    private SeriesLog log;
    private int logNumber;

    /** What {@link #heap} counts of it. */
    private long heapBytes;

    private boolean closed;

    private SeriesIndex(
            Directory directory,
            SeriesFolder folder,
            EngineOptions options,
            SeriesHeap heap,
            StorageMetrics metrics,
            Scheduler scheduler) {
        this.directory = directory;
        this.folder = folder;

        this.heap = heap;
        this.metrics = metrics;
        this.scheduler = scheduler;

        this.numbers = new SeriesNumbers(options.seriesTableBytesMax(), metrics);
        this.catalog = new SeriesCatalog(this, numbers, gone, heap);
        this.packer = new SeriesPacker(this, numbers, gone, directory, folder, options.limits());
        this.admission = new SeriesAdmission(heap, numbers, gone, metrics);
        this.schedule =
                new PackSchedule(
                        numbers, heap, options.seriesOnHeapMax(), scheduler, this::startPack);
    }

    /**
     * Opens the index of a folder, made if it is not there; what is damaged is set aside.
     *
     * @throws TooNewException if a later version wrote it; nothing was changed
     */
    public static SeriesIndex open(
            Directory directory,
            String folder,
            EngineOptions options,
            SeriesHeap heap,
            StorageMetrics metrics,
            Scheduler scheduler)
            throws IOException {
        SeriesIndex index =
                new SeriesIndex(
                        directory,
                        SeriesFolder.open(directory, folder),
                        options,
                        heap,
                        metrics,
                        scheduler);
        SeriesOpening opening =
                new SeriesOpening(directory, index.folder, index.packer, options.seriesOnHeapMax());
        opening.open();
        synchronized (index) {
            index.numbers.begin(opening.head(), opening.files());
            index.log = opening.log();
            index.logNumber = opening.logNumber();
            metrics.series.inc(index.size());
            index.countHeap();
            index.schedule.opened();
        }
        heap.add(index.giveRoom);
        return index;
    }

    /** The number of a key, which it is given if it has none. */
    public int idOf(SeriesKey key) {
        for (int attempt = 0; ; attempt++) {
            try {
                return findOrAdd(key);
            } catch (DamagedSeriesException e) {
                packer.awaitRepair(e, attempt);
            }
        }
    }

    private int findOrAdd(SeriesKey key) {
        int number;
        boolean waits;
        synchronized (this) {
            number = number(key);
            waits = schedule.writerMustWait();
        }
        if (waits) {
            makeRoom();
        }
        return number;
    }

    private int number(SeriesKey key) {
        int found = numbers.find(key);
        int number = found < 0 ? append(key) : found;
        metrics.series.inc(gone.noteAsked(number));
        return number;
    }

    private int append(SeriesKey key) {
        if (!numbers.newest().hasNumber()) {
            throw new UncheckedIOException(
                    new IOException(
                            folder
                                    + " has no number left for a new series. Restart the node: it"
                                    + " numbers the series that are left anew."));
        }
        if (!numbers.newest().hasRoom()) {
            throw new UncheckedIOException(
                    new IOException("a new series finds no room: the newest go into no file"));
        }
        try {
            log.append(key);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "a new series cannot be noted on disk: " + e.getMessage(), e);
        }
        int number = numbers.newest().add(key);
        metrics.series.inc();
        countHeap();
        schedule.seriesAdded();
        return number;
    }

    /**
     * The numbers of many keys, given to those that have none.
     *
     * @param keys in their order
     */
    public int[] numbersOf(int count, Iterable<SeriesKey> keys) {
        return numbersBy(lookup -> lookup.ofSorted(count, keys.iterator()));
    }

    /** The same of keys in any order. */
    public int[] numbersOf(KeyList keys) {
        return keys.size() == 0 ? new int[0] : numbersBy(lookup -> lookup.ofUnsorted(keys));
    }

    private int[] numbersBy(Function<BulkLookup, int[]> search) {
        int attempt = 0;
        while (true) {
            int[] found;
            try {
                found = lookUp(search);
            } catch (DamagedSeriesException e) {
                packer.awaitRepair(e, attempt++);
                continue;
            }
            if (keep(RoaringBitmap.bitmapOfUnordered(found.clone()))) { // which sorts them
                return found;
            } // else some were forgotten meanwhile
        }
    }

    /** The same for block files, which note them. */
    public SeriesNumbering numbering() {
        return new StoredNumbers(this, folder, numbers);
    }

    /** As {@link SeriesNumbering#storedEnd}; takes no lock. */
    public int storedEnd() {
        return folder.firstFree();
    }

    /** Keeps series from being forgotten; false if one of them is already. */
    synchronized boolean keep(RoaringBitmap some) {
        metrics.series.inc(gone.noteAsked(some));
        RoaringBitmap unknown = some.clone();
        numbers.sets().forEach(set -> unknown.andNot(set.numbers()));
        return unknown.isEmpty();
    }

    /** As {@link SeriesLog#writeNewest}. */
    synchronized void writeLog() throws IOException {
        if (!closed) {
            log.writeNewest();
        }
    }

    /** What the numbers of series in files mean, on disk; 0 if they cannot be relied on. */
    long meaning() throws IOException {
        return packer.meaning();
    }

    private int[] lookUp(Function<BulkLookup, int[]> search) {
        List<SeriesFile> files;
        synchronized (this) {
            files = catalog.pinned();
        }
        try {
            return search.apply(
                    new BulkLookup(files, numbers.stored().tableCapacity(), this::idOf));
        } finally {
            files.forEach(SeriesFile::unpin);
        }
    }

    PostingsCache postingsCache() {
        return heap.postings();
    }

    /** The heap that all scans of the node have left for keys and groups; none waits for it. */
    public Semaphore scanKeyBytes() {
        return heap.scanKeyBytes();
    }

    private void countHeap() {
        long bytes = closed ? 0 : numbers.heapBytes();
        heap.add(bytes - heapBytes);
        heapBytes = bytes;
    }

    /** Gives back what other databases may need more. */
    private synchronized void giveRoom() {
        if (!closed) {
            numbers.stored().clear();
            countHeap();
            schedule.packSoon();
        }
    }

    interface Work {
        void run() throws IOException;
    }

    void inBackground(Work work) {
        scheduler.execute(() -> {
            try {
                work.run();
            } catch (InterruptedIOException e) {
                LOG.debug("{}: stopped while files were merged", folder);
            } catch (IOException | RuntimeException e) {
                metrics.failures.inc();
                LOG.warn("{}: series files stay as they are: {}", folder, e.getMessage());
            }
        });
    }

    /** Moves the newest series into a file now. */
    public void pack() throws IOException {
        boolean done = false;
        try {
            packer.pack();
            done = true;
        } finally {
            synchronized (this) {
                countHeap();
                if (!closed) {
                    schedule.packEnded(done);
                }
            }
        }
    }

    private synchronized void startPack() {
        if (!closed) {
            inBackground(this::pack);
        }
    }

    /**
     * Begins another log for the series to come; those there are leave the memory.
     *
     * @return the number of the first log that counts once they are in a file
     */
    int beginLeaving() throws IOException {
        if (numbers.leaving() == null) {
            SeriesLog next = SeriesLog.create(directory, folder.logPath(logNumber + 1));
            folder.force();
            logNumber++;
            SeriesLog before = log;
            log = next;
            numbers.beginLeaving();
            before.close();
        }
        return logNumber;
    }

    /**
     * Whether a fresh row may be refused for its series: asked with each batch, under no lock.
     *
     * @param limits those of the engine
     */
    public boolean limits(StorageLimits limits) {
        return limits.seriesMax() > 0 || limits.valuesPerTagMax() > 0 || heap.isFull();
    }

    /**
     * Numbers a key unless that would be one too many.
     *
     * @return why it has no number, in words that InfluxDB's clients understand; empty if it has
     *     one now
     */
    public Optional<String> admit(SeriesKey key, StorageLimits limits) {
        for (int attempt = 0; ; attempt++) {
            try {
                return findOrAdmit(key, limits);
            } catch (DamagedSeriesException e) {
                packer.awaitRepair(e, attempt);
            }
        }
    }

    private Optional<String> findOrAdmit(SeriesKey key, StorageLimits limits) {
        if (heap.isFull() && find(key) < 0) {
            makeRoom();
        }
        Optional<String> refusal;
        boolean waits;
        synchronized (this) {
            refusal = find(key) >= 0 ? Optional.empty() : admission.refusal(key, limits);
            if (refusal.isEmpty()) {
                number(key);
            }
            waits = refusal.isEmpty() && schedule.writerMustWait();
        }
        if (waits) {
            makeRoom();
        }
        return refusal;
    }

    /** Takes other locks first: never under this one. */
    private void makeRoom() {
        heap.makeRoom();
        boolean worth;
        synchronized (this) {
            worth = schedule.isWorthIt();
        }
        if (worth) {
            try {
                pack();
            } catch (IOException e) {
                LOG.warn("{}: the newest series stay in memory: {}", folder, e.getMessage());
            }
        }
    }

    /** What makes the series that have come last, in words; "" while there is none. */
    public synchronized String newestOrigin() {
        return admission.newestOrigin();
    }

    /** The heap that its series take, about. */
    public synchronized long heapBytes() {
        return heapBytes;
    }

    /** The number of a key, -1 if it has none. */
    public synchronized int find(SeriesKey key) {
        int number = numbers.find(key);
        return number >= 0 && gone.contains(number) ? -1 : number;
    }

    /** No series has a higher one; -1 while there is none. */
    public synchronized int highestNumber() {
        return numbers.newest().end() - 1;
    }

    /** The key of a number. */
    public synchronized SeriesKey key(int number) {
        return numbers.key(number);
    }

    /** For questions about many series. */
    public SeriesCatalog catalog() {
        return catalog;
    }

    /** As many keys as can be had without a look at the disk, and without a lock. */
    public synchronized KeysInMemory keysInMemory() {
        return numbers.newest().keys();
    }

    public synchronized int size() {
        return (int) (numbers.size() - gone.numbers().getLongCardinality());
    }

    /**
     * Begins to look for series that are gone. Who asks for one from now on, perhaps for a shard
     * that is not looked at, keeps it.
     */
    public synchronized void beginSweep() {
        gone.beginSweep();
    }

    /**
     * Takes series for gone that nobody has asked for since {@link #beginSweep}. Their numbers stay
     * theirs, and their keys can be read until {@link #forgetGone}: somebody may be reading files
     * of a shard that was dropped.
     *
     * @param held those that shards hold
     * @return those that have gone
     */
    public synchronized RoaringBitmap endSweep(RoaringBitmap held) {
        RoaringBitmap left = new RoaringBitmap();
        numbers.sets().forEach(set -> left.or(set.numbers()));
        left.andNot(held);
        RoaringBitmap went = gone.endSweep(left);
        admission.forget();
        metrics.series.dec(went.getCardinality());
        return went;
    }

    /**
     * Writes files anew that name many series which are gone, without these.
     *
     * @param stillRead those that stay for this time
     * @return false if a file was put off, and this is to be called again
     */
    public boolean forgetGone(RoaringBitmap stillRead) throws IOException {
        RoaringBitmap some;
        synchronized (this) {
            some = RoaringBitmap.andNot(gone.numbers(), stillRead);
        }
        try {
            return some.isEmpty() || packer.forget(some);
        } finally {
            synchronized (this) {
                countHeap();
            }
        }
    }

    /**
     * @param wanted as {@link StoredLookup#whenMapIsWanted}
     */
    synchronized void whenMapIsWanted(Runnable wanted) {
        numbers.stored().whenMapIsWanted(wanted);
    }

    /** Uses another map, or none; the one before it. */
    synchronized SeriesMap replaceMap(SeriesMap map) {
        return numbers.stored().replaceMap(map);
    }

    /** Reads again what is on disk; a damaged file is rebuilt in the background. */
    public ShardScrub.Logs scrub() throws IOException {
        List<SeriesFile> files;
        String path;
        long written;
        synchronized (this) {
            if (closed) {
                return new ShardScrub.Logs(0, 0);
            }
            files = catalog.pinned();
            path = log.path();
            written = log.bytes();
        }
        try {
            return SeriesScrub.ofLog(directory, path, written).and(SeriesScrub.ofFiles(files));
        } finally {
            files.forEach(SeriesFile::unpin);
        }
    }

    @Override
    public void close() throws IOException {
        heap.remove(giveRoom);
        packer.stop();
        packer.close();
        synchronized (this) {
            if (!closed) {
                closed = true;
                metrics.series.dec(size());
                countHeap();
                log.close();
            }
        }
    }
}
