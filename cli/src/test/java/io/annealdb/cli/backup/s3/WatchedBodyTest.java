package io.annealdb.cli.backup.s3;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

@Timeout(60)
class WatchedBodyTest {
    /** It asks for the body, and reads none of it. */
    private static Socket freeze(ServerSocket store) {
        try {
            Socket client = store.accept();
            client.getOutputStream()
                    .write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return client;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void anUploadToAStoreThatFreezesFails() throws IOException {
        try (ServerSocket store = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                S3Client client =
                        S3Client.builder()
                                .httpClientBuilder(UrlConnectionHttpClient.builder())
                                .region(Region.US_EAST_1)
                                .forcePathStyle(true)
                                .credentialsProvider(() -> AwsBasicCredentials.create("a", "b"))
                                .endpointOverride(
                                        URI.create("http://127.0.0.1:" + store.getLocalPort()))
                                .build()) {
            CompletableFuture<Socket> frozen = CompletableFuture.supplyAsync(() -> freeze(store));
            byte[] part = new byte[2 * S3Upload.PART_BYTES];
            WatchedBody watched = new WatchedBody(part, part.length, Duration.ofSeconds(1));

            assertThatThrownBy(() ->
                            watched.sendBy(body ->
                                    client.putObject(of -> of.bucket("bucket").key("k"), body)))
                    .hasRootCauseMessage("it takes no more of an upload");
            frozen.join().close();
        }
    }
}
