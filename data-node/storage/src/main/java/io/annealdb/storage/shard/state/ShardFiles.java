package io.annealdb.storage.shard.state;

import io.annealdb.storage.DamagedException;
import io.annealdb.storage.FirstFailure;
import io.annealdb.storage.TooNewException;
import io.annealdb.storage.block.SideFiles;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.Quarantine;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The block files of a shard, changed only together with its manifest: the manifest is on disk
 * before the list in memory changes. Switches are made one at a time under this object's lock; the
 * list may be read by any thread.
 */
public final class ShardFiles implements Closeable {
    public static final String SUFFIX = ".block";

    private static final Logger LOG = LoggerFactory.getLogger(ShardFiles.class);

    private final Directory directory;
    private final String folder;
    private Manifest manifest;
    private FirstFailure.Step beforeChange = () -> {};
    private long nextFile;

    /** How many files that the manifest has named are still being read. */
    private final AtomicInteger retired = new AtomicInteger();

    private volatile List<ShardFile> files;

    /** From then on the folder may be that of another shard, with files of the same names. */
    private volatile boolean closed;

    public ShardFiles(
            Directory directory, String folder, Manifest manifest, List<ShardFile> files) {
        this.directory = directory;
        this.folder = folder;
        this.manifest = manifest;
        this.nextFile = manifest.nextFile();
        this.files = List.copyOf(files);
    }

    public String folder() {
        return folder;
    }

    public List<ShardFile> files() {
        return files;
    }

    boolean isClosed() {
        return closed;
    }

    public long bytes() {
        return files.stream().mapToLong(file -> file.file().bytes()).sum();
    }

    /** Rows, those that overwrite each other counted apart. */
    long rows() {
        return files.stream().mapToLong(file -> file.file().summary().rows()).sum();
    }

    /** A name for a new file; none gets it again. */
    public synchronized String newName() {
        return String.format("%012d", nextFile++) + SUFFIX;
    }

    /** What changes in memory, under the shard's lock, once the manifest is on disk. */
    public interface Published {
        void publish(Runnable listSwitch);
    }

    /** It refuses a change of the manifest by throwing. */
    synchronized void beforeEachChange(FirstFailure.Step precondition) {
        beforeChange = precondition;
    }

    /** Makes the manifest of a shard that has just got its folders. */
    void begin() throws IOException {
        manifest.replace(directory, folder);
    }

    /** Place in the journal of the first rows that are in no file. */
    public synchronized long journal() {
        return manifest.journal();
    }

    /**
     * Adds what a flush has written.
     *
     * @param firstSegment the log's first segment from now on
     * @param journal place in the journal of the first rows that are in no file from now on
     */
    public synchronized void flushed(
            List<ShardFile> added, long firstSegment, long journal, Published then)
            throws IOException {
        List<ShardFile> next = new ArrayList<>(files);
        next.addAll(added);
        become(manifest.after(firstSegment, journal), next, then);
    }

    /**
     * Adds and removes files in one switch of the manifest.
     *
     * @return those removed: one that was set aside meanwhile is not among them
     */
    public synchronized List<ShardFile> change(
            List<ShardFile> added, Set<ShardFile> removed, Published then) throws IOException {
        return change(added, removed, manifest.deletes(), UnaryOperator.identity(), then);
    }

    /**
     * @param deletes the generation of the log of deletes from now on
     * @param staying what becomes of the entry of each file that stays
     */
    public synchronized List<ShardFile> change(
            List<ShardFile> added,
            Set<ShardFile> removed,
            long deletes,
            UnaryOperator<ShardFile> staying,
            Published then)
            throws IOException {
        List<ShardFile> gone = files.stream().filter(removed::contains).toList();
        List<ShardFile> next = new ArrayList<>(files);
        next.removeAll(removed);
        next.replaceAll(staying);
        next.addAll(added);
        become(manifest.withDeletes(deletes), next, then);
        return gone;
    }

    private void become(Manifest changed, List<ShardFile> next, Published then) throws IOException {
        beforeChange.run();
        Manifest replaced = changed.with(nextFile, next.stream().map(ShardFile::entry).toList());
        replaced.replace(directory, folder);
        manifest = replaced;
        then.publish(() -> files = List.copyOf(next));
    }

    /** A change that looks at what the shard's lock guards before it switches. */
    public interface Guarded {
        void run() throws IOException;
    }

    /** Runs a change with all locks that it needs, taken in their order. */
    public synchronized void exclusively(Lock shardLock, Guarded change) throws IOException {
        shardLock.lock();
        try {
            change.run();
        } finally {
            shardLock.unlock();
        }
    }

    /** Undoes a switch that failed, and may have reached the disk. */
    void rewriteManifest() throws IOException {
        manifest.replace(directory, folder);
    }

    /** Whether, after a switch that failed, the manifest on disk may name that generation. */
    public boolean mayName(long deletes) {
        return mayBe(manifest -> manifest.deletes() == deletes);
    }

    private synchronized boolean mayBe(Predicate<Manifest> so) {
        try {
            return so.test(Manifest.read(directory, folder));
        } catch (IOException | DamagedException e) {
            return true;
        }
    }

    /** Closes new files after a switch that failed; they go, unless it may have happened. */
    public void abandon(List<ShardFile> added) {
        abandon(added, file -> remove(file.file().path(), () -> {}));
    }

    /**
     * @param unnamed what becomes of a file that the manifest does not name for certain
     */
    public void abandon(List<ShardFile> added, Consumer<ShardFile> unnamed) {
        for (ShardFile file : added) {
            String name = file.entry().name();
            boolean named =
                    mayBe(manifest ->
                            manifest.files().stream().anyMatch(entry -> entry.name().equals(name)));
            file.file().retire(named ? () -> {} : () -> unnamed.accept(file));
        }
    }

    /** Files that the manifest does not name any more go once nobody reads them. */
    public void retire(List<ShardFile> gone, Runnable failed) {
        for (ShardFile file : gone) {
            retired.incrementAndGet();
            file.file()
                    .retire(() -> {
                        remove(file.file().path(), failed);
                        retired.decrementAndGet();
                    });
        }
    }

    /** Whether somebody reads a file, also one that a merge has replaced: that is removed then. */
    boolean isAnyRead() {
        return retired.get() > 0 || files.stream().anyMatch(file -> file.file().isRead());
    }

    private void remove(String path, Runnable failed) {
        if (closed) {
            return; // the next start removes it, as what could not be removed
        }
        try {
            directory.remove(path);
            SideFiles.remove(directory, path);
        } catch (IOException e) {
            failed.run();
        }
    }

    private void removeBeside(String path) {
        try {
            if (!closed) {
                SideFiles.remove(directory, path);
            }
        } catch (IOException e) {
            LOG.info("The next start removes what is left of {}: {}", path, e.getMessage());
        }
    }

    /**
     * Takes a file out of the manifest and moves it to where an operator can look at it. Its good
     * blocks are named first: a crash in between must not cost them.
     *
     * @param salvaged named in its place
     */
    synchronized void setAside(ShardFile file, List<ShardFile> salvaged, Published then)
            throws IOException {
        if (salvaged.isEmpty()) {
            quarantine(file); // the damage may not be noted on disk, and a start would remove it
        }
        try {
            change(salvaged, Set.of(file), then);
        } catch (IOException | RuntimeException e) {
            abandon(salvaged);
            throw e;
        }
        try {
            quarantine(file);
        } finally {
            file.file().retire(() -> removeBeside(file.file().path()));
        }
    }

    private void quarantine(ShardFile file) throws IOException {
        String name = file.entry().name();
        if (directory.exists(folder + "/" + name)) {
            Quarantine.take(directory, folder, name);
        }
    }

    /**
     * Reads the manifest again; one that is not what it must be is written anew.
     *
     * @return whether it was not
     */
    public synchronized boolean repairManifest() throws IOException {
        boolean whole;
        try {
            whole = Manifest.read(directory, folder).equals(manifest);
        } catch (DamagedException
                | TooNewException
                | FileNotFoundException
                | NoSuchFileException e) {
            whole = false; // this very process has written it
        }
        if (!whole) {
            manifest.replace(directory, folder);
        }
        return !whole;
    }

    @Override
    public synchronized void close() {
        closed = true;
        files.forEach(file -> file.file().retire(() -> {}));
        files = List.of();
    }
}
