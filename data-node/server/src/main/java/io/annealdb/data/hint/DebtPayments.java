package io.annealdb.data.hint;

import io.annealdb.image.ClusterImage;
import io.annealdb.points.ShardId;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardRepair;
import java.io.IOException;
import java.time.Instant;
import java.util.Set;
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

    public DebtPayments(DebtLedger debts) {
        this.debts = debts;
    }

    public void follow(ClusterImage image) {
        debts.rest(image::isSetAside);
        Set<ShardId> owed = debts.shards();
        if (owed.isEmpty()) {
            return;
        }
        try {
            for (RepairJob job : image.repairs()) {
                debts.pay(
                        job.shards().stream()
                                .filter(ShardRepair::provedEqual)
                                .map(ShardRepair::shard)
                                .filter(owed::contains)
                                .toList(),
                        job.started().map(Instant::toEpochMilli).orElse(0L));
            }
            debts.forget(shard -> image.hasDropped(shard) && !image.isSetAside(shard));
        } catch (IOException e) {
            LOG.error("debts that are paid cannot be struck out: {}", e.toString());
        }
    }
}
