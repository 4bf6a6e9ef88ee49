package io.annealdb.data.peer.shortcall;

import io.annealdb.data.peer.shortcall.Frames.Frame;
import io.annealdb.proto.Envelope;
import io.annealdb.wire.Identity;
import io.annealdb.wire.tls.SocketTls;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections for short calls to one node. A call takes an idle one; where there is none, one
 * more is opened in the background, for the calls that follow. Any thread may use it.
 */
public final class ShortCalls implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ShortCalls.class);
    private static final int CONNECTIONS_MAX = 16;
    private static final int ANSWER_BYTES_MAX = 64 << 20;

    /**
     * Of the calls on one connection. It fits into a socket's buffers: a write has no deadline, and
     * the node may be paused.
     */
    static final int QUESTION_BYTES_MAX = 64 << 10;

    /** What a call takes there beside its envelope and question, about: its head, TLS, TCP. */
    private static final int FRAME_BYTES = 256;

    private static final Duration CONNECT_MAX = Duration.ofSeconds(2);

    /** Of a pause within a frame. */
    private static final Duration READ_MAX = Duration.ofSeconds(2);

    /** How often a call that waits looks whether it is cancelled, or has waited too long. */
    private static final Duration POLL = Duration.ofMillis(50);

    /** Well before the other side closes it. */
    private static final Duration IDLE_MAX = Duration.ofMinutes(1);

    /** A node that takes no short calls, or whose port is closed, is asked again after so long. */
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);

    /** One that does not answer at all may be starting. */
    private static final Duration AFTER_NO_ANSWER = Duration.ofSeconds(1);

    /**
     * Where the node takes short calls.
     *
     * @param key with which each connection begins
     * @param tls whether it takes TLS
     * @param signs whether it says that it goes on, while an answer takes long
     */
    public record Place(InetSocketAddress address, byte[] key, boolean tls, boolean signs) {}

    /** The node that is called, as gRPC reaches it; so it may block. */
    public interface Callee {
        /**
         * @return empty if the node takes none
         */
        Optional<Place> find() throws IOException;

        /**
         * Nothing comes while an answer is waited for; called again and again.
         *
         * @param since what came last
         * @throws RuntimeException if it is not to be waited for any longer
         */
        void silent(Duration since);

        /** An answer or a sign of life has come. */
        default void received() {}
    }

    private record Idle(Frames frames, long sinceMillis) {}

    private final Callee callee;
    private final Optional<SocketTls> tls;
    private final Identity identity;
    private final Executor background;
    private final InstantSource clock;
    private final Duration poll;
    private final Deque<Idle> idle = new ArrayDeque<>(); // guarded by this, as all below
    private int open;
    private boolean opening;
    private long notBeforeMillis = Long.MIN_VALUE;
    private boolean closed;

    /**
     * @param tls of this node; empty: it speaks in clear
     */
    public ShortCalls(
            Callee callee,
            Optional<SocketTls> tls,
            Identity identity,
            Executor background,
            InstantSource clock) {
        this(callee, tls, identity, background, clock, POLL);
    }

    ShortCalls(
            Callee callee,
            Optional<SocketTls> tls,
            Identity identity,
            Executor background,
            InstantSource clock,
            Duration poll) {
        this.callee = callee;
        this.tls = tls;
        this.identity = identity;
        this.background = background;
        this.clock = clock;
        this.poll = poll;
    }

    /**
     * A connection while calls are on it; answers come in their order. For one thread at a time.
     */
    private static final class Taken {
        private final Frames frames;
        private int sent;
        private int sentBytes;
        private int answered;
        private int open;

        Taken(Frames frames) {
            this.frames = frames;
        }
    }

    /** A call that one thread sends, and whose answer one thread takes. */
    public final class Sent implements AutoCloseable {
        private final Taken connection;
        private final int index;

        private Sent(Taken connection, int index) {
            this.connection = connection;
            this.index = index;
            connection.open++;
        }

        /**
         * As {@link ShortCalls#send}, on the same connection as far as it has room. The answers of
         * such calls are to be taken in their order.
         */
        public Optional<Sent> sendNext(byte[] question) {
            return connection.sentBytes + question.length > QUESTION_BYTES_MAX
                    ? send(question)
                    : write(connection, question);
        }

        /**
         * Waits for the answer, until the current context is cancelled.
         *
         * @throws IOException if there is none: the call has to be made over gRPC
         * @throws RuntimeException of {@link Callee#silent}
         */
        public byte[] answer() throws IOException {
            if (connection.answered != index) {
                throw new IOException("an earlier call on its connection has no answer");
            }
            Frame answer = next();
            try {
                identity.incoming(answer.envelope());
            } catch (StatusRuntimeException e) {
                throw new IOException("the answer is refused", e);
            }
            connection.answered++;
            return answer.body();
        }

        private Frame next() throws IOException {
            Frames frames = connection.frames;
            Duration silent = Duration.ZERO;
            while (true) {
                if (frames.await(poll)) {
                    Optional<Frame> frame = frames.read(ANSWER_BYTES_MAX);
                    callee.received();
                    if (frame.isPresent()) {
                        return frame.get();
                    }
                    silent = Duration.ZERO;
                } else {
                    silent = silent.plus(poll);
                    callee.silent(silent);
                }
                if (Context.current().isCancelled()) {
                    throw new IOException("nobody waits for the answer any more");
                }
            }
        }

        /** The last one gives the connection back; it is closed if an answer was not taken. */
        @Override
        public void close() {
            if (--connection.open > 0) {
                return;
            }
            Frames frames = connection.frames;
            // One that answers twice is not understood.
            if (connection.answered == connection.sent && !frames.isAhead()) {
                giveBack(frames);
            } else {
                discard(frames);
            }
        }
    }

    /**
     * Sends a call, and does not wait for the answer.
     *
     * @return empty if no connection is at hand, or the question is too long: the call has to be
     *     made over gRPC
     */
    public Optional<Sent> send(byte[] question) {
        Frames frames = question.length > QUESTION_BYTES_MAX ? null : take();
        return frames == null ? Optional.empty() : write(new Taken(frames), question);
    }

    private Optional<Sent> write(Taken connection, byte[] question) {
        Sent call = new Sent(connection, connection.sent++);
        Envelope envelope = identity.outgoing();
        connection.sentBytes += FRAME_BYTES + envelope.getSerializedSize() + question.length;
        try {
            connection.frames.write(envelope, question);
        } catch (IOException e) {
            call.close();
            return Optional.empty();
        }
        return Optional.of(call);
    }

    /** Whether there is a connection, idle or not. */
    public synchronized boolean areTaken() {
        return open > 0;
    }

    private Frames take() {
        synchronized (this) {
            long now = clock.millis();
            while (!idle.isEmpty()) {
                Idle last = idle.removeLast();
                if (now - last.sinceMillis < IDLE_MAX.toMillis()) {
                    return last.frames;
                }
                open--;
                last.frames.close();
            }
            if (closed || opening || open >= CONNECTIONS_MAX || now < notBeforeMillis) {
                return null;
            }
            opening = true;
        }
        background.execute(this::open);
        return null;
    }

    private void open() {
        Frames frames = null;
        Duration pause = AFTER_NO_ANSWER;
        try {
            Optional<Place> place = callee.find();
            pause = AFTER_FAILURE;
            if (place.isPresent() && tls.map(own -> own.calls(place.get().tls())).orElse(true)) {
                frames = connect(place.get());
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("no connection for short calls", e);
        }
        synchronized (this) {
            opening = false;
            if (frames == null) {
                notBeforeMillis = clock.millis() + pause.toMillis();
                return;
            }
            open++;
        }
        giveBack(frames);
    }

    private Frames connect(Place place) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(place.address(), (int) CONNECT_MAX.toMillis());
            socket.setSoTimeout((int) READ_MAX.toMillis());
            boolean secured = place.tls() && tls.isPresent();
            Frames frames =
                    new Frames(secured ? tls.get().calling(socket, place.address()) : socket);
            frames.write(Envelope.getDefaultInstance(), greeting(place));
            return frames;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static byte[] greeting(Place place) {
        byte[] key = place.key();
        if (!place.signs()) {
            return key;
        }
        byte[] greeting = Arrays.copyOf(key, key.length + 1);
        greeting[key.length] = ServedCaller.TAKES_SIGNS;
        return greeting;
    }

    private synchronized void giveBack(Frames frames) {
        if (closed) {
            frames.close();
        } else {
            idle.addLast(new Idle(frames, clock.millis()));
        }
    }

    /** Those that are idle may be as old as the one that failed: of a peer that has restarted. */
    private synchronized void discard(Frames frames) {
        frames.close();
        idle.forEach(each -> each.frames.close());
        open -= 1 + idle.size();
        idle.clear();
    }

    @Override
    public synchronized void close() {
        closed = true;
        idle.forEach(each -> each.frames.close());
        idle.clear();
    }
}
