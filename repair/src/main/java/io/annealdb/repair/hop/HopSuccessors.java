package io.annealdb.repair.hop;

import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.compare.ShardReplica;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * All comparisons that this node is the successor of: a {@link HopSuccessor} for each source and
 * shard, made at its first question and closed when its ring ends, when the source has been silent
 * too long, or when there are too many. A source that comes back after that finds a fresh one,
 * which knows how to go on. May be called from any thread; questions of one source about one shard
 * are answered one after another.
 */
public final class HopSuccessors implements Closeable {
    /**
     * Of one repair, or of checks and exchanges without a job: each holds a snapshot, and no source
     * says when it has asked its last question.
     */
    static final int OPEN_MAX = 64;

    private record Asked(NodeId source, String repairId, ShardId shard) {}

    private static final class Open {
        final HopSuccessor successor;
        long lastAskedMillis;
        int answering; // threads in it, or waiting for it

        Open(HopSuccessor successor) {
            this.successor = successor;
        }
    }

    private final InstantSource clock;
    private final Duration idleMax;

    /** The one that was asked longest ago first. */
    private final Map<Asked, Open> open = new LinkedHashMap<>(OPEN_MAX, 0.75f, true);

    public HopSuccessors(InstantSource clock, Duration idleMax) {
        this.clock = clock;
        this.idleMax = idleMax;
    }

    /**
     * Answers a question; the replica is looked at only if no comparison is under way. A failure
     * ends the comparison: its replica may have been closed, and another be in its place.
     */
    public byte[] answer(
            NodeId source, String repairId, ShardId shard, ShardReplica replica, byte[] question)
            throws IOException {
        Asked asked = new Asked(source, repairId, shard);
        Open mine;
        synchronized (open) {
            mine = open.computeIfAbsent(asked, a -> new Open(new HopSuccessor(replica)));
            mine.lastAskedMillis = clock.millis();
            mine.answering++;
            if (open.size() > OPEN_MAX) {
                closeBeyondMax(repairId);
            }
        }
        boolean failed = true;
        try {
            synchronized (mine) {
                byte[] answer = mine.successor.answer(question);
                failed = false;
                return answer;
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            synchronized (open) {
                mine.answering--;
                if (failed) {
                    closeIf((any, each) -> each == mine);
                }
            }
        }
    }

    private void closeBeyondMax(String repairId) {
        List<Asked> same = Each.filter(open.keySet(), asked -> asked.repairId().equals(repairId));
        List<Asked> eldest = same.subList(0, Math.max(0, same.size() - OPEN_MAX));
        closeIf((asked, each) -> eldest.contains(asked));
    }

    /** Closes what has been idle too long; to be called now and then. */
    public void closeIdle() {
        long before = clock.millis() - idleMax.toMillis();
        closeIf((asked, each) -> each.lastAskedMillis < before);
    }

    /** The ring of a repair over a shard has ended. */
    public void close(String repairId, ShardId shard) {
        closeIf((asked, each) -> asked.shard().equals(shard) && asked.repairId().equals(repairId));
    }

    /** Never one that is answering. */
    private void closeIf(BiPredicate<Asked, Open> isOver) {
        synchronized (open) {
            for (Iterator<Map.Entry<Asked, Open>> all = open.entrySet().iterator();
                    all.hasNext(); ) {
                Map.Entry<Asked, Open> each = all.next();
                if (each.getValue().answering == 0 && isOver.test(each.getKey(), each.getValue())) {
                    each.getValue().successor.close();
                    all.remove();
                }
            }
        }
    }

    @Override
    public void close() {
        synchronized (open) {
            open.values().forEach(each -> each.successor.close());
            open.clear();
        }
    }
}
