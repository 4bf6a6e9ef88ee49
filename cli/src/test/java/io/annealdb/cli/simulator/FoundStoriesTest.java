package io.annealdb.cli.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerException.Kind;
import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.DeleteOutcome;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RemoveDataNode;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardRepair;
import io.annealdb.repair.owner.Owners;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardView;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What seeds have found, each as the shortest story that shows it. */
class FoundStoriesTest {
    private final World world = new World(1);

    /** What its own disk refused waits as a hint for the node itself, and travels as a call. */
    @Test
    void aLostCallToItselfDoesNotHoldANodesHintsBackForEver() {
        SimulatedCluster cluster = new SimulatedCluster(world, Shape.allOwnersWithoutHints(2));
        cluster.begin();
        SimulatedNode node = cluster.up().get(0);
        node.parts().health().failed(new PeerException(node.id(), Kind.TIMED_OUT, "no answer"));
        world.events.pass(Duration.ofSeconds(3));
        assertThat(node.parts().health().live(node.id())).isTrue();
    }

    private static Shape threeNodes() {
        return Shape.ofClocks(2, Duration.ZERO, Duration.ZERO, Duration.ZERO);
    }

    /** One owner has it although its answer was lost, the other refuses it: both must end alike. */
    @Test
    void aFailedDeleteThatAnOwnerMayHaveStoredReachesTheOthers() {
        SimulatedCluster cluster = new SimulatedCluster(world, threeNodes());
        cluster.begin();
        SimulatedNode refuses = cluster.nodes.get(new NodeId(1));
        world.weather.cut(1, 2);
        new Client(world, cluster.ledger, Plot.GENTLE).write(refuses, Consistency.ONE);
        world.events.pass(Duration.ofSeconds(1));
        assertThat(cluster.shards())
                .anySatisfy(place ->
                        assertThat(place.shard().ownerNodes())
                                .containsExactly(new NodeId(1), new NodeId(2)));

        world.weather.cut(2, 3);
        refuses.fillDisk(0);
        CompletableFuture<DeleteOutcome> deleted =
                cluster.nodes
                        .get(new NodeId(3))
                        .parts()
                        .deletes()
                        .submit(
                                SimulatedCluster.DATABASE,
                                null,
                                new SeriesPredicate.Every(),
                                Long.MIN_VALUE,
                                Long.MAX_VALUE);
        world.events.pass(Duration.ofSeconds(30));
        assertThat(deleted.join()).isInstanceOf(DeleteOutcome.Failed.class);

        refuses.makeRoom();
        world.weather.calm();
        world.events.pass(Duration.ofMinutes(2));
        assertThat(cluster.settled()).isTrue();
        assertThat(new OwnersAgree().broken(cluster)).isEmpty();
    }

    /**
     * One owner's disk was full, the other did not know the shard; it kept the delete for shards to
     * come, and began the shard with that.
     */
    @Test
    void aRefusedDeleteThatANodeKeepsReachesOwnersOfShardsWhichThatNodeMeetsLate() {
        SimulatedCluster cluster = new SimulatedCluster(world, threeNodes());
        cluster.begin();
        world.events.pass(Duration.ofSeconds(1));
        world.weather.cut(1, 3);
        cluster.nodes.get(new NodeId(3)).cutMeta(true);
        Client client = new Client(world, cluster.ledger, Plot.GENTLE);
        for (int i = 0; i < 10; i++) {
            client.write(cluster.nodes.get(new NodeId(1)), Consistency.ANY); // to all shards
        }
        world.events.pass(Duration.ofSeconds(3));
        assertThat(cluster.shards())
                .anySatisfy(place ->
                        assertThat(place.shard().ownerNodes())
                                .containsExactly(new NodeId(1), new NodeId(3)));
        SimulatedNode full = cluster.nodes.get(new NodeId(1));
        full.fillDisk(0);
        CompletableFuture<DeleteOutcome> deleted =
                cluster.nodes
                        .get(new NodeId(2))
                        .parts()
                        .deletes()
                        .submit(
                                SimulatedCluster.DATABASE,
                                null,
                                new SeriesPredicate.Every(),
                                Long.MIN_VALUE,
                                Long.MAX_VALUE);
        world.events.pass(Duration.ofSeconds(30));
        assertThat(deleted.join()).isInstanceOf(DeleteOutcome.Failed.class);

        full.makeRoom();
        world.weather.calm();
        cluster.nodes.get(new NodeId(3)).cutMeta(false);
        world.events.pass(Duration.ofMinutes(2));
        assertThat(cluster.settled()).isTrue();
        assertThat(new OwnersAgree().broken(cluster)).isEmpty();
    }

    /** The others held the shard already when a delete came that has nothing to do with it. */
    @Test
    void whoeverMeetsAShardLateBeginsWithTheDeletesOfItsTimeAlone() {
        SimulatedCluster cluster =
                new SimulatedCluster(world, Shape.ofClocks(2, Duration.ZERO, Duration.ZERO));
        cluster.begin();
        SimulatedNode first = cluster.nodes.get(new NodeId(1));
        SimulatedNode late = cluster.nodes.get(new NodeId(2));
        world.events.pass(Duration.ofSeconds(1));
        late.cutMeta(true);
        new Client(world, cluster.ledger, Plot.GENTLE).write(first, Consistency.ONE);
        world.events.pass(Duration.ofSeconds(1));
        CompletableFuture<DeleteOutcome> deleted =
                first.parts()
                        .deletes()
                        .submit(SimulatedCluster.DATABASE, null, new SeriesPredicate.Every(), 0, 1);
        world.events.pass(Duration.ofSeconds(1));
        assertThat(deleted).isCompletedWithValue(new DeleteOutcome.Deleted(0));

        late.cutMeta(false);
        world.events.pass(Duration.ofMinutes(2));
        assertThat(cluster.settled()).isTrue();
        assertThat(new OwnersAgree().broken(cluster)).isEmpty();
    }

    /** Its record for shards to come reached a node that had made such a shard meanwhile. */
    @Test
    void aDeleteReachesShardsThatWereMadeWhileItWasOnItsWay() {
        SimulatedCluster cluster =
                new SimulatedCluster(world, Shape.ofClocks(2, Duration.ZERO, Duration.ZERO));
        cluster.begin();
        world.events.pass(Duration.ofSeconds(1));
        SimulatedNode first = cluster.nodes.get(new NodeId(1));
        SimulatedNode second = cluster.nodes.get(new NodeId(2));
        Client client = new Client(world, cluster.ledger, Plot.GENTLE);
        long time = client.newTime();
        first.cutMeta(true);
        client.write(first, Consistency.ANY, time);
        first.cutMeta(false);
        second.freeze(Duration.ofSeconds(30));
        CompletableFuture<DeleteOutcome> deleted =
                first.parts()
                        .deletes()
                        .submit(
                                SimulatedCluster.DATABASE,
                                null,
                                new SeriesPredicate.Every(),
                                time,
                                time);
        world.events.pass(Duration.ofMinutes(3));

        assertThat(deleted).isCompletedWithValue(new DeleteOutcome.Deleted(0));
        assertThat(cluster.settled()).isTrue();
        assertThat(cluster.shards()).isNotEmpty();
        assertThat(new OwnersAgree().broken(cluster)).isEmpty();
        for (ShardPlace place : cluster.shards()) {
            assertThat(Contents.of(second, place.shard().id())).isEmpty();
        }
    }

    /** Its full disk refused the fence; its root was then that of a copy lost in mid ring. */
    @Test
    void aCopyThatFailsToAnswerIsNotTakenForAnEmptyOne() throws IOException {
        SimulatedCluster cluster = new SimulatedCluster(world, Shape.allOwnersWithoutHints(2));
        cluster.begin();
        SimulatedNode full = cluster.nodes.get(new NodeId(1));
        SimulatedNode loser = cluster.nodes.get(new NodeId(2));
        world.weather.cut(1, 2);
        new Client(world, cluster.ledger, Plot.GENTLE).write(full, Consistency.ONE);
        world.events.pass(Duration.ofSeconds(3));
        ShardId shard = cluster.shards().iterator().next().shard().id();
        world.weather.calm();

        full.fillDisk(0);
        world.events.after(Duration.ofMillis(5), () -> loses(loser, shard));
        cluster.lostShards.add(shard);
        assertThat(ring(cluster, shard).shards()).noneMatch(ShardRepair::certified);

        full.makeRoom();
        assertThat(ring(cluster, shard).shards()).allMatch(ShardRepair::certified);
        assertThat(new OwnersAgree().broken(cluster)).isEmpty();
        assertThat(new AcknowledgedHolds().broken(cluster)).isEmpty();
    }

    /**
     * The cells at rest were equal, so it was told that it is whole; in the others it was empty.
     */
    @Test
    void anOwnerThatComesBackEmptyAtTheEndOfARingIsNotTakenForWhole() {
        Runnable[] loss = new Runnable[1];
        List<Duration> clocks = Collections.nCopies(4, Duration.ZERO);
        SimulatedCluster cluster =
                new SimulatedCluster(
                        world,
                        new Shape(3, false, 1 << 20, clocks, 0),
                        atTheFirstHop(() -> loss[0].run()));
        cluster.begin();
        Client client = new Client(world, cluster.ledger, Plot.GENTLE);
        client.write(cluster.nodes.get(new NodeId(1)), Consistency.ALL);
        world.events.pass(Duration.ofSeconds(3));
        ShardPlace place = cluster.shards().iterator().next();
        ShardId shard = place.shard().id();
        List<SimulatedNode> owners = cluster.owners(place);
        cluster.nodes.values().stream()
                .filter(node -> !owners.contains(node))
                .forEach(SimulatedNode::crash); // R stands
        cluster.lostShards.add(shard);
        loss[0] = () -> loses(owners.get(0), shard);
        owners.get(0).crash();
        world.weather.cut(owners.get(1).id().value(), owners.get(2).id().value());
        client.write(owners.get(1), Consistency.ONE);
        world.events.pass(Duration.ofSeconds(3));
        world.weather.calm();

        assertThat(ring(cluster, shard).shards()).allMatch(ShardRepair::certified);
        assertThat(Contents.of(owners.get(0), shard))
                .isEqualTo(Contents.of(owners.get(1), shard))
                .isNotEmpty();
    }

    private static Sabotage atTheFirstHop(Runnable action) {
        boolean[] done = {false};
        return new Sabotage() {
            @Override
            public Owners owners(Owners owners) {
                return Interposed.on(
                        Owners.class,
                        owners,
                        call -> {
                            if (call.is("runHop") && !done[0]) {
                                done[0] = true;
                                action.run();
                            }
                            return call.proceed();
                        });
            }
        };
    }

    private void loses(SimulatedNode node, ShardId shard) {
        if (node.up()) {
            node.crash();
        }
        try {
            for (String kind : List.of("data", "wal")) {
                node.diskWhileDown()
                        .remove(kind + "/" + SimulatedCluster.DATABASE + "/autogen/" + shard);
            }
        } catch (IOException e) {
            throw world.bug("the disk is on", e);
        }
        node.start();
    }

    private RepairJob ring(SimulatedCluster cluster, ShardId shard) {
        long job = cluster.repair.start(shard, 1).orElseThrow();
        cluster.repair.run(job);
        return cluster.repair.report(job);
    }

    /**
     * A move certifies what rests: a write that an owner missed meanwhile was left to a debt, and
     * gone with the owner that had it.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whileOwnersChangeEachGetsWhatItMissesThoughHintsAreOff(boolean theNewOne) {
        List<Duration> clocks = Collections.nCopies(3, Duration.ZERO);
        SimulatedCluster cluster =
                new SimulatedCluster(world, new Shape(2, false, 1 << 20, clocks, 0));
        cluster.begin();
        Client client = new Client(world, cluster.ledger, Plot.GENTLE);
        client.write(cluster.nodes.get(new NodeId(1)), Consistency.ALL);
        world.events.pass(Duration.ofSeconds(1));
        ShardPlace place = cluster.shards().iterator().next();
        List<SimulatedNode> owners = cluster.owners(place);
        SimulatedNode comes =
                cluster.up().stream().filter(node -> !owners.contains(node)).findFirst().get();
        ShardId shard = place.shard().id();
        cluster.repair.move(shard, Optional.of(owners.get(0).id()), Optional.of(comes.id()), 1);
        world.events.pass(Duration.ofSeconds(1));
        SimulatedNode misses = theNewOne ? comes : owners.get(1);
        int before = Contents.of(misses, shard).size();
        world.weather.cut(owners.get(0).id().value(), misses.id().value());
        for (int i = 0; i < 10; i++) {
            client.write(owners.get(0), Consistency.ONE); // to all shards
        }
        world.events.pass(Duration.ofSeconds(15));
        assertThat(Contents.of(misses, shard)).hasSize(before);
        world.weather.calm();
        world.events.pass(Duration.ofSeconds(30));
        assertThat(Contents.of(misses, shard).size()).as("no ring has run").isGreaterThan(before);
    }

    /** Points without a group wait for node 0, which is none: each step ended in an exception. */
    @Test
    void pointsThatWaitForTheirGroupDoNotStopBackgroundRepair() {
        SimulatedCluster cluster = new SimulatedCluster(world, Shape.allOwnersWithHints(2));
        cluster.begin();
        world.events.pass(Duration.ofSeconds(1));
        SimulatedNode alone = cluster.nodes.get(new NodeId(1));
        SimulatedNode other = cluster.nodes.get(new NodeId(2));
        Client client = new Client(world, cluster.ledger, Plot.GENTLE);
        client.write(other, Consistency.ALL);
        world.weather.metaAway(true);
        client.write(alone, Consistency.ANY, client.newTime());
        world.weather.metaAway(false);
        cluster.background.begin(Duration.ofSeconds(3));
        world.events.pass(Duration.ofSeconds(30));
        assertThat(world.faults).contains(Fault.REPAIRED_UNASKED); // it has certified the shard
    }

    /** Both owners were away and their hint queues full: each got a debt, nobody the points. */
    @Test
    void pointsThatWaitForTheirGroupWaitUntilAnOwnerOrAHintHoldsThem() throws IOException {
        Shape smallQueues =
                new Shape(2, true, 1_000, List.of(Duration.ZERO, Duration.ZERO, Duration.ZERO), 0);
        SimulatedCluster cluster = new SimulatedCluster(world, smallQueues);
        cluster.begin();
        world.events.pass(Duration.ofSeconds(1));
        SimulatedNode alone = cluster.nodes.get(new NodeId(3));
        Client client = new Client(world, cluster.ledger, Plot.GENTLE);
        long time = client.newTime();
        for (int owner = 1; owner <= 2; owner++) {
            world.weather.cut(3, owner);
            world.weather.cut(owner, 3);
        }
        alone.cutMeta(true);
        client.write(alone, Consistency.ANY, time);
        alone.cutMeta(false);
        for (int i = 0; i < 100; i++) {
            client.write(alone, Consistency.ANY, time + 1);
        }
        world.events.pass(Duration.ofSeconds(30));
        world.weather.calm();
        world.events.pass(Duration.ofMinutes(3));
        for (ShardPlace place : cluster.shards()) {
            assertThat(ring(cluster, place.shard().id()).shards()).allMatch(ShardRepair::certified);
        }
        assertThat(new AcknowledgedHolds().broken(cluster)).isEmpty();
    }

    /** The queue for the owner that was left was full: it got a debt, and nobody the points. */
    @Test
    void aHintForARemovedNodeWaitsUntilAnOwnersQueueHasRoomForIt() {
        Shape smallQueues =
                new Shape(2, true, 1_000, List.of(Duration.ZERO, Duration.ZERO, Duration.ZERO), 0);
        SimulatedCluster cluster = new SimulatedCluster(world, smallQueues);
        cluster.begin();
        Client client = new Client(world, cluster.ledger, Plot.GENTLE);
        long time = client.newTime();
        client.write(cluster.nodes.get(new NodeId(1)), Consistency.ALL, time);
        world.events.pass(Duration.ofSeconds(3));
        ShardPlace place = cluster.shards().iterator().next();
        NodeId stays = place.shard().ownerNodes().get(0);
        NodeId goes = place.shard().ownerNodes().get(1);
        SimulatedNode coordinator =
                cluster.nodes.values().stream()
                        .filter(node -> place.shard().owner(node.id()).isEmpty())
                        .findFirst()
                        .orElseThrow();
        world.weather.cut(coordinator.id().value(), stays.value());
        for (int i = 0; i < 50; i++) {
            client.write(coordinator, Consistency.ANY, time);
        }
        world.events.pass(Duration.ofSeconds(15));
        cluster.nodes.get(goes).crash();
        client.write(coordinator, Consistency.ANY, time + 1);
        world.events.pass(Duration.ofSeconds(15));
        Operation last = cluster.ledger.operations().get(51);
        assertThat(last.isAcknowledged()).isTrue();

        cluster.nodes.remove(goes);
        cluster.execute(
                MetaCommand.newBuilder()
                        .setRemoveDataNode(
                                RemoveDataNode.newBuilder()
                                        .setNodeId(goes.value())
                                        .setAcceptLoss(true)
                                        .setSeed(1)));
        world.events.pass(Duration.ofSeconds(30));
        world.weather.calm();
        world.events.pass(Duration.ofMinutes(2));
        assertThat(cluster.settled()).as(cluster.unsettled()).isTrue();
        assertThat(Contents.of(cluster.nodes.get(stays), place.shard().id()).keySet())
                .anyMatch(last::touches);
    }

    /** Each waited for room in its own queue: none was delivered, and both owners stayed behind. */
    @Test
    void fullQueuesFromBeforeAChangeOfOwnersEmptyThemselves() throws Exception {
        Shape smallQueues = new Shape(2, true, 1_000, Collections.nCopies(4, Duration.ZERO), 0);
        SimulatedCluster cluster = new SimulatedCluster(world, smallQueues);
        cluster.begin();
        Client client = new Client(world, cluster.ledger, Plot.GENTLE);
        long time = client.newTime();
        client.write(cluster.nodes.get(new NodeId(1)), Consistency.ALL, time);
        world.events.pass(Duration.ofSeconds(3));
        ShardPlace place = cluster.shards().iterator().next();
        ShardId shard = place.shard().id();
        List<SimulatedNode> others =
                cluster.nodes.values().stream()
                        .filter(node -> place.shard().owner(node.id()).isEmpty())
                        .toList();
        SimulatedNode coordinator = others.get(0);
        place.shard()
                .ownerNodes()
                .forEach(owner -> world.weather.cut(coordinator.id().value(), owner.value()));
        for (int i = 0; i < 50; i++) {
            client.write(coordinator, Consistency.ANY, time);
        }
        world.events.pass(Duration.ofSeconds(15));

        long job =
                cluster.repair
                        .move(shard, Optional.empty(), Optional.of(others.get(1).id()), 1)
                        .orElseThrow();
        cluster.repair.changeState(job, JobState.CANCELLED, "");
        cluster.repair.run(job);
        world.weather.calm();
        world.events.pass(Duration.ofMinutes(2));
        assertThat(cluster.settled()).as(cluster.unsettled()).isTrue();
    }

    /** It took one more write when all were equal, and whoever knew who had missed that died. */
    @Test
    void anOwnerThatGoesLeavesWhatItAloneHasAcknowledged() {
        SimulatedCluster cluster =
                new SimulatedCluster(
                        world,
                        Shape.ofClocks(
                                2, Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO));
        cluster.begin();
        Client client = new Client(world, cluster.ledger, Plot.GENTLE);
        long time = client.newTime();
        client.write(cluster.nodes.get(new NodeId(1)), Consistency.ALL, time);
        world.events.pass(Duration.ofSeconds(10));
        ShardPlace place = cluster.shards().iterator().next();
        ShardId shard = place.shard().id();
        NodeId goes = place.shard().ownerNodes().get(0);
        SimulatedNode stays = cluster.owners(place).get(1);
        List<SimulatedNode> others =
                cluster.nodes.values().stream()
                        .filter(node -> place.shard().owner(node.id()).isEmpty())
                        .toList();
        SimulatedNode comes = others.get(0);
        SimulatedNode coordinator = others.get(1);
        world.weather.cut(coordinator.id().value(), stays.id().value());
        world.weather.cut(coordinator.id().value(), comes.id().value());

        long job =
                cluster.repair
                        .move(shard, Optional.of(goes), Optional.of(comes.id()), 1)
                        .orElseThrow();
        cluster.meta.watch(
                cluster.image().version(),
                image -> {
                    boolean equal = image.certificate(shard).isPresent();
                    if (equal && cluster.ledger.operations().size() == 1) {
                        client.write(coordinator, Consistency.ONE, time + 1);
                    }
                },
                lost -> {});
        cluster.repair.run(job);
        coordinator.crash();
        Operation last = cluster.ledger.operations().get(1);
        assertThat(last.isAcknowledged()).isTrue();
        assertThat(cluster.image().shard(shard).orElseThrow().shard().ownerNodes())
                .containsExactlyInAnyOrder(stays.id(), comes.id());
        assertThat(Contents.of(stays, shard).keySet()).anyMatch(last::touches);
        assertThat(Contents.of(comes, shard).keySet()).anyMatch(last::touches);
    }

    /** A broken-off exchange has it open still; no scrub reads it, and nobody else will. */
    @Test
    void aFileThatAMergeHasReplacedIsNotInUse() throws Exception {
        SimulatedCluster cluster = new SimulatedCluster(world, threeNodes());
        cluster.begin();
        Client client = new Client(world, cluster.ledger, Plot.GENTLE);
        long time = client.newTime();
        client.write(cluster.nodes.get(new NodeId(1)), Consistency.ALL, time);
        world.events.pass(Duration.ofSeconds(1));
        ShardPlace place = cluster.shards().iterator().next();
        SimulatedNode owner = cluster.owners(place).get(0);
        Shard copy = owner.life().engine.shard(place.shard().id()).orElseThrow();
        copy.compactFully();
        String replaced = Storm.blockFiles(owner.disk(), place).get(0);
        try (ShardView exchange = copy.view()) {
            client.write(cluster.nodes.get(new NodeId(1)), Consistency.ALL, time + 1);
            world.events.pass(Duration.ofSeconds(1));
            copy.compactFully();
            List<String> files = Storm.blockFiles(owner.disk(), place);
            assertThat(files).hasSize(2).contains(replaced);
            flip(cluster, owner, place, replaced);
            assertThat(new DamageIsFound().broken(cluster)).isEmpty();
            flip(cluster, owner, place, files.get(1));
            assertThat(new DamageIsFound().broken(cluster)).isPresent();
        }
    }

    private static void flip(
            SimulatedCluster cluster, SimulatedNode node, ShardPlace place, String file) {
        node.disk().flipBit(file, 100);
        cluster.flipped.add(
                new DamageIsFound.Flipped(
                        node, place.shard().id(), file, node.disk().contentOf(file)));
    }
}
