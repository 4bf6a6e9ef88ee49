package io.annealdb.data.http;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.internal.HttpConnection;

/**
 * The connections that are kept alive; one for which there is no room ends with its reply. They
 * leave a tenth of all connections to others, so that a fleet beyond the limit is still served. Any
 * thread may use it.
 *
 * <p>Jetty's parser keeps the buffers of a connection's longest header, such as that of a query
 * with thousands of hosts in its URL: these are bounded too.
 */
final class KeptConnections implements HttpConfiguration.Customizer, Connection.Listener {
    /** So much of a header is not counted. */
    private static final int USUAL_BYTES = 1 << 10;

    private final int keptMax;
    private final long bytesMax;
    private final Map<Connection, Integer> longest =
            new ConcurrentHashMap<>(); // written under this
    private long bytes; // guarded by this

    /**
     * @param bytesMax of all headers; their buffers take up to four times as much
     */
    KeptConnections(int connectionsMax, long bytesMax) {
        this.keptMax = connectionsMax - connectionsMax / 10;
        this.bytesMax = bytesMax;
    }

    @Override
    public Request customize(Request request, HttpFields.Mutable replyHeaders) {
        if (request.getConnectionMetaData().getConnection() instanceof HttpConnection connection) {
            int length = Math.max(0, connection.getParser().getHeaderLength() - USUAL_BYTES);
            if (length > longest.getOrDefault(connection, -1) && !keep(connection, length)) {
                replyHeaders.put(HttpHeader.CONNECTION, "close");
            }
        }
        return request;
    }

    private synchronized boolean keep(Connection connection, int length) {
        forget(connection);
        if (longest.size() >= keptMax
                || bytes + length > bytesMax
                || !connection.getEndPoint().isOpen()) {
            return false;
        }
        longest.put(connection, length);
        bytes += length;
        return true;
    }

    @Override
    public void onClosed(Connection connection) {
        forget(connection);
    }

    private synchronized void forget(Connection connection) {
        Integer length = longest.remove(connection);
        bytes -= length == null ? 0 : length;
    }
}
