package io.annealdb.cli.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.cli.backup.BackupStore;
import io.annealdb.cli.context.CommandFailure;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** What a store promises, kept by a real S3 server. */
class S3StoreIT {
    private static final int PART = S3Upload.PART_BYTES;

    @TempDir private static Path dir;
    private static S3Server server;

    @BeforeAll
    static void start() throws IOException {
        server = new S3Server(dir);
        server.makeBucket("bucket");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static BackupStore store(String url) {
        return S3Store.open(S3Place.parse(url));
    }

    private static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        new Random(count).nextBytes(bytes);
        return bytes;
    }

    private static void put(BackupStore store, String name, byte[] bytes) throws IOException {
        try (BackupStore.Upload upload = store.put(name, bytes.length)) {
            upload.write(bytes);
            upload.finish();
        }
    }

    private static byte[] read(BackupStore store, String name) throws IOException {
        try (InputStream in = store.open(name)) {
            return in.readAllBytes();
        }
    }

    @Test
    void filesAreListedReadReplacedAndRemoved() throws IOException {
        BackupStore store = store("s3://bucket/of/files/");
        assertThat(store.list("files")).isEmpty();
        for (String name : new String[] {"files/c", "files/a", "files/b", "files/d", "backups/x"}) {
            put(store, name, bytes(9));
        }
        put(store, "files/c", bytes(0));
        put(store, "files/a", bytes(5));
        store.remove("files/b");
        store.remove("files/b");
        assertThat(store.list("files")).containsExactly("files/a", "files/c", "files/d");
        assertThat(read(store, "files/a")).isEqualTo(bytes(5));
        assertThat(read(store, "files/c")).isEmpty();
        assertThatThrownBy(() -> store.open("files/b"))
                .isInstanceOf(FileNotFoundException.class)
                .hasMessageContaining("s3://bucket/of/files");
    }

    @Test
    void aBigFileGoesInPartsAndComesOverABrokenLine() throws IOException {
        byte[] big = bytes(PART + 7);
        put(store("s3://bucket/big"), "files/big", big);
        try (CutLine line = new CutLine(server.port(), PART / 2)) {
            String direct =
                    System.setProperty("aws.endpointUrlS3", "http://127.0.0.1:" + line.port());
            try {
                assertThat(read(store("s3://bucket/big"), "files/big")).isEqualTo(big);
                assertThat(line.cuts()).isEqualTo(2);
            } finally {
                System.setProperty("aws.endpointUrlS3", direct);
            }
        }
    }

    @Test
    void nothingStaysOfWhatWasNotFinished() throws IOException {
        BackupStore store = store("s3://bucket/half");
        try (BackupStore.Upload closed = store.put("files/closed", 2 * PART)) {
            closed.write(bytes(PART + 1));
            assertThat(uploads()).isOne();
        }
        assertThat(uploads()).isZero();
        leaveUpload("half/files/killed");
        store.removeUnfinished("backups");
        assertThat(uploads()).isOne();
        store.removeUnfinished("files");
        assertThat(uploads()).isZero();
        assertThat(store.list("files")).isEmpty();
    }

    /** As a process does that is killed. */
    private static void leaveUpload(String key) {
        try (S3Client client = S3Clients.open()) {
            client.createMultipartUpload(upload -> upload.bucket("bucket").key(key));
        }
    }

    private static int uploads() {
        try (S3Client client = S3Clients.open()) {
            return client.listMultipartUploads(list -> list.bucket("bucket").prefix("half/files/"))
                    .uploads()
                    .size();
        }
    }

    @Test
    void whatTheStoreRefusesIsSaidWithWhatToDo() {
        assertThatThrownBy(() -> store("s3://nowhere/x").list("files"))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("there is no bucket nowhere at http://127.0.0.1:");
        assertRefused("aws.secretAccessKey", "wrong", "check AWS_ACCESS_KEY_ID", "s3:ListBucket");
        assertRefused("aws.endpointUrlS3", "localhost:1", "write AWS_ENDPOINT_URL_S3 as");
        System.setProperty("aws.maxAttempts", "1");
        try {
            assertRefused("aws.endpointUrlS3", "http://127.0.0.1:1", "does not answer");
        } finally {
            System.clearProperty("aws.maxAttempts");
        }
    }

    /** Which this server never gives. */
    @ParameterizedTest
    @CsvSource({
        "507, XMinioStorageFull, anneal backup prune",
        "403, QuotaExceeded, anneal backup prune",
        "403, AccessDenied, s3:PutObject",
        "301, PermanentRedirect, set AWS_REGION",
        "500, InternalError, run this again"
    })
    void otherAnswersToo(int status, String code, String words) {
        S3Connection connection =
                new S3Connection(S3Place.parse("s3://bucket/x"), S3Clients.open());
        AwsServiceException answer =
                S3Exception.builder()
                        .statusCode(status)
                        .awsErrorDetails(AwsErrorDetails.builder().errorCode(code).build())
                        .build();
        assertThatThrownBy(() ->
                        connection.ask(
                                S3Connection.Right.WRITE,
                                client -> {
                                    throw answer;
                                }))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContainingAll(code, words);
    }

    private static void assertRefused(String setting, String value, String... words) {
        String right = System.setProperty(setting, value);
        try {
            assertThatThrownBy(() -> store("s3://bucket/x").list("files"))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessageContainingAll(words);
        } finally {
            System.setProperty(setting, right);
        }
    }
}
