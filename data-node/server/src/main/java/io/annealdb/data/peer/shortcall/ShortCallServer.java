package io.annealdb.data.peer.shortcall;

import io.annealdb.points.time.Scheduler;
import io.annealdb.wire.Identity;
import io.annealdb.wire.tls.SocketTls;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers short calls, each connection in a thread of its own. */
public final class ShortCallServer implements Closeable {
    /** Answers questions. */
    public interface Service {
        /**
         * @param goesOn to be called as the work gets on; throws once nobody waits for it
         */
        byte[] answer(byte[] question, Runnable goesOn);
    }

    private static final Logger LOG = LoggerFactory.getLogger(ShortCallServer.class);

    private static final int CONNECTIONS_MAX = 256;

    /** A stranger has so long to show the key. */
    private static final Duration GREETING_MAX = Duration.ofSeconds(5);

    /** A caller lets its connections go well before. */
    private static final Duration IDLE_MAX = Duration.ofMinutes(2);

    /** How often a caller that waits is notified that its answer gets on. */
    private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(1);

    /** Until connections are taken again, after one could not be: there may be no file for it. */
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    private final ServerSocket socket;
    private final byte[] key;
    private final Optional<SocketTls> tls;
    private final Identity identity;
    private final Service service;
    private final Scheduler threads;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final Set<ServedCaller> callers = ConcurrentHashMap.newKeySet();
    private final long idleLooksMax;
    private final Scheduler.Task looking;

    private ShortCallServer(
            ServerSocket socket,
            byte[] key,
            Optional<SocketTls> tls,
            Identity identity,
            Service service,
            Scheduler threads,
            Duration signOfLife) {
        this.socket = socket;
        this.key = key;
        this.tls = tls;
        this.identity = identity;
        this.service = service;
        this.threads = threads;
        this.idleLooksMax = IDLE_MAX.dividedBy(signOfLife);
        this.looking = threads.every(signOfLife, () -> callers.forEach(ServedCaller::look));
    }

    /**
     * Binds and serves.
     *
     * @param port 0: one that is free
     * @param key with which each connection begins
     * @param tls of the node; empty: callers speak in clear
     * @param service a call that it fails is made again over gRPC
     * @param threads one for each connection, and one more
     */
    public static ShortCallServer start(
            InetAddress address,
            int port,
            byte[] key,
            Optional<SocketTls> tls,
            Identity identity,
            Service service,
            Scheduler threads)
            throws IOException {
        return start(address, port, key, tls, identity, service, threads, SIGN_OF_LIFE);
    }

    static ShortCallServer start(
            InetAddress address,
            int port,
            byte[] key,
            Optional<SocketTls> tls,
            Identity identity,
            Service service,
            Scheduler threads,
            Duration signOfLife)
            throws IOException {
        ServerSocket socket = new ServerSocket();
        try {
            socket.bind(new InetSocketAddress(address, port));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        ShortCallServer server =
                new ShortCallServer(socket, key, tls, identity, service, threads, signOfLife);
        threads.execute(server::accept);
        return server;
    }

    public int port() {
        return socket.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket connection = socket.accept();
                connections.add(connection);
                if (socket.isClosed() || connections.size() > CONNECTIONS_MAX) {
                    connections.remove(connection);
                    closeQuietly(connection);
                } else {
                    threads.execute(() -> serve(connection));
                }
            }
        } catch (IOException e) {
            if (!socket.isClosed()) {
                LOG.debug("a connection for short calls is not taken", e);
                threads.after(AFTER_FAILURE, () -> threads.execute(this::accept));
            }
        }
    }

    /**
     * A stranger is closed by another thread: once a socket has had a timeout, each read of it
     * takes three calls of the system in place of one.
     */
    private void serve(Socket connection) {
        Scheduler.Task stranger = threads.after(GREETING_MAX, () -> closeQuietly(connection));
        try (connection;
                Frames frames = greeted(connection)) {
            ServedCaller caller =
                    new ServedCaller(
                            frames,
                            () -> closeQuietly(connection),
                            identity,
                            service,
                            idleLooksMax,
                            threads::execute);
            if (caller.greets(key)) {
                stranger.cancel();
                callers.add(caller);
                try {
                    caller.serve();
                } finally {
                    callers.remove(caller);
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("a connection for short calls ends", e);
        } finally {
            stranger.cancel();
            connections.remove(connection);
        }
    }

    private Frames greeted(Socket connection) throws IOException {
        if (tls.isEmpty()) {
            return new Frames(connection);
        }
        int first = connection.getInputStream().read();
        if (first < 0) {
            throw new EOFException("the other side has closed the connection");
        }
        Socket agreed = tls.get().called(connection, first);
        return agreed == connection ? new Frames(connection, first) : new Frames(agreed);
    }

    @Override
    public void close() {
        looking.cancel();
        closeQuietly(socket);
        connections.forEach(ShortCallServer::closeQuietly);
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("a socket for short calls does not close", e);
        }
    }
}
