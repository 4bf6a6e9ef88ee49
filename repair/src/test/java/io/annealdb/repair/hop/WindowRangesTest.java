package io.annealdb.repair.hop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.StampSums;
import io.annealdb.repair.compare.Successor;
import io.annealdb.repair.message.Capability;
import io.annealdb.repair.message.Question;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two agents write twice in each window; a write is numbered by its round and agent. */
class WindowRangesTest {
    private static final SliceExchange.Thresholds ALWAYS = new SliceExchange.Thresholds(1, 0, 0, 1);
    private static final int AGENTS = 2;
    private static final int SERIES_AN_AGENT = 6;
    private static final int WRITES_A_WINDOW = 2 * AGENTS;
    private static final int WINDOWS = 8;
    private static final int WRITES = WINDOWS * WRITES_A_WINDOW;

    private final List<Question> asked = new ArrayList<>();

    private static void write(
            ModelReplica copy, int write, int firstSeries, int clock, String... fields) {
        int agent = write % AGENTS;
        for (int series = 0; series < SERIES_AN_AGENT; series++) {
            for (String field : fields) {
                copy.put(
                        new ModelReplica.Place(
                                RandomReplicas.series(
                                        firstSeries + agent * SERIES_AN_AGENT + series),
                                write / AGENTS * ModelReplica.GRID.windowNanos() / 2,
                                new Shape.Column(field, FieldType.STRING)),
                        new ModelReplica.Held(ModelReplica.stamp(clock, 1 + agent), "v" + clock));
            }
        }
    }

    private static ModelReplica without(
            IntPredicate lost, IntUnaryOperator firstSeries, String... fields) {
        ModelReplica copy = new ModelReplica();
        for (int write = 0; write < WRITES; write++) {
            if (!lost.test(write)) {
                write(copy, write, firstSeries.applyAsInt(write), 1 + write, fields);
            }
        }
        return copy;
    }

    private static ModelReplica without(IntPredicate lost) {
        return without(lost, write -> 0, "a", "b");
    }

    /** The first round of each window but the third. */
    private static boolean isLost(int write) {
        return write % WRITES_A_WINDOW < AGENTS && write / WRITES_A_WINDOW != 2;
    }

    private HopSource source(ModelReplica from, Successor to, SliceExchange.Thresholds way) {
        return TestHops.source(from, to, way);
    }

    private LocalSuccessor successor(ModelReplica copy) {
        LocalSuccessor successor = LocalSuccessor.of(copy);
        successor.onQuestion = asked::add;
        return successor;
    }

    private long pointsSent(ModelReplica from, ModelReplica to) throws IOException {
        return source(from, successor(to), ALWAYS).run().pointsSent();
    }

    private List<StampSums.Scope> ranges() {
        return asked.stream()
                .filter(Question.Stamps.class::isInstance)
                .map(each -> ((Question.Stamps) each).scope())
                .filter(scope -> !scope.hasOneWindow())
                .toList();
    }

    @Test
    void writesLostInManyWindowsTakeOneQuestionInEachDirection() throws IOException {
        ModelReplica whole = without(write -> false);
        ModelReplica lagging = without(WindowRangesTest::isLost);

        assertThat(pointsSent(lagging, whole)).isZero();
        assertThat(pointsSent(whole, lagging)).isEqualTo((WINDOWS - 1) * AGENTS * SERIES_AN_AGENT);

        assertThat(lagging.visible()).isEqualTo(whole.visible());
        assertThat(ranges())
                .extracting(StampSums.Scope::firstWindow, StampSums.Scope::lastWindow)
                .containsExactly(tuple(0, WINDOWS - 1), tuple(0, WINDOWS - 1));
        assertThat(asked).hasSize(2 * 3); // roots, cells, stamps
    }

    /** Those of the first windows are the same, and each later window has its own. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void seriesThatComeAndGoAreComparedWindowByWindow(int firstWindows) throws IOException {
        IntUnaryOperator churn =
                write -> Math.max(firstWindows - 1, write / WRITES_A_WINDOW) * 1_000;
        ModelReplica whole = new ModelReplica();
        ModelReplica lagging = new ModelReplica();
        // Enough for every bucket of every window.
        for (int more = 0; more < 25; more++) {
            for (int write = 0; write < 5 * WRITES_A_WINDOW; write++) {
                int first = churn.applyAsInt(write) + more * AGENTS * SERIES_AN_AGENT;
                write(whole, write, first, 1 + write, "a");
                if (write % WRITES_A_WINDOW >= AGENTS) {
                    write(lagging, write, first, 1 + write, "a");
                }
            }
        }

        pointsSent(whole, lagging);

        assertThat(lagging.visible()).isEqualTo(whole.visible());
        assertThat(ranges()).isEmpty();
    }

    @Test
    void seriesWithManyValuesInAWindowAreComparedWindowByWindow() throws IOException {
        String[] fields =
                IntStream.range(0, 200).mapToObj(field -> "f" + field).toArray(String[]::new);
        ModelReplica lagging = without(WindowRangesTest::isLost, write -> 0, fields);

        assertThat(pointsSent(without(write -> false, write -> 0, fields), lagging))
                .isEqualTo((WINDOWS - 1) * AGENTS * SERIES_AN_AGENT);
        assertThat(ranges()).isEmpty();
    }

    @Test
    void aWriteThatIsPartlyOverwrittenCostsOneQuestionInVain() throws IOException {
        ModelReplica source = without(write -> false);
        write(source, WRITES - 1, 0, 99, "b");
        ModelReplica lagging = without(WindowRangesTest::isLost);

        pointsSent(source, lagging);

        assertThat(lagging.visible()).isEqualTo(source.visible());
        assertThat(ranges()).hasSize(1);
    }

    @Test
    void aSuccessorOfAnEarlierReleaseIsAskedWindowByWindow() throws IOException {
        ModelReplica whole = without(write -> false);
        ModelReplica lagging = without(WindowRangesTest::isLost);
        LocalSuccessor earlier = successor(lagging);
        earlier.capabilities = EnumSet.complementOf(EnumSet.of(Capability.STAMPS_OF_WINDOWS));

        source(whole, earlier, ALWAYS).run();

        assertThat(lagging.visible()).isEqualTo(whole.visible());
        assertThat(asked).anyMatch(Question.Stamps.class::isInstance);
        assertThat(ranges()).isEmpty();
    }

    /** Each has lost some writes, and has some that were repeated, or overwritten in part. */
    private static ModelReplica drifted(Random random) {
        ModelReplica copy = without(write -> random.nextInt(4) == 0);
        copy.sumSubcells(random.nextInt(4) == 0 ? 8 : 0);
        for (int odd = random.nextInt(3); odd > 0; odd--) {
            String[] fields = random.nextInt(4) > 0 ? new String[] {"a", "b"} : new String[] {"b"};
            write(copy, random.nextInt(WRITES), 0, 50 + random.nextInt(9), fields);
        }
        return copy;
    }

    private List<Object> outcome(long seed, SliceExchange.Thresholds way) throws IOException {
        Random random = new Random(ItemHash.mix(seed));
        ModelReplica source = drifted(random);
        ModelReplica target = drifted(random);
        LocalSuccessor successor = successor(target);
        List<Object> outcome = new ArrayList<>();
        outcome.add(source(source, successor, way).dryRun(outcome::add).difference());
        outcome.add(source(source, successor, way).run().found());
        outcome.add(successor.chunkBytes);
        outcome.add(target.visible());
        return outcome;
    }

    @Test
    void rangesChangeNothingOfWhatIsFoundAndSent() throws IOException {
        int seeds = 25;
        for (int seed = 0; seed < seeds; seed++) {
            assertThat(outcome(seed, ALWAYS))
                    .as("seed %d", seed)
                    .isEqualTo(outcome(seed, SliceExchange.Thresholds.NEVER));
        }
        assertThat(ranges()).hasSizeGreaterThan(seeds / 2);
    }
}
