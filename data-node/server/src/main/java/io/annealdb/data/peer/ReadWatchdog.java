package io.annealdb.data.peer;

import com.codahale.metrics.Counter;
import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.peer.PeerException.Kind;
import io.annealdb.points.NodeId;
import io.grpc.Context;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Ends the reads that wait for a peer which has stopped responding: it is frozen, or its packets
 * are lost. A read has no deadline, since it may take any time; so while it lasts the peer is
 * probed. The peer is silent from a probe until any byte comes from it, and while it counts as
 * away.
 *
 * <p>A read that has run for long waits as long again, up to half a minute, because its work is
 * lost if it ends. Time is counted in ticks: a pause of this node is no silence of others.
 */
public final class ReadWatchdog {
    /** Between two calls of {@link #tick}. */
    public static final Duration TICK = Duration.ofMillis(200);

    /** Of silence, after which another owner is read if there is one. */
    static final int TICKS_TO_REROUTE = 3;

    /** Of silence, after which the peer is left out. */
    static final int TICKS_TO_TIME_OUT = 40;

    static final int TICKS_MAX = 150;

    /** A read of this age has lasted for a whole tick. */
    private static final int TICKS_TO_PROBE = 2;

    private static final int TICKS_BETWEEN_PROBES = 5;

    private static final class Silence {
        private volatile CompletableFuture<Void> probe = CompletableFuture.completedFuture(null);
        private volatile int ticks;
        private volatile int probeTicks;
        private volatile long receivedAtProbe;

        void tick() {
            ticks = Math.min(ticks + 1, TICKS_MAX);
            probeTicks++;
        }

        void probedBy(CompletableFuture<Void> latest, long received) {
            receivedAtProbe = received;
            if (latest != probe) {
                probeTicks = 0;
                probe = latest;
            }
        }

        /** A peer that was back would have answered the probe under way. */
        boolean isBeyondDoubt(long received) {
            return ticks >= TICKS_TO_TIME_OUT
                    && !probe.isDone()
                    && probeTicks > 0
                    && received == receivedAtProbe;
        }
    }

    private final ToLongFunction<NodeId> bytesReceived;
    private final PeerHealth health;
    private final Function<NodeId, CompletableFuture<Void>> probe;
    private final Counter rerouted;
    private final Set<Read> reads = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, Silence> silences = new ConcurrentHashMap<>();

    /**
     * @param bytesReceived as {@link Peer#bytesReceived}
     * @param probe as {@link PeerWatch#look}
     */
    public ReadWatchdog(
            ToLongFunction<NodeId> bytesReceived,
            PeerHealth health,
            Function<NodeId, CompletableFuture<Void>> probe,
            MetricRegistry metrics) {
        this.bytesReceived = bytesReceived;
        this.health = health;
        this.probe = probe;
        this.rerouted = metrics.counter("query.rerouted");
    }

    /**
     * A context for calls to a peer, below the current one, whose cancellation ends the watch. The
     * calls fail with {@link Kind#REROUTED} or {@link Kind#TIMED_OUT} when the peer is silent.
     *
     * @param replaceable whether other owners can answer all that is asked
     */
    public Context watch(NodeId peer, boolean replaceable) {
        Read read = new Read(peer, replaceable);
        reads.add(read);
        read.context.addListener(ended -> reads.remove(read), Runnable::run);
        Silence silence = silences.get(peer);
        if (silence != null && silence.isBeyondDoubt(bytesReceived.applyAsLong(peer))) {
            read.end();
        }
        return read.context;
    }

    /** A statement has left a silent owner for another. */
    public void countRerouted() {
        rerouted.inc();
    }

    /** Whether another owner should be preferred. */
    public boolean isSilent(NodeId peer) {
        Silence silence = silences.get(peer);
        return silence != null && silence.ticks >= TICKS_TO_REROUTE;
    }

    /** For one thread at a time. */
    public void tick() {
        silences.entrySet()
                .removeIf(each -> each.getValue().probe.isDone() && health.live(each.getKey()));
        silences.values().forEach(Silence::tick);
        health.away().forEach(peer -> silences.putIfAbsent(peer, new Silence()));
        reads.forEach(Read::tick);
    }

    private final class Read {
        private final Context.CancellableContext context = Context.current().withCancellation();
        private final NodeId peer;
        private final boolean replaceable;
        private int age;
        private long received;

        Read(NodeId peer, boolean replaceable) {
            this.peer = peer;
            this.replaceable = replaceable;
        }

        void tick() {
            long before = received;
            received = bytesReceived.applyAsLong(peer);
            if (++age == 1) {
                if (silences.containsKey(peer)) {
                    probe(); // it may be back
                }
            } else if (received != before) {
                silences.remove(peer);
            } else if (hasWaitedEnough()) {
                end();
            } else if (age % TICKS_BETWEEN_PROBES == TICKS_TO_PROBE) {
                probe();
            }
        }

        private void probe() {
            silences.computeIfAbsent(peer, first -> new Silence())
                    .probedBy(probe.apply(peer), received);
        }

        private boolean hasWaitedEnough() {
            Silence silence = silences.get(peer);
            return silence != null
                    && silence.ticks >= (replaceable ? TICKS_TO_REROUTE : TICKS_TO_TIME_OUT)
                    && silence.ticks >= Math.min(age - silence.ticks, TICKS_MAX);
        }

        private void end() {
            Kind kind = replaceable ? Kind.REROUTED : Kind.TIMED_OUT;
            context.cancel(new PeerException(peer, kind, "no answer in time"));
        }
    }
}
