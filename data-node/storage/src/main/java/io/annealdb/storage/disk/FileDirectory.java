package io.annealdb.storage.disk;

import io.annealdb.points.owned.LockHolder;
import io.annealdb.points.owned.OwnerOnly;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A folder of the machine's file system. */
public final class FileDirectory implements Directory {
    /** A side file that is being written comes and changes its name while its folder goes. */
    private static final int REMOVAL_ATTEMPTS_MAX = 16;

    private final Path root;
    private final OpenFiles files;

    /** Files that are open to be written, by path: a rename finds them. */
    private final Map<Path, RealAppendFile> written;

    public FileDirectory(Path root) {
        this(root, OpenFiles.ofThisProcess());
    }

    FileDirectory(Path root, OpenFiles files) {
        this(root, files, new ConcurrentHashMap<>());
    }

    private FileDirectory(Path root, OpenFiles files, Map<Path, RealAppendFile> written) {
        this.root = root;
        this.files = files;
        this.written = written;
    }

    @Override
    public List<String> list(String folder) throws IOException {
        try (Stream<Path> entries = files.opened(() -> Files.list(root.resolve(folder)))) {
            return entries.map(path -> path.getFileName().toString()).sorted().toList();
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public boolean exists(String path) throws IOException {
        return exists(root.resolve(path));
    }

    /** False only if it is not there: what a failing disk hides is not gone. */
    private static boolean exists(Path path) throws IOException {
        if (Files.exists(path)) {
            return true;
        }
        if (!Files.notExists(path)) {
            throw new IOException(
                    "whether " + path + " is there cannot be known: look at its disk");
        }
        return false;
    }

    @Override
    public void makeFolder(String folder) throws IOException {
        make(root.resolve(folder));
    }

    private void make(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        Path parent = folder.toAbsolutePath().getParent();
        make(parent);
        OwnerOnly.makeFolder(folder);
        try {
            force(parent);
        } catch (IOException e) {
            try {
                Files.delete(folder); // else the next call finds it, and leaves out the fsync
            } catch (IOException stays) {
                e.addSuppressed(stays);
            }
            throw e;
        }
    }

    @Override
    public AppendFile append(String path) throws IOException {
        Path file = root.resolve(path);
        return new RealAppendFile(files, file, written);
    }

    @Override
    public ReadFile open(String path) throws IOException {
        Path file = root.resolve(path);
        if (Files.isDirectory(file)) {
            throw new NoSuchFileException(file.toString(), null, "it is a folder");
        }
        return new RealReadFile(files, file);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(
                root.resolve(from),
                root.resolve(to),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
        RealAppendFile open = written.remove(root.resolve(from));
        if (open != null) {
            open.renamed(root.resolve(to));
            written.put(root.resolve(to), open);
        }
    }

    @Override
    public void remove(String path) throws IOException {
        Path start = root.resolve(path);
        for (int attempt = 1; exists(start); attempt++) {
            try {
                removeTree(start);
                return;
            } catch (DirectoryNotEmptyException | NoSuchFileException changed) {
                if (attempt == REMOVAL_ATTEMPTS_MAX) {
                    throw changed;
                }
            }
        }
    }

    private static void removeTree(Path start) throws IOException {
        Files.walkFileTree(
                start,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        Files.deleteIfExists(file);
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult postVisitDirectory(Path folder, IOException failure)
                            throws IOException {
                        Files.deleteIfExists(folder);
                        return FileVisitResult.CONTINUE;
                    }
                });
    }

    @Override
    public void forceFolder(String folder) throws IOException {
        force(root.resolve(folder));
    }

    private void force(Path folder) throws IOException {
        try (FileChannel channel =
                files.opened(() -> FileChannel.open(folder, StandardOpenOption.READ))) {
            channel.force(true);
        }
    }

    @Override
    public Space space() throws IOException {
        File folder = root.toFile();
        long total = folder.getTotalSpace();
        if (total == 0) {
            throw new IOException(root + " does not tell its size");
        }
        return new Space(folder.getUsableSpace(), total);
    }

    @Override
    public Directory in(String folder) {
        return new FileDirectory(root.resolve(folder), files, written);
    }

    @Override
    public Closeable lock(String name) throws IOException {
        OwnerOnly.makeFolder(root);
        FileChannel channel =
                OwnerOnly.open(
                        root.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        if (lock == null) {
            channel.close();
            throw new IOException(
                    "data folder "
                            + root
                            + " is in use by another process"
                            + LockHolder.of(root.resolve(name))
                            + ". Stop that one, or give this node a"
                            + " folder of its own.");
        }
        LockHolder.note(channel);
        return channel;
    }

    @Override
    public Optional<Path> realPath(String path) {
        return Optional.of(root.resolve(path));
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
