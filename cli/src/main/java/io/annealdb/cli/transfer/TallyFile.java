package io.annealdb.cli.transfer;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.common.collect.Streams;
import io.annealdb.points.owned.OwnerOnly;
import io.annealdb.transfer.lines.MemoryTally;
import io.annealdb.transfer.lines.Tally;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A tally of any size: years of thousands of measurements are millions of days. What exceeds its
 * share of the heap is appended to a file as a sorted run. For one thread.
 */
final class TallyFile implements Tally, Closeable {
    private static final long HEAP_BYTES_MAX = 8 << 20;
    private static final String SUFFIX = ".days";

    /** The first so many bytes of the file, and their checksum. */
    record End(long offset, long crc32c) {}

    private final Path path;
    private final CRC32C checksum = new CRC32C();
    private MemoryTally recent = new MemoryTally();
    private FileChannel file; // of a temporary one, null until it is needed
    private long size;

    private TallyFile(Path path, FileChannel file) {
        this.path = path;
        this.file = file;
    }

    /** One that ends with the process, and needs no disk while it is small. */
    static TallyFile temporary(Path state) {
        return new TallyFile(Path.of(state + "." + ProcessHandle.current().pid() + SUFFIX), null);
    }

    /**
     * The one beside a file of state; {@link #resume} or {@link #clear} comes next.
     *
     * @return empty if another import has it
     */
    static Optional<TallyFile> lock(Path state) throws IOException {
        Path path = Path.of(state + SUFFIX);
        FileChannel file = open(path, CREATE, READ, WRITE);
        if (tryLock(file)) {
            return Optional.of(new TallyFile(path, file));
        }
        file.close();
        return Optional.empty();
    }

    private static FileChannel open(Path path, OpenOption... options) throws IOException {
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            return OwnerOnly.open(path, options);
        } catch (IOException e) {
            throw unwritable(path, e);
        }
    }

    private static IOException unwritable(Path path, IOException cause) {
        return new IOException(
                "%s cannot be written (%s). Make room there, or name another place with --state, and run the command again."
                        .formatted(path, cause),
                cause);
    }

    private static boolean tryLock(FileChannel file) {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        } catch (IOException _) {
            return true; // the file system has no locks
        }
    }

    /**
     * Goes on with what an earlier run had written up to there.
     *
     * @return false, and it must be cleared, if the file does not have that
     */
    boolean resume(End end) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(1 << 16);
        while (size < end.offset) {
            bytes.clear().limit((int) Math.min(bytes.capacity(), end.offset - size));
            if (file.read(bytes, size) < 0) {
                return false;
            }
            size += bytes.position();
            checksum.update(bytes.flip());
        }
        file.truncate(size);
        return checksum.getValue() == end.crc32c;
    }

    void clear() throws IOException {
        recent = new MemoryTally();
        checksum.reset();
        size = 0;
        if (file != null) {
            file.truncate(0);
        }
    }

    @Override
    public Day day(Name name, long time) throws IOException {
        if (recent.heapBytes() > HEAP_BYTES_MAX) {
            flush();
        }
        return recent.day(name, time);
    }

    /** Writes all that was added so far, without an fsync. */
    End flush() throws IOException {
        if (recent.heapBytes() > 0) {
            append(TallyRun.encode(recent.sorted()));
            recent = new MemoryTally();
        }
        return new End(size, checksum.getValue());
    }

    private void append(ByteBuffer run) throws IOException {
        if (file == null) {
            file = open(path, CREATE, READ, WRITE, DELETE_ON_CLOSE);
        }
        checksum.update(run.duplicate());
        try {
            while (run.hasRemaining()) {
                size += file.write(run, size);
            }
        } catch (IOException e) {
            throw unwritable(path, e);
        }
    }

    /** Of what was flushed. */
    void fsync() throws IOException {
        file.force(true);
    }

    /** By name, each measurement once; reading may throw {@link java.io.UncheckedIOException}. */
    Stream<Measurement> sorted() throws IOException {
        if (size == 0) {
            return recent.sorted();
        }
        flush();
        List<Iterator<TallyRun.Entry>> runs = new ArrayList<>();
        for (long offset = 0; offset < size; ) {
            TallyRun run = TallyRun.at(file, offset);
            runs.add(run.entries());
            offset = run.to();
        }
        PeekingIterator<TallyRun.Entry> entries =
                Iterators.peekingIterator(
                        Iterators.mergeSorted(runs, Comparator.comparing(TallyRun.Entry::name)));
        return Streams.stream(
                new AbstractIterator<>() {
                    @Override
                    protected Measurement computeNext() {
                        return entries.hasNext() ? merged(entries) : endOfData();
                    }
                });
    }

    private static Measurement merged(PeekingIterator<TallyRun.Entry> entries) {
        Measurement measurement = new Measurement(entries.peek().name(), new TreeMap<>());
        while (entries.hasNext() && entries.peek().name().equals(measurement.name())) {
            entries.next().addTo(measurement.days());
        }
        return measurement;
    }

    /** The next import finds nothing of it. */
    void delete() throws IOException {
        Files.deleteIfExists(path);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
