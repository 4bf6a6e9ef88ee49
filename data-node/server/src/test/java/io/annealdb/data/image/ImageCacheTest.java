package io.annealdb.data.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.annealdb.data.peer.ImageSpread;
import io.annealdb.data.testing.StepScheduler;
import io.annealdb.meta.client.InMemoryMeta;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.NodeId;
import io.annealdb.proto.HeartbeatReply;
import io.annealdb.proto.InitCluster;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.NodeLivenessProto;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.testing.HookedDirectory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ImageCacheTest {
    private final StepScheduler time = new StepScheduler(Instant.ofEpochSecond(1000));
    private final InMemoryMeta meta = new InMemoryMeta();

    @BeforeEach
    void cluster() throws Exception {
        meta.execute(
                MetaCommand.newBuilder()
                        .setNow(time.millis())
                        .setInitCluster(
                                InitCluster.newBuilder()
                                        .setClusterId("c-1")
                                        .setHashKeyLow(1)
                                        .setHashKeyHigh(2)
                                        .setDefaultReplication(3))
                        .build());
    }

    private long change(String database) {
        MetaCommand.Builder command = MetaCommand.newBuilder();
        command.getCreateDatabaseBuilder().setName(database);
        return assertDoesNotThrow(() -> meta.execute(command.build())).getImageVersion();
    }

    private ImageCache withoutWatch() throws Exception {
        return ImageCache.open(new SimulatedDirectory(new Random(1)), meta, time, time);
    }

    @Test
    void aVersionAnnouncedWhileAnOlderOneIsAwaitedIsFetched() throws Exception {
        ImageCache images = withoutWatch();
        images.heardOf(change("a"));
        images.linearizable();
        images.heardOf(change("b"));
        time.pass(ImageSpread.TIMEOUT);
        assertThat(images.image().database("b")).isPresent();
    }

    @Test
    void writesWaitForAnElectionButNotForAMajorityThatIsGone() throws Exception {
        ImageCache images = withoutWatch();
        change("a");
        Optional<HeartbeatReply> leaderless =
                Optional.of(HeartbeatReply.newBuilder().setLeaderless(true).build());
        Executable ensure = () -> images.ensureGroups("a", "autogen", List.of(0L), List.of());

        images.afterHeartbeat(leaderless);
        assertDoesNotThrow(ensure);

        for (int beat = 0; beat < 10; beat++) {
            images.afterHeartbeat(leaderless);
        }
        assertThatThrownBy(ensure::execute)
                .isInstanceOf(MetaUnavailableException.class)
                .hasMessageContaining("no leader");

        images.afterHeartbeat(Optional.of(HeartbeatReply.getDefaultInstance()));
        assertDoesNotThrow(ensure);
    }

    @Test
    void aVersionAnnouncedDuringAFetchIsFetched() throws Exception {
        ImageCache images = withoutWatch();
        images.onChange(image -> images.heardOf(change("b")));
        images.heardOf(change("a"));
        time.pass(ImageSpread.TIMEOUT);
        assertThat(images.image().database("b")).isPresent();
    }

    @Test
    void aVersionThatMetaDoesNotHaveIsAskedForOnce() throws Exception {
        ImageCache images = withoutWatch();
        images.heardOf(1_000);
        time.pass(ImageSpread.TIMEOUT);
        change("a");
        time.pass(ImageSpread.TIMEOUT);
        assertThat(images.image().database("a")).isEmpty();
    }

    /** Whatever was thrown, also what is no trouble of the disk. */
    @Test
    void anImageThatCouldNotBeKeptIsKeptLater() throws Exception {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        Directory failing =
                HookedDirectory.onAppend(
                        disk,
                        "image.log.tmp",
                        () -> {
                            throw new OutOfMemoryError("unable to create native thread");
                        });
        ImageCache images = ImageCache.open(failing, meta, time, time);
        long version = images.linearizable().version();
        time.run();
        assertThat(disk.exists(KeptImage.FILE)).isFalse();
        time.pass(Duration.ofSeconds(10));
        assertThat(ImageCache.open(disk, meta, time, time).image().version()).isEqualTo(version);
    }

    @Test
    void pointsWithoutAShardGroupAreHintsForNoNode() throws Exception {
        ImageCache images = withoutWatch();
        NodeLivenessProto.Builder holder =
                NodeLivenessProto.newBuilder()
                        .setNodeId(2)
                        .setState("alive")
                        .addHinted(0)
                        .addHinted(1);
        images.afterHeartbeat(Optional.of(HeartbeatReply.newBuilder().addNodes(holder).build()));
        assertThat(images.hintTargets(new NodeId(2))).containsExactly(new NodeId(1));
    }
}
