package io.annealdb.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class HttpNodesTest {
    private final List<HttpServer> servers = new ArrayList<>();
    private final List<String> queried = new CopyOnWriteArrayList<>();
    private final List<String> addresses = List.of(serve(), serve());
    private final HttpNodes nodes = new HttpNodes(new InfluxHttp(), addresses);
    private volatile String frozen = addresses.get(0);

    private String serve() {
        try {
            HttpServer server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            String address = "127.0.0.1:" + server.getAddress().getPort();
            server.createContext(
                    "/",
                    exchange -> {
                        if (exchange.getRequestURI().getPath().equals("/query")) {
                            queried.add(address);
                        }
                        if (!address.equals(frozen)) {
                            exchange.sendResponseHeaders(204, -1);
                            exchange.close();
                        }
                    });
            server.start();
            servers.add(server);
            return address;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void aFrozenNodeGetsNoQueryAndNoTurnUntilItAnswersAPing() throws IOException {
        try (var answer = nodes.open("SHOW DATABASES", Map.of())) {
            assertThat(answer.read((_, _) -> {}, OutputStream.nullOutputStream())).isEmpty();
        }
        assertThat(queried).containsExactly(addresses.get(1));
        assertThat(nodes.inTurn(0)).isEqualTo(addresses.get(1));

        frozen = "";

        await().until(() -> nodes.inTurn(0).equals(addresses.get(0)));
    }

    @Test
    void whenAllAreSilentEachHasItsTurn() {
        servers.forEach(server -> server.stop(0));
        nodes.pingAll();
        assertThat(List.of(nodes.inTurn(0), nodes.inTurn(1))).isEqualTo(addresses);
    }
}
