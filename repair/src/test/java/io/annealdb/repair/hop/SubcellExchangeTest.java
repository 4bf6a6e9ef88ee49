package io.annealdb.repair.hop;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.repair.message.Question;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SubcellExchangeTest {
    private final ModelReplica source = new ModelReplica();
    private final ModelReplica successor = new ModelReplica();
    private final List<Question.SubcellSymbols> sketches = new ArrayList<>();
    private SubcellSet narrowed = SubcellSet.ALL;

    SubcellExchangeTest() {
        source.sumSubcells(16);
        successor.sumSubcells(15);
    }

    private static void put(ModelReplica copy, int series, int window, int tick) {
        copy.put(
                new ModelReplica.Place(
                        RandomReplicas.series(series),
                        window * ModelReplica.GRID.windowNanos() + tick,
                        new Shape.Column("v", FieldType.STRING)),
                new ModelReplica.Held(ModelReplica.stamp(1 + tick, 1), "v"));
    }

    /** A point of each series on both, and some more of each so many on the source. */
    private void write(int window, int series, int each, int missingPoints) {
        for (int one = 0; one < series; one++) {
            put(source, one, window, 0);
            put(successor, one, window, 0);
            for (int tick = 1; one % each == 0 && tick <= missingPoints; tick++) {
                put(source, one, window, tick);
            }
        }
    }

    private void repair(Consumer<LocalSuccessor> beforeSketch) throws IOException {
        LocalSuccessor to = LocalSuccessor.of(successor);
        to.onQuestion =
                asked -> {
                    if (asked instanceof Question.SubcellSymbols symbols) {
                        beforeSketch.accept(to);
                        sketches.add(symbols);
                    } else if (asked instanceof Question.Narrow narrow) {
                        narrowed = narrow.subcells();
                    }
                };
        TestHops.source(source, to).run();
        assertThat(successor.root()).isEqualTo(source.root());
    }

    private long wholeCellsOf(int window) {
        return IntStream.range(0, GridGeometry.BUCKETS)
                .filter(bucket -> narrowed.isWhole(window, bucket))
                .count();
    }

    private int symbolsOf(int window) {
        return sketches.stream()
                .filter(asked -> (asked.cells().windows() >>> window & 1) != 0)
                .mapToInt(Question.SubcellSymbols::count)
                .sum();
    }

    @Test
    void moreSubcellsThanASketchMayHaveAreComparedInParts() throws IOException {
        IntStream.range(0, 10).forEach(window -> write(window, 1_000, 10, 1));

        repair(to -> {});

        assertThat(sketches.subList(1, sketches.size()))
                .hasSizeGreaterThan(1)
                .allMatch(asked -> asked.bits() == 15 && asked.cells().size() <= 256);
        assertThat(narrowed.size()).isBetween(990, 1_000);
    }

    @Test
    void oneCellShowsAnOutageAndTheOtherWindowsAreNarrowedAllTheSame() throws IOException {
        write(3, 6_400, 1, 1);
        write(4, 1_000, 100, 1);

        repair(to -> {});

        assertThat(wholeCellsOf(3)).isEqualTo(GridGeometry.BUCKETS);
        assertThat(symbolsOf(3)).isLessThan(300);
        assertThat(narrowed.size()).isEqualTo(10);
    }

    @Test
    void fewSeriesThatMissManyPointsAreFoundByASmallSketch() throws IOException {
        write(3, 6_400, 50, 40);

        repair(to -> {});

        assertThat(narrowed.size()).isBetween(126, 128);
        assertThat(symbolsOf(3)).isLessThan(1_500);
    }

    @Test
    void cellsStayWholeOnceTheSuccessorHasOtherSums() throws IOException {
        IntStream.range(0, 10).forEach(window -> write(window, 1_000, 10, 1));

        repair(to -> {
            if (sketches.size() == 2) {
                successor.sumSubcells(12);
                to.answers.close();
            }
        });

        assertThat(wholeCellsOf(0)).isLessThan(GridGeometry.BUCKETS);
        assertThat(wholeCellsOf(9)).isEqualTo(GridGeometry.BUCKETS);
    }
}
