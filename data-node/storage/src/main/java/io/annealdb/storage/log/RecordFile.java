package io.annealdb.storage.log;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.storage.TooNewException;
import io.annealdb.storage.disk.Directory;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;

/**
 * A file of records, appended to. All logs of the engine look alike:
 *
 * <pre>
 *   header  magic 4 │ version 1 │ previous 8 │ crc32c 4 (of the bytes before)
 *   record  mark AB 72 65 63 │ length 4 │ crc32c 4 (of length, kind, payload) │ kind 1 │ payload
 * </pre>
 *
 * Numbers are little-endian. {@code previous} is the length of the file before this one in a
 * sequence, so that a file cut short from outside is noticed; 0 if there is none.
 *
 * <p>Group commit without a thread of its own: the first who waits forces for all who wrote before
 * it, and if a delay is set, for those who write meanwhile. Appends are made under the caller's
 * lock; {@link #force} is for any thread.
 */
public final class RecordFile implements Closeable {
    public static final int HEADER_BYTES = 17;

    /** A record's payload stands so far behind its begin. */
    public static final int RECORD_HEAD_BYTES = 13;

    /** A record may not be longer: a length above it is damage. */
    static final int PAYLOAD_BYTES_MAX = 256 << 20;

    /** The bytes AB 72 65 63 read as a little-endian number. */
    static final int MARK = 0x636572AB;

    private final String path;
    private final Directory.AppendFile file;
    private final SyncObserver observer;

    /** Held while the file is written or cut; taken before this object's monitor. */
    private final Object appending = new Object();

    /** Its length when it was opened. */
    private final long found;

    private long written;
    private long forced;
    private volatile boolean keepsUnsynced;

    /** Null while nobody forces the file. */
    private ForceRound running;

    /** For those whose records come too late for the running one; null if there are none. */
    private ForceRound next;

    /** Open once no record comes any more: then nobody is waited for. */
    private final CountDownLatch sealed = new CountDownLatch(1);

    private volatile boolean broken;

    /** Makes the name of a file durable that was found; for whoever forces it first. */
    private Naming naming = () -> {};

    private interface Naming {
        void force() throws IOException;
    }

    /** Runs the call that forces a file, so that somebody can time it. */
    public interface SyncObserver {
        SyncObserver PLAIN = Directory.AppendFile::force;

        void force(Directory.AppendFile file) throws IOException;

        /** How long the first who waits lets others write their records, to force them as well. */
        default Duration delay() {
            return Duration.ZERO;
        }
    }

    private RecordFile(
            String path, Directory.AppendFile file, long written, SyncObserver observer) {
        this.path = path;
        this.file = file;
        this.found = written;
        this.written = written;
        this.forced = written;
        this.observer = observer;
    }

    /** A new file with its header; the header is forced, the name in its folder is not. */
    public static RecordFile create(
            Directory directory,
            String path,
            LogFormat format,
            long previous,
            SyncObserver observer)
            throws IOException {
        directory.remove(path);
        Directory.AppendFile file = directory.append(path);
        try {
            file.write(ByteBuffer.wrap(header(format, previous)));
            file.force();
        } catch (IOException e) {
            try {
                file.close();
                directory.remove(path); // its header may be in the page cache alone
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw e;
        }
        return new RecordFile(path, file, HEADER_BYTES, observer);
    }

    /** Goes on behind the good end that a {@link RecordScan} found; what follows it is cut. */
    public static RecordFile resume(
            Directory directory, String path, long goodEnd, SyncObserver observer)
            throws IOException {
        Directory.AppendFile file = directory.append(path);
        try {
            if (file.size() != goodEnd) {
                file.truncate(goodEnd);
                file.force();
            }
        } catch (IOException e) {
            file.close();
            throw e;
        }
        RecordFile found = new RecordFile(path, file, goodEnd, observer);
        String folder = path.substring(0, Math.max(0, path.lastIndexOf('/')));
        found.naming = () -> directory.forceFolder(folder); // a process that failed may not have
        found.forced = 0;
        return found;
    }

    public static byte[] header(LogFormat format, long previous) {
        ByteWriter out = new ByteWriter(HEADER_BYTES);
        byte[] magic = format.magicBytes();
        out.writeBytes(magic, 0, magic.length);
        out.writeByte(format.version());
        out.writeLong(previous);
        out.writeInt(crc(out.array(), 0, out.size()));
        return out.toBytes();
    }

    static int crc(byte[] bytes, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, to - from);
        return (int) crc.getValue();
    }

    /** Bytes of a record, ready to be written. */
    public static byte[] record(int kind, byte[] payload) {
        ByteWriter out = new ByteWriter(RECORD_HEAD_BYTES + payload.length);
        out.writeInt(MARK);
        out.writeInt(payload.length);
        CRC32C crc = new CRC32C();
        crc.update(out.array(), 4, 4);
        crc.update(kind);
        crc.update(payload);
        out.writeInt((int) crc.getValue());
        out.writeByte(kind);
        out.writeBytes(payload, 0, payload.length);
        return out.toBytes();
    }

    /** Whether bytes {@code [from, to)}, which were read again, are still one record. */
    public static boolean isRecord(byte[] bytes, int from, int to) {
        int payload = to - from - RECORD_HEAD_BYTES;
        ByteReader head = new ByteReader(bytes, from, from + RECORD_HEAD_BYTES);
        return head.readInt() == MARK
                && head.readInt() == payload
                && head.readInt() == recordCrc(bytes, from, payload);
    }

    /** Of the record that begins at an offset: over length, kind and payload. */
    static int recordCrc(byte[] bytes, int offset, int payload) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset + 4, 4);
        crc.update(bytes, offset + 12, 1 + payload);
        return (int) crc.getValue();
    }

    /**
     * Appends a record that {@link #record} made; on disk only after {@link #force}.
     *
     * @return the end of the record: what to force up to
     * @throws IOException if the disk refused; the file then ends where it did before
     */
    public long append(byte[] record) throws IOException {
        synchronized (appending) {
            return write(record);
        }
    }

    private long write(byte[] record) throws IOException {
        long before = size();
        if (broken) {
            throw new IOException(path + " takes no more records after a failed write");
        }
        try {
            file.write(ByteBuffer.wrap(record));
        } catch (IOException e) {
            cutBack(before, e);
            throw e;
        }
        synchronized (this) {
            written = before + record.length;
            return written;
        }
    }

    private void cutBack(long size, IOException cause) {
        try {
            file.truncate(size);
        } catch (IOException e) {
            broken = true;
            cause.addSuppressed(e);
        }
    }

    /**
     * Returns when all up to a position is on disk.
     *
     * @throws IOException if it could not be forced; the file then takes no more records, since
     *     what a failed fsync left on disk is not known
     */
    public void force(long position) throws IOException {
        while (true) {
            ForceRound awaited = null;
            ForceRound led = null;
            synchronized (this) {
                if (forced >= position) {
                    return;
                }
                if (broken) {
                    throw new IOException(path + " could not be forced to disk");
                }
                if (running == null) {
                    led = next == null ? new ForceRound() : next;
                    running = led;
                    next = null;
                } else if (running.covers(position)) {
                    awaited = running;
                } else if (next != null) {
                    awaited = next;
                } else {
                    led = new ForceRound();
                    next = led;
                    awaited = running;
                }
            }
            if (awaited == null) {
                forceAll(led);
            } else {
                await(awaited, led);
            }
        }
    }

    /**
     * @param led the next round, if the caller is to lead it after this one; else null
     */
    private void await(ForceRound round, ForceRound led) throws IOException {
        try {
            round.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            giveUp(led);
            throw new IOException("interrupted while waiting for " + path + " to be forced", e);
        }
    }

    /** Those who wait for a round that has lost its leader look for another one. */
    private synchronized void giveUp(ForceRound led) {
        if (led != null && next == led) {
            next = null;
            led.ends();
        }
    }

    private void forceAll(ForceRound round) throws IOException {
        boolean done = false;
        long target = 0;
        try {
            letOthersWrite();
            synchronized (this) {
                target = written;
                round.begins(target);
            }
            fsync();
            naming.force();
            naming = () -> {};
            done = true;
        } finally {
            synchronized (this) {
                running = null;
                if (done) {
                    forced = Math.max(forced, target);
                } else {
                    broken = true;
                }
                notifyAll(); // release() may wait
            }
            round.ends();
        }
    }

    /**
     * What a failed fsync was to write is cut off. Linux keeps it readable, but never writes it:
     * the next to open the file would take it for durable, since its own fsync succeeds.
     */
    private void fsync() throws IOException {
        try {
            observer.force(file);
        } catch (IOException e) {
            synchronized (appending) {
                long durable = Math.max(found, forcedSize());
                if (durable < size() && !keepsUnsynced) {
                    cutBack(durable, e);
                }
                broken = true;
            }
            throw e;
        }
    }

    /** For a file whose records may be read although their fsync has failed. */
    public void keepUnsynced() {
        keepsUnsynced = true;
    }

    private void letOthersWrite() {
        long nanos = observer.delay().toNanos();
        if (nanos > 0) {
            try {
                sealed.await(nanos, TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** No record comes any more. All is on disk when this returns, without a delay. */
    void seal() throws IOException {
        sealed.countDown();
        force(size());
    }

    /**
     * Reads the file again; under the lock of those who append.
     *
     * @param name its path, which a rename may have changed
     * @return false if it is gone, or misses any record that was appended
     */
    public boolean isWhole(Directory directory, String name, LogFormat format) throws IOException {
        try {
            RecordScan scan =
                    RecordScan.scan(directory, name, format, (kind, payload, position) -> {});
            return !scan.damaged() && scan.goodEnd() >= size();
        } catch (TooNewException | FileNotFoundException | NoSuchFileException e) {
            return false; // this very process has written it
        }
    }

    /** Whether a write or a force failed, so that the next record needs a new file. */
    public boolean broken() {
        return broken;
    }

    public synchronized long size() {
        return written;
    }

    /** Up to here all is on disk. */
    public synchronized long forcedSize() {
        return Math.min(forced, written);
    }

    public boolean isEmpty() {
        return size() == HEADER_BYTES;
    }

    /** Ends waits: all that is in the file has become durable elsewhere. */
    public synchronized void release() throws IOException {
        sealed.countDown();
        forced = Long.MAX_VALUE;
        for (ForceRound round : new ForceRound[] {running, next}) {
            if (round != null) {
                round.ends();
            }
        }
        boolean interrupted = false;
        while (running != null) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        file.close();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
