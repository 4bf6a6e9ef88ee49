package io.annealdb.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.annealdb.cli.connect.HttpNodes;
import io.annealdb.cli.connect.InfluxHttp;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.RowsCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LineSenderTest {
    private final List<byte[]> bodies = new CopyOnWriteArrayList<>();
    private HttpServer node;

    @BeforeEach
    void start() throws IOException {
        node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.start();
    }

    @AfterEach
    void stop() {
        node.stop(0);
    }

    private void takes(String path) {
        node.createContext(
                path,
                exchange -> {
                    boolean known = exchange.getRequestURI().getPath().equals(path);
                    byte[] body = exchange.getRequestBody().readAllBytes();
                    if (known) {
                        bodies.add(body);
                        exchange.sendResponseHeaders(204, -1);
                    } else {
                        byte[] reply = "404 page not found\n".getBytes(StandardCharsets.UTF_8);
                        exchange.sendResponseHeaders(404, reply.length);
                        exchange.getResponseBody().write(reply);
                    }
                    exchange.close();
                });
    }

    private static Rows row(long time) {
        Map<String, FieldValue> fields = Map.of("f", new FieldValue.FloatValue(time));
        return Rows.builder().add(SeriesKey.ofCanonical("m,h=a"), time, Stamp.NONE, fields).build();
    }

    private void send() throws IOException {
        String address = "127.0.0.1:" + node.getAddress().getPort();
        InfluxHttp http = new InfluxHttp();
        try (LineSender sender =
                new LineSender(http, new HttpNodes(http, List.of(address)), 1, 0)) {
            sender.take("db", "", row(1));
            sender.take("db", "", row(2));
            sender.finish();
        }
    }

    @Test
    void aSendingThreadThatFailsEndsTheWaitForItsBatch() throws IOException {
        InfluxHttp http = new InfluxHttp();
        try (LineSender sender = new LineSender(http, new HttpNodes(http, List.of()), 1, 0)) {
            sender.take("db", "", row(1));
            assertThatThrownBy(sender::finish).hasMessageStartingWith("A batch could not be sent");
        }
    }

    @Test
    void fewRowsTravelTogether() throws IOException {
        takes("/write/rows");
        send();
        assertThat(bodies).hasSize(1);
        Rows rows = RowsCodec.decode(bodies.get(0), 0, bodies.get(0).length);
        assertThat(rows.size()).isEqualTo(2);
        assertThat(rows.time(1)).isEqualTo(2);
        assertThat(rows.seriesCount()).isOne();
    }

    @Test
    void aNodeOfAnEarlierReleaseIsSentLines() throws IOException {
        takes("/write");
        send();
        assertThat(bodies)
                .extracting(body -> new String(body, StandardCharsets.UTF_8))
                .containsExactly("m,h=a f=1.0 1\nm,h=a f=2.0 2\n");
    }
}
