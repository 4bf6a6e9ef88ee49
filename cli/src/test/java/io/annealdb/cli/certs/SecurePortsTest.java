package io.annealdb.cli.certs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.annealdb.cli.connect.Caller;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.connect.HostPort;
import io.annealdb.cli.dev.DevNode;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.HeartbeatRequest;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MetaGrpc;
import io.annealdb.proto.NodeStatusRequest;
import io.annealdb.proto.PeerProto;
import io.annealdb.proto.RegisterDataNode;
import io.annealdb.proto.StatusRequest;
import io.annealdb.proto.WhisperProto;
import io.annealdb.proto.WriteRequest;
import io.annealdb.wire.Channels;
import io.annealdb.wire.TransportSecurity;
import io.annealdb.wire.tls.KeyFiles;
import io.annealdb.wire.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of the mode "only": who gets in at which port. */
class SecurePortsTest {
    private static final Duration VALID = Duration.ofDays(30);

    /** Operators call here too: their certificates are judged call by call. */
    private static final Set<String> FOR_OPERATORS = Set.of("operators", "peers");

    @TempDir private static Path dir;
    private static final Map<String, Integer> PORTS = new LinkedHashMap<>();
    private static PlannedCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = PlannedCluster.in(dir, 1, 2);
        int shortCalls = cluster.free().next();
        DevNode meta = cluster.closed().metas().get(0);
        DevNode data =
                cluster.closed()
                        .datas()
                        .get(0)
                        .with(Map.of("node.short-call-port", Integer.toString(shortCalls)));
        cluster.nodes().start(meta);
        cluster.nodes().start(data);
        cluster.nodes().start(cluster.closed().datas().get(1));
        PORTS.put("operators", port(meta, "meta.bind-address"));
        PORTS.put("Raft", port(meta, "meta.raft-bind-address"));
        PORTS.put("peers", port(data, "node.rpc-bind-address"));
        PORTS.put("short calls", shortCalls);
        PORTS.put("gossip", port(data, "gossip.bind-address"));
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    private static int port(DevNode node, String key) {
        return HostPort.parse(node.settings().get(key)).port();
    }

    private static KeyManager[] shown(Path folder, String name) throws IOException {
        return new KeyManager[] {
            new KeyFiles(folder.resolve(name + ".pem"), folder.resolve(name + ".key")).open()
        };
    }

    /** Takes any node, so that the node alone decides. */
    private static final class Anybody implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    /** Whether the node reads what is said: whom it refuses it tells so by an alert. */
    private static boolean isHeard(KeyManager[] shown, int port) throws GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(shown, new TrustManager[] {new Anybody()}, null);
        try (Socket socket =
                tls.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(20_000);
            // No message of any protocol: it is answered, or the connection is closed in order.
            socket.getOutputStream()
                    .write("\u007fno such message ".repeat(10).getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().read();
            return true;
        } catch (SocketTimeoutException silence) {
            throw new AssertionError("port " + port + " says nothing", silence);
        } catch (IOException refused) {
            return false;
        }
    }

    @Test
    void onlyTheRightCertificateOpensAPort() throws Exception {
        Path ours = cluster.certificates();
        Path others = dir.resolve("others");
        folder(others, InstantSource.system()).operator();
        InstantSource then =
                InstantSource.fixed(InstantSource.system().instant().minus(VALID.plusDays(1)));
        folder(ours, then).node("expired", List.of());
        folder(ours, InstantSource.system()).node("stolen", List.of());
        KeyManager[] stolen = shown(ours, "stolen");
        folder(ours, InstantSource.system()).revoke("stolen");
        for (Map.Entry<String, Integer> port : PORTS.entrySet()) {
            assertThat(isHeard(new KeyManager[0], port.getValue()))
                    .as(port.getKey() + ", no certificate")
                    .isFalse();
            assertThat(isHeard(shown(others, "operator"), port.getValue()))
                    .as(port.getKey() + ", another cluster's")
                    .isFalse();
            assertThat(isHeard(shown(ours, "expired"), port.getValue()))
                    .as(port.getKey() + ", expired")
                    .isFalse();
            assertThat(isHeard(shown(ours, "data-1"), port.getValue()))
                    .as(port.getKey() + ", the right one")
                    .isTrue();
            boolean judgesCalls = FOR_OPERATORS.contains(port.getKey());
            assertThat(isHeard(stolen, port.getValue()))
                    .as(port.getKey() + ", revoked")
                    .isEqualTo(judgesCalls);
            assertThat(isHeard(shown(ours, "operator"), port.getValue()))
                    .as(port.getKey() + ", an operator's")
                    .isEqualTo(judgesCalls);
        }
    }

    private static CertificateFolder folder(Path folder, InstantSource clock) throws IOException {
        return CertificateFolder.open(folder, clock, new Random(), VALID);
    }

    @Test
    void anOperatorMakesNoCallsOfNodes() throws IOException {
        TransportSecurity operator =
                TransportSecurity.of(Optional.of(TlsSettings.operator(cluster.certificates())));
        try (Channels channels = new Channels(operator, Says.COMMAND, () -> "request")) {
            var meta = MetaGrpc.newBlockingStub(channels.to("127.0.0.1:" + PORTS.get("operators")));
            var data = DataNodeGrpc.newBlockingStub(channels.to("127.0.0.1:" + PORTS.get("peers")));
            assertThat(meta.status(StatusRequest.getDefaultInstance()).getLeader()).isNotNull();
            assertThat(data.nodeStatus(NodeStatusRequest.getDefaultInstance()).getNodeId())
                    .isPositive();
            for (ThrowingCallable call :
                    List.<ThrowingCallable>of(
                            () -> meta.heartbeat(HeartbeatRequest.getDefaultInstance()),
                            () ->
                                    meta.execute(
                                            MetaCommand.newBuilder()
                                                    .setRegisterDataNode(
                                                            RegisterDataNode.getDefaultInstance())
                                                    .build()),
                            () -> data.write(WriteRequest.getDefaultInstance()),
                            () -> data.gossip(WhisperProto.getDefaultInstance()))) {
                assertThatThrownBy(call).hasMessageContaining("Only nodes make this call");
            }
        }
    }

    @Test
    void theMembersHearOfEachOther() {
        HostPort meta = HostPort.parse(cluster.closed().metas().get(0).address());
        try (ClusterConnection connection =
                ClusterConnection.throughMeta(
                        cluster.context(),
                        new Caller(cluster.closed().certificates(), ""),
                        List.of(meta))) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() ->
                            connection.view().data().values().stream()
                                            .flatMap(node -> node.getPeersList().stream())
                                            .filter(PeerProto::getLive)
                                            .count()
                                    == 2);
        }
    }
}
