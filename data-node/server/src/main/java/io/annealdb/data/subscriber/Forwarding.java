package io.annealdb.data.subscriber;

import io.annealdb.image.SubscriptionInfo;
import io.annealdb.points.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Sends the writes of one subscription. With {@code ALL} each destination has a queue of its own,
 * so that a slow one delays no other; with {@code ANY} they share one. Any thread may use it.
 */
final class Forwarding {
    private final List<WatchedDestination> destinations = new ArrayList<>();
    private final List<SendQueue> queues = new ArrayList<>();
    private final ForwardingCounters counters;
    private final ForwardingRoom room;
    private final AtomicInteger turn = new AtomicInteger();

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
        this.counters = counters;
        this.room = room;
        List<Consumer<List<byte[]>>> toEach = new ArrayList<>();
        for (int i = 0; i < destinations.size(); i++) {
            WatchedDestination watched =
                    new WatchedDestination(subscription, i, destinations.get(i), counters);
            this.destinations.add(watched);
            toEach.add(watched::send);
        }
        String threadName = "subscriber-" + subscription.name();
        List<Consumer<List<byte[]>>> receivers =
                subscription.all() ? toEach : List.of(this::sendToAny);
        for (Consumer<List<byte[]>> receiver : receivers) {
            queues.add(new SendQueue(threadName, receiver, settings, counters, room));
        }
    }

    /** Takes a write, or drops it; never waits, never fails. */
    void offer(Rows rows) {
        Optional<ForwardingRoom.Lease> lease = room.tryTake(rows.heapBytes());
        if (lease.isEmpty()) {
            counters.dropped().mark();
            return;
        }
        for (SendQueue queue : queues) {
            queue.offer(rows, lease.get());
        }
        lease.get().release();
    }

    /**
     * To the one whose turn it is, and if it fails to the next. One that is being probed comes
     * last: if it hangs, it would hold all threads.
     */
    private void sendToAny(List<byte[]> lines) {
        int first = turn.getAndIncrement();
        List<WatchedDestination> probed = new ArrayList<>();
        for (int i = 0; i < destinations.size(); i++) {
            WatchedDestination next =
                    destinations.get(Math.floorMod((long) first + i, destinations.size()));
            if (next.isBeingProbed()) {
                probed.add(next);
            } else if (next.send(lines)) {
                return;
            }
        }
        for (WatchedDestination next : probed) {
            if (next.send(lines)) {
                return;
            }
        }
    }

    /** As {@link SendQueue#finish}. */
    CompletableFuture<Void> finish() {
        return CompletableFuture.allOf(
                queues.stream().map(SendQueue::finish).toArray(CompletableFuture[]::new));
    }

    /** Drops what waits. */
    void close() {
        queues.forEach(SendQueue::close);
    }
}
