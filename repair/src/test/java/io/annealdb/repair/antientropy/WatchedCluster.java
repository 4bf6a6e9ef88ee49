package io.annealdb.repair.antientropy;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.OwnerRoots;
import io.annealdb.repair.owner.OwnerUnavailableException;
import io.annealdb.repair.owner.PendingAnswer;
import io.annealdb.repair.owner.Settling;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The cluster as the leader sees it; jobs are started, and end when the test says so. */
final class WatchedCluster implements ClusterWatch, BackgroundJobs {
    static final Duration INTERVAL = Duration.ofSeconds(60);
    static final List<NodeId> OWNERS = List.of(new NodeId(1), new NodeId(2), new NodeId(3));

    private final Map<ShardId, Map<NodeId, Set<Long>>> copies = new HashMap<>();
    final Map<ShardId, ShardCertificate> certificates = new HashMap<>();
    final Set<NodeId> dead = new HashSet<>();
    final Set<NodeId> silent = new HashSet<>();
    final Set<ShardId> debts = new HashSet<>();
    final Set<ShardId> lost = new HashSet<>();
    final Set<ShardId> suspected = new HashSet<>();
    final Set<ShardId> busy = new HashSet<>();
    final List<String> started = new ArrayList<>();
    final List<String> stopped = new ArrayList<>();
    final Set<ShardId> stood = new TreeSet<>();
    boolean enabled = true;
    boolean mayRun = true;
    long hintBytes; // for the third owner

    /** Writes reach each owner between any two looks; what is at or below R does not change. */
    boolean written;

    /** How far R is. */
    Duration lag = Duration.ofSeconds(3);

    /** Where R stands still; null while it moves. */
    Instant closedAt;

    int jobs;
    long ownerEpoch = 1;
    int calls;
    int mostShardsInACall;
    private int callsUnderWay;
    int mostCallsUnderWay;
    Instant now = Instant.parse("2026-11-24T08:00:00Z");

    /** A shard that its owners hold alike, certified unless said otherwise. */
    ShardId shard(long id) {
        ShardId shard = new ShardId(id);
        Map<NodeId, Set<Long>> owners = new HashMap<>();
        OWNERS.forEach(owner -> owners.put(owner, new HashSet<>(Set.of(id, id + 1))));
        copies.put(shard, owners);
        certify(shard);
        return shard;
    }

    void certify(ShardId shard) {
        certifyAt(shard, now);
    }

    void certifyAt(ShardId shard, Instant at) {
        certify(shard, at, CellSet.NONE);
    }

    void certify(ShardId shard, Instant at, CellSet open) {
        ShardRoot root = root(copies.get(shard).get(OWNERS.get(0)));
        certificates.put(
                shard, new ShardCertificate(shard, 1, 1, root, open, at.toEpochMilli(), "r-1"));
    }

    void write(ShardId shard, long value, int... owners) {
        for (int owner : owners) {
            copies.get(shard).get(new NodeId(owner)).add(value);
        }
    }

    @Override
    public PendingAnswer<OwnerRoots> askRoots(NodeId owner, List<ShardId> shards, long at) {
        mostCallsUnderWay = Math.max(mostCallsUnderWay, ++callsUnderWay);
        return () -> {
            callsUnderWay--;
            return roots(owner, shards, at);
        };
    }

    void jobsEnd() {
        jobs = 0;
        busy.clear();
    }

    private static ShardRoot root(Set<Long> values) {
        long low = values.stream().mapToLong(value -> value * 0x9E3779B97F4A7C15L).sum();
        return new ShardRoot(new CellDigest(low, ~low, low * 31, values.size()), 0);
    }

    @Override
    public AntiEntropySettings settings(Instant at) {
        return new AntiEntropySettings(
                enabled, enabled && mayRun, INTERVAL, AntiEntropySettings.STANDING, 1, 20_000_000);
    }

    @Override
    public List<ShardFacts> shards() {
        Set<NodeId> living = new HashSet<>(OWNERS);
        living.removeAll(dead);
        return copies.keySet().stream()
                .map(shard ->
                        new ShardFacts(
                                shard,
                                ownerEpoch,
                                OWNERS,
                                living,
                                Optional.ofNullable(certificates.get(shard)),
                                debts.contains(shard),
                                lost.contains(shard),
                                hintBytes == 0 || dead.contains(OWNERS.get(2))
                                        ? Map.of()
                                        : Map.of(OWNERS.get(2), hintBytes),
                                suspected.contains(shard),
                                busy.contains(shard)))
                .toList();
    }

    @Override
    public int jobs() {
        return jobs;
    }

    @Override
    public long closed() {
        Instant reached = closedAt == null ? now.minus(lag) : closedAt;
        return written ? Stamp.hlcOf(reached.toEpochMilli(), 0) : 0;
    }

    private OwnerRoots roots(NodeId owner, List<ShardId> shards, long at)
            throws OwnerUnavailableException {
        calls++;
        if (silent.contains(owner)) {
            throw new OwnerUnavailableException(owner, "no answer", null);
        }
        mostShardsInACall = Math.max(mostShardsInACall, shards.size());
        Map<ShardId, OwnerRoot> roots = new HashMap<>();
        for (ShardId shard : shards) {
            ShardRoot closed = root(copies.get(shard).get(owner));
            roots.put(
                    shard,
                    new OwnerRoot(
                            owner,
                            ReplicaHealth.WHOLE,
                            0,
                            written ? root(Set.of((long) calls)) : closed,
                            0,
                            0,
                            "",
                            written ? open(closed) : Settling.NONE));
        }
        return new OwnerRoots(roots, Set.of(), 50L * shards.size());
    }

    private static Settling open(ShardRoot closed) {
        return new Settling(CellSet.ALL, 0, 0, Optional.empty(), true, Optional.of(closed));
    }

    @Override
    public boolean start(List<ShardId> shards, String reason) {
        started.add(reason);
        busy.addAll(shards);
        jobs++;
        return true;
    }

    @Override
    public void stop(String reason) {
        stopped.add(reason);
        jobsEnd();
    }

    @Override
    public void stands(ShardId shard) {
        stood.add(shard);
    }
}
