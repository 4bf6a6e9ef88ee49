package io.annealdb.query;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.util.function.LongSupplier;

/**
 * What one statement has written down since memory has no room for it; gone when it is closed. Any
 * thread may use it.
 */
public final class Spill implements Closeable {
    /** For what need not be written down, however much it is. */
    public static final Spill NONE = new Spill(SpillFolder.NONE, Long.MAX_VALUE, () -> 0);

    private static final int BUFFER_BYTES = 256 << 10;

    /** Part of what a statement may hold that is worth writing down. */
    private static final int WORTH = 8;

    private final SpillFolder folder;
    private final long bytesInMemory;
    private final LongSupplier held;
    private final Runnable checkpoint;
    private ByteBuffer buffer;
    private FileChannel file; // null until something is written
    private boolean closed;
    private long size;
    private long roomChecked; // there was room for the file to grow to this

    /**
     * @param bytesInMemory what the statement may hold of what can be written down
     * @param held how much it holds
     */
    public Spill(SpillFolder folder, long bytesInMemory, LongSupplier held) {
        this(folder, bytesInMemory, held, () -> {});
    }

    /**
     * @param checkpoint throws if the statement is to end; run before each read, since a merge from
     *     disk to disk passes no other
     */
    Spill(SpillFolder folder, long bytesInMemory, LongSupplier held, Runnable checkpoint) {
        this.checkpoint = checkpoint;
        this.folder = folder;
        this.bytesInMemory = folder.path() == null ? Long.MAX_VALUE : bytesInMemory;
        this.held = held;
    }

    public long bytesInMemory() {
        return bytesInMemory;
    }

    /** What the statement holds, of all kinds. */
    public long heldBytes() {
        return held.getAsLong();
    }

    /** Whether anything can be written down. */
    public boolean hasDisk() {
        return folder.path() != null;
    }

    /**
     * Whether who holds a part of what the statement holds is to write it down.
     *
     * @param more bytes that he wants to hold beyond what is counted
     * @param part bytes that he holds with these
     */
    public boolean wants(long more, long part) {
        return part >= bytesInMemory / WORTH && held.getAsLong() + more > bytesInMemory;
    }

    /**
     * Writes the first of some numbers after all else.
     *
     * @return where they can be read
     * @throws QueryException if the disk takes no more
     */
    public long append(long[] numbers, int count) {
        return appendAll(count, numbers);
    }

    /** The same of bytes. */
    public synchronized long append(byte[] bytes, int count) {
        long at = begin(count);
        write(at, bytes, count);
        return at;
    }

    /** Appends so many numbers of each array, with nothing of another thread between them. */
    public synchronized long appendAll(int count, long[]... arrays) {
        long at = begin((long) count * Long.BYTES * arrays.length);
        LongBuffer some = buffer.clear().asLongBuffer();
        for (long[] numbers : arrays) {
            for (int from = 0, taken; from < count; from += taken) {
                if (!some.hasRemaining()) {
                    write(size, BUFFER_BYTES);
                    some.clear();
                }
                taken = Math.min(count - from, some.remaining());
                some.put(numbers, from, taken);
            }
        }
        write(size, some.position() * Long.BYTES);
        return at;
    }

    /** Replaces bytes that {@link #append} has written. */
    public synchronized void overwrite(long at, byte[] bytes) {
        checkOpen();
        write(at, bytes, bytes.length);
    }

    private void write(long at, byte[] bytes, int count) {
        for (int from = 0; from < count; from += BUFFER_BYTES) {
            int some = Math.min(count - from, BUFFER_BYTES);
            buffer.clear().put(bytes, from, some);
            write(at + from, some);
        }
    }

    private long begin(long bytes) {
        checkOpen();
        try {
            if (file == null) {
                file = folder.open();
                buffer = ByteBuffer.allocateDirect(BUFFER_BYTES).order(ByteOrder.nativeOrder());
            }
            if (size + bytes > roomChecked) {
                if (!folder.hasRoomFor(bytes + bytesInMemory)) {
                    throw QueryException.tooCostly(
                            "what this statement must hold before it can answer is more than memory"
                                    + " has room for, and the disk of "
                                    + folder.path()
                                    + " is nearly full: ask for less time or fewer series, or make"
                                    + " room on that disk");
                }
                roomChecked = size + bytes + bytesInMemory;
            }
            return size;
        } catch (IOException e) {
            throw failed("written to", e);
        }
    }

    private void write(long at, int bytes) {
        buffer.position(0).limit(bytes);
        try {
            while (buffer.hasRemaining()) {
                file.write(buffer, at + buffer.position());
            }
            size = Math.max(size, at + bytes);
        } catch (IOException e) {
            throw failed("written to", e);
        }
    }

    /** Reads as many numbers as are wanted from where {@link #append} has put them. */
    public synchronized void read(long at, long[] numbers, int count) {
        for (int from = 0; from < count; from += BUFFER_BYTES / Long.BYTES) {
            int some = Math.min(count - from, BUFFER_BYTES / Long.BYTES);
            fill(at + (long) from * Long.BYTES, some * Long.BYTES);
            buffer.asLongBuffer().get(numbers, from, some);
        }
    }

    /** The same of bytes. */
    public synchronized byte[] read(long at, int count) {
        byte[] bytes = new byte[count];
        for (int from = 0; from < count; from += BUFFER_BYTES) {
            int some = Math.min(count - from, BUFFER_BYTES);
            fill(at + from, some);
            buffer.get(bytes, from, some);
        }
        return bytes;
    }

    /** What a statement wrote down is gone with it, and must not be taken for zeros. */
    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the statement has ended");
        }
    }

    private void fill(long at, int bytes) {
        checkOpen();
        checkpoint.run();
        buffer.clear().limit(bytes);
        try {
            while (buffer.hasRemaining()) {
                if (file.read(buffer, at + buffer.position()) < 0) {
                    throw new EOFException("it ends before byte " + (at + bytes));
                }
            }
        } catch (IOException e) {
            throw failed("read from", e);
        }
        buffer.flip();
    }

    private QueryException failed(String what, IOException e) {
        return QueryException.passing(
                "what memory has no room for could not be "
                        + what
                        + " "
                        + folder.path()
                        + ": "
                        + e.getMessage(),
                e);
    }

    @Override
    public synchronized void close() {
        closed = this != NONE;
        if (file != null) {
            try {
                file.close();
            } catch (IOException e) {
                throw failed("removed from", e);
            }
            file = null;
            buffer = null;
        }
    }
}
