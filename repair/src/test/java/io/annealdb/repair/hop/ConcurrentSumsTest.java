package io.annealdb.repair.hop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.reflect.Reflection;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.compare.ShardReplica;
import io.annealdb.repair.compare.Successor;
import io.annealdb.repair.hop.RegularReplica.Collector;
import io.annealdb.repair.hop.RegularReplica.Pair;
import io.annealdb.repair.job.HopReport;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Both sides of a hop sum at the same time: the source reads while a question is under way. */
class ConcurrentSumsTest {
    private static final SliceExchange.Thresholds BY_STAMP =
            new SliceExchange.Thresholds(1, 0, 0, 1);
    private static final int OUTAGE_POINTS = 100 * 5;

    // The source's reads, by their methods.
    private final Multiset<String> concurrent = HashMultiset.create();
    private final Multiset<String> alone = HashMultiset.create();

    private final List<List<Object>> cellsOfSuccessor = new ArrayList<>();
    private boolean underWay;
    private int received;
    private int lostAnswer = -1;

    private static Pair afterAnOutage() {
        return new Collector(100, 6_400, false).lacking(PointSet.block(0, 100, 3_050, 3_055));
    }

    @Test
    void cellsWithScatteredDifferencesAreAnnouncedAndReadOnce() throws IOException {
        Pair pair = new Collector(6_000, 256, false).lacking(PointSet.scattered(4_000, 6_000, 256));

        HopReport report = hop(pair, SliceExchange.Thresholds.NEVER);

        assertThat(report.pointsSent()).isEqualTo(4_000);
        assertThat(concurrent.count("seriesSums")).isGreaterThan(10 * alone.count("seriesSums"));
        assertThat(cellsOfSuccessor).doesNotHaveDuplicates().isSortedAccordingTo(this::byCell);
    }

    private int byCell(List<Object> one, List<Object> other) {
        int byWindow = (int) one.get(0) - (int) other.get(0);
        return byWindow != 0 ? byWindow : (int) one.get(1) - (int) other.get(1);
    }

    @Test
    void aFewSmallCellsAreNotAnnounced() throws IOException {
        Pair pair = new Collector(1_000, 256, false).lacking(PointSet.scattered(100, 1_000, 256));

        assertThat(hop(pair, SliceExchange.Thresholds.NEVER).pointsSent()).isEqualTo(100);
        assertThat(concurrent).isEmpty();
    }

    @Test
    void theWritesOfAnOutageAreSummedByBothAtOnce() throws IOException {
        assertThat(hop(afterAnOutage(), BY_STAMP).pointsSent()).isEqualTo(OUTAGE_POINTS);

        assertThat(concurrent).contains("sliceSums", "stampSums");
        assertThat(alone).doesNotContain("sliceSums", "stampSums");
    }

    @Test
    void soAreItsSlicesCellByCell() throws IOException {
        HopReport report = hop(afterAnOutage(), BY_STAMP.withoutStamps());

        assertThat(report.pointsSent()).isEqualTo(OUTAGE_POINTS);
        assertThat(concurrent.count("seriesSums")).isGreaterThan(10 * alone.count("seriesSums"));
    }

    @Test
    void anyAnswerThatIsLostEndsTheHopWithItsFailure() throws IOException {
        Pair pair = afterAnOutage();
        int trips = (int) hop(pair, BY_STAMP).roundTrips();

        for (lostAnswer = 0; lostAnswer < trips; lostAnswer++) {
            received = 0;
            assertThatThrownBy(() -> hop(pair, BY_STAMP))
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessage("lost");
        }
    }

    private HopReport hop(Pair pair, SliceExchange.Thresholds slicing) throws IOException {
        ShardReplica source =
                watched(pair.source(), (read, _) -> (underWay ? concurrent : alone).add(read));
        ShardReplica theirs =
                watched(
                        pair.successor(),
                        (read, arguments) -> {
                            if (read.equals("seriesSums")) {
                                cellsOfSuccessor.add(List.of(arguments));
                            }
                        });
        LocalSuccessor successor = new LocalSuccessor(theirs, _ -> {}, () -> {});
        HopReport report = TestHops.source(source, answeringLate(successor), slicing).run();
        assertThat(underWay).as("a question is left under way").isFalse();
        assertThat(report.metadataBytes()).isEqualTo(successor.messageBytes);
        return report;
    }

    private Successor answeringLate(Successor successor) {
        return Reflection.newProxy(
                Successor.class,
                (_, method, arguments) ->
                        method.getName().equals("send")
                                ? send(successor, (byte[]) arguments[0])
                                : call(successor, method, arguments));
    }

    private Successor.Reply send(Successor successor, byte[] question) {
        assertThat(underWay).as("a second question is sent").isFalse();
        underWay = true;
        return () -> {
            underWay = false;
            if (received++ == lostAnswer) {
                throw new IOException("lost");
            }
            return successor.ask(question);
        };
    }

    /** Reports each call of its snapshots, before it is made. */
    private static ShardReplica watched(ShardReplica replica, BiConsumer<String, Object[]> reads) {
        return Reflection.newProxy(
                ShardReplica.class,
                (_, method, arguments) -> {
                    Object result = call(replica, method, arguments);
                    return result instanceof ReplicaSnapshot own ? watched(own, reads) : result;
                });
    }

    private static ReplicaSnapshot watched(
            ReplicaSnapshot snapshot, BiConsumer<String, Object[]> reads) {
        return Reflection.newProxy(
                ReplicaSnapshot.class,
                (_, method, arguments) -> {
                    reads.accept(method.getName(), arguments);
                    return call(snapshot, method, arguments);
                });
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
