package io.annealdb.cli.backup.s3;

import io.annealdb.cli.backup.s3.S3Connection.Right;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * An object's bytes. Where a connection breaks, another goes on at the byte at which it was: a
 * restore reads for hours.
 */
final class S3Input extends InputStream {
    /** Connections that bring no byte, one after another. */
    private static final int MAX_IDLE = 4;

    private final S3Connection connection;
    private final String key;
    private ResponseInputStream<GetObjectResponse> body;
    private final long end;
    private long at;
    private int idle;

    S3Input(S3Connection connection, String key) throws IOException {
        this.connection = connection;
        this.key = key;
        this.body = from(0);
        this.end = body.response().contentLength();
    }

    private ResponseInputStream<GetObjectResponse> from(long start) throws IOException {
        return connection.ask(
                Right.READ,
                client ->
                        client.getObject(of -> {
                            of.bucket(connection.place().bucket()).key(key);
                            if (start > 0) {
                                of.range("bytes=" + start + "-");
                            }
                        }));
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (at < end) {
            // The JDK takes a connection that ends early for the end of what it brings.
            IOException broken = new EOFException("the connection ended early");
            try {
                int run = body.read(into, offset, length);
                if (run > 0) {
                    at += run;
                    idle = 0;
                    return run;
                }
            } catch (IOException e) {
                broken = e;
            }
            goOn(broken);
        }
        return -1;
    }

    private void goOn(IOException broken) throws IOException {
        body.abort();
        if (++idle > MAX_IDLE) {
            throw connection.noAnswer(broken);
        }
        body = from(at);
        if (body.response().contentLength() != end - at) {
            throw new IOException("it has changed while it was read");
        }
    }

    @Override
    public void close() throws IOException {
        if (at < end) {
            body.abort();
        } else {
            body.close();
        }
    }
}
