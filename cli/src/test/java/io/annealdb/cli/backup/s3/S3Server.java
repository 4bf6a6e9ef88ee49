package io.annealdb.cli.backup.s3;

import io.annealdb.wire.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.awaitility.Awaitility;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A real S3 server, s3proxy, in a process of its own; it keeps all in memory. While it runs, the
 * clients of this process are configured for it, and for nothing else.
 */
public final class S3Server implements AutoCloseable {
    private static final String ENDPOINT = "aws.endpointUrlS3";

    private final Process process;
    private final Map<String, String> settings;

    /** Returns at once: {@link #makeBucket} waits for it. */
    public S3Server(Path dir) throws IOException {
        String endpoint = "http://127.0.0.1:" + new FreePorts(new Random(), Set.of()).next();
        Path config = dir.resolve("s3proxy.properties");
        Files.write(
                config,
                List.of(
                        "s3proxy.endpoint=" + endpoint,
                        "s3proxy.authorization=aws-v2-or-v4",
                        "s3proxy.identity=key",
                        "s3proxy.credential=secret",
                        "jclouds.provider=transient",
                        "jclouds.identity=unused",
                        "jclouds.credential=unused"));
        process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                "target/s3-server/*:target/anneal/lib/*:target/anneal/lib/extra/*",
                                "org.gaul.s3proxy.Main",
                                "--properties",
                                config.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(dir.resolve("s3proxy.out").toFile())
                        .start();
        settings =
                Map.of(
                        ENDPOINT,
                        endpoint,
                        "aws.accessKeyId",
                        "key",
                        "aws.secretAccessKey",
                        "secret",
                        "aws.region",
                        "us-east-1",
                        "aws.disableEc2Metadata",
                        "true");
        settings.forEach(System::setProperty);
    }

    int port() {
        String endpoint = settings.get(ENDPOINT);
        return Integer.parseInt(endpoint.substring(endpoint.lastIndexOf(':') + 1));
    }

    /** As soon as the server answers. */
    public void makeBucket(String name) {
        try (S3Client client = S3Clients.open()) {
            Awaitility.await("the S3 server answers")
                    .atMost(Duration.ofMinutes(5))
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptionsInstanceOf(SdkClientException.class)
                    .until(() -> {
                        if (!process.isAlive()) {
                            throw new AssertionError("the S3 server has ended");
                        }
                        return client.createBucket(bucket -> bucket.bucket(name)) != null;
                    });
        }
    }

    @Override
    public void close() {
        settings.keySet().forEach(System::clearProperty);
        process.destroyForcibly().onExit().join();
    }
}
