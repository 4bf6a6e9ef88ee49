package io.annealdb.data.gossip;

import io.annealdb.points.NodeId;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts SWIM while the node already serves: loading it takes a second, and it waits for seeds that
 * do not answer. Until then liveness comes from meta and from calls. For any thread.
 */
public final class SwimStart implements Membership {
    private static final Logger LOG = LoggerFactory.getLogger(SwimStart.class);

    private final Supplier<SwimMembership.Settings> settings;
    private final Listener listener;

    /** Keeps the port from others until SWIM binds it. */
    private final ServerSocket reserved;

    private volatile Optional<SwimMembership> swim = Optional.empty();
    private final AtomicBoolean begun = new AtomicBoolean();
    private boolean closed;

    private SwimStart(
            Supplier<SwimMembership.Settings> settings, Listener listener, ServerSocket reserved) {
        this.settings = settings;
        this.listener = listener;
        this.reserved = reserved;
    }

    /**
     * @param settings with the seeds that are known at the time
     * @throws IllegalStateException if the address cannot be bound
     */
    public static SwimStart prepare(Supplier<SwimMembership.Settings> settings, Listener listener) {
        try {
            return new SwimStart(settings, listener, bind(settings.get()));
        } catch (IOException e) {
            throw SwimMembership.failure(settings.get().bind(), e);
        }
    }

    private static ServerSocket bind(SwimMembership.Settings settings) throws IOException {
        ServerSocket socket = new ServerSocket();
        try {
            socket.setReuseAddress(true);
            socket.bind(settings.bind());
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /**
     * Starts SWIM in the background, once there is a seed; to be called whenever there may be one.
     * A node that is alone is spared its thousand classes and its threads.
     */
    public void startIfSeeded(Executor background) {
        if (!begun.get() && !settings.get().seeds().isEmpty() && begun.compareAndSet(false, true)) {
            background.execute(this::start);
        }
    }

    /** Blocks until SWIM runs, unless this was closed. */
    private synchronized void start() {
        if (closed) {
            return;
        }
        release();
        try {
            swim = Optional.of(SwimMembership.start(settings.get(), listener));
        } catch (IllegalStateException e) {
            LOG.error(
                    "{} Until this node is restarted it is slower to notice that a peer has died.",
                    e.getMessage());
        }
    }

    private void release() {
        try {
            reserved.close();
        } catch (IOException e) {
            LOG.debug("The port of gossip was not released", e);
        }
    }

    @Override
    public Set<NodeId> live() {
        return swim.map(SwimMembership::live).orElse(Set.of());
    }

    @Override
    public synchronized void close() {
        closed = true;
        release();
        swim.ifPresent(SwimMembership::close);
    }
}
