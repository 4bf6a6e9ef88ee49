package io.annealdb.data.node;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.proto.HeartbeatReply;
import io.annealdb.storage.Engine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forgets deletes that are kept for shards to come once the least closed stamp of all nodes has
 * passed them (rules.md D2): nothing that they would hide is on its way any more. Any thread may
 * use it.
 */
final class KeptDeletePurge {
    private static final Logger LOG = LoggerFactory.getLogger(KeptDeletePurge.class);

    private final Engine engine;
    private final Supplier<ClusterImage> image;
    private volatile long closed;
    private long done;

    KeptDeletePurge(Engine engine, Supplier<ClusterImage> image) {
        this.engine = engine;
        this.image = image;
    }

    /**
     * Takes the least closed stamp of all nodes from an answer of meta, unless that may come from
     * an image without the data nodes that have registered last.
     */
    void received(HeartbeatReply reply) {
        boolean current =
                !reply.getLeaderless() && reply.getImageVersion() >= image.get().version();
        if (current && Long.compareUnsigned(reply.getClosed(), closed) > 0) {
            closed = reply.getClosed();
        }
    }

    /** To be called now and then. */
    synchronized void run() {
        long upTo = closed;
        if (Long.compareUnsigned(upTo, done) <= 0) {
            return;
        }
        boolean all = true;
        for (DatabaseInfo database : image.get().databases()) {
            try {
                engine.forgetKeptDeletes(database.name(), upTo);
            } catch (IOException | UncheckedIOException e) {
                LOG.warn("Deletes kept for {} stay: {}", database.name(), e.toString());
                all = false;
            }
        }
        if (all) {
            done = upTo;
        }
    }
}
