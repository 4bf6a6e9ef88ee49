package io.annealdb.data.http;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code /health}, as InfluxDB answers it: 503 and {@code fail} while the node does not take writes
 * or cannot do its work. It may answer queries all the same.
 */
final class HealthEndpoint implements Endpoint {
    private final String version;
    private final NodeHealth node;
    private final Supplier<String> metaTrouble;

    /**
     * @param metaTrouble what is wrong with the meta service, while the node itself does its work
     */
    HealthEndpoint(String version, NodeHealth node, Supplier<String> metaTrouble) {
        this.version = version;
        this.node = node;
        this.metaTrouble = metaTrouble;
    }

    private String ready() {
        return Stream.of(
                        "ready for queries and writes", metaTrouble.get(), sentence(node.warning()))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(". "));
    }

    private static String sentence(String text) {
        return text.isEmpty() ? "" : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    @Override
    public void serve(Exchange exchange) throws IOException {
        Optional<String> found = node.trouble();
        if (found.isEmpty() && "true".equals(exchange.query().get("caught-up"))) {
            found = node.catchingUp();
        }
        exchange.reply(
                found.isEmpty() ? 200 : 503,
                "application/json",
                HealthText.of(version, found, ready()));
    }
}
