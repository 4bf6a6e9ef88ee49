package io.annealdb.data.query;

import io.annealdb.data.image.ClusterView;
import io.annealdb.data.image.FailingCalls;
import io.annealdb.data.peer.ImageSpread;
import io.annealdb.image.ClusterImage;
import io.annealdb.meta.client.MetaService;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MetaReply;
import io.annealdb.query.QueryException;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Has meta change what it records, for a statement. This works from any node, and the answer waits
 * until this node and its peers ({@link ImageSpread}) know of the change.
 */
final class ClusterChanges {
    private final MetaService meta;
    private final ClusterView cluster;
    private final ImageSpread spread;
    private final InstantSource clock;
    private final FailingCalls calls =
            new FailingCalls(last ->
                    new MetaUnavailableException(
                            "Not sent: meta has not answered the previous change, and another"
                                    + " waits for it. Nothing was changed; try again, and see"
                                    + " anneal status."));

    /** For which {@link #isMade} has waited last. */
    private volatile long spreadVersion;

    ClusterChanges(MetaService meta, ClusterView cluster, ImageSpread spread, InstantSource clock) {
        this.spread = spread;
        this.meta = meta;
        this.cluster = cluster;
        this.clock = clock;
    }

    /**
     * Whether a change is in meta's image already, which takes no entry in its log; peers know of
     * it then.
     *
     * @throws QueryException if meta does not answer
     */
    boolean isMade(Predicate<ClusterImage> change) {
        if (!change.test(cluster.image())) {
            return false;
        }
        try {
            ClusterImage newest = cluster.linearizable();
            if (newest.version() != spreadVersion) {
                spread.await(newest.version()).join();
                spreadVersion = newest.version();
            }
            return change.test(newest);
        } catch (MetaUnavailableException e) {
            throw QueryException.passing(e.getMessage(), e);
        }
    }

    /**
     * @throws QueryException with InfluxDB's text if meta refuses, or if it does not answer
     */
    void make(MetaCommand.Builder command) {
        try {
            MetaReply reply = calls.run(() -> meta.execute(command.setNow(clock.millis()).build()));
            if (!reply.getError().isEmpty()) {
                throw new QueryException(reply.getError());
            }
            CompletableFuture<Void> atPeers = spread.await(reply.getImageVersion());
            if (cluster.image().version() < reply.getImageVersion()) {
                cluster.linearizable();
            }
            atPeers.join();
        } catch (MetaUnavailableException e) {
            throw QueryException.passing(e.getMessage(), e);
        }
    }
}
