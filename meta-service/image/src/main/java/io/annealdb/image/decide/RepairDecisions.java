package io.annealdb.image.decide;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.MetaRecord;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.image.repair.AcceptedLoss;
import io.annealdb.image.repair.RepairCodec;
import io.annealdb.image.repair.RepairConfig;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.AcceptLoss;
import io.annealdb.proto.PromiseEquality;
import io.annealdb.proto.RecordShardRepair;
import io.annealdb.proto.RepairKindProto;
import io.annealdb.proto.SetRepairConfig;
import io.annealdb.proto.SetRepairState;
import io.annealdb.proto.StartRepair;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.job.JobOrder;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.Promise;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.RepairKind;
import io.annealdb.repair.job.ShardRepair;
import io.annealdb.repair.ring.RingOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decisions about repair jobs. */
final class RepairDecisions {
    /** Ended jobs that are kept, of each kind. */
    static final int ENDED_JOBS_MAX = 100;

    /**
     * Shards that these name together, unless the newest alone has more: each takes 60 bytes or
     * more of an image, which has to fit into one message.
     */
    static final int ENDED_SHARDS_MAX = 50_000;

    /** A background job names no more shards than that: it is to end soon. */
    static final int BACKGROUND_SHARDS_MAX = 64;

    private static final int NOTES_MAX = 5;

    private RepairDecisions() {}

    static void start(DecisionDraft draft, StartRepair asked) {
        ClusterImage image = draft.image();
        if (isRepeated(draft, asked.getSeed())) {
            return;
        }
        Optional<NodeId> start = startNode(image, asked.getStartNode());
        long draw = asked.getDraw() == 0 ? asked.getSeed() : asked.getDraw();
        Map<Long, Long> plannedRoots = new HashMap<>();
        asked.getPlanList()
                .forEach(each -> plannedRoots.putIfAbsent(each.getShardId(), each.getRoots()));
        List<ShardRepair> shards = new ArrayList<>();
        for (ShardPlace place :
                asked.getKind() == RepairKindProto.BACKGROUND
                        ? free(image, asked)
                        : concerned(image, asked)) {
            holder(image, place.shard().id()).ifPresent(job -> refuseFor(job, place.shard().id()));
            long roots = plannedRoots.getOrDefault(place.shard().id().value(), 0L);
            shards.add(plan(image, place.shard(), start, draw, roots));
        }
        refuseUnlessPlanned(shards, asked);
        long id = image.next().repair();
        for (ShardRepair shard : shards) {
            String why = wantedBy(shard.shard(), "r-" + id);
            holder(draft.image(), shard.shard())
                    .ifPresent(job -> end(draft, job, JobState.CANCELLED, why));
        }
        create(draft, shards, asked);
    }

    /** The same command once more: it is answered with the job that it has made. */
    static boolean isRepeated(DecisionDraft draft, long seed) {
        Optional<RepairJob> made =
                draft.image().repairs().stream()
                        .filter(job ->
                                job.created().equals(draft.now()) && job.order().seed() == seed)
                        .findFirst();
        made.ifPresent(job -> draft.reply().setRepairId(job.id()));
        return made.isPresent();
    }

    private static void create(DecisionDraft draft, List<ShardRepair> shards, StartRepair asked) {
        long id = draft.image().next().repair();
        JobOrder order =
                new JobOrder(
                        RepairKind.valueOf(asked.getKind().name()),
                        asked.getReason(),
                        asked.getRate(),
                        asked.getAcceptLoss(),
                        asked.getSeed());
        draft.add(new MetaRecord.RepairCreated(RepairJob.queued(id, order, draft.now(), shards)));
        draft.reply().setRepairId(id);
    }

    /** Changes of owners, and the job that makes them equal. */
    static void startMoves(
            DecisionDraft draft,
            List<MetaRecord.OwnersChanged> changes,
            long rate,
            long seed,
            String what) {
        List<ShardRepair> rings = new ArrayList<>();
        for (MetaRecord.OwnersChanged owners : changes) {
            takeOver(draft, owners.shard(), "r-" + draft.image().next().repair());
            draft.add(owners);
            ShardInfo shard = shardOf(draft.image(), owners.shard().value()).shard();
            rings.add(plan(draft.image(), shard, Optional.empty(), seed, 0));
        }
        StartRepair job =
                StartRepair.newBuilder().setRate(rate).setSeed(seed).setReason(what).build();
        create(draft, rings, job);
    }

    /** A plan of other shards than those that are there by now is not begun. */
    private static void refuseUnlessPlanned(List<ShardRepair> shards, StartRepair asked) {
        boolean asPlanned =
                shards.size() == asked.getPlanCount()
                        && shards.stream().allMatch(shard -> shard.plannedRoots() != 0);
        if (asked.getPlanCount() > 0 && !asPlanned) {
            throw Refusal.because(
                    "The shards are others than those of the plan. Nothing is changed; run"
                            + " --dry-run again.");
        }
    }

    /** Of the shards that the leader has named, those that still exist and are in no other job. */
    private static List<ShardPlace> free(ClusterImage image, StartRepair asked) {
        if (!image.repairConfig().enabled()) {
            throw Refusal.because("Background repair is disabled.");
        }
        List<ShardPlace> free =
                asked.getShardIdsList().stream()
                        .distinct()
                        .map(id -> image.shard(new ShardId(id)))
                        .flatMap(Optional::stream)
                        .filter(place -> holder(image, place.shard().id()).isEmpty())
                        .limit(BACKGROUND_SHARDS_MAX)
                        .toList();
        if (free.isEmpty()) {
            throw Refusal.because("None of these shards is there and free.");
        }
        return free;
    }

    /** What the leader does of its own gives way to what an operator waits for. */
    static void takeOver(DecisionDraft draft, ShardId shard, String byJob) {
        cancelJobsOn(draft, shard, wantedBy(shard, byJob));
    }

    private static String wantedBy(ShardId shard, String byJob) {
        return "shard " + shard + " is wanted by " + byJob;
    }

    static void cancelJobsOn(DecisionDraft draft, ShardId shard, String why) {
        for (RepairJob job : jobsOn(draft.image(), shard).toList()) {
            end(draft, job, JobState.CANCELLED, why);
        }
    }

    /** Whether a job of an operator is under way on a shard, or waits. */
    static boolean isRepaired(ClusterImage image, ShardId shard) {
        return jobsOn(image, shard).anyMatch(job -> job.order().kind() == RepairKind.OPERATOR);
    }

    /** Those that name a shard and have not ended. */
    private static Stream<RepairJob> jobsOn(ClusterImage image, ShardId shard) {
        return image.repairs().stream()
                .filter(job -> !job.state().ended() && job.shard(shard).isPresent());
    }

    private static Optional<RepairJob> holder(ClusterImage image, ShardId shard) {
        return jobsOn(image, shard).filter(job -> HeldByJobs.holds(image, job, shard)).findFirst();
    }

    private static Optional<NodeId> startNode(ClusterImage image, int id) {
        if (id == 0) {
            return Optional.empty();
        }
        if (image.dataNode(new NodeId(id)).isEmpty()) {
            throw Refusal.because(
                    "node not found: " + id + ". `anneal nodes` lists the data nodes.");
        }
        return Optional.of(new NodeId(id));
    }

    /** A job that writes the loss of shards down, so that their owners serve what is there. */
    static void serveWhatIsLeft(
            DecisionDraft draft, List<ShardId> shards, long seed, String reason) {
        List<ShardRepair> rings =
                shards.stream()
                        .map(shard -> shardOf(draft.image(), shard.value()).shard())
                        .map(shard -> plan(draft.image(), shard, Optional.empty(), seed, 0))
                        .toList();
        StartRepair job =
                StartRepair.newBuilder()
                        .setAcceptLoss(true)
                        .setSeed(seed)
                        .setReason(reason)
                        .build();
        create(draft, rings, job);
    }

    /** One shard, those of a database, or all but what the cluster writes about itself. */
    private static Collection<ShardPlace> concerned(ClusterImage image, StartRepair asked) {
        if (!asked.getDatabase().isEmpty()) {
            PolicyDecisions.databaseOf(image, asked.getDatabase());
        }
        if (asked.getShardId() != 0) {
            ShardPlace place = shardOf(image, asked.getShardId());
            if (!asked.getDatabase().isEmpty()
                    && !place.database().name().equals(asked.getDatabase())) {
                throw Refusal.because(
                        "shard "
                                + asked.getShardId()
                                + " is not of database "
                                + asked.getDatabase()
                                + " but of "
                                + place.database().name()
                                + ".");
            }
            return List.of(place);
        }
        return image.shards().stream()
                .filter(place ->
                        asked.getDatabase().isEmpty()
                                ? !place.database().name().equals("_internal")
                                : place.database().name().equals(asked.getDatabase()))
                .toList();
    }

    static ShardPlace shardOf(ClusterImage image, long id) {
        return image.shard(new ShardId(id))
                .orElseThrow(() ->
                        Refusal.because(
                                "shard not found: " + id + ". `anneal shards` lists them."));
    }

    /** A job puts owners back as it ends, so they change in no other while it names the shard. */
    static void refuseIfRepaired(ClusterImage image, ShardId shard) {
        jobsOn(image, shard).forEach(job -> refuseFor(job, shard));
    }

    /** Only a job of an operator is a reason: one of the background gives way. */
    private static void refuseFor(RepairJob job, ShardId shard) {
        if (job.order().kind() == RepairKind.OPERATOR) {
            throw Refusal.because(
                    "shard %s is part of %s, which is %s. Wait for it, or end it with `anneal repair cancel %s`."
                            .formatted(shard, job.name(), lower(job.state()), job.name()));
        }
    }

    private static ShardRepair plan(
            ClusterImage image,
            ShardInfo shard,
            Optional<NodeId> wanted,
            long draw,
            long plannedRoots) {
        List<NodeId> ring = shard.ownerNodes();
        if (wanted.isPresent() && !ring.contains(wanted.get())) {
            throw Refusal.because(
                    nameOf(image, wanted.get())
                            + " does not own shard "
                            + shard.id()
                            + "; its owners are "
                            + ring.stream()
                                    .map(node -> nameOf(image, node))
                                    .collect(Collectors.joining(", "))
                            + ".");
        }
        NodeId start = wanted.orElseGet(() -> RingStart.drawn(ring, shard.id(), draw));
        List<HopReport> hops =
                RingOrder.of(ring).hopsFrom(start).stream().map(HopReport::planned).toList();
        return ShardRepair.queued(shard.id(), Optional.of(start), hops, plannedRoots);
    }

    static void setState(DecisionDraft draft, SetRepairState asked) {
        RepairJob job = jobOf(draft.image(), asked.getId());
        JobState next = JobState.valueOf(asked.getState().name());
        draft.reply().setRepairId(job.id());
        if (job.state() == next) {
            return;
        }
        if (!job.state().mayBecome(next)) {
            throw Refusal.because(
                    job.name()
                            + " is "
                            + lower(job.state())
                            + ", so it cannot become "
                            + lower(next)
                            + ".");
        }
        end(draft, job, next, asked.getFailure());
    }

    private static void end(DecisionDraft draft, RepairJob job, JobState wanted, String because) {
        JobState next = wanted;
        String why = because;
        int undone = wanted.ended() ? OwnerDecisions.undo(draft, job) : 0;
        if (undone > 0 && wanted != JobState.CANCELLED) {
            next = JobState.FAILED;
            why =
                    "the owners"
                            + (job.shards().size() == 1
                                    ? ""
                                    : " of " + undone + " of " + job.shards().size() + " shards")
                            + " stay what they were, since not all could be made equal: "
                            + (because.isEmpty() ? notes(job) : because);
        }
        draft.add(new MetaRecord.RepairStateSet(job.id(), next, draft.now(), why));
        if (next == JobState.DONE
                && job.order().kind() == RepairKind.BACKGROUND
                && job.foundAllEqual()) {
            draft.add(new MetaRecord.RepairForgotten(job.id())); // nothing to tell
        }
        forgetOldest(draft, job.order().kind());
    }

    private static String notes(RepairJob job) {
        return job.shards().stream()
                .map(ShardRepair::note)
                .filter(note -> !note.isEmpty())
                .distinct()
                .limit(NOTES_MAX)
                .collect(Collectors.joining("; "));
    }

    private static void forgetOldest(DecisionDraft draft, RepairKind kind) {
        List<RepairJob> ended =
                draft.image().repairs().stream()
                        .filter(job -> job.order().kind() == kind && job.state().ended())
                        .toList();
        boolean byShards = draft.image().rules() >= MetaRules.LAST_COPIES;
        long shards = ended.stream().mapToLong(job -> job.shards().size()).sum();
        for (int i = 0; i < ended.size() - 1; i++) {
            if (ended.size() - i > ENDED_JOBS_MAX || byShards && shards > ENDED_SHARDS_MAX) {
                draft.add(new MetaRecord.RepairForgotten(ended.get(i).id()));
                shards -= ended.get(i).shards().size();
            }
        }
    }

    /** A cancelled job still takes, for each shard once, what its cancellation has come to. */
    static void record(DecisionDraft draft, RecordShardRepair asked) {
        RepairJob job = jobOf(draft.image(), asked.getId());
        List<ShardRepair> shards = asked.getShardsList().stream().map(RepairCodec::decode).toList();
        draft.reply().setRepairId(job.id());
        shards.forEach(shard -> refuseIfOver(job, shard));
        for (ShardRepair shard : shards) {
            draft.add(new MetaRecord.ShardRepairRecorded(job.id(), shard, asked.getGatherBytes()));
            if (!job.state().ended()) {
                OwnerDecisions.conclude(draft, job.shard(shard.shard()).orElseThrow(), shard);
            }
        }
    }

    private static void refuseIfOver(RepairJob job, ShardRepair shard) {
        ShardRepair before =
                job.shard(shard.shard())
                        .orElseThrow(() ->
                                Refusal.because(
                                        job.name()
                                                + " does not concern shard "
                                                + shard.shard()
                                                + "."));
        boolean closing = job.state() == JobState.CANCELLED && !before.finished();
        if (job.state().ended() && !closing) {
            throw Refusal.because(job.name() + " is " + lower(job.state()) + ".");
        }
    }

    static void promise(DecisionDraft draft, PromiseEquality asked) {
        RepairJob job = jobOf(draft.image(), asked.getId());
        draft.reply().setRepairId(job.id());
        if (job.state().ended()) {
            throw Refusal.because(job.name() + " is " + lower(job.state()) + ".");
        }
        draft.add(
                new MetaRecord.EqualityPromised(
                        job.id(),
                        new Promise(
                                Optional.of(draft.now().plusMillis(asked.getWithinMillis())),
                                asked.getAwayList().stream().map(NodeId::new).toList(),
                                asked.getRestated())));
    }

    private static RepairJob jobOf(ClusterImage image, long id) {
        return image.repair(id)
                .orElseThrow(() ->
                        Refusal.because(
                                "repair not found: r-"
                                        + id
                                        + ". `anneal repair list` shows the jobs."));
    }

    static void configure(DecisionDraft draft, SetRepairConfig asked) {
        RepairConfig old = draft.image().repairConfig();
        RepairConfig config =
                new RepairConfig(
                        asked.hasEnabled() ? asked.getEnabled() : old.enabled(),
                        asked.hasCheckIntervalMillis()
                                ? asked.getCheckIntervalMillis()
                                : old.checkIntervalMillis(),
                        asked.hasMaxConcurrent() ? asked.getMaxConcurrent() : old.maxConcurrent(),
                        asked.hasRate() ? asked.getRate() : old.rate(),
                        asked.hasWindows()
                                ? asked.getWindows().getWindowsList().stream()
                                        .map(RepairCodec::decode)
                                        .toList()
                                : old.windows());
        if (!config.equals(old)) {
            draft.add(new MetaRecord.RepairConfigured(config));
        }
        if (!config.enabled()) {
            cancelBackground(draft);
        }
    }

    private static void cancelBackground(DecisionDraft draft) {
        for (RepairJob job : draft.image().repairs()) {
            if (job.order().kind() == RepairKind.BACKGROUND && !job.state().ended()) {
                end(draft, job, JobState.CANCELLED, "background repair was disabled");
            }
        }
    }

    static void acceptLoss(DecisionDraft draft, AcceptLoss asked) {
        List<ShardId> shards =
                draft.image().rules() >= MetaRules.MANY_LOSSES && asked.getShardIdsCount() > 0
                        ? asked.getShardIdsList().stream()
                                .map(ShardId::new)
                                .filter(shard -> draft.image().shard(shard).isPresent())
                                .toList()
                        : List.of(shardOf(draft.image(), asked.getShardId()).shard().id());
        for (ShardId shard : shards) {
            draft.add(new MetaRecord.LossAccepted(new AcceptedLoss(shard, draft.nowMillis())));
        }
    }

    static String nameOf(ClusterImage image, NodeId node) {
        return image.nameOf(node);
    }

    private static String lower(JobState state) {
        return state.name().toLowerCase(Locale.ROOT);
    }
}
