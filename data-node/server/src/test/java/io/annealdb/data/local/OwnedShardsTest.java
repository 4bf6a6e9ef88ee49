package io.annealdb.data.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.codahale.metrics.MetricRegistry;
import com.google.common.reflect.Reflection;
import io.annealdb.data.testing.StepScheduler;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.MetaRecord;
import io.annealdb.image.decide.Decisions;
import io.annealdb.image.decide.MetaRules;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.DropShard;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.OwnerProto;
import io.annealdb.proto.OwnerStateProto;
import io.annealdb.proto.RetentionPolicyProto;
import io.annealdb.proto.ShardGroupProto;
import io.annealdb.proto.ShardProto;
import io.annealdb.storage.Engine;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.engine.LocalEngine;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a node's folder holds, against what the image says that it owns. */
class OwnedShardsTest {
    private static final NodeId SELF = new NodeId(1);
    private static final ShardId SHARD = new ShardId(5);

    private final StepScheduler time = new StepScheduler(Instant.EPOCH);
    private SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private LocalEngine engine = open();
    private OwnedShards shards = new OwnedShards(engine, SELF, "here:1");

    private LocalEngine open() {
        try {
            return LocalEngine.open(EngineOptions.small(), disk, time, time, new MetricRegistry());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void restart() throws IOException {
        engine.close();
        engine = open();
        shards = new OwnedShards(engine, SELF, "here:1");
    }

    private ClusterImage image(long heldBelow, int... owners) {
        return OneShardImage.of(engine.folderId(), heldBelow, owners);
    }

    private Shard shard() {
        return engine.shard(SHARD).orElseThrow();
    }

    @Test
    void aShardThatMetaPlacesElsewhereIsSetAsideAndDroppedOnItsRecordAlone() throws IOException {
        shards.follow(image(0, 1, 2));
        assertThat(shards.holdsOrphans(image(0, 1, 2))).isFalse();
        ClusterImage moved = image(0, 2, 3);
        shards.follow(moved);
        assertThat(shards.holdsOrphans(moved)).isTrue();
        shards.setAsideOrphans(moved, () -> image(0, 1, 2));
        assertThat(engine.shard(SHARD)).as("it has come back meanwhile").isPresent();
        shards.setAsideOrphans(moved, () -> moved);
        assertThat(engine.shard(SHARD)).isEmpty();
        assertThat(engine.orphans()).containsOnlyKeys(SHARD);
        assertThat(shards.holdsOrphans(moved)).isFalse();
        restart();
        shards.follow(image(0, 2, 3));
        assertThat(engine.orphans()).containsOnlyKeys(SHARD);
        shards.follow(image(0));
        assertThat(engine.orphans()).isEmpty();
    }

    @Test
    void noImageWaitsForTheReplayOfAShardThatIsToGo() throws IOException {
        shards.follow(image(0, 1, 2));
        restart();
        shards.setAsideOrphans(image(0, 2, 3), () -> image(0, 2, 3));

        assertThat(shards.follow(image(0))).isTrue();

        assertThat(shards.followMore()).isTrue();
        assertThat(engine.isPending(SHARD)).isTrue();
        engine.awaitNewest();
        assertThat(shards.followMore()).isFalse();
        assertThat(engine.specs()).isEmpty();
    }

    @Test
    void aDatabaseOfWhichNoShardIsHereIsDroppedAsWell() throws IOException {
        shards.follow(image(0, 1));
        ClusterImage emptied = image(0);
        shards.follow(emptied);
        assertThat(engine.seriesCounts()).containsOnlyKeys("db");
        ClusterImage without =
                ClusterImage.fromProto(
                        emptied.toProto().toBuilder().clearDatabases().setVersion(8).build());
        shards.follow(without);
        assertThat(engine.seriesCounts()).isEmpty();
        assertThat(disk.files()).noneMatch(path -> path.startsWith("series/"));
    }

    @Test
    void veryManyThatWereSetAsideAreRemovedAFewAtATime() throws IOException {
        ImageProto.Builder many = fortyShards();
        shards.follow(ClusterImage.fromProto(many.build()));
        for (int number = 10; number < 50; number++) {
            engine.keepDropped(new ShardId(number));
        }
        many.getDatabasesBuilder(0).getPoliciesBuilder(0).clearGroups();
        assertThat(shards.follow(ClusterImage.fromProto(many.setVersion(8).build()))).isTrue();
        assertThat(engine.dropped()).hasSizeBetween(1, 39);
        while (shards.followMore()) {
            assertThat(engine.dropped()).hasSizeLessThan(39);
        }
        assertThat(engine.dropped()).isEmpty();
    }

    @Test
    void thoseThatAreToBeFilledAreMadeWhenTheyAreNeeded() throws IOException {
        ImageProto.Builder many = fortyShards();
        for (ShardGroupProto.Builder group :
                many.getDatabasesBuilder(0).getPoliciesBuilder(0).getGroupsBuilderList()) {
            group.getShardsBuilder(0).getOwnersBuilder(0).setState(OwnerStateProto.FILLING);
        }
        ClusterImage image = ClusterImage.fromProto(many.build());
        assertThat(shards.follow(image)).isFalse();
        assertThat(engine.shards()).isEmpty();
        assertThat(shards.heldBelow(image)).as("new shards count as held meanwhile").isEqualTo(100);

        Shard needed = shards.open(image, image.shard(new ShardId(49)).orElseThrow());

        assertThat(needed.health()).isEqualTo(ShardHealth.MISSING);
        assertThat(engine.shards()).hasSize(1);
    }

    @Test
    void anImageThatDropsNothingHereCostsNoLookAtAllShards() throws IOException {
        List<String> calls = new ArrayList<>();
        Engine watched =
                Reflection.newProxy(
                        Engine.class,
                        (proxy, method, arguments) -> {
                            calls.add(method.getName());
                            return method.invoke(engine, arguments);
                        });
        shards = new OwnedShards(watched, SELF, "here:1");
        ImageProto.Builder many = fortyShards();
        ShardProto.Builder moving =
                many.getDatabasesBuilder(0)
                        .getPoliciesBuilder(0)
                        .getGroupsBuilder(0)
                        .getShardsBuilder(0);
        moving.getOwnersBuilder(0).setState(OwnerStateProto.FILLING);
        ClusterImage image = ClusterImage.fromProto(many.build());
        shards.follow(image);
        shards.open(image, image.shard(new ShardId(10)).orElseThrow());
        calls.clear();

        moving.getOwnersBuilder(0).setState(OwnerStateProto.SERVING);
        shards.follow(ClusterImage.fromProto(many.setVersion(8).build()));

        assertThat(calls).isNotEmpty().doesNotContain("specs");
    }

    @Test
    void aShardThatWasMadeByAnImageBeforeItsDropGoesWithTheNext() throws IOException {
        ClusterImage before = image(0, 1);
        ImageProto.Builder after = image(0).toProto().toBuilder();
        shards.follow(ClusterImage.fromProto(after.setVersion(8).build()));
        shards.open(before, before.shard(SHARD).orElseThrow());
        assertThat(engine.shard(SHARD)).isPresent();

        shards.follow(ClusterImage.fromProto(after.setVersion(9).build()));

        assertThat(engine.shard(SHARD)).isEmpty();
    }

    private ImageProto.Builder fortyShards() {
        ImageProto.Builder many = image(0, 1).toProto().toBuilder().setNextShardId(100);
        RetentionPolicyProto.Builder policy =
                many.getDatabasesBuilder(0).getPoliciesBuilder(0).clearGroups();
        for (int number = 10; number < 50; number++) {
            policy.addGroups(
                    ShardGroupProto.newBuilder()
                            .setId(number)
                            .setStart(number * 1_000_000L)
                            .setEnd((number + 1) * 1_000_000L)
                            .addShards(
                                    ShardProto.newBuilder()
                                            .setId(number)
                                            .setGridWindows(64)
                                            .setGridBuckets(64)
                                            .addOwners(OwnerProto.newBuilder().setNodeId(1))));
        }
        return many;
    }

    @Test
    void veryManyShardsAreDroppedAFewAtATime() throws IOException {
        ImageProto.Builder many = fortyShards();
        assertThat(shards.follow(ClusterImage.fromProto(many.build()))).isFalse();
        assertThat(engine.shards()).hasSize(40);

        many.getDatabasesBuilder(0).getPoliciesBuilder(0).clearGroups();
        assertThat(shards.follow(ClusterImage.fromProto(many.setVersion(8).build()))).isTrue();
        assertThat(engine.shards()).hasSizeBetween(1, 39);
        assertThat(shards.follow(ClusterImage.fromProto(many.setVersion(9).build())))
                .as("who drops the others does so already")
                .isFalse();
        while (shards.followMore()) {
            assertThat(engine.shards()).isNotEmpty();
        }
        assertThat(engine.shards()).isEmpty();
    }

    @Test
    void anImageThatDoesNotKnowAShardYetMakesItNoOrphan() throws IOException {
        shards.follow(image(0, 1));
        ClusterImage older =
                ClusterImage.fromProto(
                        image(0).toProto().toBuilder().setNextShardId(4).setVersion(2).build());
        assertThat(shards.holdsOrphans(older)).isFalse();
        shards.follow(older);
        assertThat(shard().health()).isEqualTo(ShardHealth.WHOLE);
    }

    @Test
    void aNewFolderHoldsWhatWasPlacedHereBeforeItAsMissingAtOnce() {
        shards.follow(image(6, 1));
        assertThat(shard().health()).isEqualTo(ShardHealth.MISSING);
        assertThat(shard().trouble()).contains("does not have it");
    }

    @Test
    void aFolderHoldsWhatItsListNames() {
        assertThat(shards.heldBelow(image(0, 1))).as("5 is not there yet").isEqualTo(5);
        shards.follow(image(0, 1));
        assertThat(shards.heldBelow(image(0, 1))).isEqualTo(6);
    }

    @Test
    void aFolderThatMetaDoesNotKnowHoldsNothing() {
        ClusterImage ofAnother =
                ClusterImage.fromProto(
                        image(0, 1).toProto().toBuilder()
                                .setDataNodes(
                                        0,
                                        image(0, 1).toProto().getDataNodes(0).toBuilder()
                                                .setFolderId("another"))
                                .build());
        assertThat(shards.heldBelow(ofAnother)).isZero();
    }

    @Test
    void aFolderWhoseListOrIdIsLostTakesANewOneAndItsShardsAreMissingThoughTheirFilesAreThere()
            throws IOException {
        for (String lost : new String[] {"shards.log", "node.id"}) {
            disk = new SimulatedDirectory(new Random(2));
            engine = open();
            shards = new OwnedShards(engine, SELF, "here:1");
            shards.follow(image(0, 1));
            String before = engine.folderId().toString();
            engine.close();
            disk.remove(lost);
            engine = open();
            shards = new OwnedShards(engine, SELF, "here:1");
            assertThat(engine.folderId().toString()).isNotEqualTo(before);
            shards.follow(image(6, 1)); // as meta answers to a registration with another folder
            assertThat(shard().health()).as(lost).isEqualTo(ShardHealth.MISSING);
        }
    }

    @Test
    void whatOneShardHasLostIsSaidOfThatShardAtOnce() throws IOException {
        shards.follow(image(0, 1));
        engine.close();
        disk.remove("data/db/autogen/5");
        disk.remove("wal/db/autogen/5");
        engine = open();
        assertThat(shard().health()).isEqualTo(ShardHealth.MISSING);
        shard().markWhole(shard().losses());
        engine.close();
        disk.remove("data/db/autogen/5/manifest");
        engine = open();
        assertThat(shard().health()).isNotEqualTo(ShardHealth.WHOLE);
    }

    @Test
    void anOldOrphanDoesNotTakeTheCopyAlongThatIsKeptForUndrop() throws IOException {
        shards.follow(image(0, 1, 2));
        shards.setAsideOrphans(image(0, 2, 3), () -> image(0, 2, 3));
        shards.follow(
                ClusterImage.fromProto(image(0, 1).toProto().toBuilder().setVersion(8).build()));
        assertThat(engine.orphans()).containsOnlyKeys(SHARD);

        MetaCommand drop =
                MetaCommand.newBuilder()
                        .setNow(1)
                        .setDropShard(DropShard.newBuilder().setShardId(SHARD.value()))
                        .build();
        ClusterImage dropped =
                ClusterImage.fromProto(
                        image(0, 1).toProto().toBuilder()
                                .setVersion(9)
                                .setRules(MetaRules.KNOWN)
                                .build());
        for (MetaRecord record : Decisions.decide(dropped, drop).records()) {
            dropped = dropped.apply(record);
        }
        assertThat(dropped.isSetAside(SHARD)).isTrue();
        shards.follow(dropped);

        assertThat(engine.dropped()).containsExactly(SHARD);
    }

    @Test
    void aProcessThatAnotherFolderHasReplacedOpensNoShard() throws IOException {
        ClusterImage own = image(0, 1, 2);
        shards.follow(own);
        ClusterImage replaced = OneShardImage.of(new UUID(7, 7), 0, 1, 2);
        shards.follow(replaced);
        assertThatThrownBy(() -> shards.open(replaced, replaced.shard(SHARD).orElseThrow()))
                .hasMessageContaining("another data folder");
        shards.follow(own);
        assertThat(shards.open(own, own.shard(SHARD).orElseThrow())).isSameAs(shard());
    }

    @Test
    void aProcessIsSupersededByACopyOfItsFolderAtAnotherAddress() {
        shards.follow(at("before:1"));
        assertThat(shards.superseded()).as("it has moved, and is not registered yet").isEmpty();
        shards.follow(at("here:1"));
        assertThat(shards.superseded()).isEmpty();
        shards.follow(at("copy:1"));
        assertThat(shards.superseded().orElseThrow()).contains("is registered at copy:1");
    }

    private ClusterImage at(String address) {
        ImageProto.Builder image = image(0, 1, 2).toProto().toBuilder();
        image.getDataNodesBuilder(0).setRpcAddress(address);
        return ClusterImage.fromProto(image.build());
    }
}
