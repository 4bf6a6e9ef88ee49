package io.annealdb.data.subscriber;

import io.annealdb.points.Rows;
import io.annealdb.points.line.LineWriter;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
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
    private final ForwardingRoom.Share room;
    private final ThreadPoolExecutor senders;

    /**
     * @param receiver takes lines without line ends; it may block
     */
    SendQueue(
            String threadName,
            Consumer<List<byte[]>> receiver,
            SubscriberSettings settings,
            ForwardingCounters counters,
            ForwardingRoom.Share room) {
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
                        });
        senders.allowCoreThreadTimeOut(true);
    }

    /** Takes a write, or drops it; never waits, never fails. */
    void offer(Rows rows) {
        long bytes = rows.heapBytes();
        if (!room.tryTake(bytes)) {
            counters.dropped().mark();
            return;
        }
        try {
            senders.execute(new Sending(rows, bytes));
        } catch (RejectedExecutionException | OutOfMemoryError full) { // or no thread for it
            room.giveBack(bytes);
            counters.dropped().mark();
        }
    }

    /** A write that has taken room. */
    private final class Sending implements Runnable {
        private final Rows rows;
        private final long bytes;

        Sending(Rows rows, long bytes) {
            this.rows = rows;
            this.bytes = bytes;
        }

        @Override
        public void run() {
            try {
                sendInPieces(rows);
            } finally {
                room.giveBack(bytes);
            }
        }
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
        room.take(bytes);
        try {
            receiver.accept(lines);
        } finally {
            room.giveBack(bytes);
        }
    }

    /** Takes no more writes, and sends those that wait until a time of {@link System#nanoTime}. */
    void finish(long deadline) throws InterruptedException {
        senders.shutdown();
        senders.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    /** Drops what waits. */
    void close() {
        for (Runnable waiting : senders.shutdownNow()) {
            room.giveBack(((Sending) waiting).bytes);
            counters.dropped().mark();
        }
    }
}
