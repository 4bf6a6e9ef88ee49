package io.annealdb.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.cli.connect.ChangedShards;
import io.annealdb.cli.connect.DataNodes;
import io.annealdb.cli.connect.HintRetries;
import io.annealdb.cli.connect.OwnersInTurn;
import io.annealdb.cli.terminal.ProgressLines;
import io.annealdb.cli.terminal.Terminals;
import io.annealdb.cli.truncate.HotGroups;
import io.annealdb.data.local.LocalReads;
import io.annealdb.data.node.ThreadScheduler;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.ShardId;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.DataNodeProto;
import io.annealdb.proto.DatabaseProto;
import io.annealdb.proto.ExportLinesRequest;
import io.annealdb.proto.FilesOfShardsRequest;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.OwnerProto;
import io.annealdb.proto.RetentionPolicyProto;
import io.annealdb.proto.ScanChunk;
import io.annealdb.proto.ShardFilesHead;
import io.annealdb.proto.ShardFilesPart;
import io.annealdb.proto.ShardGroupProto;
import io.annealdb.proto.ShardProto;
import io.annealdb.wire.Channels;
import io.annealdb.wire.TransportSecurity;
import io.annealdb.wire.WireServer;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hints come up for the only owner of a shard after a command has begun to read it. */
@Timeout(30)
class LateHintsTest {
    private static final ShardId SHARD = new ShardId(5);
    private static final long GROUP_NS = Duration.ofHours(1).toNanos();
    private static final int RETRIES = 2;
    private static final String CASES =
            """
            node 1 is behind: hints may wait for it on node 2, 2, 3, true
            node 1 is behind: hints may wait for it on node 2, 9, 3, false
            shard 5 on node 1 is damaged, 1, 1, false
            """;

    @TempDir Path folder;
    private final AtomicInteger calls = new AtomicInteger();

    private static ClusterImage image(String address) {
        ShardProto.Builder shard =
                ShardProto.newBuilder()
                        .setId(SHARD.value())
                        .setGridWindows(64)
                        .setGridBuckets(64)
                        .addOwners(OwnerProto.newBuilder().setNodeId(1));
        RetentionPolicyProto.Builder policy =
                RetentionPolicyProto.newBuilder()
                        .setName("autogen")
                        .setGroupDuration(GROUP_NS)
                        .setReplication(1)
                        .addGroups(
                                ShardGroupProto.newBuilder()
                                        .setId(3)
                                        .setEnd(GROUP_NS)
                                        .addShards(shard));
        return ClusterImage.fromProto(
                ImageProto.newBuilder()
                        .setClusterId("c")
                        .setVersion(7)
                        .setNextNodeId(2)
                        .setNextGroupId(4)
                        .setNextShardId(6)
                        .setNextRepairId(1)
                        .setNextDatabaseId(2)
                        .addDataNodes(
                                DataNodeProto.newBuilder()
                                        .setId(1)
                                        .setName("data-1")
                                        .setIncarnation(1)
                                        .setFolderIncarnation(1)
                                        .setRpcAddress(address))
                        .addDatabases(
                                DatabaseProto.newBuilder()
                                        .setId(1)
                                        .setName("db")
                                        .addPolicies(policy))
                        .build());
    }

    interface Command {
        void run(ClusterImage image, DataNodes data) throws IOException;
    }

    static void serve(DataNodeGrpc.DataNodeImplBase owner, Command command) throws Exception {
        try (ThreadScheduler scheduler = new ThreadScheduler("served");
                WireServer server =
                        WireServer.start(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                                TransportSecurity.plaintext(),
                                new FilesCallTest.Anybody(),
                                scheduler,
                                List.of(owner));
                Channels channels =
                        new Channels(
                                TransportSecurity.plaintext(),
                                new FilesCallTest.Anybody(),
                                () -> "r")) {
            command.run(image("127.0.0.1:" + server.port()), new DataNodes(channels));
        }
    }

    @Test
    void aTruncationAsksAgain() throws Exception {
        DataNodeGrpc.DataNodeImplBase owner =
                new DataNodeGrpc.DataNodeImplBase() {
                    @Override
                    public void exportLines(
                            ExportLinesRequest request, StreamObserver<ScanChunk> out) {
                        if (calls.incrementAndGet() == 1) {
                            out.onError(
                                    Status.FAILED_PRECONDITION
                                            .withDescription(LocalReads.HINTS_WAIT)
                                            .asRuntimeException());
                        } else {
                            out.onCompleted();
                        }
                    }
                };

        serve(
                owner,
                (image, data) ->
                        assertThat(
                                        new HotGroups(
                                                        data,
                                                        new ChangedShards(
                                                                image,
                                                                () -> image,
                                                                InstantSource.system()),
                                                        Instant.EPOCH)
                                                .of(Optional.empty()))
                                .extracting(HotGroups.HotGroup::cut)
                                .containsExactly(Optional.of(Duration.ofMinutes(1).toNanos())));

        assertThat(calls).hasValue(2);
    }

    @ParameterizedTest
    @CsvSource(textBlock = CASES)
    void aBackupAsksAgain(String refusal, int refusals, int asked, boolean given) throws Exception {
        DataNodeGrpc.DataNodeImplBase owner =
                new DataNodeGrpc.DataNodeImplBase() {
                    @Override
                    public void filesOfShards(
                            FilesOfShardsRequest request, StreamObserver<ScanChunk> out) {
                        ShardFilesPart.Builder part =
                                ShardFilesPart.newBuilder().setShardId(SHARD.value());
                        if (calls.incrementAndGet() <= refusals) {
                            part.setFailure(refusal);
                        } else {
                            part.setHead(ShardFilesHead.getDefaultInstance());
                        }
                        out.onNext(
                                ScanChunk.newBuilder()
                                        .addRuns(part.build().toByteString())
                                        .build());
                        out.onCompleted();
                    }
                };
        List<String> missing = new ArrayList<>();
        serve(
                owner,
                (image, data) -> {
                    ShardPlace place = image.shard(SHARD).orElseThrow();
                    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
                    CopyRounds rounds =
                            new CopyRounds(
                                    new ChangedShards(image, () -> image, InstantSource.system()),
                                    data,
                                    new BlockFiles(new FolderStore(folder), 0),
                                    new AcknowledgedWrites(
                                            nodes -> Map.of(), List.of(), InstantSource.system()),
                                    new HintRetries(RETRIES),
                                    new ProgressLines(Terminals.plain(nowhere, nowhere)));
                    ShardCopy copy =
                            new ShardCopy(
                                    place,
                                    Optional.empty(),
                                    place.shard().ownerNodes(),
                                    new HashMap<>());

                    assertThat(rounds.run(List.of(copy), missing)).hasSize(given ? 1 : 0);
                });
        assertThat(calls).hasValue(asked);
        assertThat(missing)
                .isEqualTo(given ? List.of() : List.of("shard 5 is not in it: data-1: " + refusal));
    }

    @ParameterizedTest
    @CsvSource(textBlock = CASES)
    void anExportAsksAgain(String refusal, int refusals, int asked, boolean given)
            throws Exception {
        ClusterImage image = image("127.0.0.1:1");

        Optional<String> why =
                OwnersInTurn.read(
                        image,
                        image.shard(SHARD).orElseThrow().shard().owners(),
                        new HintRetries(RETRIES),
                        node -> {
                            if (calls.incrementAndGet() <= refusals) {
                                throw Status.FAILED_PRECONDITION
                                        .withDescription(refusal)
                                        .asRuntimeException();
                            }
                        });

        assertThat(why).isEqualTo(given ? Optional.empty() : Optional.of("data-1: " + refusal));
        assertThat(calls).hasValue(asked);
    }
}
