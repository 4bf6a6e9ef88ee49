package io.annealdb.repair.coordinator;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.job.JobJournal;
import io.annealdb.repair.job.JournalUnavailableException;
import io.annealdb.repair.job.Promise;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardRepair;
import io.annealdb.repair.owner.OwnerSet;
import io.annealdb.repair.owner.ShardOwners;
import io.annealdb.repair.ring.ConvergenceBound;
import io.annealdb.repair.roots.Gathering;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The latest time of equality that a job promises: one ring for each shard whose owners differ.
 * Stated in the log once all roots are known, before the first hop; stated anew only when owners
 * come, die, lose something or have to be waited for, and then it says why. For one thread.
 */
final class JobPromise {
    /**
     * What a ring over a shard rests on.
     *
     * @param bytes of its largest copy
     */
    private record Ground(
            OwnerSet owners,
            Set<NodeId> away,
            Set<NodeId> broken,
            long bytes,
            boolean sizeIsKnown) {
        int live() {
            return owners.owners().size() - away.size();
        }

        Ground with(Set<NodeId> gone, Set<NodeId> back) {
            Set<NodeId> now = less(away, back);
            owners.owners().stream().filter(gone::contains).forEach(now::add);
            return new Ground(owners, now, broken, bytes, sizeIsKnown);
        }
    }

    /** To find that no two owners of a shard answer, and to record it. */
    private static final Duration WITHOUT_RING = Duration.ofSeconds(1);

    private final long jobId;
    private final ShardOwners shards;
    private final JobJournal journal;
    private final Duration hopTimeout;
    private final Map<ShardId, Ground> grounds = new HashMap<>();
    private boolean stated;
    private Optional<String> reason = Optional.empty();

    JobPromise(long jobId, ShardOwners shards, JobJournal journal, Duration hopTimeout) {
        this.jobId = jobId;
        this.shards = shards;
        this.journal = journal;
        this.hopTimeout = hopTimeout;
    }

    /**
     * Notes what a shard's ring will rest on.
     *
     * @param owners those of them that were not asked count as live
     */
    void looked(ShardId shard, OwnerSet owners, Gathering gathering) {
        grounds.put(shard, ground(owners, gathering));
    }

    /** An owner has stepped back, as the job has planned: that is no reason for a new promise. */
    void steppedBack(ShardId shard) {
        grounds.remove(shard);
    }

    /** Before the first hop of this run; what an earlier leader has promised stands. */
    void state(RepairJob job) throws JournalUnavailableException {
        if (stated) {
            return;
        }
        stated = true;
        Optional<Promise> before = job.promise();
        Set<NodeId> away = away(job);
        if (before.isEmpty()) {
            promise(job, "");
        } else if (before.get().by().isEmpty()) {
            promise(job, before.get().restated());
        } else if (!away.equals(Set.copyOf(before.get().away()))) {
            promise(job, moved(before.get().away(), away));
        }
    }

    /** Once the roots of a shard are gathered again; {@link #restate} follows. */
    void gathered(ShardId shard, Gathering gathering) {
        Ground now = ground(gathering.owners(), gathering);
        Ground before = grounds.put(shard, now);
        if (before == null) {
            return;
        }
        if (!before.owners().equals(now.owners())) {
            noteReason("the owners of shard " + shard + " changed");
        } else if (!before.away().equals(now.away())) {
            // It holds for all their shards: else each of thousands would say it again.
            Set<NodeId> gone = less(now.away(), before.away());
            Set<NodeId> back = less(before.away(), now.away());
            grounds.replaceAll((other, ground) -> ground.with(gone, back));
            noteReason(moved(before.away(), now.away()));
        } else if (!before.broken().containsAll(now.broken())) {
            noteReason(
                    names(less(now.broken(), before.broken()))
                            + " lost its copy of shard "
                            + shard
                            + ", or a part of it");
        }
    }

    /** The next {@link #restate} promises anew. */
    void noteReason(String why) {
        reason = reason.or(() -> Optional.of(why));
    }

    /** Promises anew if gatherings have shown a reason: once for a batch, and by the first. */
    void restate(RepairJob job) throws JournalUnavailableException {
        if (reason.isPresent()) {
            promise(job, reason.get());
            reason = Optional.empty();
        }
    }

    private static Ground ground(OwnerSet owners, Gathering gathering) {
        Set<NodeId> broken = new TreeSet<>(gathering.with(ReplicaHealth.MISSING));
        broken.addAll(gathering.with(ReplicaHealth.DAMAGED));
        broken.removeAll(owners.coming()); // they have had nothing to lose
        return new Ground(
                owners,
                less(gathering.absent(), gathering.summing()),
                broken,
                gathering.bytesMax(),
                gathering.isSizeKnown());
    }

    private void promise(RepairJob job, String restated) throws JournalUnavailableException {
        Duration ringless = Duration.ZERO;
        List<ConvergenceBound> sized = new ArrayList<>();
        List<ConvergenceBound> unsized = new ArrayList<>();
        for (Ground ground : unfinished(job)) {
            if (ground.live() < 2) {
                ringless = ringless.plus(WITHOUT_RING);
            } else {
                (ground.sizeIsKnown() ? sized : unsized).add(ring(job, ground));
            }
        }
        Duration within = ringless.plus(ConvergenceBound.latestOfAll(sized, unsized));
        journal.promise(jobId, within, List.copyOf(away(job)), restated);
    }

    private ConvergenceBound ring(RepairJob job, Ground ground) {
        return ConvergenceBound.ofRing(
                ground.live(), ground.bytes(), job.order().rate(), hopTimeout);
    }

    private Set<NodeId> away(RepairJob job) {
        return unfinished(job).stream()
                .flatMap(ground -> ground.away().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<Ground> unfinished(RepairJob job) {
        return job.shards().stream()
                .filter(repair -> !repair.finished())
                .map(ShardRepair::shard)
                .filter(grounds::containsKey)
                .map(grounds::get)
                .toList();
    }

    private String moved(Collection<NodeId> before, Collection<NodeId> now) {
        Set<NodeId> gone = less(now, before);
        return gone.isEmpty()
                ? names(less(before, now)) + " came back"
                : names(gone) + " went away";
    }

    private static Set<NodeId> less(Collection<NodeId> some, Collection<NodeId> others) {
        Set<NodeId> left = new TreeSet<>(some);
        left.removeAll(others);
        return left;
    }

    private String names(Set<NodeId> nodes) {
        return nodes.stream().map(shards::nameOf).collect(Collectors.joining(", "));
    }
}
