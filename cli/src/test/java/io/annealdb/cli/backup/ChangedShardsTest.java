package io.annealdb.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.cli.connect.ChangedShards;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.terminal.Terminal;
import io.annealdb.cli.terminal.Terminals;
import io.annealdb.cli.transfer.Export;
import io.annealdb.cli.truncate.HotGroups;
import io.annealdb.image.ClusterImage;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.ExportLinesRequest;
import io.annealdb.proto.FilesOfShardsRequest;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.RetentionPolicyProto;
import io.annealdb.proto.ScanChunk;
import io.annealdb.proto.ShardFilesHead;
import io.annealdb.proto.ShardFilesPart;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A shard changes after a command has taken its image, and its owner refuses it. */
@Timeout(30)
class ChangedShardsTest {
    private static final String REFUSAL = "node 1 does not own shard 5";
    private static final String CASES =
            """
            MOVED, 2, ''
            EXPIRED, 1, ''
            DROPPED, 1, it was dropped from db.autogen meanwhile; run this again
            NONE, 1, data-1: node 1 does not own shard 5
            META_IS_AWAY, 1, data-1: node 1 does not own shard 5
            """;

    enum Change {
        MOVED,
        EXPIRED,
        DROPPED,
        NONE,
        META_IS_AWAY
    }

    @TempDir Path folder;
    private final AtomicInteger calls = new AtomicInteger();
    private final PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    private final Terminal terminal = Terminals.plain(nowhere, nowhere);

    /** Plays the former owner in the first call, and the current one after it. */
    private final DataNodeGrpc.DataNodeImplBase owners =
            new DataNodeGrpc.DataNodeImplBase() {
                @Override
                public void filesOfShards(
                        FilesOfShardsRequest request, StreamObserver<ScanChunk> out) {
                    ShardFilesPart.Builder part = ShardFilesPart.newBuilder().setShardId(5);
                    if (calls.incrementAndGet() == 1) {
                        part.setFailure(REFUSAL);
                    } else {
                        part.setHead(ShardFilesHead.getDefaultInstance());
                    }
                    out.onNext(ScanChunk.newBuilder().addRuns(part.build().toByteString()).build());
                    out.onCompleted();
                }

                @Override
                public void exportLines(ExportLinesRequest request, StreamObserver<ScanChunk> out) {
                    if (calls.incrementAndGet() == 1) {
                        out.onError(Status.NOT_FOUND.withDescription(REFUSAL).asRuntimeException());
                    } else {
                        out.onCompleted();
                    }
                }
            };

    /** The shard is of 1970. */
    private static ClusterImage before(ClusterImage image, Change change) {
        ImageProto.Builder proto = image.toProto().toBuilder();
        policyOf(proto).setDuration(change == Change.DROPPED ? 0 : Duration.ofDays(1).toNanos());
        return ClusterImage.fromProto(proto.build());
    }

    private static ClusterImage after(ClusterImage image, Change change) {
        ImageProto.Builder proto = image.toProto().toBuilder().setVersion(image.version() + 1);
        if (change == Change.META_IS_AWAY) {
            throw CommandFailure.failed("no meta node answers");
        } else if (change == Change.MOVED) {
            proto.setNextNodeId(3)
                    .addDataNodes(proto.getDataNodes(0).toBuilder().setId(2).setName("data-2"));
            policyOf(proto)
                    .getGroupsBuilder(0)
                    .getShardsBuilder(0)
                    .getOwnersBuilder(0)
                    .setNodeId(2);
        } else if (change != Change.NONE) {
            policyOf(proto).clearGroups();
        }
        return ClusterImage.fromProto(proto.build());
    }

    private static RetentionPolicyProto.Builder policyOf(ImageProto.Builder image) {
        return image.getDatabasesBuilder(0).getPoliciesBuilder(0);
    }

    @ParameterizedTest
    @CsvSource(textBlock = CASES)
    void aBackup(Change change, int asked, String why) throws Exception {
        LateHintsTest.serve(
                owners,
                (image, data) -> {
                    ClusterImage first = before(image, change);
                    BackupManifest made =
                            new Backup(
                                            first,
                                            () -> after(first, change),
                                            data,
                                            new FolderStore(folder),
                                            0,
                                            InstantSource.system(),
                                            terminal)
                                    .run(Instant.now(), List.copyOf(first.shards()), "");

                    assertThat(made.shards()).hasSize(change == Change.MOVED ? 1 : 0);
                    assertThat(made.missing())
                            .isEqualTo(
                                    why.isEmpty()
                                            ? List.of()
                                            : List.of("shard 5 is not in it: " + why));
                });
        assertThat(calls).hasValue(asked);
    }

    @ParameterizedTest
    @CsvSource(textBlock = CASES)
    void anExport(Change change, int asked, String why) throws Exception {
        LateHintsTest.serve(
                owners,
                (image, data) -> {
                    ClusterImage first = before(image, change);
                    ChangedShards shards =
                            new ChangedShards(
                                    first, () -> after(first, change), InstantSource.system());
                    Export.Wanted all =
                            new Export.Wanted(
                                    any -> true, any -> true, List.of(), 0, Long.MAX_VALUE);

                    assertThat(new Export(shards, data, all, nowhere).run(terminal))
                            .isEqualTo(
                                    why.isEmpty()
                                            ? List.of()
                                            : List.of("shard 5 is left out: " + why));
                });
        assertThat(calls).hasValue(asked);
    }

    @ParameterizedTest
    @CsvSource(textBlock = CASES)
    void aTruncation(Change change, int asked, String why) throws Exception {
        LateHintsTest.serve(
                owners,
                (image, data) -> {
                    ChangedShards shards =
                            new ChangedShards(
                                    image, () -> after(image, change), InstantSource.system());
                    HotGroups groups = new HotGroups(data, shards, Instant.EPOCH);

                    if (why.contains(REFUSAL)) {
                        assertThatThrownBy(() -> groups.of(Optional.empty()))
                                .hasMessageContaining(why);
                    } else {
                        assertThat(groups.of(Optional.empty()))
                                .hasSize(change == Change.MOVED ? 1 : 0);
                    }
                });
        assertThat(calls).hasValue(asked);
    }
}
