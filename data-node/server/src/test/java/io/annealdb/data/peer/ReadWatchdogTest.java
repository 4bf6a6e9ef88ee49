package io.annealdb.data.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.peer.PeerException.Kind;
import io.annealdb.points.NodeId;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReadWatchdogTest {
    private static final NodeId PEER = new NodeId(2);

    /** Until a read has lasted for a whole tick, and its peer is probed. */
    private static final int FIRST = 2;

    private final MetricRegistry metrics = new MetricRegistry();
    private final PeerHealth health = new PeerHealth(metrics);
    private final Context.CancellableContext query = Context.ROOT.withCancellation();
    private CompletableFuture<Void> probe = CompletableFuture.completedFuture(null);
    private boolean frozen;
    private long received;
    private int probes;
    private final ReadWatchdog watchdog =
            new ReadWatchdog(peer -> received, health, peer -> probe(), metrics);

    private CompletableFuture<Void> probe() {
        probes++;
        if (frozen && probe.isDone()) {
            probe = new CompletableFuture<>();
        }
        return probe;
    }

    private Context read(boolean replaceable) {
        Context before = query.attach();
        try {
            return watchdog.watch(PEER, replaceable);
        } finally {
            query.detach(before);
        }
    }

    private void tick(int times) {
        for (int tick = 0; tick < times; tick++) {
            watchdog.tick();
        }
    }

    private int ticksUntilEnd(Context read, Kind why) {
        int ticks = 0;
        while (!read.isCancelled() && ticks < 1_000) {
            watchdog.tick();
            ticks++;
        }
        assertThat(read.cancellationCause())
                .isInstanceOfSatisfying(
                        PeerException.class, e -> assertThat(e.kind()).isEqualTo(why));
        return ticks;
    }

    @Test
    void aReadThatOthersCanAnswerIsReroutedSoonAndAnotherWaits() {
        frozen = true;
        Context needed = read(false);

        int ticks = ticksUntilEnd(read(true), Kind.REROUTED);

        assertThat(ticks).isEqualTo(FIRST + ReadWatchdog.TICKS_TO_REROUTE);
        assertThat(watchdog.isSilent(PEER)).isTrue();
        assertThat(ticks + ticksUntilEnd(needed, Kind.TIMED_OUT))
                .isEqualTo(FIRST + ReadWatchdog.TICKS_TO_TIME_OUT);
    }

    @Test
    void aPeerThatAnswersProbesMayTakeAnyTime() {
        Context read = read(true);
        tick(1_000);
        assertThat(read.isCancelled()).isFalse();
        assertThat(probes).isEqualTo(200);
    }

    @Test
    void aPeerWhoseBytesArriveIsNotSilentThoughItCountsAsAway() {
        frozen = true;
        health.failed(new PeerException(PEER, Kind.TIMED_OUT, "late"));
        Context read = read(true);
        for (int tick = 0; tick < 1_000; tick++) {
            received += tick % 2;
            watchdog.tick();
        }
        assertThat(read.isCancelled()).isFalse();
    }

    @Test
    void aLongReadWaitsAsLongAgainUpToALimit() {
        Context older = read(true);
        tick(500);
        Context old = read(true);
        tick(20);
        frozen = true;

        int ticks = ticksUntilEnd(old, Kind.REROUTED);

        assertThat(ticks).isEqualTo(FIRST + 20 + FIRST);
        assertThat(ticks + ticksUntilEnd(older, Kind.REROUTED))
                .isEqualTo(FIRST + ReadWatchdog.TICKS_MAX);
    }

    @Test
    void aPeerThatHasLongBeenAwayGetsOneTickToAnswerEachProbe() {
        frozen = true;
        health.failed(new PeerException(PEER, Kind.TIMED_OUT, "late"));
        tick(100);
        assertThat(ticksUntilEnd(read(false), Kind.TIMED_OUT)).isEqualTo(FIRST);

        assertThat(ticksUntilEnd(read(false), Kind.TIMED_OUT)).isZero();

        probe.complete(null); // timed out
        Context later = read(false);
        tick(1);
        probe.complete(null);
        frozen = false;
        health.answered(PEER);
        tick(100);

        assertThat(later.isCancelled()).isFalse();
        assertThat(watchdog.isSilent(PEER)).isFalse();
    }

    @Test
    void aQueryThatEndsWithinATickCostsNoProbe() {
        read(true);
        tick(1);
        query.cancel(null);
        tick(100);
        assertThat(probes).isZero();
    }
}
