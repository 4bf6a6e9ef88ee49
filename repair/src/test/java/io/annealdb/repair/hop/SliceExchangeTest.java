package io.annealdb.repair.hop;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Shape;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.repair.compare.DifferenceListener;
import io.annealdb.repair.compare.ShardReplica;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.AnswerCodec;
import io.annealdb.repair.message.Capability;
import io.annealdb.repair.message.Question;
import io.annealdb.repair.message.QuestionCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SliceExchangeTest {
    private static final SliceExchange.Thresholds ALWAYS =
            new SliceExchange.Thresholds(1, 0, 0, 0).withoutStamps();
    private static final int TICKS = 40;

    private int slicedQuestions;

    private HopSource source(
            ShardReplica from, LocalSuccessor to, SliceExchange.Thresholds slicing) {
        to.onQuestion = asked -> slicedQuestions += asked instanceof Question.InSlices ? 1 : 0;
        return TestHops.source(from, to, slicing);
    }

    /**
     * Two copies of one window, each with an outage, and a few values lost or overwritten
     * elsewhere.
     */
    private static List<ModelReplica> afterOutages(long seed) {
        Random random = new Random(ItemHash.mix(seed));
        long start = List.of(0, 9, 63).get(random.nextInt(3)) * ModelReplica.GRID.windowNanos();
        List<ModelReplica> copies = List.of(new ModelReplica(), new ModelReplica());
        for (ModelReplica copy : copies) {
            copy.sumSubcells(random.nextBoolean() ? 0 : 8);
            boolean lostDisk = random.nextInt(5) == 0;
            int down = lostDisk ? 0 : random.nextInt(TICKS);
            int up = lostDisk ? TICKS - 4 : down + random.nextInt(5);
            for (int series = 0; series < 30; series++) {
                for (int tick = 0; tick < TICKS; tick++) {
                    if ((tick < down || tick >= up) && random.nextInt(600) > 0) {
                        // The first and the last lie outside the window.
                        long time = start + (tick - 1) * 27_000_000L + series * 500_000L;
                        put(copy, series, time, "a", tick);
                        put(
                                copy,
                                series,
                                time,
                                "b",
                                random.nextInt(tick == up ? 3 : 900) == 0 ? 99 : tick);
                    }
                }
            }
            if (random.nextInt(4) == 0) {
                copy.store(
                        new Delete(
                                ModelReplica.stamp(70, 2),
                                new SeriesPredicate.Every(),
                                start,
                                start + 60_000_000));
            }
        }
        return copies;
    }

    private static void put(ModelReplica copy, int series, long time, String field, int version) {
        copy.put(
                new ModelReplica.Place(
                        RandomReplicas.series(series),
                        time,
                        new Shape.Column(field, FieldType.STRING)),
                new ModelReplica.Held(ModelReplica.stamp(1 + version, 1), "v" + version));
    }

    private List<Object> outcome(long seed, SliceExchange.Thresholds slicing) throws IOException {
        List<ModelReplica> copies = afterOutages(seed);
        LocalSuccessor successor = LocalSuccessor.of(copies.get(1));
        List<Object> outcome = new ArrayList<>();
        outcome.add(source(copies.get(0), successor, slicing).dryRun(outcome::add).difference());
        outcome.add(source(copies.get(0), successor, slicing).run().found());
        outcome.add(successor.chunkBytes);
        outcome.add(copies.get(1).visible());
        return outcome;
    }

    @Test
    void slicesChangeNothingOfWhatIsFoundAndSent() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            assertThat(outcome(seed, ALWAYS))
                    .as("seed %d", seed)
                    .isEqualTo(outcome(seed, SliceExchange.Thresholds.NEVER));
        }
        assertThat(slicedQuestions).isGreaterThan(100);
    }

    @Test
    @Tag("long")
    void aSuccessorThatForgetsTheComparisonBeforeEachQuestionGetsTheSame() throws IOException {
        for (int seed = 0; seed < 3; seed++) {
            List<ModelReplica> copies = afterOutages(seed);
            LocalSuccessor successor = LocalSuccessor.of(copies.get(1));
            var expected = source(copies.get(0), successor, ALWAYS).dryRun(DifferenceListener.NONE);
            HopSource source = source(copies.get(0), successor, ALWAYS);
            successor.onQuestion = asked -> successor.answers.close();
            assertThat(source.dryRun(DifferenceListener.NONE).difference())
                    .isEqualTo(expected.difference());
        }
        assertThat(slicedQuestions).isPositive();
    }

    @Test
    void aSourceOfAnEarlierReleaseIsNotOfferedSlices() throws IOException {
        var asked =
                new Question.Compare(
                        1,
                        ShardRoot.EMPTY,
                        true,
                        SettledCells.NONE,
                        0,
                        Set.of(Capability.SUBCELLS));
        byte[] answer = LocalSuccessor.of(afterOutages(1).get(0)).ask(QuestionCodec.encode(asked));
        assertThat(((Answer.ContentDiffers) AnswerCodec.decode(answer)).capabilities())
                .containsExactly(Capability.SUBCELLS);
    }

    @Test
    void aLostMinuteCostsItsSlicesInBothDirections() throws IOException {
        var pair =
                new RegularReplica.Collector(1_000, 60_480, false)
                        .lacking(PointSet.block(0, 1_000, 5_000, 5_006));
        assertThat(hop(pair.source(), pair.successor()).pointsSent()).isEqualTo(6_000);
        assertThat(hop(pair.successor(), pair.source()).pointsSent()).isZero();
        assertThat(pair.source().rowsRead()).isLessThan(2 * 945_000 / 20);
    }

    @Test
    @Tag("long")
    void manySeriesWithFewValuesAreSlicedAndTheirSketchesSizedByTheLast() throws IOException {
        var pair =
                new RegularReplica.Collector(200_000, 128, false)
                        .lacking(PointSet.block(0, 8_000, 10, 11));
        var successor = new LocalSuccessor(pair.successor(), rows -> {}, () -> {});
        HopSource source = source(pair.source(), successor, SliceExchange.Thresholds.DEFAULT);
        List<Integer> firstSymbols = new ArrayList<>();
        successor.onQuestion =
                asked -> {
                    if (asked instanceof Question.InSlices sliced
                            && sliced.question() instanceof Question.SeriesSymbols symbols) {
                        firstSymbols.add(symbols.from());
                    }
                };

        assertThat(source.run().pointsSent()).isEqualTo(8_000);
        int batches = Collections.frequency(firstSymbols, 0);
        assertThat(batches).isGreaterThan(5);
        assertThat(firstSymbols)
                .as("the first batch takes a dozen")
                .hasSizeLessThan(12 + 2 * batches);
    }

    @Test
    void aCopyWithTheLastMinuteAloneHasLittleReadOfTheOther() throws IOException {
        var pair =
                new RegularReplica.Collector(1_000, 60_480, false)
                        .lacking(PointSet.block(0, 1_000, 0, 939));
        assertThat(hop(pair.successor(), pair.source()).pointsSent()).isZero();
        assertThat(pair.source().rowsRead()).isLessThan(945_000 / 20);
    }

    @Test
    void aCheckCountsMissingCellsWithoutReadingTheirRows() throws IOException {
        var pair =
                new RegularReplica.Collector(100, 6_400, false)
                        .lacking(PointSet.block(0, 1_000, 100, 300));
        var successor = new LocalSuccessor(pair.successor(), rows -> {}, () -> {});
        var counted = source(pair.source(), successor, ALWAYS).dryRun(DifferenceListener.NONE);
        assertThat(pair.source().rowsRead()).isZero();
        assertThat(counted.difference().missingPoints()).isEqualTo(20_000);
        assertThat(counted).isEqualTo(source(pair.source(), successor, ALWAYS).dryRun(value -> {}));
    }

    @Test
    @Tag("long")
    void noQuestionHasTheSuccessorSumMoreThanSomeSecondsOfValues() throws IOException {
        // A cell has about five million values.
        var pair =
                new RegularReplica.Collector(3_200, 6_400_000, false)
                        .lacking(PointSet.block(0, 12, 7, 8));
        var successor = new LocalSuccessor(pair.successor(), rows -> {}, () -> {});
        HopSource source = source(pair.source(), successor, SliceExchange.Thresholds.NEVER);
        List<Integer> cells = new ArrayList<>();
        successor.onQuestion =
                asked -> {
                    if (asked instanceof Question.Series series) {
                        cells.add(series.cells().size());
                    } else if (asked instanceof Question.SeriesSymbols symbols) {
                        cells.add(symbols.cells().size());
                    }
                };
        assertThat(source.run().pointsSent()).isEqualTo(12);
        assertThat(cells).isNotEmpty().allMatch(count -> count <= 4);
    }

    @Test
    void slicesThatScatteredDifferencesLeaveOutByChanceAreNoGuess() throws IOException {
        ModelReplica from = new ModelReplica();
        ModelReplica to = new ModelReplica();
        ItemHash hash = new ItemHash(ModelReplica.GRID.key());
        int[] ofOneCell =
                IntStream.iterate(0, each -> each + 1)
                        .filter(i ->
                                GridGeometry.bucket(hash.series(RandomReplicas.series(i))) == 0)
                        .limit(1_280)
                        .toArray();
        for (int i = 0; i < ofOneCell.length; i++) {
            int slice = i % SliceSet.SLICES;
            long time = slice * ModelReplica.GRID.windowNanos() / SliceSet.SLICES;
            put(from, ofOneCell[i], time, "a", 0);
            if (i >= SliceSet.SLICES || slice % 16 < 3) {
                put(to, ofOneCell[i], time, "a", 0);
            }
        }

        assertThat(source(from, LocalSuccessor.of(to), ALWAYS).run().pointsSent()).isEqualTo(52);
        assertThat(slicedQuestions).isZero();
    }

    @Test
    void aListingThatIsFullHasTheRestCounted() throws IOException {
        var pair =
                new RegularReplica.Collector(100, 6_400, false)
                        .lacking(PointSet.block(0, 100, 100, 300));
        var full =
                new DifferenceListener() {
                    @Override
                    public void differs(DifferingValue value) {
                        throw new AssertionError(value);
                    }

                    @Override
                    public boolean wantsValues() {
                        return false;
                    }
                };
        var successor = new LocalSuccessor(pair.successor(), rows -> {}, () -> {});
        assertThat(
                        source(pair.source(), successor, ALWAYS)
                                .dryRun(full)
                                .difference()
                                .missingPoints())
                .isEqualTo(20_000);
        assertThat(pair.source().rowsRead()).isZero();
    }

    private HopReport hop(ShardReplica from, ShardReplica to) throws IOException {
        return source(
                        from,
                        new LocalSuccessor(to, rows -> {}, () -> {}),
                        SliceExchange.Thresholds.DEFAULT)
                .run();
    }
}
