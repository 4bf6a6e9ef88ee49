package io.annealdb.repair.hop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.points.NodeId;
import io.annealdb.points.Shape;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.message.Cell;
import io.annealdb.repair.message.Question;
import io.annealdb.repair.ring.Hop;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StampExchangeTest {
    private static final SliceExchange.Thresholds ALWAYS = new SliceExchange.Thresholds(1, 0, 0, 1);
    private static final int AGENTS = 3;
    private static final int SERIES_AN_AGENT = 12;
    private static final int TICKS = 12;

    private final List<Question> asked = new ArrayList<>();

    private static void write(ModelReplica copy, int agent, int tick, int clock, String... fields) {
        for (int series = 0; series < SERIES_AN_AGENT; series++) {
            for (String field : fields) {
                copy.put(
                        new ModelReplica.Place(
                                RandomReplicas.series(agent * SERIES_AN_AGENT + series),
                                tick * 80_000_000L,
                                new Shape.Column(field, FieldType.STRING)),
                        new ModelReplica.Held(ModelReplica.stamp(clock, 1 + agent), "v" + clock));
            }
        }
    }

    /** Has all writes of all agents but those of some ticks. */
    private static ModelReplica missing(int fromTick, int toTick) {
        ModelReplica copy = new ModelReplica();
        for (int tick = 0; tick < TICKS; tick++) {
            for (int agent = 0; agent < AGENTS && (tick < fromTick || tick >= toTick); agent++) {
                write(copy, agent, tick, 1 + tick, "a", "b");
            }
        }
        return copy;
    }

    private static ModelReplica whole() {
        return missing(0, 0);
    }

    private HopSource source(ModelReplica from, LocalSuccessor to, SliceExchange.Thresholds way) {
        to.onQuestion =
                each -> asked.add(each instanceof Question.InSlices in ? in.question() : each);
        return TestHops.source(from, to, way);
    }

    private long pointsSent(ModelReplica from, ModelReplica to) throws IOException {
        return source(from, LocalSuccessor.of(to), ALWAYS).run().pointsSent();
    }

    private long count(Class<?> kind) {
        return asked.stream().filter(kind::isInstance).count();
    }

    @Test
    void anOutageTakesNoQuestionAboutASeriesInEitherDirection() throws IOException {
        ModelReplica whole = whole();
        ModelReplica lagging = missing(4, 6);
        write(whole, 0, 4, 5, "a", "b");
        write(lagging, 0, 4, 5, "a", "b");

        assertThat(pointsSent(lagging, whole)).isZero();
        assertThat(pointsSent(whole, lagging)).isEqualTo((2 * AGENTS - 1) * SERIES_AN_AGENT);

        assertThat(lagging.visible()).isEqualTo(whole.visible());
        assertThat(count(Question.Stamps.class)).isPositive();
        assertThat(count(Question.Leaves.class) + count(Question.Series.class)).isZero();
    }

    @Test
    void aValueThatTheSuccessorHasUnderALaterStampIsNotSent() throws IOException {
        ModelReplica successor = missing(4, 6);
        for (int agent = 0; agent < AGENTS; agent++) {
            write(successor, agent, 5, 50, "a", "b");
        }

        assertThat(pointsSent(whole(), successor)).isEqualTo(AGENTS * SERIES_AN_AGENT);
        assertThat(count(Question.Stamps.class)).isOne();
        assertThat(count(Question.Series.class)).isZero();
    }

    @Test
    void writesThatAreTooManyAreTriedOnceAWindow() throws IOException {
        ModelReplica source = whole();
        for (int series = 0; series < AGENTS * SERIES_AN_AGENT; series++) {
            for (int step = 1; step <= 8; step++) {
                source.put(
                        new ModelReplica.Place(
                                RandomReplicas.series(series),
                                step,
                                new Shape.Column("a", FieldType.STRING)),
                        new ModelReplica.Held(ModelReplica.stamp(100 + 8 * series + step, 1), "v"));
            }
        }
        ModelReplica successor = whole();

        assertThat(pointsSent(source, successor)).isEqualTo(8 * AGENTS * SERIES_AN_AGENT);
        assertThat(successor.visible()).isEqualTo(source.visible());
        assertThat(count(Question.Stamps.class)).isOne();
        assertThat(count(Question.Leaves.class)).isPositive();
    }

    /**
     * Tries all cells of a source that has only what its successor is missing.
     *
     * @return whether the first that has values is settled
     */
    private boolean settles(SubcellSet subcells, long moreThere) throws IOException {
        ModelReplica source = new ModelReplica();
        for (int agent = 0; agent < AGENTS; agent++) {
            write(source, agent, 5, 6, "a", "b");
        }
        ReplicaSnapshot own = source.snapshot();
        List<Cell> cells =
                IntStream.range(0, GridGeometry.BUCKETS)
                        .filter(bucket -> source.snapshot().digest().cell(0, bucket).values() > 0)
                        .mapToObj(bucket -> new Cell(0, bucket))
                        .toList();
        int first = cells.get(0).bucket();
        SliceSet slices =
                SliceSet.NONE.with(
                        Iterables.indexOf(own.sliceSums(0, first), sum -> sum.values() > 0));
        LocalSuccessor successor = LocalSuccessor.of(missing(4, 8));
        successor.onQuestion = asked::add;
        HopMeter meter =
                new HopMeter(
                        new Hop(new NodeId(1), new NodeId(2)),
                        InstantSource.fixed(Instant.EPOCH),
                        HopMonitor.SILENT);
        StampExchange exchange = new StampExchange(own, new HopTalk(successor, meter), subcells, 1);

        exchange.tryCells(
                cells,
                new SliceExchange.Narrowed(slices, own.seriesSums(0, first, slices)),
                moreThere,
                Math.abs(moreThere));

        return exchange.take(cells.get(0)).isPresent();
    }

    @Test
    void havingNothingOutsideTheSlicesSettlesNoNarrowedCell() throws IOException {
        SubcellSet narrowed = new SubcellSet.Builder(8, CellSet.ALL).build();

        assertThat(settles(SubcellSet.ALL, 100)).isTrue();
        assertThat(settles(narrowed, 100)).isFalse();
    }

    @Test
    void aQuestionCoversOnlyTheCellsThatTheSuccessorCanSum() throws IOException {
        settles(SubcellSet.ALL, 100);
        settles(SubcellSet.ALL, StampSums.Scope.VALUES_MAX / 9);

        assertThat(asked)
                .map(question -> Long.bitCount(((Question.Stamps) question).scope().buckets()))
                .satisfiesExactly(
                        all -> assertThat(all).isGreaterThan(20),
                        some -> assertThat(some).isEqualTo(4));
    }

    /** Each has an outage, and some writes that were repeated, overwritten in part, or late. */
    private static List<ModelReplica> drifted(long seed) {
        Random random = new Random(ItemHash.mix(seed));
        List<ModelReplica> copies = new ArrayList<>();
        for (int copy = 0; copy < 2; copy++) {
            int down = 2 + random.nextInt(4);
            ModelReplica replica = missing(down, down + random.nextInt(4));
            replica.sumSubcells(random.nextInt(3) == 0 ? 8 : 0);
            for (int odd = random.nextInt(3); odd > 0; odd--) {
                String[] fields =
                        random.nextBoolean() ? new String[] {"a", "b"} : new String[] {"b"};
                write(
                        replica,
                        random.nextInt(AGENTS),
                        random.nextInt(TICKS),
                        20 + random.nextInt(9),
                        fields);
            }
            copies.add(replica);
        }
        return copies;
    }

    private List<Object> outcome(long seed, SliceExchange.Thresholds way) throws IOException {
        List<ModelReplica> copies = drifted(seed);
        LocalSuccessor successor = LocalSuccessor.of(copies.get(1));
        List<Object> outcome = new ArrayList<>();
        outcome.add(source(copies.get(0), successor, way).dryRun(outcome::add).difference());
        outcome.add(source(copies.get(0), successor, way).run().found());
        outcome.add(successor.chunkBytes);
        outcome.add(copies.get(1).visible());
        return outcome;
    }

    @Test
    void stampsChangeNothingOfWhatIsFoundAndSent() throws IOException {
        int seeds = 30;
        for (int seed = 0; seed < seeds; seed++) {
            assertThat(outcome(seed, ALWAYS))
                    .as("seed %d", seed)
                    .isEqualTo(outcome(seed, SliceExchange.Thresholds.NEVER));
        }
        assertThat(count(Question.Stamps.class)).isGreaterThan(seeds / 2);
    }
}
