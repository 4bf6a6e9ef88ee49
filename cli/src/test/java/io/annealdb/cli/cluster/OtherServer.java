package io.annealdb.cli.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * A database of a bench's own in a server with InfluxDB's HTTP API, which the user has started. It
 * is dropped after use.
 */
final class OtherServer implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url;
    private final String database = "bench_" + UUID.randomUUID().toString().replace('-', '_');

    /**
     * @param options follow the name in CREATE DATABASE
     */
    OtherServer(String url, String options) {
        this.url = url;
        Optional<String> answer = query("CREATE DATABASE " + database + " " + options);
        if (answer.isEmpty() || answer.get().contains("\"error\"")) {
            throw new AssertionError(url + " creates no database: " + answer.orElse("timeout"));
        }
    }

    void write(String lines) {
        HttpResponse<String> reply =
                post("/write?db=" + database, lines)
                        .orElseThrow(
                                () -> new AssertionError(url + " takes no write in " + TIMEOUT));
        if (reply.statusCode() != 204) {
            throw new AssertionError(url + " refuses a write: " + reply.body());
        }
    }

    /** The answer, also if it is an error; empty after {@link #TIMEOUT}. */
    Optional<String> query(String statement) {
        String encoded = URLEncoder.encode(statement, StandardCharsets.UTF_8);
        return post("/query?epoch=ns&db=" + database + "&q=" + encoded, "").map(HttpResponse::body);
    }

    private Optional<HttpResponse<String>> post(String path, String body) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(url + path))
                        .timeout(TIMEOUT)
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
        try {
            return Optional.of(http.send(request, HttpResponse.BodyHandlers.ofString()));
        } catch (HttpTimeoutException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(url + " does not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        query("DROP DATABASE " + database);
    }
}
