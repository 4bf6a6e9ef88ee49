package io.annealdb.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.image.repair.RepairConfig;
import io.annealdb.meta.log.RaftLog.Member;
import io.annealdb.proto.MetaNodeProto;
import io.annealdb.proto.PeerReply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupSearchTest {
    private static final UUID GROUP = new UUID(1, 2);

    private static MetaNodeConfig config(int peers) {
        return new MetaNodeConfig(
                "m1",
                Path.of("dir"),
                ":1",
                ":2",
                IntStream.rangeClosed(1, peers)
                        .mapToObj(i -> new MetaPeer("m" + i, "h" + i + ":1", "h" + i + ":2"))
                        .toList(),
                0,
                RepairConfig.DEFAULT,
                Duration.ZERO);
    }

    private static PeerReply peer(UUID group, String cluster, String... members) {
        PeerReply.Builder reply =
                PeerReply.newBuilder()
                        .setName("m2")
                        .setGroup(group.toString())
                        .setClusterId(cluster);
        for (String member : members) {
            reply.addMembers(
                    MetaNodeProto.newBuilder().setName(member).setRaftAddress(member + ":1"));
        }
        return reply.build();
    }

    @Test
    void newNodesFoundAClusterWhereThereIsNone() throws IOException {
        GroupSearch alone = GroupSearch.of(config(3), Optional.empty(), List.of());
        assertThat(alone.members()).hasSize(3);
        assertThat(alone.mark()).isEqualTo(FolderMark.founding(config(3)));
        GroupSearch unnamed =
                GroupSearch.of(config(3), Optional.empty(), List.of(peer(GROUP, "", "m1", "m2")));
        assertThat(unnamed).isEqualTo(alone);
        GroupSearch ofOldRelease =
                GroupSearch.of(
                        config(3), Optional.empty(), List.of(PeerReply.getDefaultInstance()));
        assertThat(ofOldRelease).isEqualTo(alone);
    }

    @Test
    void aNewNodeWaitsWhereOthersHaveACluster() throws IOException {
        List<PeerReply> peers = List.of(peer(GROUP, "c", "m2", "m3"));
        GroupSearch found = GroupSearch.of(config(4), Optional.empty(), peers);
        assertThat(found.members()).isEmpty();
        assertThat(found.mark().group()).isEqualTo(GROUP);
        assertThat(GroupSearch.of(config(4), Optional.of(found.mark()), peers)).isEqualTo(found);
        FolderMark tooEarly = FolderMark.founding(config(3));
        assertThat(GroupSearch.of(config(3), Optional.of(tooEarly), peers).mark().group())
                .as("it had started when none of them answered")
                .isEqualTo(GROUP);
    }

    @Test
    void aMemberThatLostItsFolderIsOneAgain() throws IOException {
        assertThat(
                        GroupSearch.of(
                                        config(1),
                                        Optional.empty(),
                                        List.of(peer(GROUP, "c"), peer(GROUP, "c", "m1", "m2")))
                                .members())
                .containsExactly(new Member("m1", "m1:1"), new Member("m2", "m2:1"));
    }

    @Test
    void aMemberThatLostItsFolderStartsOnlyIfTheOthersCanHaveALeader() throws IOException {
        PeerReply left = peer(GROUP, "c", "m1", "m2", "m3").toBuilder().setLeaderless(true).build();
        assertThatThrownBy(() -> GroupSearch.of(config(3), Optional.empty(), List.of(left)))
                .hasMessageContaining("only these answer with their folders: m2. Start the others");
        for (PeerReply other : List.of(left, PeerReply.getDefaultInstance())) {
            assertThat(GroupSearch.of(config(3), Optional.empty(), List.of(left, other)).members())
                    .hasSize(3);
        }
    }

    @Test
    void aNodeThatWasRemovedDoesNotStart() throws IOException {
        FolderMark mark = FolderMark.joining(config(3), GROUP).ofCluster("c");
        assertThatThrownBy(() ->
                        GroupSearch.of(
                                config(3),
                                Optional.of(mark),
                                List.of(peer(GROUP, "c", "m2", "m3"))))
                .hasMessageContaining("The meta node m1 was removed from cluster c.");
        PeerReply leaderless = peer(GROUP, "c", "m2", "m3").toBuilder().setLeaderless(true).build();
        for (PeerReply unsure :
                List.of(peer(GROUP, "c"), leaderless, peer(new UUID(3, 4), "d", "m2"))) {
            assertThat(GroupSearch.of(config(3), Optional.of(mark), List.of(unsure)).members())
                    .hasSize(3);
        }
    }

    @Test
    void peersOfTwoClustersAreRefused() {
        assertThatThrownBy(() ->
                        GroupSearch.of(
                                config(3),
                                Optional.empty(),
                                List.of(peer(GROUP, "c", "m2"), peer(new UUID(3, 4), "d", "m3"))))
                .hasMessageContaining("different clusters");
    }
}
