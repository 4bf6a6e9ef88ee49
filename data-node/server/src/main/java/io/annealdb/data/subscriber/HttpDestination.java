package io.annealdb.data.subscriber;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends lines to {@code /write} of a server that speaks as InfluxDB does. */
final class HttpDestination implements Destination {
    private static final int OK_MAX = 299;

    private final HttpClient client;
    private final URI uri;
    private final Optional<String> authorization;
    private final Duration timeout;

    /**
     * @param uri with all parameters of the write
     * @param authorization the header
     */
    HttpDestination(HttpClient client, URI uri, Optional<String> authorization, Duration timeout) {
        this.client = client;
        this.uri = uri;
        this.authorization = authorization;
        this.timeout = timeout;
    }

    @Override
    public void send(List<byte[]> lines) throws IOException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).header("User-Agent", "AnnealDB").POST(body(lines));
        authorization.ifPresent(text -> request.header("Authorization", text));
        // The timeout of a request ends with the headers of the reply, and its body may never come.
        Future<HttpResponse<Void>> reply =
                client.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding());
        try {
            int status = reply.get(timeout.toNanos(), TimeUnit.NANOSECONDS).statusCode();
            if (status > OK_MAX) {
                throw new IOException("HTTP " + status);
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("no reply within [subscriber] http-timeout", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the subscription was dropped, or the node stops", e);
        } finally {
            reply.cancel(true);
        }
    }

    /** Read as it is sent: a destination that hangs holds no copy of the lines. */
    private static BodyPublisher body(List<byte[]> lines) {
        long length = lines.stream().mapToLong(line -> line.length + 1).sum();
        return BodyPublishers.fromPublisher(
                BodyPublishers.ofInputStream(() -> new JoinedLines(lines)), length);
    }
}
