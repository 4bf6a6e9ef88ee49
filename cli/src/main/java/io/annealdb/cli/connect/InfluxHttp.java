package io.annealdb.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.SequenceInputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/** A client of the InfluxDB API of data nodes. Any thread may use it. */
public final class InfluxHttp {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration CONNECT_MAX = Duration.ofSeconds(5);
    private static final Duration PING_EVERY = Duration.ofSeconds(10);

    /** A node whose disk hangs answers pings, but perhaps never this write. */
    private static final Duration WRITE_MAX = Duration.ofMinutes(2);

    private static final int OK_MAX = 299;

    /** So much of an answer is buffered first: until then another node can step in. */
    private static final int HEAD_BYTES = 1 << 20;

    private final Optional<String> authorization;
    private final String scheme;
    private final Duration pingEvery;
    private final HttpClient client;

    /** For data nodes that speak HTTP and want no user. */
    public InfluxHttp() {
        this(Optional.empty(), Optional.empty());
    }

    /**
     * @param authorization the header
     * @param trust with one, HTTPS is spoken
     */
    public InfluxHttp(Optional<String> authorization, Optional<SSLContext> trust) {
        this(authorization, trust, PING_EVERY);
    }

    InfluxHttp(Optional<String> authorization, Optional<SSLContext> trust, Duration pingEvery) {
        this.pingEvery = pingEvery;
        this.authorization = authorization;
        scheme = trust.isPresent() ? "https" : "http";
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(CONNECT_MAX);
        trust.ifPresentOrElse(builder::sslContext, () -> withoutTls(builder));
        client = builder.build();
    }

    /** A context that is never used: the JDK's own would take a quarter of a command's CPU. */
    private static void withoutTls(HttpClient.Builder builder) {
        builder.sslContext(new SSLContext(null, null, "none") {})
                .sslParameters(new SSLParameters());
    }

    /** The header of a user. */
    public static String basic(String user, String password) {
        byte[] pair = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(pair);
    }

    /**
     * What came back.
     *
     * @param body as it was sent
     */
    public record Answer(int status, String body) {
        public boolean isOk() {
            return InfluxHttp.isOk(status);
        }

        public JsonNode json() throws IOException {
            return JSON.readTree(body);
        }

        /** The error of the request, or of its first statement that has one; empty if none has. */
        public String error() throws IOException {
            return body.isBlank() ? isOk() ? "" : "HTTP " + status : error(json());
        }

        /** The same of a body that was read already. */
        public String error(JsonNode json) {
            String whole = json.path("error").asText("");
            if (!whole.isEmpty()) {
                return whole;
            }
            for (JsonNode result : json.path("results")) {
                if (result.has("error")) {
                    return result.path("error").asText();
                }
            }
            return isOk() ? "" : "HTTP " + status;
        }
    }

    static boolean isOk(int status) {
        return status <= OK_MAX;
    }

    /**
     * Asks a query.
     *
     * @param parameters besides {@code q}: db, epoch, replica, …
     */
    public Answer query(String address, String influxQl, Map<String, String> parameters)
            throws IOException {
        return send(address, queryRequest(address, influxQl, parameters));
    }

    private HttpRequest.Builder queryRequest(
            String address, String influxQl, Map<String, String> parameters) {
        return HttpRequest.newBuilder(uri(address, "/query", parameters))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("q=" + encode(influxQl)));
    }

    /** The same for an answer of any length. */
    public StreamedAnswer open(String address, String influxQl, Map<String, String> parameters)
            throws IOException {
        HttpResponse<InputStream> response =
                exchange(
                        address,
                        queryRequest(address, influxQl, parameters),
                        BodyHandlers.ofInputStream());
        InputStream body = watch(address).watched(response.body());
        try {
            InputStream head = new ByteArrayInputStream(body.readNBytes(HEAD_BYTES));
            return new StreamedAnswer(
                    address, response.statusCode(), new SequenceInputStream(head, body));
        } catch (IOException e) {
            body.close();
            throw unanswered(address, e);
        }
    }

    /**
     * The same as bytes, read as they come.
     *
     * @param accepted the form that is wanted; a server that does not have it answers with JSON
     * @throws IOException also if it is none but an error
     */
    public InputStream stream(
            String address, String influxQl, Map<String, String> parameters, String accepted)
            throws IOException {
        HttpResponse<InputStream> response =
                exchange(
                        address,
                        queryRequest(address, influxQl, parameters).header("Accept", accepted),
                        BodyHandlers.ofInputStream());
        if (!isOk(response.statusCode())) {
            response.body().close();
            throw new IOException(
                    address
                            + ": "
                            + response.headers()
                                    .firstValue("X-Influxdb-Error")
                                    .orElse("HTTP " + response.statusCode()));
        }
        return watch(address).watched(response.body());
    }

    private ReplyWatch watch(String address) {
        return new ReplyWatch(address, pingEvery, () -> ping(address, pingEvery).join());
    }

    /** Whether it is answered in time; any status will do. */
    CompletableFuture<Boolean> ping(String address, Duration max) {
        HttpRequest.Builder ping =
                HttpRequest.newBuilder(uri(address, "/ping", Map.of())).timeout(max);
        authorization.ifPresent(text -> ping.header("Authorization", text));
        return client.sendAsync(ping.build(), BodyHandlers.discarding())
                .handle((response, failure) -> failure == null)
                .completeOnTimeout(false, max.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Writes line protocol.
     *
     * @param parameters db, precision, consistency
     */
    public Answer write(String address, String lines, Map<String, String> parameters)
            throws IOException {
        return write(address, lines.getBytes(StandardCharsets.UTF_8), parameters);
    }

    /** The same, of UTF-8. */
    public Answer write(String address, byte[] lines, Map<String, String> parameters)
            throws IOException {
        return post(address, "/write", lines, parameters);
    }

    /** The same, of rows as nodes write them. */
    public Answer writeRows(String address, byte[] rows, Map<String, String> parameters)
            throws IOException {
        return post(address, "/write/rows", rows, parameters);
    }

    private Answer post(String address, String path, byte[] body, Map<String, String> parameters)
            throws IOException {
        return send(
                address,
                HttpRequest.newBuilder(uri(address, path, parameters))
                        .timeout(WRITE_MAX)
                        .POST(BodyPublishers.ofByteArray(body)));
    }

    private Answer send(String address, HttpRequest.Builder request) throws IOException {
        HttpResponse<String> response =
                exchange(address, request, BodyHandlers.ofString(StandardCharsets.UTF_8));
        return new Answer(response.statusCode(), response.body());
    }

    private <T> HttpResponse<T> exchange(
            String address, HttpRequest.Builder request, HttpResponse.BodyHandler<T> body)
            throws IOException {
        authorization.ifPresent(text -> request.header("Authorization", text));
        try {
            return watch(address).await(client.sendAsync(request.build(), body));
        } catch (IOException e) {
            throw unanswered(address, e);
        }
    }

    private IOException unanswered(String address, IOException cause) {
        return switch (cause) {
            case InterruptedIOException _ -> cause;
            case SSLException _ ->
                    new IOException(
                            address
                                    + " speaks no HTTPS that can be trusted: "
                                    + cause.getMessage()
                                    + ". --unsafe-ssl takes any certificate.",
                            cause);
            default ->
                    new IOException("no data node answers at " + scheme + "://" + address, cause);
        };
    }

    private URI uri(String address, String path, Map<String, String> parameters) {
        String query =
                parameters.entrySet().stream()
                        .map(entry -> encode(entry.getKey()) + "=" + encode(entry.getValue()))
                        .collect(Collectors.joining("&"));
        return URI.create(scheme + "://" + address + path + (query.isEmpty() ? "" : "?" + query));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
