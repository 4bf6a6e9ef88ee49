package io.annealdb.meta.log;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this meta node leads, and who is to know.
 *
 * <pre>
 *   follower ── elected, its first entry applied ──▶ elected ── its image is no older than what data nodes know ──▶ leads
 *      ▲                                                └──────────── a newer term, or no majority ────────────────┤
 *      └───────────────────────────────────────────────────────────────────────────────────────────────────────────┘
 * </pre>
 */
public final class Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    /** Hears of changes, on a thread of Ratis: it must not block. */
    public interface Listener {
        /**
         * This node leads, has applied all that earlier leaders committed, and may decide by its
         * image.
         */
        void gained();

        void lost();
    }

    private final List<Listener> listeners = new ArrayList<>();

    /** Those that have failed to take up the lead, for want of a thread perhaps. */
    private final Set<Listener> failed = new LinkedHashSet<>();

    private Optional<BooleanSupplier> elected = Optional.empty(); // and whether it may decide
    private boolean leads;
    private long changes;

    /** Told under this object's lock, so that gains and losses come in order. */
    synchronized void listen(Listener listener) {
        listeners.add(listener);
        if (leads) {
            notifyOf(true, listener);
        }
    }

    /**
     * This node was elected, and is up to date with its log.
     *
     * @param mayLead whether its image is the cluster's, too
     */
    synchronized void ready(BooleanSupplier mayLead) {
        changes++;
        notifyAll();
        elected = Optional.of(mayLead);
        look();
    }

    /** Asks again whether a node that was elected may decide. */
    synchronized void look() {
        boolean now = elected.isPresent() && elected.get().getAsBoolean();
        if (now != leads) {
            leads = now;
            LOG.info(now ? "This meta node leads." : "This meta node leads no more.");
            listeners.forEach(listener -> notifyOf(now, listener));
        } else {
            for (Listener listener : List.copyOf(failed)) {
                notifyOf(false, listener); // ends what it has begun
                notifyOf(true, listener);
            }
        }
    }

    synchronized void changed(boolean toThisNode) {
        changes++;
        notifyAll();
        if (!toThisNode) {
            elected = Optional.empty();
            look();
        }
    }

    /** Whatever a listener does, the others are notified, and the log goes on. */
    private void notifyOf(boolean gained, Listener listener) {
        failed.remove(listener);
        try {
            if (gained) {
                listener.gained();
            } else {
                listener.lost();
            }
        } catch (RuntimeException | Error e) {
            LOG.warn("A part of this meta node has not followed the change of leader.", e);
            if (gained) {
                failed.add(listener);
            }
        }
    }

    synchronized boolean leads() {
        return leads;
    }

    synchronized long changes() {
        return changes;
    }

    /** Waits until someone was elected since {@code changes} was read, or the time is over. */
    synchronized void awaitChange(long seen, long millisMax) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
        while (changes == seen) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left <= 0) {
                return;
            }
            wait(left);
        }
    }
}
