package io.annealdb.repair.hop;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.Cell;
import io.annealdb.repair.message.LeafRef;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Keeps the series that a batch of cells differs in, to hand them on by cell and key. */
final class FoundSeries implements SeriesExchange.Found {
    private interface Step {
        void take(LeafExchange leaves) throws IOException;
    }

    private record Series(Cell cell, SeriesKey key, Step step) {
        static final Comparator<Series> ORDER =
                Comparator.comparing(Series::cell).thenComparing(Series::key);
    }

    private final List<Series> found = new ArrayList<>();

    @Override
    public void missing(Cell cell, SeriesKey series) {
        found.add(new Series(cell, series, leaves -> leaves.missing(cell, series)));
    }

    @Override
    public void differing(
            LeafRef ref, SeriesKey series, CellDigest own, Optional<Answer.Sum> theirs) {
        found.add(
                new Series(
                        ref.cell(), series, leaves -> leaves.differing(ref, series, own, theirs)));
    }

    /** The series has values of writes that the successor is missing. */
    void written(Cell cell, SeriesKey series, MissingWrites writes) {
        found.add(new Series(cell, series, leaves -> leaves.written(cell, series, writes)));
    }

    void handTo(LeafExchange leaves) throws IOException {
        found.sort(Series.ORDER);
        for (Series each : found) {
            each.step.take(leaves);
        }
        found.clear();
    }
}
