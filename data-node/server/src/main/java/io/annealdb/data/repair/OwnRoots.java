package io.annealdb.data.repair;

import io.annealdb.data.image.ImageCache;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.repair.owner.RootsQuestion.Asked;
import io.annealdb.repair.owner.Settling;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.Fence;
import io.annealdb.storage.Shard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node says of its copies. To a repair it answers behind a fence, and remembers on disk
 * what it has answered (rules.md R2, R3); docs/decisions/0005-settling.md.
 */
final class OwnRoots {
    private static final Logger LOG = LoggerFactory.getLogger(OwnRoots.class);

    private final NodeId self;
    private final OwnCopies copies;
    private final ImageCache images;
    private final Gatherings gatherings;
    private final int life;

    /**
     * @param started when this node did: what a copy lost while it was down is another loss than
     *     any before
     */
    OwnRoots(
            NodeId self,
            OwnCopies copies,
            ImageCache images,
            Gatherings gatherings,
            Instant started) {
        this.self = self;
        this.copies = copies;
        this.images = images;
        this.gatherings = gatherings;
        this.life = started.hashCode();
    }

    OwnerRoot answer(RootsQuestion question, Asked asked) {
        Optional<Shard> shard;
        try {
            copies.knowOwners(asked.shard(), asked.ownerEpoch());
            shard = copies.find(asked.shard());
            shard.ifPresent(OwnRoots::checkPresence);
        } catch (IOException e) {
            return new OwnerRoot(self, ReplicaHealth.DAMAGED, untold(), 0, 0, e.getMessage());
        }
        return shard.map(copy -> of(copy, question, asked, false))
                .orElseGet(() ->
                        new OwnerRoot(self, ReplicaHealth.UNKNOWN, ShardRoot.EMPTY, 0, 0, ""));
    }

    /** Where the files cannot be listed just now, the copy counts as what it was. */
    private static void checkPresence(Shard shard) {
        try {
            shard.scrub().checkPresence();
        } catch (IOException e) {
            LOG.debug("The files of {} are not checked", shard, e);
        }
    }

    /** Nobody may take a copy that fails for one that is empty, and so for equal to another. */
    private ShardRoot untold() {
        return ShardRoot.untold(self.value());
    }

    /** What this node says of a copy that it holds, to whoever asks. */
    OwnerRoot of(Shard shard) {
        ShardId id = shard.spec().id();
        return of(shard, RootsQuestion.plain(List.of(id)), new Asked(id, 0, CellSet.NONE), true);
    }

    /**
     * @param forOperator whether to say if it has changed since its certificate, which may open it
     */
    private OwnerRoot of(Shard shard, RootsQuestion question, Asked asked, boolean forOperator) {
        int losses = shard.losses(); // before the root: what is lost meanwhile is another one
        // A job that knows no R sets no fence, and cannot be told from a check.
        boolean ofAJob = !forOperator && (question.fenced() || question.at() == 0);
        ShardRoot root = untold();
        Settling settling = Settling.NONE;
        String trouble = "";
        try {
            if (question.fenced()) {
                gatherings.fence(asked.shard());
                shard.settling()
                        .fence(new Fence(question.repairId(), question.at(), asked.ownerEpoch()));
            }
            root =
                    asked.leaveOut().isEmpty()
                            ? shard.root()
                            : shard.rootLeavingOut(asked.leaveOut());
            // After the root: a cell that has just taken something is named, whatever the root has.
            settling =
                    settling(
                            shard,
                            question,
                            asked.leaveOut(),
                            forOperator && changedSince(shard, root));
            if (question.fenced()) {
                shard.settling()
                        .rememberAnswer(question.repairId(), question.at(), asked.leaveOut(), root);
            } else if (ofAJob) {
                shard.settling().makeDurable(); // equal roots pay debts, and let an owner go
            }
        } catch (IOException | UncheckedIOException | DamagedException e) {
            trouble = e.getMessage();
            root = untold(); // no ring may rely on what is not behind a fence, or not remembered
        }
        ReplicaHealth health = StorageReplica.health(shard.health());
        if (ofAJob) {
            gatherings.answered(asked.shard(), health == ReplicaHealth.WHOLE, losses);
        }
        boolean failed = !trouble.isEmpty() && health == ReplicaHealth.WHOLE;
        return new OwnerRoot(
                self,
                failed ? ReplicaHealth.DAMAGED : health,
                health == ReplicaHealth.WHOLE && !failed ? 0 : loss(losses),
                root,
                shard.bytes(),
                shard.rowCount(),
                shard.trouble().isEmpty() ? trouble : shard.trouble(),
                settling);
    }

    /** Never 0, and another number for each loss, whichever life of the node it was met in. */
    int loss(int losses) {
        int loss = Integer.reverse(losses) ^ life;
        return loss == 0 ? 1 : loss;
    }

    private Settling settling(
            Shard shard, RootsQuestion question, CellSet leftOut, boolean changedSince)
            throws IOException {
        SettledCells settled = shard.settling().settled();
        CellSet open =
                question.at() == 0 ? CellSet.NONE : shard.settling().openCells(question.at());
        return new Settling(
                open,
                settled.highest(),
                (int) settled.hash(),
                question.withSettledCells() ? Optional.of(settled) : Optional.empty(),
                changedSince,
                open.isEmpty() || !leftOut.isEmpty()
                        ? Optional.empty()
                        : shard.rootAt(question.at()));
    }

    private boolean changedSince(Shard shard, ShardRoot root) throws IOException {
        Optional<ShardCertificate> certificate = images.image().certificate(shard.spec().id());
        if (certificate.isEmpty() || certificate.get().isStill(root)) {
            return false;
        }
        CellSet open = certificate.get().open();
        return open.isEmpty()
                || !shard.rootLeavingOut(open).matchesCertified(certificate.get().root());
    }
}
