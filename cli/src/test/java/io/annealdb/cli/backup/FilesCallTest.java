package io.annealdb.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.annealdb.cli.connect.DataNodes;
import io.annealdb.data.node.ThreadScheduler;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.points.NodeId;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.Envelope;
import io.annealdb.proto.FileBytes;
import io.annealdb.proto.ScanChunk;
import io.annealdb.proto.ShardFilesHead;
import io.annealdb.proto.ShardFilesPart;
import io.annealdb.proto.ShardFilesRequest;
import io.annealdb.wire.Channels;
import io.annealdb.wire.Identity;
import io.annealdb.wire.TransportSecurity;
import io.annealdb.wire.WireServer;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class FilesCallTest {
    private static final ShardFilesHead HEAD =
            ShardFilesHead.newBuilder().addDeletes(bytes("d")).build();
    private static final FileBytes BYTES = FileBytes.newBuilder().setBytes(bytes("b")).build();

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** Knows nobody, and refuses nobody. */
    static final class Anybody implements Identity {
        @Override
        public Envelope outgoing() {
            return Envelope.newBuilder().setProtocolVersion(PROTOCOL_VERSION).build();
        }

        @Override
        public void incoming(Envelope envelope) {}
    }

    static DataNodeInfo node(String address) {
        return new DataNodeInfo(
                new NodeId(1), "data-1", address, address, "", "", false, "f", 1, 1, 1, "s", false);
    }

    private static ShardFilesRequest asked(long shard) {
        return ShardFilesRequest.newBuilder().setShardId(shard).build();
    }

    private static ShardFilesPart.Builder part(long shard) {
        return ShardFilesPart.newBuilder().setShardId(shard);
    }

    /** Of an earlier release, which knows a call for each shard alone. */
    private static final class Earlier extends DataNodeGrpc.DataNodeImplBase {
        @Override
        public void shardFiles(ShardFilesRequest request, StreamObserver<ScanChunk> out) {
            if (request.getShardId() == 2) {
                out.onError(
                        Status.FAILED_PRECONDITION.withDescription("missing").asRuntimeException());
                return;
            }
            out.onNext(
                    ScanChunk.newBuilder()
                            .addRuns(HEAD.toByteString())
                            .addRuns(BYTES.toByteString())
                            .build());
            out.onCompleted();
        }
    }

    @Test
    void aNodeOfAnEarlierReleaseIsAskedShardByShard() throws Exception {
        try (ThreadScheduler scheduler = new ThreadScheduler("served");
                WireServer server =
                        WireServer.start(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                                TransportSecurity.plaintext(),
                                new Anybody(),
                                scheduler,
                                List.of(new Earlier()));
                Channels channels =
                        new Channels(TransportSecurity.plaintext(), new Anybody(), () -> "r")) {
            FilesCall call =
                    new FilesCall(
                            new DataNodes(channels),
                            node("127.0.0.1:" + server.port()),
                            List.of(asked(1), asked(2), asked(3)));
            assertThat(call.parts())
                    .toIterable()
                    .containsExactly(
                            part(1).setHead(HEAD).build(),
                            part(1).setBytes(BYTES).build(),
                            part(2).setFailure("missing").build(),
                            part(3).setHead(HEAD).build(),
                            part(3).setBytes(BYTES).build());
        }
    }
}
