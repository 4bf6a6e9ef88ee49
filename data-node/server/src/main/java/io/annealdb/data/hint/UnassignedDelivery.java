package io.annealdb.data.hint;

import io.annealdb.data.hint.HintQueue.Batch;
import io.annealdb.data.hint.UnassignedResolver.Resolved;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Empties {@code hh/unassigned}: batch by batch, once meta says which groups there are. Tried again
 * after the same pause each time. At most one step runs at a time.
 */
final class UnassignedDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(UnassignedDelivery.class);

    private final HintQueue queue;
    private final DroppedPoints dropped;
    private final UnassignedResolver resolver;
    private final Duration pause;
    private final Scheduler scheduler;
    private final HintCounters counters;
    private final long batchBytes;
    private boolean scheduled;
    private boolean closed;

    UnassignedDelivery(
            HintQueue queue,
            DroppedPoints dropped,
            UnassignedResolver resolver,
            Duration pause,
            Scheduler scheduler,
            HintCounters counters,
            long batchBytes) {
        this.queue = queue;
        this.dropped = dropped;
        this.resolver = resolver;
        this.pause = pause;
        this.scheduler = scheduler;
        this.counters = counters;
        this.batchBytes = batchBytes;
    }

    synchronized void appended() {
        if (!scheduled && !closed) {
            scheduled = true;
            scheduler.after(pause, this::step);
        }
    }

    synchronized void close() {
        closed = true;
    }

    private void step() {
        try {
            Batch batch = queue.next(batchBytes, Long.MIN_VALUE);
            if (batch.isEmpty()) {
                ended();
                return;
            }
            if (cut(batch)) {
                again(Duration.ZERO);
                return;
            }
            List<List<Hint>> groups = byPolicy(batch);
            List<CompletableFuture<Resolved>> parts = groups.stream().map(this::resolve).toList();
            CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                    .whenComplete((none, failure) -> {
                        if (failure != null) {
                            failed(failure);
                        } else {
                            resolved(batch, groups, parts.stream().map(p -> p.join()).toList());
                        }
                    });
        } catch (IOException | RuntimeException | Error e) {
            failed(e);
        }
    }

    /** Whatever it was, they are tried again after a pause. */
    private void failed(Throwable why) {
        LOG.warn("points without a shard group cannot be delivered just now: {}", why.toString());
        counters.failed.mark();
        again(pause);
    }

    /** One that is no hint stays as it is, and is noted when its turn comes. */
    private boolean cut(Batch batch) throws IOException {
        try {
            return queue.cut(batch);
        } catch (MalformedException e) {
            return false;
        }
    }

    /** Each group costs one question to meta and one call an owner, however many writes it had. */
    private List<List<Hint>> byPolicy(Batch batch) {
        Map<Map.Entry<Long, String>, List<Hint>> groups = new LinkedHashMap<>();
        for (Hint hint : batch.hints()) {
            try {
                hint.check();
                groups.computeIfAbsent(
                                Map.entry(hint.databaseId(), hint.policy()),
                                policy -> new ArrayList<>())
                        .add(hint);
            } catch (MalformedException e) {
                LOG.error("points without a shard group are unreadable: {}", e.getMessage());
                counters.discarded.mark();
            }
        }
        return List.copyOf(groups.values());
    }

    private CompletableFuture<Resolved> resolve(List<Hint> together) {
        Hint first = together.get(0);
        return resolver.resolve(first.databaseId(), first.policy(), Hint.rowsOf(together));
    }

    private void resolved(Batch batch, List<List<Hint>> groups, List<Resolved> parts) {
        if (parts.contains(Resolved.NOT_YET)) {
            counters.failed.mark();
            again(pause);
            return;
        }
        try {
            for (int i = 0; i < parts.size(); i++) {
                finish(groups.get(i), parts.get(i));
            }
            queue.confirm(batch);
            counters.sent.mark(batch.points());
            again(Duration.ZERO);
        } catch (IOException | RuntimeException | Error e) {
            failed(e);
        }
    }

    private void finish(List<Hint> together, Resolved outcome) throws IOException {
        if (outcome == Resolved.SET_ASIDE) {
            for (Hint hint : together) {
                dropped.keep(hint);
            }
        } else if (outcome == Resolved.DROPPED) {
            counters.discarded.mark(together.size());
            LOG.warn(
                    "{} writes for policy {} of database id {} are discarded: it was dropped.",
                    together.size(),
                    together.get(0).policy(),
                    together.get(0).databaseId());
        }
    }

    private synchronized void again(Duration wait) {
        if (!closed) {
            scheduler.after(wait, this::step);
        }
    }

    private synchronized void ended() {
        scheduled = false;
        if (queue.bytes() > 0) {
            appended();
        }
    }
}
