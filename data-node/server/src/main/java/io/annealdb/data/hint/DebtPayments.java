package io.annealdb.data.hint;

import io.annealdb.image.ClusterImage;
import io.annealdb.points.ShardId;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardRepair;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pays debts by what the image says. The coordinator tells the owners of a shard that its ring has
 * ended; a node that noted a debt without owning the shard learns it here: a ring that began after
 * the debt, and found all owners equal, has paid it. What is owed of a dropped shard rests until
 * the shard is back, or gone for good.
 */
public final class DebtPayments {
    private static final Logger LOG = LoggerFactory.getLogger(DebtPayments.class);

    private final DebtLedger debts;

    private final InstantSource clock;

    /** By job: when it began at the latest. The leader's clock may have been ahead. */
    private Map<Long, Long> begunMillis = Map.of();

    private boolean followedAny;

    public DebtPayments(DebtLedger debts, InstantSource clock) {
        this.debts = debts;
        this.clock = clock;
    }

    public synchronized void follow(ClusterImage image) {
        noteBegun(image);
        debts.rest(image::isSetAside);
        Set<ShardId> owed = debts.shards();
        if (owed.isEmpty()) {
            return;
        }
        try {
            for (RepairJob job : image.repairs()) {
                debts.pay(provedEqual(job, owed), begunMillis.getOrDefault(job.id(), 0L));
            }
            debts.forget(shard -> image.hasDropped(shard) && !image.isSetAside(shard));
        } catch (IOException e) {
            LOG.error("debts that are paid cannot be struck out: {}", e.toString());
        }
    }

    /** By the shorter of the two lists: each image asks, and a job may have all shards. */
    private static List<ShardId> provedEqual(RepairJob job, Set<ShardId> owed) {
        Stream<ShardRepair> both =
                owed.size() < job.shards().size()
                        ? owed.stream().flatMap(shard -> job.shard(shard).stream())
                        : job.shards().stream().filter(repair -> owed.contains(repair.shard()));
        return both.filter(ShardRepair::provedEqual).map(ShardRepair::shard).toList();
    }

    private void noteBegun(ClusterImage image) {
        Map<Long, Long> begun = new HashMap<>();
        long now = clock.millis();
        for (RepairJob job : image.repairs()) {
            if (job.started().isPresent()) {
                long dated = job.started().get().toEpochMilli();
                // One that is found at a start, dated ahead, may have begun at any time.
                long latest = dated <= now ? dated : followedAny ? now + 1 : 0;
                begun.put(job.id(), begunMillis.getOrDefault(job.id(), latest));
            }
        }
        followedAny = true;
        begunMillis = begun;
    }
}
