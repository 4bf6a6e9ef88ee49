package io.annealdb.data.subscriber;

import io.annealdb.image.SubscriptionInfo;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A destination whose sends are counted, and whose failures are logged. Any thread may use it. */
final class WatchedDestination {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedDestination.class);

    private final SubscriptionInfo subscription;
    private final int index;
    private final Destination destination;
    private final ForwardingCounters counters;
    private final AtomicBoolean failing = new AtomicBoolean();
    private final AtomicInteger inFlight = new AtomicInteger();

    /**
     * @param index among the destinations of the subscription; a URL may hold a password
     */
    WatchedDestination(
            SubscriptionInfo subscription,
            int index,
            Destination destination,
            ForwardingCounters counters) {
        this.subscription = subscription;
        this.index = index;
        this.destination = destination;
        this.counters = counters;
    }

    /** Whether it has failed, and a send is under way that will show if it still does. */
    boolean isBeingProbed() {
        return failing.get() && inFlight.get() > 0;
    }

    /**
     * @return whether it took the lines
     */
    boolean send(List<byte[]> lines) {
        inFlight.incrementAndGet();
        try {
            destination.send(lines);
            counters.written().mark(lines.size());
            failing.set(false);
            return true;
        } catch (IOException | RuntimeException e) {
            counters.failed().mark();
            if (!failing.getAndSet(true)) {
                LOG.warn(
                        "Subscription {} on {}.{}: destination {} takes no writes ({}). They are"
                                + " lost to it until it does.",
                        subscription.name(),
                        subscription.database(),
                        subscription.policy(),
                        index + 1,
                        e.toString());
            }
            return false;
        } finally {
            inFlight.decrementAndGet();
        }
    }
}
