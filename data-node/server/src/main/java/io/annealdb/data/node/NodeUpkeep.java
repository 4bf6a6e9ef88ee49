package io.annealdb.data.node;

import io.annealdb.data.hint.DebtLedger;
import io.annealdb.data.hint.DebtPayments;
import io.annealdb.data.hint.HintQueues;
import io.annealdb.data.image.ImageCache;
import io.annealdb.data.local.HeldShards;
import io.annealdb.data.local.OwnedShards;
import io.annealdb.data.repair.Adoption;
import io.annealdb.data.repair.RepairCalls;
import io.annealdb.image.ClusterImage;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.time.Scheduler;
import java.io.Closeable;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a node does with what it holds, by itself: as the image changes, and every few seconds. */
final class NodeUpkeep implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeUpkeep.class);

    /** In which new shards are made: they would else wait for thousands that are dropped. */
    private static final Duration BETWEEN_DROPS = Duration.ofMillis(10);

    /** In which the node binds its ports and answers first. */
    private static final Duration UNTIL_SERVING = Duration.ofSeconds(2);

    private static final Duration TIDY = Duration.ofSeconds(10);

    private final NodeSurroundings around;
    private final ImageCache images;
    private final OwnedShards shards;
    private final HeldShards held;
    private final Adoption adoption;
    private final KeptDeletePurge keptDeletes;
    private final RepairCalls repair;
    private final HintQueues hints;
    private final DebtLedger debts;
    private final DebtPayments payments;
    private Optional<Scheduler.Task> tidying = Optional.empty();
    private volatile boolean closed;

    NodeUpkeep(
            NodeSurroundings around,
            ImageCache images,
            OwnedShards shards,
            HeldShards held,
            Adoption adoption,
            KeptDeletePurge keptDeletes,
            RepairCalls repair,
            HintQueues hints,
            DebtLedger debts) {
        this.around = around;
        this.images = images;
        this.shards = shards;
        this.held = held;
        this.adoption = adoption;
        this.keptDeletes = keptDeletes;
        this.repair = repair;
        this.hints = hints;
        this.debts = debts;
        this.payments = new DebtPayments(debts, around.clock());
    }

    /** To be called before the first query: a disk from the past must not answer it. */
    void followImages() {
        countClocks(images.image());
        images.onChange(this::countClocks);
        followShards(images.image());
        images.onChange(this::followShards);
        images.onChange(new NewestImage(around.scheduler(), held::tell));
        payments.follow(images.image());
        images.onChange(payments::follow);
        adoption.follow(images.image());
        images.onChange(new NewestImage(around.scheduler(), adoption::follow));
    }

    void start() {
        around.scheduler().after(UNTIL_SERVING, this::loadOlderShards);
        tidying = Optional.of(around.scheduler().every(TIDY, this::tidy));
    }

    private void loadOlderShards() {
        around.engine().awaitNewest();
        around.engine().loadPending();
    }

    /** Opens, closes and drops shards as an image says. */
    void followShards(ClusterImage image) {
        if (shards.follow(image)) {
            around.scheduler().execute(this::followMoreShards);
        }
    }

    private void followMoreShards() {
        if (!closed && shards.followMore()) {
            around.scheduler().after(BETWEEN_DROPS, this::followMoreShards);
        }
    }

    private void countClocks(ClusterImage image) {
        around.clock().count(image.dataNodes().size(), image.metaNodes().size());
    }

    private void tidy() {
        repair.closeIdle();
        adoption.resume();
        keptDeletes.run();
        held.tell(images.image());
        hints.follow(images.image());
        if (shards.dropReopened()) {
            around.scheduler().execute(this::followMoreShards);
        }
        debts.keepRefused();
        debts.noneLaterThan(around.clock());
        if (shards.holdsOrphans(images.image())) {
            try {
                shards.setAsideOrphans(images.linearizable(), images::image);
            } catch (MetaUnavailableException e) {
                LOG.debug("whether a shard is an orphan is asked again later", e);
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        tidying.ifPresent(Scheduler.Task::cancel);
    }
}
