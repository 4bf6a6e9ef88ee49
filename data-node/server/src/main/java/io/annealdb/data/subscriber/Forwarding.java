package io.annealdb.data.subscriber;

import io.annealdb.image.SubscriptionInfo;
import io.annealdb.points.Rows;
import io.annealdb.points.line.LineWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the writes of one subscription, from a buffer that is bounded in writes and in bytes. What
 * finds no room, and what a destination does not take, is lost and counted. Any thread may use it.
 */
final class Forwarding {
    private static final Logger LOG = LoggerFactory.getLogger(Forwarding.class);

    /** Of lines that are sent with one request; a larger write is sent in pieces. */
    private static final int REQUEST_BYTES = 1 << 20;

    private static final long IDLE_THREAD_SECONDS = 10;

    private final SubscriptionInfo subscription;
    private final List<Destination> destinations;
    private final ForwardingCounters counters;
    private final ForwardingRoom room;
    private final ThreadPoolExecutor senders;
    private final AtomicInteger turn = new AtomicInteger();
    private final Set<Integer> failing = ConcurrentHashMap.newKeySet(); // destinations, by place

    /**
     * @param destinations in the order of the subscription
     * @param room shared with the other subscriptions
     */
    Forwarding(
            SubscriptionInfo subscription,
            List<Destination> destinations,
            SubscriberSettings settings,
            ForwardingCounters counters,
            ForwardingRoom room) {
        this.room = room;
        this.subscription = subscription;
        this.destinations = List.copyOf(destinations);
        this.counters = counters;
        this.senders =
                new ThreadPoolExecutor(
                        settings.concurrency(),
                        settings.concurrency(),
                        IDLE_THREAD_SECONDS,
                        TimeUnit.SECONDS,
                        new ArrayBlockingQueue<>(settings.bufferedMax()),
                        task -> {
                            Thread thread = new Thread(task, "subscriber-" + subscription.name());
                            thread.setDaemon(true);
                            return thread;
                        });
        senders.allowCoreThreadTimeOut(true);
    }

    /** Takes a write, or drops it; never waits, never fails. */
    void offer(Rows rows) {
        long bytes = rows.heapBytes();
        if (!room.take(bytes)) {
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
                send(rows);
            } finally {
                room.giveBack(bytes);
            }
        }
    }

    private void send(Rows rows) {
        List<byte[]> lines = new ArrayList<>();
        long bytes = 0;
        for (int row = 0; row < rows.size(); row++) {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            LineWriter.write(rows, row, line);
            lines.add(line.toByteArray());
            bytes += line.size();
            if (bytes >= REQUEST_BYTES || row == rows.size() - 1) {
                send(lines);
                lines = new ArrayList<>();
                bytes = 0;
            }
        }
    }

    /** To all destinations; or to the one whose turn it is, and if it fails to the next. */
    private void send(List<byte[]> lines) {
        int first = subscription.all() ? 0 : turn.getAndIncrement() & Integer.MAX_VALUE;
        for (int i = 0; i < destinations.size(); i++) {
            int at = (first + i) % destinations.size();
            if (send(lines, at) && !subscription.all()) {
                return;
            }
        }
    }

    private boolean send(List<byte[]> lines, int at) {
        try {
            destinations.get(at).send(lines);
            counters.written().mark(lines.size());
            failing.remove(at);
            return true;
        } catch (IOException | RuntimeException e) {
            counters.failed().mark();
            if (failing.add(at)) {
                LOG.warn(
                        "Subscription {} on {}.{}: destination {} takes no writes ({}). They are"
                                + " lost to it until it does.",
                        subscription.name(),
                        subscription.database(),
                        subscription.policy(),
                        at + 1,
                        e.toString());
            }
            return false;
        }
    }

    /** Drops what waits. */
    void close() {
        senders.shutdownNow().forEach(waiting -> room.giveBack(((Sending) waiting).bytes));
    }
}
