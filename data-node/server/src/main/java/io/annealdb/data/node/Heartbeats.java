package io.annealdb.data.node;

import io.annealdb.data.report.Advice;
import io.annealdb.meta.client.MetaService;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.time.Scheduler;
import io.annealdb.proto.HeartbeatReply;
import io.annealdb.proto.HeartbeatRequest;
import java.io.Closeable;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells meta once a second that this node lives, and what troubles it. */
final class Heartbeats implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);
    private static final Duration EVERY = Duration.ofSeconds(1);

    private final MetaService meta;
    private final Scheduler scheduler;
    private final Supplier<HeartbeatRequest> beat;
    private final Consumer<Optional<HeartbeatReply>> replies;
    private Optional<Scheduler.Task> task = Optional.empty();
    private volatile boolean away;
    private volatile boolean leaderless;

    /**
     * @param beat what to say now
     * @param replies receives what meta answers to each; empty if it does not
     */
    Heartbeats(
            MetaService meta,
            Scheduler scheduler,
            Supplier<HeartbeatRequest> beat,
            Consumer<Optional<HeartbeatReply>> replies) {
        this.meta = meta;
        this.scheduler = scheduler;
        this.beat = beat;
        this.replies = replies;
    }

    synchronized void start() {
        scheduler.execute(this::beat);
        task = Optional.of(scheduler.every(EVERY, this::beat));
    }

    private void beat() {
        try {
            HeartbeatReply reply = meta.heartbeat(beat.get());
            if (away) {
                away = false;
                LOG.info("Meta answers again.");
            }
            leaderless = reply.getLeaderless();
            replies.accept(Optional.of(reply));
        } catch (MetaUnavailableException e) {
            if (!away) {
                away = true;
                LOG.warn("Meta does not answer; this node goes on. {}", e.getMessage());
            }
            replies.accept(Optional.empty());
        }
    }

    /** What is wrong with the meta nodes; "" if nothing is. */
    String trouble() {
        if (!away && !leaderless) {
            return "";
        }
        String what =
                away
                        ? "No meta node answers this node"
                        : "The meta nodes have no leader: most of them are away";
        return Advice.of(what + ", and nothing can be created or repaired", "anneal nodes").line();
    }

    @Override
    public synchronized void close() {
        task.ifPresent(Scheduler.Task::cancel);
    }
}
