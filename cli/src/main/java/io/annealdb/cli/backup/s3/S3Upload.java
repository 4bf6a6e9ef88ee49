package io.annealdb.cli.backup.s3;

import io.annealdb.cli.backup.BackupStore;
import io.annealdb.cli.backup.s3.S3Connection.Right;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.BiFunction;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/**
 * An object on its way: what fits into one part goes at once, the rest part by part, of which one
 * is in memory.
 */
final class S3Upload implements BackupStore.Upload {
    static final int PART_BYTES = 8 << 20;

    /** The protocol's own limit. */
    private static final int MAX_PARTS = 10_000;

    private final S3Connection connection;
    private final String bucket;
    private final String key;
    private final byte[] part;
    private int filled;
    private final List<CompletedPart> sent = new ArrayList<>();
    private String id = ""; // once there is more than one part

    /**
     * @param bytes how many will come; all parts but the last are equal, as some stores want it
     */
    S3Upload(S3Connection connection, String key, long bytes) {
        this.connection = connection;
        this.bucket = connection.place().bucket();
        this.key = key;
        long partBytes = Math.max(PART_BYTES, (bytes + MAX_PARTS - 1) / MAX_PARTS);
        this.part = new byte[Math.toIntExact(Math.min(partBytes, Math.max(1, bytes)))];
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        for (int at = 0; at < bytes.length; ) {
            if (filled == part.length) {
                sendPart();
            }
            int run = Math.min(bytes.length - at, part.length - filled);
            System.arraycopy(bytes, at, part, filled, run);
            filled += run;
            at += run;
        }
    }

    private void sendPart() throws IOException {
        if (id.isEmpty()) {
            id =
                    connection.ask(
                            Right.WRITE,
                            client ->
                                    client.createMultipartUpload(of -> of.bucket(bucket).key(key))
                                            .uploadId());
        }
        int number = sent.size() + 1;
        UploadPartRequest request =
                UploadPartRequest.builder()
                        .bucket(bucket)
                        .key(key)
                        .uploadId(id)
                        .partNumber(number)
                        .contentMD5(md5())
                        .build();
        String tag = send((client, body) -> client.uploadPart(request, body)).eTag();
        sent.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        filled = 0;
    }

    private <T> T send(BiFunction<S3Client, RequestBody, T> request) throws IOException {
        WatchedBody watched = new WatchedBody(part, filled, WatchedBody.STALL_MAX);
        return connection.ask(
                Right.WRITE, client -> watched.sendBy(body -> request.apply(client, body)));
    }

    /** By which the store sees whether it has received what was sent. */
    private String md5() {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            digest.update(part, 0, filled);
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }

    @Override
    public void finish() throws IOException {
        if (id.isEmpty()) {
            send((client, body) ->
                    client.putObject(of -> of.bucket(bucket).key(key).contentMD5(md5()), body));
            return;
        }
        sendPart();
        connection.ask(
                Right.WRITE,
                client ->
                        client.completeMultipartUpload(of ->
                                of.bucket(bucket)
                                        .key(key)
                                        .uploadId(id)
                                        .multipartUpload(parts -> parts.parts(sent))));
        id = "";
    }

    @Override
    public void close() throws IOException {
        if (!id.isEmpty()) {
            abort(connection, key, id);
        }
    }

    static void abort(S3Connection connection, String key, String id) throws IOException {
        connection.ask(
                Right.ABORT,
                client ->
                        client.abortMultipartUpload(of ->
                                of.bucket(connection.place().bucket()).key(key).uploadId(id)));
    }
}
