package io.annealdb.data.http;

import io.annealdb.data.tls.ServerCertificate;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the HTTP API may use.
 *
 * @param bodyBytesMax of one request, packed and unpacked; larger is a 413
 * @param bodyBytesAtOnceMax of all request bodies in memory together; beyond it a write is a 503.
 *     As much again is for their rows
 * @param parsesAtOnceMax bodies of line protocol that are parsed at the same time
 * @param heldBytesMax of an answer before its headers go out; see {@code AnswerBuffer}
 * @param documentBytesMax of an answer that cannot be streamed: MessagePack, a remote read
 * @param queriesAtOnceMax that run; others wait
 * @param threadsMax requests that are served at once, half of them queries; others wait
 * @param idleTimeout after which a silent connection is closed, unless the client waits for an
 *     answer
 * @param headerTimeout of one request, from its first byte, and of a new connection's first
 * @param certificate with one, HTTPS is served, and nothing else
 */
public record HttpConfig(
        InetSocketAddress bind,
        int bodyBytesMax,
        long bodyBytesAtOnceMax,
        int parsesAtOnceMax,
        int heldBytesMax,
        int documentBytesMax,
        int queriesAtOnceMax,
        int threadsMax,
        Duration idleTimeout,
        Duration headerTimeout,
        HttpLimits limits,
        Optional<ServerCertificate> certificate) {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConfig.class);

    private static final int MIB = 1 << 20;
    private static final int THREADS = 512;

    /** What a query that reads very much has in memory while it does. */
    private static final long QUERY_BYTES = 64 * MIB;

    private static final int QUERIES_MIN = 8;

    /** One body, the rows in it and what is sent of them fit into the heap beside all else. */
    private static final int BODY_HEAP_SHARE = 5;

    /** A body lies in one array, with a byte to spare. */
    private static final int ARRAY_BYTES_MAX = Integer.MAX_VALUE - 16;

    public HttpConfig {
        if (bodyBytesMax < 1 || bodyBytesAtOnceMax < bodyBytesMax) {
            throw new IllegalArgumentException(
                    "bodies of at most "
                            + bodyBytesMax
                            + " bytes, together "
                            + bodyBytesAtOnceMax
                            + ": the first must be positive, the second not less");
        }
        if (parsesAtOnceMax < 1
                || heldBytesMax < 1
                || documentBytesMax < 1
                || queriesAtOnceMax < 1
                || threadsMax < 8) {
            throw new IllegalArgumentException(
                    "too little to serve with: parses="
                            + parsesAtOnceMax
                            + ", held="
                            + heldBytesMax
                            + ", document="
                            + documentBytesMax
                            + ", queries="
                            + queriesAtOnceMax
                            + ", threads="
                            + threadsMax);
        }
    }

    /**
     * What a node uses unless it is told otherwise.
     *
     * @param bodyBytesMax 0: what all bodies together may take
     */
    public static HttpConfig defaults(
            InetSocketAddress bind,
            long bodyBytesMax,
            HttpLimits limits,
            Optional<ServerCertificate> certificate) {
        long heap = Runtime.getRuntime().maxMemory();
        long oneMax = Math.min(bodyBytesMax, heap / BODY_HEAP_SHARE);
        if (oneMax < bodyBytesMax) {
            LOG.warn(
                    "[http] max-body-size is {}, but {} bytes are what fits into this node's heap"
                            + " beside what it makes of them: larger bodies are refused.",
                    bodyBytesMax,
                    oneMax);
        }
        long bodiesMax = Math.max(oneMax, heap / 8);
        return new HttpConfig(
                bind,
                (int) Math.min(bodyBytesMax == 0 ? bodiesMax : oneMax, ARRAY_BYTES_MAX),
                bodiesMax,
                Runtime.getRuntime().availableProcessors(),
                MIB,
                1024 * MIB,
                (int) Math.max(QUERIES_MIN, Math.min(heap / QUERY_BYTES, THREADS / 4)),
                THREADS,
                Duration.ofMinutes(5),
                Duration.ofMinutes(1),
                limits,
                certificate);
    }
}
