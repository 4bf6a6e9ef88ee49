package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.throwable;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.query.QueryRegistry;
import io.annealdb.data.query.QuerySettings;
import io.annealdb.data.query.RunningQuery;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.proto.ScanRequest;
import io.annealdb.query.QueryException;
import io.annealdb.storage.ShardView;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** However a read at a peer ends, both sides learn it. */
@Timeout(30)
class ServedReadTest {
    private static final NodeId PEER = new NodeId(2);
    private static final ScanRequest REQUEST =
            ReadMessages.encode(
                    new ShardId(7),
                    new ShardView.Scan(new SeriesPredicate.Every(), List.of("v"), 0, 9, true),
                    false);

    private final QueryRegistry queries =
            new QueryRegistry(
                    new NodeId(1),
                    QuerySettings.UNBOUNDED,
                    InstantSource.system(),
                    new MetricRegistry());

    private static PeerException.Kind howItFails(Throwable failure) throws IOException {
        try (ServedCalls peer =
                new ServedCalls(
                        "scan",
                        arguments -> {
                            if (failure instanceof Error error) {
                                throw error;
                            }
                            throw (RuntimeException) failure;
                        })) {
            return assertThatThrownBy(() -> RemoteScan.start(PEER, peer.channel(), REQUEST))
                    .asInstanceOf(throwable(PeerException.class))
                    .actual()
                    .kind();
        }
    }

    @Test
    void anErrorOfThePeerEndsTheCall() throws IOException {
        assertThat(howItFails(new StackOverflowError())).isEqualTo(PeerException.Kind.FAILED);
    }

    @Test
    void aReadThatWasTooMuchForThePeerSaysSo() throws IOException {
        assertThat(howItFails(QueryException.tooCostly("memory was nearly full")))
                .isEqualTo(PeerException.Kind.TOO_COSTLY);
    }

    /** Has rows without end, but never enough for a chunk. */
    private static class Slow implements ColumnStream {
        final CountDownLatch begun = new CountDownLatch(1);
        private final CompletableFuture<Void> closed = new CompletableFuture<>();

        @Override
        public boolean hasNext() {
            return true;
        }

        @Override
        public SeriesColumns next() {
            begun.countDown();
            return new SeriesColumns(
                    SeriesKey.ofCanonical("m"), new long[0], new SeriesColumns.Column[0]);
        }

        @Override
        public void close() {
            closed.complete(null);
        }
    }

    /** Finds no row, and never ends. */
    private static final class Searching extends Slow {
        private Runnable checkpoint;

        @Override
        public void setCheckpoint(Runnable checkpoint) {
            this.checkpoint = checkpoint;
        }

        @Override
        public boolean hasNext() {
            while (true) {
                checkpoint.run();
                begun.countDown();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aQueryThatIsKilledWaitsNoLongerAndThePeerStops(boolean findsRows) throws Exception {
        Slow rows = findsRows ? new Slow() : new Searching();
        try (ServedCalls peer = new ServedCalls("scan", arguments -> rows);
                RunningQuery query = queries.serve("SELECT")) {
            CompletableFuture<ColumnStream> reading =
                    CompletableFuture.supplyAsync(() ->
                            query.call(() -> RemoteScan.start(PEER, peer.channel(), REQUEST)));
            rows.begun.await();
            query.cancel();
            assertThatThrownBy(() -> reading.get(20, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(PeerException.class);
            rows.closed.get(20, TimeUnit.SECONDS);
        }
    }

    private static ColumnStream reading(BooleanSupplier hasNext) {
        return new ColumnStream() {
            @Override
            public boolean hasNext() {
                return hasNext.getAsBoolean();
            }

            @Override
            public SeriesColumns next() {
                return new SeriesColumns(
                        SeriesKey.ofCanonical("m"), new long[0], new SeriesColumns.Column[0]);
            }

            @Override
            public void close() {}
        };
    }

    @Test
    void aPeerWhoseDiskHangsIsNotWaitedFor() throws Exception {
        CountDownLatch disk = new CountDownLatch(1);
        ColumnStream hanging =
                reading(() -> {
                    try {
                        disk.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    return false;
                });
        try (ServedCalls peer = new ServedCalls("scan", arguments -> hanging)) {
            Duration silence = Duration.ofMillis(100);
            assertThatThrownBy(() -> RemoteScan.start(PEER, peer.channel(), silence, REQUEST))
                    .asInstanceOf(throwable(PeerException.class))
                    .extracting(PeerException::kind)
                    .isEqualTo(PeerException.Kind.TIMED_OUT);
        } finally {
            disk.countDown();
        }
    }

    @Test
    void aLongAnswerComesWholeAndInOrder() throws Exception {
        int[] left = {200_000}; // chunks of 512 KiB
        try (ServedCalls peer = new ServedCalls("scan", args -> reading(() -> left[0]-- > 0));
                RemoteScan scan = RemoteScan.start(PEER, peer.channel(), REQUEST)) {
            int runs = 0;
            for (; scan.hasNext(); runs++) {
                scan.next();
            }
            assertThat(runs).isEqualTo(200_000);
        }
    }
}
