package io.annealdb.cli.simulator;

import io.annealdb.image.ClusterImage;
import io.annealdb.meta.client.InMemoryMeta;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.meta.liveness.LivenessTable;
import io.annealdb.meta.repair.JobCommands;
import io.annealdb.meta.repair.LeaderWatch;
import io.annealdb.points.ShardId;
import io.annealdb.proto.HeartbeatRequest;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.SetRepairConfig;
import io.annealdb.repair.antientropy.AntiEntropy;
import io.annealdb.repair.antientropy.AntiEntropyCounts;
import io.annealdb.repair.antientropy.BackgroundJobs;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.JournalUnavailableException;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.RepairKind;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/**
 * Background anti-entropy at the meta leader, a step at a time. While a job is being run it waits:
 * the world has one thread.
 */
final class SimulatedBackground implements BackgroundJobs {
    private static final Duration AFTER_TROUBLE = Duration.ofSeconds(5);
    private static final Duration TICK = Duration.ofMillis(100);

    private final World world;
    private final InMemoryMeta meta;
    private final SimulatedRepair repair;
    private final Chance chance;
    private final InstantSource clock;
    private final LivenessTable liveness;
    private final AntiEntropyCounts counts = new AntiEntropyCounts();
    private final AntiEntropy work;
    private boolean on;
    private Instant calmSince = Instant.MAX;

    SimulatedBackground(World world, InMemoryMeta meta, SimulatedRepair repair, Chance chance) {
        this.world = world;
        this.meta = meta;
        this.repair = repair;
        this.chance = chance;
        this.clock =
                () ->
                        SimulatedNode.DAWN.plusMillis(
                                Duration.ofNanos(world.events.now()).toMillis());
        this.liveness = new LivenessTable(clock);
        this.work =
                new AntiEntropy(
                        new LeaderWatch(this::image, liveness, repair), this, clock, counts);
    }

    void heard(HeartbeatRequest beat) {
        liveness.heard(beat);
    }

    /** What the leader has received from data nodes. */
    LivenessTable liveness() {
        return liveness;
    }

    /** Begins, with a look at each shard so often. */
    void begin(Duration checkInterval) {
        execute(
                MetaCommand.newBuilder()
                        .setSetRepairConfig(
                                SetRepairConfig.newBuilder()
                                        .setCheckIntervalMillis(checkInterval.toMillis())));
        on = true;
        world.events.after(TICK, this::step);
    }

    /** Nothing is started unasked any more. */
    void end() {
        on = false;
    }

    boolean on() {
        return on;
    }

    private void step() {
        if (!on) {
            return;
        }
        Duration pause = TICK;
        if (!repair.busy()) {
            try {
                pause = repair.leaderless() ? AFTER_TROUBLE : work.step();
                checkPromises();
            } catch (JournalUnavailableException e) {
                pause = AFTER_TROUBLE;
            }
        }
        world.events.after(pause.compareTo(TICK) < 0 ? TICK : pause, this::step);
    }

    /** In calm weather nothing hinders it; a promise may have run out before that. */
    private void checkPromises() {
        Instant now = clock.instant();
        if (world.weather.stormy()) {
            calmSince = Instant.MAX;
            return;
        }
        calmSince = now.isBefore(calmSince) ? now : calmSince;
        counts.promises()
                .forEach((shard, latest) -> {
                    if (latest.isAfter(calmSince) && now.isAfter(latest)) {
                        throw new BrokenInvariant(
                                "shard %s was to be equal by %s".formatted(shard, latest));
                    }
                });
    }

    private ClusterImage image() {
        try {
            return meta.image(true);
        } catch (MetaUnavailableException e) {
            throw world.bug("the log is in memory", e);
        }
    }

    private String execute(MetaCommand.Builder command) {
        try {
            return meta.execute(command.setNow(clock.millis()).build()).getError();
        } catch (MetaUnavailableException e) {
            throw world.bug("the log is in memory", e);
        }
    }

    @Override
    public boolean start(List<ShardId> shards, String reason) {
        String refused =
                execute(
                        JobCommands.startBackground(
                                shards,
                                reason,
                                image().repairConfig().rate(),
                                chance.generator().nextLong()));
        if (refused.isEmpty()) {
            world.struck(Fault.REPAIRED_UNASKED, reason);
            world.events.after(TICK, this::runWhatWaits);
        }
        return refused.isEmpty();
    }

    /** A job that a leader without a majority has left is carried on too. */
    private void runWhatWaits() {
        if (repair.busy() || repair.leaderless()) {
            world.events.after(TICK, this::runWhatWaits);
            return;
        }
        for (RepairJob job : image().repairs()) {
            if (job.order().kind() == RepairKind.BACKGROUND && !job.state().ended()) {
                repair.run(job.id());
                world.events.after(TICK, this::runWhatWaits);
                return;
            }
        }
    }

    @Override
    public void stop(String reason) {
        for (RepairJob job : image().repairs()) {
            if (job.order().kind() == RepairKind.BACKGROUND && !job.state().ended()) {
                execute(JobCommands.changeState(job.id(), JobState.CANCELLED, reason));
            }
        }
    }

    @Override
    public void stands(ShardId shard) {}
}
