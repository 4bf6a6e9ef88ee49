package io.annealdb.cli.simulator;

import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.ShardId;
import io.annealdb.storage.disk.SimulatedDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The bad time of a story: clients and rings go on while strikes come upon nodes. */
final class Storm {
    private static final Strike LOST_FOLDER = new LostFolder();
    private static final Strike LOST_FILE = new LostFile();

    private static final Strike DAMAGED_FILE = new DamagedFile();

    final World world;
    final SimulatedCluster cluster;
    final Client client;
    final Chance chance;

    /** Nodes whose disk is copied to be put back later. */
    final Set<SimulatedNode> backups = new HashSet<>();

    /** Strikes that come once in a story. */
    final Set<Class<? extends Strike>> once = new HashSet<>();

    /** For {@link ClocksJump}, which comes upon every story. */
    final Chance clocks;

    /** For {@link Exhausted}, which comes upon most stories. */
    final Chance exhaustion;

    /** For {@link LeaderClockJumps}, {@link OldMetadata} and {@link DatabaseUndropped}. */
    final Chance operators;

    /** For {@link DamagedFile} and {@link DamagedHints}, which come upon some stories. */
    final Chance damage;

    /** For {@link DamagedSeries}, once in a story: a file with two flips may stay damaged. */
    final Chance series;

    /** For {@link FailingFsyncs}, which comes upon some stories. */
    final Chance fsyncs;

    /** For {@link DatabaseRepaired} and {@link NodeDrained}, which come upon some stories. */
    final Chance batches;

    private final boolean damagesFiles;

    /** For {@link Strike#SELDOM}: a new kind of these leaves most stories what they are. */
    private final Chance seldom;

    private final Reader reader;
    private final Plot plot;
    private final Set<SimulatedNode> reviving = new HashSet<>();
    private final Set<SimulatedNode> forGood = new HashSet<>();
    private boolean ringRuns;
    private boolean over;

    Storm(World world, SimulatedCluster cluster, Client client, Chance chance, Plot plot) {
        this.world = world;
        this.cluster = cluster;
        this.client = client;
        this.chance = chance;
        this.seldom = new Chance(~world.seed);
        this.clocks = new Chance(world.seed ^ Long.MIN_VALUE);
        this.exhaustion = new Chance(Long.reverse(world.seed));
        this.operators = new Chance(Long.reverse(~world.seed));
        this.damage = new Chance(Long.rotateLeft(~world.seed, Integer.SIZE));
        this.fsyncs = new Chance(Long.rotateLeft(world.seed, Short.SIZE));
        this.batches = new Chance(Long.rotateLeft(world.seed, Byte.SIZE));
        this.series = new Chance(Long.rotateLeft(world.seed, Short.SIZE + Byte.SIZE));
        this.damagesFiles = damage.in(0.3);
        this.reader = new Reader(cluster);
        this.plot = plot;
    }

    Plot plot() {
        return plot;
    }

    /** Lets it blow, and ends it. */
    void rage() {
        boolean settling = plot == Plot.SETTLING;
        Duration length =
                Duration.ofSeconds(settling ? chance.between(40, 90) : chance.between(20, 60));
        world.weather.storm(plot);
        world.note("the storm begins: " + plot);
        for (int acts = chance.between(20, 120); acts > 0; acts--) {
            within(length, this::act);
        }
        for (int faults = settling ? chance.between(2, 7) : chance.between(3, 14);
                faults > 0;
                faults--) {
            within(length, () -> strike(chance.of(Strike.of(plot)), chance));
        }
        for (int queries = chance.between(2, 6); queries > 0; queries--) {
            within(length, this::query);
        }
        for (int rings = chance.between(1, 3); rings > 0; rings--) {
            within(length, this::ring);
        }
        for (int jumps = clocks.between(1, 3); jumps > 0; jumps--) {
            soon(
                    Duration.ofNanos(clocks.between(0, length.toNanos() - 1)),
                    () -> strike(new ClocksJump(), clocks));
        }
        for (int times = exhaustion.between(0, 3); times > 0; times--) {
            soon(
                    Duration.ofNanos(exhaustion.between(0, length.toNanos() - 1)),
                    () -> strike(new Exhausted(), exhaustion));
        }
        strikeMeta(length);
        startJobsOfManyShards(length);
        if (plot != Plot.GENTLE && !damagesFiles) {
            soon(length.dividedBy(2), () -> strikeLater(new DamagedSeries(), series));
        }
        if (plot != Plot.GENTLE && damage.in(0.4)) {
            strikeLater(new DamagedHints(), damage);
        }
        if (plot != Plot.GENTLE && fsyncs.in(0.3)) {
            for (int times = fsyncs.between(1, 4); times > 0; times--) {
                soon(
                        Duration.ofNanos(fsyncs.between(0, length.toNanos() - 1)),
                        () -> strike(new FailingFsyncs(), fsyncs));
            }
        }
        for (Strike strike : Strike.SELDOM) {
            if (seldom.in(0.15)) {
                soon(
                        Duration.ofNanos(seldom.between(0, length.toNanos() - 1)),
                        () -> strike(strike, seldom));
            }
        }
        if (settling) {
            soon(Duration.ofSeconds(3), this::ringAfterRing);
        }
        for (Duration at = Duration.ZERO; at.compareTo(length) < 0; at = at.plusMillis(250)) {
            world.events.after(at, this::reviveTheDead);
        }
        world.events.pass(length);
        over = true;
        world.weather.calm();
        world.note("the storm is over");
    }

    private void strikeMeta(Duration length) {
        List<Strike> strikes = new ArrayList<>(List.of(new LeaderClockJumps()));
        if (operators.in(0.3)) {
            strikes.add(new OldMetadata());
        }
        if (operators.in(0.2) && plot != Plot.GENTLE) {
            strikes.add(new DatabaseUndropped());
        }
        for (Strike strike : strikes) {
            soon(
                    Duration.ofNanos(operators.between(0, length.toNanos() - 1)),
                    () -> strike(strike, operators));
        }
    }

    private void startJobsOfManyShards(Duration length) {
        for (Strike strike : List.of(new DatabaseRepaired(), new NodeDrained())) {
            if (plot != Plot.GENTLE && batches.in(0.3)) {
                soon(
                        Duration.ofNanos(batches.between(0, length.toNanos() - 1)),
                        () -> strike(strike, batches));
            }
        }
    }

    /** Whether a job is being run: the world has one thread, so the strike comes again later. */
    boolean postponesForJob(Strike strike, SimulatedNode node) {
        boolean busy = cluster.repair.busy();
        if (busy) {
            later(4, () -> strike.hit(node, this));
        }
        return busy;
    }

    /** Runs a job as far as it goes, and carries it on later if it has to wait for a leader. */
    void runJob(long job) {
        cluster.repair.run(job);
        later(10, () -> carryOn(job));
    }

    private void carryOn(long job) {
        boolean waits =
                cluster.image().repair(job).filter(each -> !each.state().ended()).isPresent();
        if (waits && cluster.repair.busy()) {
            later(4, () -> carryOn(job));
        } else if (waits) {
            cluster.repair.run(job);
        }
    }

    private void ringAfterRing() {
        ring();
        later(5, this::ringAfterRing);
    }

    private void within(Duration length, Runnable what) {
        soon(Duration.ofNanos(chance.between(0, length.toNanos() - 1)), what);
    }

    /** Does something after a while, if the storm goes on then. */
    void soon(Duration delay, Runnable what) {
        world.events.after(
                delay,
                () -> {
                    if (!over) {
                        what.run();
                    }
                });
    }

    /** Does something within some seconds, if the storm goes on then. */
    void later(int secondsMost, Runnable what) {
        soon(Duration.ofMillis(chance.between(100, secondsMost * 1000)), what);
    }

    private void act() {
        List<SimulatedNode> up = cluster.up();
        if (!up.isEmpty()) {
            client.act(up);
        }
    }

    private void query() {
        List<SimulatedNode> awake = cluster.up().stream().filter(each -> !each.frozen()).toList();
        if (!awake.isEmpty()) {
            reader.query(chance.of(awake));
        }
    }

    private void strike(Strike strike, Chance chance) {
        List<SimulatedNode> up = cluster.up();
        if (!up.isEmpty()) {
            strike.hit(chance.of(up), this);
        }
    }

    /** Upon any node, within some seconds. */
    void strikeLater(Strike strike, Chance chance) {
        soon(Duration.ofMillis(chance.between(100, 5_000)), () -> strike(strike, chance));
    }

    private void reviveTheDead() {
        for (SimulatedNode node : cluster.nodes.values()) {
            if (!node.up() && !node.starting() && reviving.add(node)) {
                later(15, () -> revive(node));
            }
        }
    }

    /** Nobody starts the node again. */
    void staysDown(SimulatedNode node) {
        reviving.add(node);
        forGood.add(node);
    }

    private void revive(SimulatedNode node) {
        if (forGood.contains(node)) {
            return;
        }
        reviving.remove(node);
        if (!node.up() && !node.starting()) {
            if (damagesFiles) {
                DAMAGED_FILE.hit(node, this);
            }
            if (chance.in(0.8)) {
                LOST_FILE.hit(node, this);
            }
            if (chance.in(0.35)) {
                LOST_FOLDER.hit(node, this);
            }
            node.start();
            soon(Duration.ofMillis(chance.between(1, 2_000)), this::query);
        }
    }

    private void ring() {
        List<ShardPlace> shards = List.copyOf(cluster.shards());
        if (ringRuns || cluster.repair.busy() || shards.isEmpty()) {
            return;
        }
        ring(chance.of(shards));
    }

    /** The job ends, or has to be carried on, before this returns; the storm goes on meanwhile. */
    void ring(ShardPlace place) {
        ringRuns = true;
        ShardId shard = place.shard().id();
        world.struck(Fault.RING_IN_THE_STORM, "shard " + shard);
        RingWatch watch = new RingWatch(cluster, place);
        Optional<Long> job = cluster.repair.start(shard, chance.generator().nextLong());
        job.ifPresent(cluster.repair::run);
        job.ifPresent(id -> watch.judge(cluster.repair.report(id)));
        ringRuns = false;
    }

    static String folder(String kind, ShardPlace place) {
        return kind + "/" + place.database().name() + "/autogen/" + place.shard().id();
    }

    /** A shard's block files on a disk. */
    static List<String> blockFiles(SimulatedDirectory disk, ShardPlace place) {
        String folder = folder("data", place) + "/";
        return disk.files().stream()
                .filter(file -> file.startsWith(folder) && file.endsWith(".block"))
                .toList();
    }

    /** What a node may lose: of each shard one owner alone loses anything, so another has it. */
    List<ShardPlace> losableShards(SimulatedNode node) {
        return cluster.image().shardsOf(node.id()).stream()
                .filter(place -> !cluster.lostShards.contains(place.shard().id()))
                .filter(place ->
                        place.shard().ownerNodes().stream().noneMatch(cluster.emptied::contains))
                .filter(place -> anotherHasIt(node, place))
                .toList();
    }

    private boolean anotherHasIt(SimulatedNode node, ShardPlace place) {
        return place.shard().owners().stream()
                .filter(owner -> !owner.node().equals(node.id()))
                .filter(owner -> !forGood.contains(cluster.nodes.get(owner.node())))
                .anyMatch(owner -> owner.state() != OwnerState.FILLING);
    }

    boolean mayLoseDisk(SimulatedNode node) {
        return !node.starting()
                && !cluster.metaFolder.isOld()
                && !cluster.isDropped()
                && losableShards(node).size() == cluster.image().shardsOf(node.id()).size();
    }

    void shardLost(SimulatedNode node, ShardId shard) {
        cluster.lostShards.add(shard);
        cluster.copies.lost(node.id(), shard);
        cluster.ledger.forgot(shard);
    }

    /** A node's disk is now what it was at a moment of the ledger. */
    void diskLost(SimulatedNode node, Copies.Inventory then, long moment) {
        cluster.image()
                .shardsOf(node.id())
                .forEach(place -> {
                    cluster.lostShards.add(place.shard().id());
                    cluster.ledger.forgot(place.shard().id());
                });
        cluster.copies.putBack(node.id(), then);
        cluster.ledger.returned(node.id(), moment);
    }
}
