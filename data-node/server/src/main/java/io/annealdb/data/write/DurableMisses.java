package io.annealdb.data.write;

import com.google.common.util.concurrent.RateLimiter;
import io.annealdb.data.hint.MissedWrites;
import io.annealdb.data.hint.MissedWrites.Kept;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.ShardWrite;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes down what owners have missed of a batch, or says in the log that this node's disk does not
 * let it. Any thread may use it.
 */
final class DurableMisses {
    private static final Logger LOG = LoggerFactory.getLogger(DurableMisses.class);

    /** A failing disk fails every write: a line each ten seconds says so. */
    private static final RateLimiter LINES = RateLimiter.create(0.1);

    /**
     * @param rows as acknowledged ones
     */
    record Miss(OwnerProgress owner, ShardWrite rows) {}

    /**
     * @param all whether each is on disk, as a hint or a debt
     * @param hinted whether one is a hint for an owner that counts: a copy that is being filled may
     *     be given up, with all that it has received
     */
    record Noted(boolean all, boolean hinted) {
        private Noted and(Noted other) {
            return new Noted(all && other.all, hinted || other.hinted);
        }
    }

    private static final Noted NOTHING = new Noted(true, false);
    private static final Noted LOST = new Noted(false, false);

    private final MissedWrites missed;
    private final OwnerLink link;
    private final ClusterView cluster;

    DurableMisses(MissedWrites missed, OwnerLink link, ClusterView cluster) {
        this.missed = missed;
        this.link = link;
        this.cluster = cluster;
    }

    /**
     * Each for the owner's hint queue, else as a debt.
     *
     * @param acknowledgement whether a hint alone is why the client is told that it has written
     */
    Noted keep(List<Miss> misses, boolean acknowledgement) {
        return misses.stream().map(miss -> keep(miss, acknowledgement)).reduce(NOTHING, Noted::and);
    }

    private Noted keep(Miss miss, boolean acknowledgement) {
        try {
            if (link.isSelf(miss.owner.node) && link.ownDiskHangs()) {
                missed.oweSoon(miss.owner.node, miss.rows); // a hint would wait for the same disk
                return NOTHING;
            }
            Kept kept = missed.keep(miss.owner.node, miss.rows, acknowledgement);
            return new Noted(true, kept == Kept.HINT && miss.owner.counts());
        } catch (IOException | RuntimeException | Error e) {
            return lost(miss, e);
        }
    }

    /** Each as a debt: whether the owner lacks it is for a repair to find out. */
    Noted owe(List<Miss> misses) {
        return misses.stream().map(this::owe).reduce(NOTHING, Noted::and);
    }

    private Noted owe(Miss miss) {
        try {
            missed.owe(miss.owner.node, miss.rows);
            return NOTHING;
        } catch (IOException | RuntimeException | Error e) {
            return lost(miss, e);
        }
    }

    private Noted lost(Miss miss, Throwable why) {
        if (LINES.tryAcquire()) {
            LOG.error(
                    "What {} misses of shard {} could be kept neither as a hint nor as a debt: {}."
                            + " Look at this node's disk.",
                    cluster.image().nameOf(miss.owner.node),
                    miss.rows.shard(),
                    why.toString());
        }
        return LOST;
    }
}
