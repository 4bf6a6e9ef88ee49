package io.annealdb.data.repair;

import io.annealdb.data.image.ImageCache;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.image.ClusterImage;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.ShardId;
import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.storage.Fence;
import io.annealdb.storage.Shard;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Which messages of a repair still count here (rules.md R2): not those of a job that is over, nor
 * of one whose fence another job's has replaced, nor of a hop that began before the last gathering.
 * A check or a pair has no job, and always may.
 */
final class Admission {
    /** What an exchange is called that no job stands behind. */
    static final String NO_JOB = "";

    private final ImageCache images;
    private final Gatherings gatherings;

    Admission(ImageCache images, Gatherings gatherings) {
        this.images = images;
        this.gatherings = gatherings;
    }

    /**
     * @throws RefusedException if that repair has no business with this copy any more
     */
    void check(Shard shard, String repairId) {
        if (repairId.equals(NO_JOB)) {
            return;
        }
        ShardId id = shard.spec().id();
        ClusterImage image = images.image();
        Optional<Fence> fence = shard.settling().fence();
        if (fence.isPresent()
                && !fence.get().repairId().equals(repairId)
                && !over(image, fence.get().repairId())) {
            throw new RefusedException(
                    "shard %s has the fence of repair %s: what comes of repair %s is not taken any more"
                            .formatted(id, fence.get().repairId(), repairId));
        }
        if (over(image, repairId)) {
            throw new RefusedException(
                    "repair %s is over: what comes of it for shard %s is not taken any more"
                            .formatted(repairId, id));
        }
    }

    private BooleanSupplier superseded(String repairId, Shard shard) {
        return repairId.equals(NO_JOB) ? () -> false : gatherings.gatheredSince(shard.spec().id());
    }

    /** Work that begins now is also cancelled by the next gathering. */
    HopMonitor watched(HopMonitor progress, String repairId, Shard shard) {
        BooleanSupplier superseded = superseded(repairId, shard);
        return new HopMonitor() {
            @Override
            public void report(HopReport report) {
                progress.report(report);
            }

            @Override
            public boolean cancelled() {
                return progress.cancelled() || superseded.getAsBoolean();
            }
        };
    }

    /** For a stream that begins now: throws once it has no business here any more. */
    Runnable admitted(Shard shard, String repairId) {
        BooleanSupplier superseded = superseded(repairId, shard);
        return () -> {
            check(shard, repairId);
            if (superseded.getAsBoolean()) {
                throw new RefusedException(
                        "the owners of shard %s have been compared again since this hop of repair %s began"
                                .formatted(shard.spec().id(), repairId));
            }
        };
    }

    /** Whether a job has accepted the loss of a shard; true if meta cannot be asked for that. */
    boolean acceptsLoss(ShardId shard, String repairId) {
        boolean mayAccept =
                images.image().repairs().stream()
                        .anyMatch(job -> job.name().equals(repairId) && job.order().acceptLoss());
        try {
            return mayAccept
                    && (isAccepted(shard, images.image())
                            || isAccepted(shard, images.linearizable()));
        } catch (MetaUnavailableException e) {
            return true;
        }
    }

    private static boolean isAccepted(ShardId shard, ClusterImage image) {
        return image.acceptedLosses().stream().anyMatch(loss -> loss.shard().equals(shard));
    }

    /** Whether a job has ended; not one that the image does not know yet. */
    static boolean over(ClusterImage image, String repairId) {
        Optional<RepairJob> known =
                image.repairs().stream().filter(job -> job.name().equals(repairId)).findFirst();
        return known.isPresent()
                ? known.get().state().ended()
                : RepairJob.idOf(repairId).orElse(Long.MAX_VALUE) < image.next().repair();
    }

    /**
     * @throws RefusedException if the copy is behind its certificate (R5), unless the operator has
     *     accepted the loss of what the certificate speaks of
     */
    void checkSource(Shard shard) {
        ClusterImage image = images.image();
        Optional<ShardCertificate> ahead = Adoption.ahead(shard, image);
        if (ahead.isEmpty()) {
            return;
        }
        ShardId id = shard.spec().id();
        boolean accepted =
                image.acceptedLosses().stream()
                        .anyMatch(loss ->
                                loss.shard().equals(id) && loss.at() >= ahead.get().millis());
        if (!accepted) {
            throw new RefusedException(
                    ("shard %s here is behind the certificate of repair %s, so it may hold what was"
                                    + " deleted since. It is no source before `anneal repair start"
                                    + " --shard %s` has reset it; if no owner is whole, add --accept-loss")
                            .formatted(id, ahead.get().repairId(), id));
        }
    }
}
