package io.annealdb.storage.engine;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.shard.HeldShard;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the shards that the start has left closed, some at a time and the newest first: damage in
 * the footers of their files is found without waiting for a query or the scrub.
 */
final class ShardChecks {
    static final int AT_ONCE = 64;

    private static final Logger LOG = LoggerFactory.getLogger(ShardChecks.class);

    private ShardChecks() {}

    /**
     * To be called now and then.
     *
     * @param shards in the order of their numbers
     */
    static void checkSome(Collection<HeldShard> shards, StorageMetrics metrics) {
        List<HeldShard> unchecked = shards.stream().filter(HeldShard::isUnchecked).toList();
        for (HeldShard shard : Iterables.limit(Lists.reverse(unchecked), AT_ONCE)) {
            try {
                shard.check();
            } catch (IOException | RuntimeException e) {
                metrics.failures.inc();
                LOG.error("{} cannot be opened; each read and write of it tries again", shard, e);
            }
        }
    }
}
