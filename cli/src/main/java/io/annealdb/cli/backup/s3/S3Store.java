package io.annealdb.cli.backup.s3;

import io.annealdb.cli.backup.BackupStore;
import io.annealdb.cli.backup.s3.S3Connection.Right;
import io.annealdb.cli.context.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Below a prefix of a bucket, an object for each file. */
public final class S3Store implements BackupStore {
    private final S3Connection connection;
    private final S3Place place;

    private S3Store(S3Connection connection) {
        this.connection = connection;
        this.place = connection.place();
    }

    /** Looks for a key and an endpoint, and asks the store nothing yet. */
    public static S3Store open(S3Place place) {
        return new S3Store(new S3Connection(place, S3Clients.open()));
    }

    @Override
    public List<String> list(String folder) throws IOException {
        List<String> names = new ArrayList<>();
        String prefix = place.key(folder) + "/";
        connection.ask(
                Right.LIST,
                client -> {
                    for (ListObjectsV2Response page :
                            client.listObjectsV2Paginator(
                                    list -> list.bucket(place.bucket()).prefix(prefix))) {
                        requireWhole(page);
                        page.contents().stream()
                                .map(S3Object::key)
                                // Consoles make an object for the folder itself.
                                .filter(key -> !key.equals(prefix))
                                .map(place::name)
                                .forEach(names::add);
                    }
                    return names;
                });
        names.sort(null);
        return names;
    }

    /** An answer in other words reads as an empty list, and prune would remove every file. */
    private void requireWhole(ListObjectsV2Response page) {
        if (page.isTruncated() == null) {
            throw CommandFailure.failed(
                    "what answers for %s is no S3 store; check AWS_ENDPOINT_URL_S3."
                            .formatted(place));
        }
    }

    @Override
    public InputStream open(String name) throws IOException {
        return new S3Input(connection, place.key(name));
    }

    @Override
    public Upload put(String name, long bytes) {
        return new S3Upload(connection, place.key(name), bytes);
    }

    @Override
    public void remove(String name) throws IOException {
        connection.ask(
                Right.REMOVE,
                client ->
                        client.deleteObject(of -> of.bucket(place.bucket()).key(place.key(name))));
    }

    @Override
    public void removeUnfinished(String folder) throws IOException {
        List<MultipartUpload> left =
                connection.ask(
                        Right.LIST_UPLOADS,
                        client ->
                                client
                                        .listMultipartUploadsPaginator(list ->
                                                list.bucket(place.bucket())
                                                        .prefix(place.key(folder) + "/"))
                                        .uploads()
                                        .stream()
                                        .toList());
        for (MultipartUpload upload : left) {
            S3Upload.abort(connection, upload.key(), upload.uploadId());
        }
    }
}
