package io.annealdb.storage.shard.state;

import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardSpec;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A shard's health: said in the log, kept outside of the shard's folder. For any thread. */
public final class ShardCondition {
    private static final Logger LOG = LoggerFactory.getLogger(ShardCondition.class);
    private static final int NAMED_LOSSES_MAX = 20;

    private final ShardSpec spec;
    private final ShardServices services;
    private volatile ShardHealth health;
    private volatile String trouble;
    private int losses;

    /** Whether the disk has refused the note of a damage. */
    private volatile boolean unkept;

    public ShardCondition(
            ShardSpec spec, ShardServices services, ShardHealth health, String trouble) {
        this.spec = spec;
        this.services = services;
        this.health = health;
        this.trouble = trouble;
    }

    public ShardHealth health() {
        return health;
    }

    public String trouble() {
        return trouble;
    }

    public synchronized int losses() {
        return losses;
    }

    /** Keeps it as that of a shard that has folders; durable on return. */
    public synchronized void keep() throws IOException {
        keep(health, trouble);
    }

    private void keep(ShardHealth kept, String why) throws IOException {
        services.owner().keepHealth(spec, kept, why);
        unkept = false;
    }

    /**
     * Notes a damage whose note the disk has refused. To be called before the evidence is removed
     * by which the next start would find it.
     */
    public void keepIfRefused() throws IOException {
        if (unkept) {
            keep();
        }
    }

    /**
     * Repair has seen to it; durable on return.
     *
     * @param seen how many losses it knows of
     * @return false if there was another since
     */
    public synchronized boolean whole(int seen) throws IOException {
        if (losses != seen) {
            return false;
        }
        keep(ShardHealth.WHOLE, "");
        health = ShardHealth.WHOLE;
        trouble = "";
        return true;
    }

    /** Says that what was here is gone, and what to do. */
    public static void logLoss(ShardSpec spec, String why) {
        LOG.error(
                "Shard {} of database {} is missing: {}. It is not read as empty; it waits for a"
                        + " repair: run `anneal repair start --shard {}`.",
                spec.id(),
                spec.database(),
                why,
                spec.id());
    }

    /** The same of many; only the first are named. */
    public static void logLosses(List<ShardSpec> specs, String why) {
        specs.stream().limit(NAMED_LOSSES_MAX).forEach(spec -> logLoss(spec, why));
        if (specs.size() > NAMED_LOSSES_MAX) {
            LOG.error(
                    "{} more shards are missing for the same reason. They wait for a repair: run"
                            + " `anneal repair start`.",
                    specs.size() - NAMED_LOSSES_MAX);
        }
    }

    /** A loss that is on disk already. A shard that is missing stays so. */
    public synchronized void lossKept(ShardHealth kept, String why) {
        LOG.error(
                "Shard {} of database {} waits for a repair: {}.", spec.id(), spec.database(), why);
        losses++;
        if (health != ShardHealth.MISSING) {
            health = kept;
            trouble = why;
        }
    }

    /** A whole copy misses what other owners have, though no file is bad; durable on return. */
    public synchronized void incomplete(String why) throws IOException {
        if (health == ShardHealth.WHOLE) {
            losses++;
            keep(ShardHealth.DAMAGED, why);
            health = ShardHealth.DAMAGED;
            trouble = why;
            LOG.warn(
                    "Shard {} of database {} counts as damaged, though no file is: {}.",
                    spec.id(),
                    spec.database(),
                    why);
        }
    }

    /** Its content is not here; durable on return. */
    synchronized void missing(String why) throws IOException {
        losses++;
        keep(ShardHealth.MISSING, why);
        health = ShardHealth.MISSING;
        trouble = why;
    }

    /**
     * Something fails its checks; durable if the disk lets us. A shard that is missing stays so.
     */
    public synchronized void damaged(String why) {
        LOG.error(
                "Shard {} of database {} is damaged: {}. It is not read as the truth until a repair"
                        + " has healed it: run `anneal repair start --shard {}`.",
                spec.id(),
                spec.database(),
                why,
                spec.id());
        services.metrics().damagedFiles.inc();
        losses++;
        if (health == ShardHealth.MISSING) {
            return;
        }
        health = ShardHealth.DAMAGED;
        trouble = why;
        try {
            keep(ShardHealth.DAMAGED, why);
        } catch (IOException e) {
            unkept = true;
            LOG.error("The damage of shard {} could not be noted on disk", spec.id(), e);
        }
    }
}
