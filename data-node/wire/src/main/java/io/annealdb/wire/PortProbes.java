package io.annealdb.wire;

import com.google.common.net.HostAndPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Finds out whether an address refuses connections. gRPC does not say: a channel that has failed
 * keeps its state, however its further attempts end. Any thread may use it.
 */
final class PortProbes {
    private final Duration timeout;
    private final Executor threads;
    private final Map<String, CompletableFuture<Boolean>> underWay = new ConcurrentHashMap<>();

    /**
     * @param threads may block, one for each address at most: resolving a name has no timeout
     */
    PortProbes(Duration timeout, Executor threads) {
        this.timeout = timeout;
        this.threads = threads;
    }

    /**
     * Callers of one moment share a probe.
     *
     * @param address {@code host:port}
     * @return false if a connection is accepted, gets no answer in time, or cannot be tried
     */
    CompletableFuture<Boolean> refuses(String address) {
        CompletableFuture<Boolean> own = new CompletableFuture<>();
        CompletableFuture<Boolean> begun = underWay.putIfAbsent(address, own);
        if (begun != null) {
            return begun;
        }
        try {
            threads.execute(() -> probe(address, own));
        } catch (OutOfMemoryError noThread) {
            end(address, own, false);
        }
        return own;
    }

    private void probe(String address, CompletableFuture<Boolean> result) {
        boolean refused = false;
        try {
            refused = allRefuse(HostAndPort.fromString(address));
        } finally {
            end(address, result, refused);
        }
    }

    private void end(String address, CompletableFuture<Boolean> result, boolean refused) {
        underWay.remove(address);
        result.complete(refused);
    }

    private boolean allRefuse(HostAndPort address) {
        try {
            for (InetAddress host : InetAddress.getAllByName(address.getHost())) {
                if (!refuses(new InetSocketAddress(host, address.getPort()))) {
                    return false;
                }
            }
            return true;
        } catch (UnknownHostException e) {
            return true; // as the name of a container that is gone
        }
    }

    private boolean refuses(InetSocketAddress address) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(address, (int) timeout.toMillis());
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }
}
