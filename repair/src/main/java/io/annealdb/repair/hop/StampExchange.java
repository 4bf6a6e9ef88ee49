package io.annealdb.repair.hop;

import com.google.common.base.Suppliers;
import io.annealdb.points.Each;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.Cell;
import io.annealdb.repair.message.Question;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Compares slices of one window, or several windows, write by write. An owner that was unreachable
 * has missed whole writes, each with a stamp of its own, and these are far fewer than the series
 * that they touch. So both sides sum many cells by stamp in one pass, and the source knows what to
 * send without a question about any series.
 *
 * <p>Equal remainders prove that a cell differs nowhere else. Other cells are left to {@link
 * SeriesExchange}, and so are all where they hold too much or a write is partly overwritten.
 */
final class StampExchange {
    /** Cells are taken for that part of what a question may cover: they are only estimated. */
    static final int SCOPE_SHARE = 2;

    /** A series that differs is taken to do so in that part of its values in the slices. */
    private static final int DIFFERING_SHARE = 8;

    /** So many stamps take about the bytes of the questions about one series that differs. */
    private static final int STAMPS_PER_SERIES = 2;

    /**
     * All that the successor is missing of a cell lies in these slices.
     *
     * @param own what this node has there; its marked series have values of the writes
     */
    record Compared(SliceSet slices, MissingWrites writes, StampSums.Bucket own) {}

    private final ReplicaSnapshot snapshot;
    private final HopTalk talk;
    private final SubcellSet subcells;
    private final int seriesMin;
    private final Map<Cell, Compared> compared = new HashMap<>();

    /** Cells of a lower index were tried in their window. */
    private int nextCell;

    /**
     * @param subcells to which both sides have narrowed their cells
     * @param seriesMin where fewer seem to differ, questions about them cost little
     */
    StampExchange(ReplicaSnapshot snapshot, HopTalk talk, SubcellSet subcells, int seriesMin) {
        this.snapshot = snapshot;
        this.talk = talk;
        this.subcells = subcells;
        this.seriesMin = seriesMin;
    }

    /** The successor's part. */
    static Answer.Stamps answer(ReplicaSnapshot snapshot, StampSums.Scope scope)
            throws IOException {
        Optional<StampSums> sums = snapshot.stampSums(scope, stamp -> false);
        if (sums.isEmpty()) {
            return Answer.Stamps.TOO_MANY;
        }
        List<Long> remainders = new ArrayList<>();
        for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
            if (scope.contains(bucket)) {
                long all = scope.sumOf(bucket, snapshot.digest()).version();
                remainders.add(all - sums.get().buckets().get(bucket).version());
            }
        }
        return new Answer.Stamps(remainders, sums.get().sums());
    }

    /** Empty unless {@link #tryCells} or {@link #tryWindows} has settled the cell. */
    Optional<Compared> take(Cell cell) {
        return Optional.ofNullable(compared.remove(cell));
    }

    /**
     * Compares the first of some cells, as many as one question may cover, if that seems to pay.
     *
     * @param cells ascending, of one window
     * @param sample the first of them in the slices in which it differs
     * @param moreThere how many more values the successor has in that one; negative for fewer
     * @param valuesApart how many values one side has more in each of the cells, on average
     */
    void tryCells(List<Cell> cells, SliceExchange.Narrowed sample, long moreThere, long valuesApart)
            throws IOException {
        long series = Math.max(1, sample.sums().size());
        long values = Math.max(1, sample.sums().values() + Math.max(0, moreThere));
        long fitting =
                Math.min(StampSums.Scope.SERIES_MAX / series, StampSums.Scope.VALUES_MAX / values);
        long count = Math.min(cells.size(), fitting / SCOPE_SHARE);
        long differing = count * differingSeries(series, values, valuesApart);
        if (cells.getFirst().index() < nextCell || differing < seriesMin) {
            return;
        }
        List<Cell> asked = cells.subList(0, (int) count);
        int window = asked.getFirst().window();
        StampSums.Scope scope =
                StampSums.Scope.ofWindow(
                        window, bucketsOf(asked), sample.slices(), stampsMax(differing));
        Cell lastTried =
                compare(asked, scope)
                        ? asked.getLast()
                        : new Cell(window, GridGeometry.BUCKETS - 1);
        nextCell = lastTried.index() + 1;
    }

    /**
     * Compares cells of several windows in one pass, unless too few series seem to differ.
     *
     * @param cells ascending; one question can cover them and all between
     * @param series of one of them, about
     * @return false if they cannot be compared so; then those of later windows hardly can
     */
    boolean tryWindows(List<DifferingCell> cells, long series) throws IOException {
        long differing =
                Each.sum(
                        cells,
                        each -> differingSeries(series, each.valuesOfLarger(), each.valuesApart()));
        List<Cell> asked = Each.map(cells, DifferingCell::cell);
        return differing < seriesMin
                || compare(
                        asked,
                        StampSums.Scope.ofWindows(
                                asked.getFirst().window(),
                                asked.getLast().window(),
                                bucketsOf(asked),
                                stampsMax(differing)));
    }

    /** Of a cell, about. */
    private static long differingSeries(long series, long values, long valuesApart) {
        return Math.min(series, valuesApart / Math.max(1, values / series / DIFFERING_SHARE));
    }

    private static int stampsMax(long differingSeries) {
        return (int) Math.min(Question.Stamps.STAMPS_MAX, STAMPS_PER_SERIES * differingSeries);
    }

    static long bucketsOf(List<Cell> cells) {
        return cells.stream()
                .mapToLong(cell -> 1L << cell.bucket())
                .reduce(0, (some, one) -> some | one);
    }

    /** False if these cells cannot be compared so; then others of their windows hardly can. */
    private boolean compare(List<Cell> cells, StampSums.Scope scope) throws IOException {
        HopTalk.Sent<Answer.Stamps> sent =
                talk.send(new Question.Stamps(scope), Answer.Stamps.class);
        Supplier<Map<Stamp, StampSums.Sum>> theirs = Suppliers.memoize(() -> byStamp(sent));
        Optional<StampSums> own;
        try {
            own =
                    snapshot.stampSums(scope, stamp -> !theirs.get().containsKey(stamp))
                            .filter(sums -> sums.seriesValuesMax() <= LeafReader.LEAF_VALUES_MAX);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        Answer.Stamps answer = sent.answer();
        if (answer.equals(Answer.Stamps.TOO_MANY)) {
            return false;
        }
        int buckets = Long.bitCount(scope.buckets());
        if (answer.remainders().size() != buckets) {
            throw new IOException(
                    "the successor answered about %d buckets, not %d"
                            .formatted(answer.remainders().size(), buckets));
        }
        Optional<MissingWrites> writes =
                own.flatMap(sums -> MissingWrites.of(sums.sums(), theirs.get()));
        if (writes.isEmpty()) {
            return false;
        }
        for (Cell cell : cells) {
            StampSums.Bucket summed = own.get().buckets().get(cell.bucket());
            int place = Long.bitCount(scope.buckets() & (1L << cell.bucket()) - 1);
            if (missesNothingElse(cell, scope, summed, answer.remainders().get(place))) {
                compared.put(cell, new Compared(scope.slices(), writes.get(), summed));
            }
        }
        return true;
    }

    private static Map<Stamp, StampSums.Sum> byStamp(HopTalk.Sent<Answer.Stamps> sent) {
        try {
            Map<Stamp, StampSums.Sum> sums = new HashMap<>();
            sent.answer().sums().forEach(sum -> sums.put(sum.stamp(), sum));
            return sums;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Whether both have the same outside the slices, or this node has nothing there. The latter
     * proves nothing of a narrowed cell, of which the successor may have summed other series.
     */
    private boolean missesNothingElse(
            Cell cell, StampSums.Scope scope, StampSums.Bucket summed, long theirRemainder)
            throws IOException {
        CellDigest all = scope.sumOf(cell.bucket(), snapshot.digest());
        return all.version() - summed.version() == theirRemainder
                || all.values() == summed.values()
                        && subcells.isWhole(cell.window(), cell.bucket());
    }
}
