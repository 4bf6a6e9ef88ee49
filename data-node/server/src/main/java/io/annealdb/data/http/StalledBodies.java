package io.annealdb.data.http;

import com.google.common.collect.Maps;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client that falls silent in the middle of a body holds a thread and memory, and a broken
 * network leaves hundreds of them. While the node is out of threads or of memory for bodies, their
 * connections are closed long before the idle timeout. For one thread at a time.
 */
final class StalledBodies {
    private static final Logger LOG = LoggerFactory.getLogger(StalledBodies.class);

    /** Counted in checks, not by a clock: a node that was frozen has not waited. */
    static final int SILENT_CHECKS_MAX = 5;

    private record Silence(long bytesIn, int checks) {}

    private final Connector connector;
    private final BodyBudget bodies;
    private Map<EndPoint, Silence> silent = Map.of();
    private long refusals;
    private int checksLeft;

    StalledBodies(Connector connector, BodyBudget bodies) {
        this.bodies = bodies;
        this.connector = connector;
    }

    /** To be called once a second. */
    void check() {
        checksLeft = isOverloaded() ? 2 * SILENT_CHECKS_MAX : Math.max(0, checksLeft - 1);
        silent = checksLeft == 0 ? Map.of() : silences();
        Set<EndPoint> stalled =
                Maps.filterValues(silent, each -> each.checks >= SILENT_CHECKS_MAX).keySet();
        if (!stalled.isEmpty()) {
            LOG.warn(
                    "{} clients, such as {}, have stopped in the middle of a request while others are not served: their connections are closed. Look at the network between them and this node.",
                    stalled.size(),
                    stalled.iterator().next().getRemoteSocketAddress());
            stalled.forEach(EndPoint::close);
        }
    }

    private boolean isOverloaded() {
        long before = refusals;
        refusals = bodies.refusals();
        return refusals != before || connector.getServer().getThreadPool().isLowOnThreads();
    }

    private Map<EndPoint, Silence> silences() {
        Map<EndPoint, Silence> current = new HashMap<>();
        for (EndPoint socket : connector.getConnectedEndPoints()) {
            if (socket.isFillInterested() && isInBody(socket.getConnection())) {
                long bytesIn = socket.getConnection().getBytesIn();
                Silence before = silent.get(socket);
                current.put(
                        socket,
                        new Silence(
                                bytesIn,
                                before != null && before.bytesIn == bytesIn
                                        ? before.checks + 1
                                        : 0));
            }
        }
        return current;
    }

    private static boolean isInBody(Connection connection) {
        return connection instanceof SslConnection tls
                ? isInBody(tls.getSslEndPoint().getConnection())
                : connection instanceof HttpConnection http && http.getParser().inContentState();
    }
}
