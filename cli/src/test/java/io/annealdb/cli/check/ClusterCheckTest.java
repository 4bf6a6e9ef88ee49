package io.annealdb.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.annealdb.cli.connect.Caller;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.connect.HostPort;
import io.annealdb.data.node.ThreadScheduler;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.repair.RepairCodec;
import io.annealdb.points.NodeId;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.CurrentImageReply;
import io.annealdb.proto.CurrentImageRequest;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.Envelope;
import io.annealdb.proto.HopOrder;
import io.annealdb.proto.HopProgress;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.OwnerProto;
import io.annealdb.proto.RootsReply;
import io.annealdb.proto.RootsRequest;
import io.annealdb.repair.check.ShardCheck;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.ring.Hop;
import io.annealdb.wire.Identity;
import io.annealdb.wire.TransportSecurity;
import io.annealdb.wire.WireServer;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Against two owners whose roots differ, and whose comparisons break off. */
@Timeout(30)
class ClusterCheckTest {
    private static final int SHARDS = 20;

    private final ImageProto.Builder image =
            OwnedShardsImage.of(
                    SHARDS,
                    OwnerProto.newBuilder().setNodeId(1).build(),
                    OwnerProto.newBuilder().setNodeId(2).build());
    private final AtomicInteger comparisons = new AtomicInteger();
    private final AtomicInteger listings = new AtomicInteger();
    private volatile boolean successorIsAway;
    private volatile boolean largeAndWritten;
    private volatile boolean sourceStops;
    private final AtomicInteger writes = new AtomicInteger();

    private final class Owner extends DataNodeGrpc.DataNodeImplBase implements Identity {
        private final int id;

        Owner(int id) {
            this.id = id;
        }

        @Override
        public Envelope outgoing() {
            return Envelope.newBuilder().setProtocolVersion(PROTOCOL_VERSION).build();
        }

        @Override
        public void incoming(Envelope envelope) {}

        @Override
        public void currentImage(
                CurrentImageRequest request, StreamObserver<CurrentImageReply> out) {
            out.onNext(CurrentImageReply.newBuilder().setImage(image).build());
            out.onCompleted();
        }

        @Override
        public void roots(RootsRequest request, StreamObserver<RootsReply> out) {
            RootsReply.Builder reply = RootsReply.newBuilder();
            ByteString root =
                    ByteString.copyFrom(
                            ShardRoot.untold(largeAndWritten ? writes.incrementAndGet() : id)
                                    .encode());
            request.getShardIdsList()
                    .forEach(shard ->
                            reply.addRootsBuilder()
                                    .setShardId(shard)
                                    .setRoot(root)
                                    .setBytes(largeAndWritten ? 1 << 30 : 0));
            out.onNext(reply.build());
            out.onCompleted();
        }

        @Override
        public void runHop(HopOrder order, StreamObserver<HopProgress> out) {
            if (sourceStops) {
                out.onError(Status.CANCELLED.asRuntimeException());
                return;
            }
            comparisons.incrementAndGet();
            listings.addAndGet(Long.signum(order.getListPointsMax()));
            HopReport report =
                    HopReport.planned(new Hop(new NodeId(id), new NodeId(order.getTo())))
                            .transitionTo(HopPhase.ABANDONED, "no answer in time");
            out.onNext(
                    HopProgress.newBuilder()
                            .setReport(RepairCodec.encode(report))
                            .setAway(successorIsAway ? order.getTo() : 0)
                            .setEnded(true)
                            .build());
            out.onCompleted();
        }
    }

    private WireServer serve(int id, ThreadScheduler threads) throws IOException {
        Owner owner = new Owner(id);
        WireServer server =
                WireServer.start(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        TransportSecurity.plaintext(),
                        owner,
                        threads,
                        List.of(owner));
        image.addDataNodesBuilder()
                .setId(id)
                .setName("data-" + id)
                .setIncarnation(1)
                .setFolderIncarnation(1)
                .setRpcAddress("127.0.0.1:" + server.port());
        return server;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void copiesThatCouldNotBeComparedAreNotEqual(boolean away) throws IOException {
        successorIsAway = away;

        assertThat(check()).hasSize(SHARDS).allMatch(check -> check.unreachable().size() == 2);
        assertThat(comparisons.get() < 2 * SHARDS)
                .as("an owner is waited for once")
                .isEqualTo(away);
    }

    @Test
    void aNodeThatStopsInAComparisonIsUnreachable() throws IOException {
        sourceStops = true;

        assertThat(check()).hasSize(SHARDS).noneMatch(check -> check.unreachable().isEmpty());
    }

    @Test
    void largeShardsInUseBeginWithTheLookThatListsPoints() throws IOException {
        largeAndWritten = true;

        assertThat(check()).hasSize(SHARDS).allMatch(check -> check.unreachable().size() == 2);
        assertThat(listings).hasValue(2 * SHARDS);
        assertThat(comparisons).hasValue(2 * SHARDS);
    }

    private List<ShardCheck> check() throws IOException {
        try (ThreadScheduler threads = new ThreadScheduler("served");
                WireServer one = serve(1, threads);
                WireServer two = serve(2, threads);
                ClusterConnection connection =
                        ClusterConnection.throughData(
                                new Caller(Optional.empty(), ""),
                                List.of(
                                        new HostPort("127.0.0.1", one.port()),
                                        new HostPort("127.0.0.1", two.port())))) {
            ClusterImage known = connection.image();

            return ClusterCheck.counting(connection, known).check(known.shardsOf(new NodeId(1)));
        }
    }
}
