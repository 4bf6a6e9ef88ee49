package io.annealdb.data.http;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;

/** As much of a small body as has arrived, read without blocking. */
final class PrefetchedBody {
    /** Larger ones take longer to parse than a thread takes to wake. */
    static final int BYTES_MAX = 4 << 10;

    private final Request request;
    private final ByteBuffer received;
    private boolean complete;

    /**
     * @param request one that this {@link #isFor}
     */
    PrefetchedBody(Request request) {
        this.request = request;
        this.received = ByteBuffer.allocate((int) request.getLength());
        while (!complete) {
            Content.Chunk chunk = request.read();
            if (chunk == null || Content.Chunk.isFailure(chunk)) {
                return; // the next read of a broken connection fails again
            }
            received.put(chunk.getByteBuffer());
            complete = chunk.isLast();
            chunk.release();
        }
    }

    static boolean isFor(Request request) {
        return request.getLength() > 0
                && request.getLength() <= BYTES_MAX
                && !request.getHeaders().contains(HttpHeader.CONTENT_ENCODING)
                && !request.getHeaders().contains(HttpHeader.EXPECT);
    }

    Optional<byte[]> whole() {
        return complete && !received.hasRemaining()
                ? Optional.of(received.array())
                : Optional.empty();
    }

    /** From its first byte; blocks for those that have not arrived. */
    InputStream stream() {
        return new SequenceInputStream(
                new ByteArrayInputStream(received.array(), 0, received.position()),
                Request.asInputStream(request));
    }
}
