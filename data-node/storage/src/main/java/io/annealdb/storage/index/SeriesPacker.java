package io.annealdb.storage.index;

import io.annealdb.points.Each;
import io.annealdb.storage.StorageLimits;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.series.DamagedSeriesException;
import io.annealdb.storage.series.FewSeries;
import io.annealdb.storage.series.SeriesFile;
import io.annealdb.storage.series.SeriesFileMerge;
import io.annealdb.storage.series.SeriesFileRebuild;
import io.annealdb.storage.series.SeriesFileWriter;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.roaringbitmap.RoaringBitmap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the series files of a database: of the newest series, of files that have become many, and
 * in the place of a damaged one. One does so at a time, beside all who ask and write; what they ask
 * for stays where it is until the file is on disk and {@link SeriesFolder} has named it.
 */
final class SeriesPacker {
    private static final Logger LOG = LoggerFactory.getLogger(SeriesIndex.class);

    /** So many damaged files one caller waits for: a disk may spoil each new one too. */
    private static final int REPAIRS_MAX = 8;

    /** So many files of about one size are merged. */
    private static final int FILES_MAX = 8;

    /** Merging holds 8 bytes of heap a series, and no file becomes longer than that. */
    private static final long SERIES_MAX = Runtime.getRuntime().maxMemory() / 256;

    /** The separators of the new file are in memory while it is written. */
    private static final long SEPARATOR_BYTES_MAX = Runtime.getRuntime().maxMemory() / 32;

    private static final long REBUILD_BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;

    private static final long BYTES_MAX = 1L << 30;

    /** Of a file's series one such part must be gone before it is written anew for that alone. */
    private static final int GONE_SHARE = 4;

    /** So many series that come back during a rewrite are written under the index's lock. */
    private static final int RETURNED_MAX = 4_096;

    /** A file of that size may use the disk's reserve: it is written to give room back. */
    private static final long SMALL_BYTES = 1 << 20;

    private final SeriesIndex index;
    private final SeriesNumbers numbers;
    private final GoneSeries gone;
    private final Directory directory;
    private final SeriesFolder folder;
    private final StorageLimits limits;

    /** The numbers of the files that are open. */
    private final Map<SeriesFile, Integer> names = new HashMap<>();

    /** The numbers of files in which damage was found. */
    private final Set<Integer> reported = ConcurrentHashMap.newKeySet();

    /** Files that cannot be rebuilt: the next start does without them. */
    private final Set<SeriesFile> damaged = new HashSet<>();

    /** Numbers of files whose commit failed: the folder may name them until the next one. */
    private final List<Integer> uncommitted = new ArrayList<>();

    private volatile boolean stopped;

    SeriesPacker(
            SeriesIndex index,
            SeriesNumbers numbers,
            GoneSeries gone,
            Directory directory,
            SeriesFolder folder,
            StorageLimits limits) {
        this.limits = limits;
        this.index = index;
        this.numbers = numbers;
        this.gone = gone;
        this.directory = directory;
        this.folder = folder;
    }

    private interface Content {
        void writeTo(SeriesFileWriter out) throws IOException;
    }

    /** Opens the files that count; one that is damaged is left out. */
    synchronized List<SeriesFile> openFiles() throws IOException {
        List<SeriesFile> files = new ArrayList<>();
        for (int number : folder.files()) {
            openFile(folder.filePath(number), () -> noteDamage(number))
                    .ifPresent(file -> {
                        names.put(file, number);
                        files.add(file);
                    });
        }
        if (files.size() < folder.files().size()) {
            folder.noteLoss();
        }
        return files;
    }

    /** Empty if it is damaged: the shards name its series again. */
    private Optional<SeriesFile> openFile(String path, Runnable whenDamaged) throws IOException {
        try {
            return Optional.of(
                    SeriesFile.open(
                            directory, path, Optional.of(index.postingsCache()), whenDamaged));
        } catch (DamagedSeriesException | NoSuchFileException | FileNotFoundException e) {
            LOG.warn("{} cannot be used ({}). {}", path, e.getMessage(), SeriesIndex.LOST);
            return Optional.empty();
        }
    }

    /** Writes series that no log need name any more; they count once {@link #commit} says so. */
    synchronized SeriesFile write(SeriesHead head) throws IOException {
        return write(head.size(), head::writeTo);
    }

    private SeriesFile write(int seriesMax, Content content) throws IOException {
        int number = folder.newFile();
        String path = folder.filePath(number);
        try {
            try (SeriesFileWriter out = new SeriesFileWriter(directory, path, seriesMax)) {
                content.writeTo(out);
                out.end();
            }
            SeriesFile file =
                    SeriesFile.open(
                            directory,
                            path,
                            Optional.of(index.postingsCache()),
                            () -> noteDamage(number));
            names.put(file, number);
            return file;
        } catch (IOException | RuntimeException e) {
            folder.remove(number);
            throw e;
        }
    }

    /** Says which files count, and the first log. */
    synchronized void commit(List<SeriesFile> files, int log) throws IOException {
        folder.commit(
                files.stream().filter(file -> !damaged.contains(file)).map(names::get).toList(),
                log,
                end(files));
        uncommitted.forEach(folder::remove);
        uncommitted.clear();
    }

    /** As {@link #commit}; if that fails, new files are given up. */
    private void commit(List<SeriesFile> files, int log, List<SeriesFile> added)
            throws IOException {
        try {
            commit(files, log);
        } catch (IOException | RuntimeException e) {
            for (SeriesFile file : added) {
                uncommitted.add(names.remove(file));
                file.retire(() -> {});
            }
            throw e;
        }
    }

    /** Above the numbers of all series in some files. */
    static int end(List<SeriesFile> files) {
        return files.stream()
                .map(SeriesFile::numbers)
                .mapToInt(numbers -> numbers.isEmpty() ? 0 : numbers.last() + 1)
                .max()
                .orElse(0);
    }

    /** What the numbers of series in files mean, on disk; 0 if they cannot be relied on. */
    synchronized long meaning() throws IOException {
        if (folder.meaning() == 0 && !stopped) {
            commit(files(), folder.firstLog());
        }
        return folder.meaning();
    }

    /** Nothing is lost by it: block files name their series by key. */
    private void noteDamage(int number) {
        if (reported.add(number)) {
            index.inBackground(this::repair);
        }
    }

    /**
     * Returns once the file is rebuilt, else throws its damage; never under the index's lock.
     *
     * @param attempt how often the caller has waited before
     */
    synchronized void awaitRepair(DamagedSeriesException damage, int attempt) {
        if (attempt >= REPAIRS_MAX) {
            throw damage;
        }
        try {
            repair();
        } catch (IOException e) {
            damage.addSuppressed(e);
            throw damage;
        }
        synchronized (index) {
            if (numbers.files().stream().anyMatch(file -> file.path().equals(damage.path()))) {
                throw damage;
            }
        }
    }

    private synchronized void repair() throws IOException {
        for (SeriesFile file : files()) {
            if (!stopped && reported.contains(names.get(file))) { // else the next start finds it
                rebuild(file);
            }
        }
    }

    private void rebuild(SeriesFile file) throws IOException {
        int number = names.get(file);
        try {
            SeriesFileRebuild rebuild =
                    new SeriesFileRebuild(file, REBUILD_BYTES_MAX, () -> stopped);
            SeriesFile whole = write(file.numbers().getCardinality(), rebuild::write);
            replace(List.of(file), whole, new RoaringBitmap());
            LOG.warn(
                    "{} was damaged and is rebuilt as {}. Nothing is lost; check the disk.",
                    file,
                    whole);
        } catch (DamagedSeriesException e) {
            leaveOut(file, e);
        } catch (IOException | RuntimeException e) {
            reported.remove(number); // tried again when the damage is next read
            throw e;
        }
    }

    private void leaveOut(SeriesFile file, DamagedSeriesException why) throws IOException {
        List<SeriesFile> files;
        synchronized (index) {
            files = numbers.files();
        }
        damaged.add(file);
        folder.noteLoss();
        LOG.error(
                "{}, and cannot be rebuilt. Restart the node: until then what needs a series from"
                        + " there fails. {}",
                why.getMessage(),
                SeriesIndex.LOST);
        commit(files, folder.firstLog());
    }

    /** Moves the newest series into a file, if there are any, and merges files. */
    synchronized void pack() throws IOException {
        SeriesHead leaving;
        int log;
        synchronized (index) {
            if (stopped || numbers.leaving() == null && numbers.newest().size() == 0) {
                return;
            }
            log = index.beginLeaving();
            leaving = numbers.leaving();
        }
        SeriesFile file = write(leaving);
        synchronized (index) {
            List<SeriesFile> files = new ArrayList<>(numbers.files());
            files.add(file);
            commit(files, log, List.of(file));
            numbers.endLeaving(files);
        }
        folder.removeOldLogs();
        merge();
    }

    private void merge() throws IOException {
        for (List<SeriesFile> some = tooMany(); !stopped && !some.isEmpty(); some = tooMany()) {
            if (!hasRoom(Each.sum(some, SeriesFile::bytes))) {
                return;
            }
            rewrite(some, new RoaringBitmap());
        }
    }

    /** Files of about one size, if there are many; none if there are not. */
    private List<SeriesFile> tooMany() {
        Map<Integer, List<SeriesFile>> bySize = new HashMap<>();
        for (SeriesFile file : files()) {
            int series = file.numbers().getCardinality();
            if (series < SERIES_MAX / FILES_MAX
                    && file.separatorBytes() < SEPARATOR_BYTES_MAX / FILES_MAX
                    && file.bytes() < BYTES_MAX / FILES_MAX) {
                int size = (Integer.SIZE - Integer.numberOfLeadingZeros(series)) / 3;
                bySize.computeIfAbsent(size, first -> new ArrayList<>()).add(file);
            }
        }
        return bySize.values().stream()
                .filter(some -> some.size() >= FILES_MAX)
                .min(Comparator.comparingInt(some -> some.get(0).numbers().getCardinality()))
                .orElse(List.of());
    }

    private List<SeriesFile> files() {
        synchronized (index) {
            return numbers.files().stream().filter(file -> !damaged.contains(file)).toList();
        }
    }

    /**
     * Writes files anew without series that have long been gone, where these are many.
     *
     * @param some those that may be forgotten
     * @return false if a file was put off: the disk has no room, it was merged meanwhile, or many
     *     of its series came back
     */
    boolean forget(RoaringBitmap some) throws IOException {
        pack();
        boolean all = true;
        // The lock is released between files, since writers may be waiting for a pack.
        for (SeriesFile file : files()) {
            RoaringBitmap dropped = RoaringBitmap.and(some, file.numbers());
            all &= dropped.isEmpty() || forget(file, dropped);
        }
        synchronized (this) {
            merge();
        }
        return all;
    }

    private synchronized boolean forget(SeriesFile file, RoaringBitmap dropped) throws IOException {
        synchronized (index) {
            dropped.and(gone.numbers());
        }
        long series = file.numbers().getLongCardinality();
        if (stopped || GONE_SHARE * dropped.getLongCardinality() < series) {
            return true;
        }
        long left = series - dropped.getLongCardinality();
        return files().contains(file)
                && hasRoom(file.bytes() * left / series)
                && rewrite(List.of(file), dropped);
    }

    private boolean hasRoom(long bytes) throws IOException {
        if (bytes <= SMALL_BYTES || limits.freeBytesMin() == 0) {
            return true;
        }
        Directory.Space space = directory.space();
        return space.freeBytes() - bytes >= limits.reserve(space.totalBytes());
    }

    private boolean rewrite(List<SeriesFile> some, RoaringBitmap dropped) throws IOException {
        int series =
                some.stream().mapToInt(file -> file.numbers().getCardinality()).sum()
                        - dropped.getCardinality();
        SeriesFileMerge merge = new SeriesFileMerge(some, dropped, () -> stopped);
        return replace(some, write(series, merge::write), dropped);
    }

    /**
     * @param dropped of the first of the old files
     * @return false if too many of these have come back: then the old files stay
     */
    private boolean replace(List<SeriesFile> old, SeriesFile merged, RoaringBitmap dropped)
            throws IOException {
        synchronized (index) {
            RoaringBitmap returned = RoaringBitmap.andNot(dropped, gone.numbers());
            if (returned.getCardinality() > RETURNED_MAX) {
                remove(merged);
                return false;
            }
            List<SeriesFile> added = withReturned(merged, old.get(0), returned);
            List<SeriesFile> files = new ArrayList<>(numbers.files());
            files.addAll(files.indexOf(old.get(0)), added);
            files.removeAll(old);
            commit(files, folder.firstLog(), added);
            RoaringBitmap forgotten = RoaringBitmap.andNot(dropped, returned);
            numbers.replaceFiles(files, forgotten);
            gone.forget(forgotten);
        }
        old.forEach(this::remove);
        return true;
    }

    /** Series that were asked for while a file was written without them get a small one. */
    private List<SeriesFile> withReturned(SeriesFile merged, SeriesFile old, RoaringBitmap returned)
            throws IOException {
        if (returned.isEmpty()) {
            return List.of(merged);
        }
        try {
            return List.of(
                    merged,
                    write(returned.getCardinality(), out -> FewSeries.copy(old, returned, out)));
        } catch (IOException | RuntimeException e) {
            remove(merged);
            throw e;
        }
    }

    private void remove(SeriesFile file) {
        int number = names.remove(file);
        file.retire(() -> {
            if (!stopped) { // else the number may be that of a later database's file
                folder.remove(number);
            }
        });
    }

    /** Ends what is under way, soon; nothing is begun any more. */
    void stop() {
        stopped = true;
    }

    /** Closes the files, once nothing is under way. */
    synchronized void close() {
        names.keySet().forEach(file -> file.retire(() -> {}));
        names.clear();
    }
}
