package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.annealdb.data.peer.NodeCalls;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.points.Rows;
import io.annealdb.points.ShardId;
import io.annealdb.proto.ShardFilesHead;
import io.annealdb.proto.ShardFilesPart;
import io.annealdb.proto.ShardFilesRequest;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.storage.PinnedFiles;
import io.annealdb.storage.testing.Fixture;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What two owners of a shard, whose files differ, tell a backup. */
class FilesOfShardsTest {
    private static final long HELD = 1;
    private static final long LOST = 2;

    private Fixture one;
    private Fixture other;
    private boolean summing;
    private Runnable whilePinned = () -> {};

    @BeforeEach
    void equalRowsInOtherFiles() throws IOException {
        one = new Fixture(2);
        other = new Fixture(3);
        for (int i = 0; i < 3; i++) {
            Rows rows = one.rows.mixed(80);
            one.store(rows);
            one.shard.flush();
            other.store(rows);
        }
    }

    private NodeCalls node(Fixture owner) {
        return (NodeCalls)
                Proxy.newProxyInstance(
                        NodeCalls.class.getClassLoader(),
                        new Class<?>[] {NodeCalls.class},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("answerable")) {
                                return summing ? RootsQuestion.plain(List.of()) : arguments[0];
                            }
                            if (((ShardId) arguments[0]).value() == LOST) {
                                throw new RefusedException("shard 2 is missing");
                            }
                            return method.getName().equals("files")
                                    ? pinned(owner)
                                    : owner.shard.root();
                        });
    }

    private PinnedFiles pinned(Fixture owner) throws IOException {
        PinnedFiles pinned = owner.shard.pinFiles();
        whilePinned.run();
        return pinned;
    }

    private List<ShardFilesPart> told(Fixture owner, ShardFilesRequest.Builder... asked)
            throws IOException {
        List<ShardFilesPart> parts = new ArrayList<>();
        List<ShardFilesRequest> requests = new ArrayList<>();
        for (ShardFilesRequest.Builder request : asked) {
            requests.add(request.build());
        }
        try (FilesOfShards files = new FilesOfShards(node(owner), requests, () -> {})) {
            while (files.hasNext()) {
                parts.add(ShardFilesPart.parseFrom(files.next()));
            }
        }
        return parts;
    }

    private static ShardFilesRequest.Builder ask(long shard) {
        return ShardFilesRequest.newBuilder().setShardId(shard);
    }

    private ShardFilesHead head(Fixture owner) throws IOException {
        return told(owner, ask(HELD).setHeadOnly(true)).get(0).getHead();
    }

    @Test
    void anotherOwnerKnowsTheSameContentInItsOwnFiles() throws IOException {
        ShardFilesHead last = head(one);
        assertThat(last.getFilesList()).isNotEqualTo(head(other).getFilesList());
        assertThat(told(other, ask(HELD).setKnownRoot(last.getRoot())))
                .containsExactly(
                        ShardFilesPart.newBuilder().setShardId(HELD).setSame(true).build());

        other.store(1);
        assertThat(told(other, ask(HELD).setKnownRoot(last.getRoot())).get(0).getHead())
                .isEqualTo(head(other));
    }

    @Test
    void whatADeleteHidesIsAnotherContent() throws IOException {
        ByteString last = head(one).getRoot();
        other.shard.store(other.rows.delete(one.rows.nextStamp()));
        assertThat(other.shard.root().content()).isNotEqualTo(one.shard.root().content());
        assertThat(told(other, ask(HELD).setKnownRoot(last)).get(0).getHead().getDeletesCount())
                .isOne();
    }

    @Test
    void aShardThatIsWrittenToMeanwhileHasNoRoot() throws IOException {
        whilePinned =
                () -> {
                    try {
                        one.store(5);
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                };
        ShardFilesHead head = head(one);
        assertThat(head.getRoot().isEmpty()).isTrue();
        assertThat(head.getFilesCount()).isPositive();
    }

    @Test
    void aShardThatIsBeingSummedGivesItsFilesWithoutARoot() throws IOException {
        ShardFilesHead last = head(one);
        summing = true;

        assertThat(told(one, ask(HELD).setKnownRoot(last.getRoot())).get(0).getHead())
                .isEqualTo(last.toBuilder().clearRoot().build());
    }

    @Test
    void oneThatFailsKeepsNoOtherFromBeingSent() throws IOException {
        ShardFilesHead head = head(one);
        List<ShardFilesPart> parts =
                told(one, ask(LOST), ask(HELD).addHave(head.getFiles(0)), ask(LOST));
        assertThat(parts.get(0).getFailure()).isEqualTo("shard 2 is missing");
        assertThat(parts.get(1).getHead()).isEqualTo(head);
        assertThat(parts.subList(2, parts.size() - 1))
                .extracting(part -> part.getBytes().getFile())
                .containsExactlyElementsOf(head.getFilesList().subList(1, head.getFilesCount()));
        assertThat(parts.get(parts.size() - 1).getFailure()).isNotEmpty();
    }
}
