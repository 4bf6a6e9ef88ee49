package io.annealdb.cli.certs;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.proto.ImageReply;
import io.annealdb.proto.ImageRequest;
import io.annealdb.proto.MetaGrpc;
import io.annealdb.wire.Channels;
import io.annealdb.wire.TransportSecurity;
import io.annealdb.wire.WireServer;
import io.annealdb.wire.tls.TlsMode;
import io.annealdb.wire.tls.TlsSettings;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may call whom over gRPC, and what the others are told. */
class GrpcTlsTest {
    /** It speaks of whoever is refused. */
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    @TempDir private Path dir;
    private TestCertificates ours;
    private TestCertificates others;

    @BeforeEach
    void certificates() throws IOException {
        GRPC.setLevel(Level.WARNING);
        ours = new TestCertificates(dir.resolve("ours"), InstantSource.system());
        others = new TestCertificates(dir.resolve("others"), InstantSource.system());
    }

    private static final class Answering extends MetaGrpc.MetaImplBase {
        @Override
        public void image(ImageRequest request, StreamObserver<ImageReply> answer) {
            answer.onNext(ImageReply.getDefaultInstance());
            answer.onCompleted();
        }
    }

    private static WireServer serve(Optional<TlsSettings> called) throws IOException {
        return WireServer.start(
                new InetSocketAddress("127.0.0.1", 0),
                TransportSecurity.of(called),
                Says.NODE,
                Runnable::run,
                List.of(new Answering()));
    }

    private static void call(Optional<TlsSettings> caller, WireServer server) throws IOException {
        call(caller, Says.COMMAND, server);
    }

    private static void call(Optional<TlsSettings> caller, Says says, WireServer server)
            throws IOException {
        try (Channels channels =
                new Channels(TransportSecurity.of(caller), says, () -> "request")) {
            MetaGrpc.newBlockingStub(channels.to("127.0.0.1:" + server.port()))
                    .withDeadlineAfter(20, TimeUnit.SECONDS)
                    .image(ImageRequest.getDefaultInstance());
        }
    }

    private static void call(Optional<TlsSettings> caller, Optional<TlsSettings> called)
            throws IOException {
        try (WireServer server = serve(called)) {
            call(caller, server);
        }
    }

    private static Optional<TlsSettings> plain() {
        return Optional.empty();
    }

    @Test
    void membersOfAClusterTalkInAllModesThatMayMeet() throws IOException {
        Optional<TlsSettings> both = Optional.of(ours.node(TlsMode.BOTH));
        Optional<TlsSettings> only = Optional.of(ours.node(TlsMode.ONLY));
        for (Optional<TlsSettings> caller : List.of(plain(), both)) {
            for (Optional<TlsSettings> called : List.of(plain(), both)) {
                call(caller, called);
            }
        }
        call(both, only);
        call(only, both);
        call(only, only);
    }

    @Test
    void whoSpeaksNoTlsIsToldHow() {
        assertThatThrownBy(() -> call(plain(), Optional.of(ours.node(TlsMode.ONLY))))
                .hasMessageContaining("this node takes nothing else")
                .hasMessageContaining("--tls FOLDER");
    }

    @Test
    void whoInsistsOnTlsIsToldThatThereIsNone() {
        assertThatThrownBy(() -> call(Optional.of(ours.node(TlsMode.ONLY)), plain()))
                .hasMessageContaining("the other side speaks no TLS");
    }

    @Test
    void anotherClusterIsRefusedByTheCaller() {
        assertThatThrownBy(() ->
                        call(
                                Optional.of(others.node(TlsMode.ONLY)),
                                Optional.of(ours.node(TlsMode.ONLY))))
                .hasMessageContaining("CN=node is signed by CN=AnnealDB cluster")
                .hasMessageContaining("no authority in " + dir.resolve("others"));
    }

    @Test
    void anExpiredCertificateIsRefusedByEitherSide() {
        assertThatThrownBy(() ->
                        call(
                                Optional.of(ours.node(TlsMode.ONLY)),
                                Optional.of(ours.expired(TlsMode.ONLY))))
                .hasMessageContaining("CN=expired has expired at");
        assertThatThrownBy(() ->
                        call(
                                Optional.of(ours.expired(TlsMode.ONLY)),
                                Optional.of(ours.node(TlsMode.ONLY))))
                .hasMessageContaining("refuses this one's certificate");
    }

    @Test
    void aRevokedCertificateIsRefusedByEitherSide() throws IOException {
        Optional<TlsSettings> revoked = Optional.of(ours.revoked(TlsMode.ONLY));
        Optional<TlsSettings> node = Optional.of(ours.node(TlsMode.ONLY));
        assertThatThrownBy(() -> call(node, revoked)).hasMessageContaining("CN=revoked, number");
        assertThatThrownBy(() -> call(revoked, node))
                .hasMessageContaining("CN=revoked, number")
                .hasMessageContaining("was revoked at");
    }

    @Test
    void anOperatorCannotPoseAsANode() throws IOException {
        Optional<TlsSettings> operator = Optional.of(ours.operator());
        try (WireServer server = serve(Optional.of(ours.node(TlsMode.ONLY)))) {
            call(operator, Says.COMMAND, server);
            assertThatThrownBy(() -> call(operator, Says.NODE, server))
                    .hasMessageContaining("is an operator's, and the call is made as nodes do");
        }
    }

    @Test
    void aCertificateWithoutARoleIsANodesAndAnOperators() throws IOException {
        Optional<TlsSettings> without = Optional.of(ours.withoutRole(TlsMode.ONLY));
        try (WireServer server = serve(without)) {
            call(without, Says.COMMAND, server);
            call(without, Says.NODE, server);
        }
    }

    @Test
    void aRenewedCertificateIsShownWithoutARestart() throws IOException {
        Optional<TlsSettings> caller = Optional.of(ours.node(TlsMode.ONLY));
        try (WireServer server = serve(Optional.of(ours.expired(TlsMode.ONLY)))) {
            assertThatThrownBy(() -> call(caller, server)).hasMessageContaining("has expired at");
            ours.renew();
            call(caller, server);
        }
    }
}
