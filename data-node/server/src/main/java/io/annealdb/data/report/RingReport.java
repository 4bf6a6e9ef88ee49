package io.annealdb.data.report;

import io.annealdb.image.ClusterImage;
import io.annealdb.points.ShardId;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardRepair;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The newest repair of one shard, hop by hop.
 *
 * @param job as {@code anneal repair show} takes it; null if none is remembered
 * @param state of the job: queued, running, paused, done, failed, cancelled
 * @param finished when the job has ended; null if it has not
 * @param certified all owners were equal at its end
 * @param note what an operator should know; "" if nothing
 */
public record RingReport(
        String job, String state, String finished, boolean certified, String note, List<Hop> hops) {
    public static final RingReport NONE = new RingReport(null, null, null, false, "", List.of());

    /**
     * One hop.
     *
     * @param state planned, comparing, streaming, verified, skipped, abandoned
     * @param missing rows that the successor did not have, or held in a lower version
     * @param shardCopied the successor had none of the shard, and was given its files
     * @param planned points that are to be sent, an estimate until the hop is over
     */
    public record Hop(
            String from,
            String to,
            String state,
            long missing,
            long sent,
            long planned,
            long payloadBytes,
            boolean shardCopied,
            String note) {}

    /** The newest job that has a shard. */
    public static Optional<RepairJob> newestJob(ClusterImage image, ShardId shard) {
        return image.repairs().stream()
                .filter(job -> ring(job, shard).isPresent())
                .max(Comparator.comparingLong(RepairJob::id));
    }

    private static Optional<ShardRepair> ring(RepairJob job, ShardId shard) {
        return job.shards().stream().filter(each -> each.shard().equals(shard)).findFirst();
    }

    public static RingReport of(RepairJob job, ShardId shard, ClusterImage image) {
        return ring(job, shard)
                .map(ring ->
                        new RingReport(
                                job.name(),
                                job.state().name().toLowerCase(Locale.ROOT),
                                Json.timeOf(job.finished()),
                                ring.certified(),
                                job.failure().isEmpty() ? ring.note() : job.failure(),
                                ring.hops().stream().map(hop -> hop(hop, image)).toList()))
                .orElse(NONE);
    }

    private static Hop hop(HopReport hop, ClusterImage image) {
        return new Hop(
                image.nameOf(hop.from()),
                image.nameOf(hop.to()),
                hop.phase().name().toLowerCase(Locale.ROOT),
                hop.found().missingPoints() + hop.found().stalePoints(),
                hop.pointsSent(),
                hop.pointsPlanned(),
                hop.payloadBytes(),
                hop.shardCopied(),
                hop.note());
    }
}
