package io.annealdb.repair.antientropy;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.repair.job.JournalUnavailableException;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.OwnerRoots;
import io.annealdb.repair.owner.OwnerUnavailableException;
import io.annealdb.repair.owner.PendingAnswer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Background anti-entropy while one node leads: does what {@link AntiEntropyPlan} says, a step at a
 * time. For one thread; whoever leads next begins with a new one, which first looks at all shards
 * one interval later.
 */
public final class AntiEntropy {
    private static final Logger log = LoggerFactory.getLogger(AntiEntropy.class);

    /** What is only heard, debts and lost copies, is noticed so soon. */
    private static final Duration TICK = Duration.ofSeconds(1);

    /** A step costs by all shards: so many of them make a rest one tick longer. */
    private static final int SHARDS_A_TICK = 3_000;

    private static final int TICKS_MAX = 5;

    private final ClusterWatch cluster;
    private final BackgroundJobs jobs;
    private final InstantSource clock;
    private final AntiEntropyCounts counts;
    private Map<ShardId, ShardMemory> memories = new HashMap<>();

    /** Owners that live, and did not answer when they were asked last. */
    private final Set<NodeId> silent = new HashSet<>();

    /** When shards were last compared whose latest look had too few answers. */
    private final Map<ShardId, Instant> lastCompared = new HashMap<>();

    private long lastClosed;
    private Instant closedChanged = Instant.MIN;

    public AntiEntropy(
            ClusterWatch cluster,
            BackgroundJobs jobs,
            InstantSource clock,
            AntiEntropyCounts counts) {
        this.cluster = cluster;
        this.jobs = jobs;
        this.clock = clock;
        this.counts = counts;
    }

    /**
     * Goes one step.
     *
     * @return how long nothing else is to be done; a second at most, or some among thousands of
     *     shards
     * @throws JournalUnavailableException if this node leads no more
     */
    public Duration step() throws JournalUnavailableException {
        Instant now = clock.instant();
        AntiEntropySettings settings = cluster.settings(now);
        Map<ShardId, ShardFacts> facts = hear(now);
        watchClosed(now);
        List<AntiEntropyPlan.Known> known = promise(facts, settings, now);
        Step step = new AntiEntropyPlan(settings, now, known, cluster.jobs()).next();
        switch (step) {
            case Step.Look look ->
                    lookInBatches(look.shards().stream().map(facts::get).toList(), settings);
            case Step.Start start -> start(start, now);
            case Step.Stop stop -> jobs.stop(stop.reason());
            case Step.Rest rest -> {
                Duration left = Duration.between(now, rest.until());
                // The end of a job makes room for the next one.
                int ticks =
                        cluster.jobs() > 0
                                ? 1
                                : Math.min(TICKS_MAX, 1 + facts.size() / SHARDS_A_TICK);
                return ticks == 1 && left.compareTo(TICK) < 0 ? left : TICK.multipliedBy(ticks);
            }
        }
        return Duration.ZERO;
    }

    /** The facts by shard; memories of shards that were dropped go. */
    private Map<ShardId, ShardFacts> hear(Instant now) {
        Map<ShardId, ShardFacts> facts = new LinkedHashMap<>();
        Map<ShardId, ShardMemory> kept = new HashMap<>();
        long differing = 0;
        Instant oldest = Instant.MAX;
        for (ShardFacts each : cluster.shards()) {
            ShardMemory memory =
                    memories.getOrDefault(each.shard(), ShardMemory.fresh(now)).heard(each, now);
            facts.put(each.shard(), each);
            kept.put(each.shard(), memory);
            differing += memory.suspicion().isPresent() ? 1 : 0;
            Instant compared = lastCompared.getOrDefault(each.shard(), memory.checked());
            oldest = compared.isBefore(oldest) ? compared : oldest;
        }
        lastCompared.keySet().retainAll(kept.keySet());
        memories = kept;
        counts.saw(differing, oldest);
        return facts;
    }

    /** Says until when those that are known to differ will be equal. */
    private List<AntiEntropyPlan.Known> promise(
            Map<ShardId, ShardFacts> facts, AntiEntropySettings settings, Instant now) {
        List<AntiEntropyPlan.Known> known =
                facts.values().stream()
                        .map(each -> new AntiEntropyPlan.Known(each, memories.get(each.shard())))
                        .toList();
        Backlog backlog = new Backlog(settings, now, known);
        Map<ShardId, Instant> promises = new TreeMap<>();
        for (AntiEntropyPlan.Known each : known) {
            Optional<Instant> equalBy = backlog.equalBy(each);
            ShardId shard = each.facts().shard();
            memories.put(shard, each.memory().promised(equalBy));
            if (!each.facts().busy()) {
                equalBy.ifPresent(latest -> promises.put(shard, latest));
            }
        }
        counts.promised(promises);
        return known;
    }

    /** Ends where an owner does not answer: that takes long, and the others stay due. */
    private void lookInBatches(List<ShardFacts> shards, AntiEntropySettings settings) {
        for (int from = 0; from < shards.size(); from += AntiEntropyPlan.BATCH) {
            int to = Math.min(shards.size(), from + AntiEntropyPlan.BATCH);
            if (!look(shards.subList(from, to), settings)) {
                return;
            }
        }
    }

    /** Whether all living owners have answered. */
    private boolean look(List<ShardFacts> shards, AntiEntropySettings settings) {
        SortedMap<NodeId, List<ShardId>> asked = new TreeMap<>();
        for (ShardFacts each : shards) {
            each.living()
                    .forEach(owner ->
                            asked.computeIfAbsent(owner, o -> new ArrayList<>()).add(each.shard()));
        }
        Map<ShardId, Map<NodeId, OwnerRoot>> roots = new HashMap<>();
        long at = recentlyClosed(settings);
        SortedMap<NodeId, PendingAnswer<OwnerRoots>> pending = new TreeMap<>();
        asked.forEach((owner, of) -> pending.put(owner, cluster.askRoots(owner, of, at)));
        pending.forEach((owner, call) -> receive(owner, call, roots));
        Instant now = clock.instant();
        for (ShardFacts each : shards) {
            Look look = Look.of(now, at, roots.getOrDefault(each.shard(), Map.of()));
            ShardMemory before = memories.get(each.shard());
            if (look.roots().size() < Math.min(2, each.living().size())
                    || before.isSuspectMissingFrom(look, each)) {
                lastCompared.putIfAbsent(each.shard(), before.checked());
                memories.put(each.shard(), before.unanswered(now));
            } else {
                lastCompared.remove(each.shard());
                remember(each, look, settings);
            }
        }
        return Collections.disjoint(asked.keySet(), silent);
    }

    private void watchClosed(Instant now) {
        long closed = cluster.closed();
        if (lastClosed != 0 && closed != lastClosed || closedChanged.isAfter(now)) {
            closedChanged = now;
        }
        lastClosed = closed;
    }

    /**
     * R, unless it stands still: then hints wait that hold it, or a node is away, and what is
     * written after it has to be compared as well (rules.md R8). One that moves may be far from the
     * wall clock: stamps are, for a while after an outage.
     */
    private long recentlyClosed(AntiEntropySettings settings) {
        long at = cluster.closed();
        Instant since = clock.instant().minus(settings.checkInterval());
        Instant reached = Instant.ofEpochMilli(Stamp.millisOf(at));
        return reached.isAfter(since) || closedChanged.isAfter(since) ? at : 0;
    }

    private void receive(
            NodeId owner,
            PendingAnswer<OwnerRoots> call,
            Map<ShardId, Map<NodeId, OwnerRoot>> roots) {
        try {
            OwnerRoots answer = call.receive();
            silent.remove(owner);
            counts.called(answer.messageBytes());
            answer.byShard()
                    .forEach((shard, root) ->
                            roots.computeIfAbsent(shard, s -> new HashMap<>()).put(owner, root));
        } catch (OwnerUnavailableException e) {
            if (silent.add(owner)) {
                log.warn(
                        "node {} sends heartbeats but no roots, so its copies are not compared: {}",
                        owner,
                        e.getMessage());
            }
        }
    }

    private void remember(ShardFacts facts, Look look, AntiEntropySettings settings) {
        ShardMemory before = memories.get(facts.shard());
        ShardMemory after = before.after(look, facts, settings);
        memories.put(facts.shard(), after);
        counts.checked();
        if (after.standing() && !before.standing()) {
            counts.mismatched();
            log.info("the owners of shard {} differ: {}", facts.shard(), owners(look));
        }
        if (!look.atR() && after.equalRoot().filter(facts::isCertified).isPresent()) {
            jobs.stands(facts.shard());
        }
    }

    private static String owners(Look look) {
        return look.roots().entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue().hex())
                .collect(Collectors.joining(", "));
    }

    private void start(Step.Start start, Instant now) throws JournalUnavailableException {
        boolean started = jobs.start(start.shards(), start.reason());
        for (ShardId shard : start.shards()) {
            // Also if it was refused: whoever has these shards now is given time to end.
            memories.computeIfPresent(
                    shard, (id, memory) -> memory.started(now, start.forCertificate()));
        }
        if (started) {
            counts.started();
            log.info("background repair started: {}", start.reason());
        }
    }
}
