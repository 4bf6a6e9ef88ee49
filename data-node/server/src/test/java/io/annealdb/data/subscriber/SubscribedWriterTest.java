package io.annealdb.data.subscriber;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.codahale.metrics.MetricRegistry;
import com.sun.net.httpserver.HttpServer;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.meta.client.InMemoryMeta;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.Rows;
import io.annealdb.points.line.LineProtocol;
import io.annealdb.points.line.Precision;
import io.annealdb.proto.CreateDatabase;
import io.annealdb.proto.CreateSubscription;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.SubscriptionProto;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** With real receivers on this machine. */
class SubscribedWriterTest implements ClusterView {
    private final InMemoryMeta meta = new InMemoryMeta();

    @Override
    public ClusterImage image() {
        try {
            return meta.image(true);
        } catch (MetaUnavailableException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public ClusterImage linearizable() {
        return image();
    }

    @Override
    public Optional<DatabaseInfo> database(String name) {
        return image().database(name);
    }

    private static Rows rows(String lines) {
        byte[] body = lines.getBytes(StandardCharsets.UTF_8);
        return LineProtocol.parse(body, body.length, Precision.SECOND, 0).rows();
    }

    @Test
    void aWriteToTheDefaultPolicyReachesItsSubscribersAsInfluxDbSendsIt() throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer http =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext(
                "/",
                call -> {
                    String body =
                            new String(
                                    call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                    received.add(
                            call.getRequestURI()
                                    + " "
                                    + call.getRequestHeaders().getFirst("Authorization")
                                    + " "
                                    + body);
                    call.sendResponseHeaders(204, -1);
                    call.close();
                });
        http.start();
        try (DatagramSocket udp = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            udp.setSoTimeout(20_000);
            meta.execute(
                    MetaCommand.newBuilder()
                            .setCreateDatabase(CreateDatabase.newBuilder().setName("db"))
                            .build());
            meta.execute(
                    MetaCommand.newBuilder()
                            .setCreateSubscription(
                                    CreateSubscription.newBuilder()
                                            .setSubscription(
                                                    SubscriptionProto.newBuilder()
                                                            .setDatabase("db")
                                                            .setRetentionPolicy("autogen")
                                                            .setName("s")
                                                            .setAll(true)
                                                            .addDestinations(
                                                                    "http://u:p@127.0.0.1:"
                                                                            + http.getAddress()
                                                                                    .getPort()
                                                                            + "/pre/?x=1")
                                                            .addDestinations(
                                                                    "udp://127.0.0.1:"
                                                                            + udp.getLocalPort())))
                            .build());
            try (SubscribedWriter writer =
                    new SubscribedWriter(
                            (database, policy, rows, level) ->
                                    policy.equals("none")
                                            ? new WriteOutcome.PolicyNotFound(policy)
                                            : new WriteOutcome.Written(List.of(), 0),
                            this,
                            new SubscriberSettings(true, Duration.ofSeconds(9), false, "", 2, 9),
                            new MetricRegistry())) {
                writer.write("db", "none", rows("lost v=1 1"), Consistency.ONE);
                writer.write("other", "", rows("lost v=1 1"), Consistency.ONE);
                writer.write("db", "", rows("m,t=a v=1 1\nm,t=b i=2i 2"), Consistency.ONE);
                await().atMost(Duration.ofMinutes(1)).until(() -> !received.isEmpty());
                assertThat(received)
                        .containsExactly(
                                "/pre/write?consistency=&db=db&precision=ns&rp=autogen&x=1"
                                        + " Basic dTpw m,t=a v=1.0 1000000000\n"
                                        + "m,t=b i=2i 2000000000\n");
                DatagramPacket packet = new DatagramPacket(new byte[1000], 1000);
                udp.receive(packet);
                assertThat(
                                new String(
                                        packet.getData(),
                                        0,
                                        packet.getLength(),
                                        StandardCharsets.UTF_8))
                        .isEqualTo("m,t=a v=1.0 1000000000");
            }
        } finally {
            http.stop(0);
        }
    }

    /**
     * Else the points would go to the subscribers of a policy that has become the default since.
     */
    @Test
    void theDefaultPolicyIsLookedUpOnce() throws Exception {
        meta.execute(
                MetaCommand.newBuilder()
                        .setCreateDatabase(CreateDatabase.newBuilder().setName("db"))
                        .build());
        SubscriptionProto.Builder subscription =
                SubscriptionProto.newBuilder()
                        .setDatabase("db")
                        .setRetentionPolicy("autogen")
                        .setName("s")
                        .addDestinations("udp://127.0.0.1:9");
        meta.execute(
                MetaCommand.newBuilder()
                        .setCreateSubscription(
                                CreateSubscription.newBuilder().setSubscription(subscription))
                        .build());
        try (SubscribedWriter writer =
                new SubscribedWriter(
                        (database, policy, rows, level) -> new WriteOutcome.PolicyNotFound(policy),
                        this,
                        new SubscriberSettings(true, Duration.ofSeconds(9), false, "", 2, 9),
                        new MetricRegistry())) {
            assertThat(writer.write("db", "", rows("m v=1 1"), Consistency.ONE))
                    .isEqualTo(new WriteOutcome.PolicyNotFound("autogen"));
        }
    }
}
