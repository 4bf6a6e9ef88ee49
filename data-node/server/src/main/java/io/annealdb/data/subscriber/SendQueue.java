package io.annealdb.data.subscriber;

import io.annealdb.points.Rows;
import io.annealdb.points.line.LineWriter;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Writes that wait to be sent, bounded in number and in bytes, and the threads that turn them into
 * lines and send them. What finds no room is lost and counted. Any thread may use it.
 */
final class SendQueue {
    /** Of lines that are sent with one request; a larger write is sent in pieces. */
    private static final int REQUEST_BYTES = 1 << 20;

    private static final long IDLE_THREAD_SECONDS = 10;

    private final Consumer<List<byte[]>> receiver;
    private final ForwardingCounters counters;
    private final ForwardingRoom room;
    private final ThreadPoolExecutor senders;
    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private final AtomicLong heldBytes = new AtomicLong();

    /**
     * @param receiver takes lines without line ends; it may block
     */
    SendQueue(
            String threadName,
            Consumer<List<byte[]>> receiver,
            SubscriberSettings settings,
            ForwardingCounters counters,
            ForwardingRoom room) {
        this.receiver = receiver;
        this.counters = counters;
        this.room = room;
        this.senders =
                new ThreadPoolExecutor(
                        settings.concurrency(),
                        settings.concurrency(),
                        IDLE_THREAD_SECONDS,
                        TimeUnit.SECONDS,
                        new ArrayBlockingQueue<>(settings.bufferedMax()),
                        task -> {
                            Thread thread = new Thread(task, threadName);
                            thread.setDaemon(true);
                            return thread;
                        }) {
                    @Override
                    protected void terminated() {
                        finished.complete(null);
                    }
                };
        senders.allowCoreThreadTimeOut(true);
    }

    /**
     * Takes a write, or drops it; never waits, never fails. The queue grows only while it is
     * smaller than what is free, so queues that are stuck leave room for the others.
     */
    void offer(Rows rows, ForwardingRoom.Lease lease) {
        if (heldBytes.get() > Math.max(0, room.free())) {
            counters.dropped().mark();
            return;
        }
        Sending sending = new Sending(rows, lease);
        try {
            senders.execute(sending);
        } catch (RejectedExecutionException | OutOfMemoryError full) { // or no thread for it
            sending.drop();
        }
    }

    /** A write that holds room. */
    private final class Sending implements Runnable {
        private final Rows rows;
        private final ForwardingRoom.Lease lease;

        Sending(Rows rows, ForwardingRoom.Lease lease) {
            this.rows = rows;
            this.lease = lease;
            lease.retain();
            heldBytes.addAndGet(lease.bytes());
        }

        @Override
        public void run() {
            try {
                sendInPieces(rows);
            } finally {
                release(lease);
            }
        }

        void drop() {
            release(lease);
            counters.dropped().mark();
        }
    }

    private void release(ForwardingRoom.Lease lease) {
        heldBytes.addAndGet(-lease.bytes());
        lease.release();
    }

    private void sendInPieces(Rows rows) {
        List<byte[]> lines = new ArrayList<>();
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        long bytes = 0;
        for (int row = 0; row < rows.size(); row++) {
            if (!LineWriter.canWrite(rows.series(row))) {
                counters.skipped().mark();
                continue;
            }
            line.reset();
            LineWriter.write(rows, row, line);
            lines.add(line.toByteArray());
            bytes += line.size();
            if (bytes >= REQUEST_BYTES) {
                send(lines, bytes);
                lines = new ArrayList<>();
                bytes = 0;
            }
        }
        if (!lines.isEmpty()) {
            send(lines, bytes);
        }
    }

    private void send(List<byte[]> lines, long bytes) {
        ForwardingRoom.Lease lease = room.take(bytes);
        heldBytes.addAndGet(bytes);
        try {
            receiver.accept(lines);
        } finally {
            release(lease);
        }
    }

    /** Takes no more writes; completes once those that wait are sent. */
    CompletableFuture<Void> finish() {
        senders.shutdown();
        return finished;
    }

    /** Drops what waits. */
    void close() {
        senders.shutdownNow().forEach(waiting -> ((Sending) waiting).drop());
    }
}
