package io.annealdb.repair.hop;

import com.google.common.base.Suppliers;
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
 * Compares slices of one window write by write. An owner that was unreachable has missed whole
 * writes, each with a stamp of its own, and these are far fewer than the series that they touch. So
 * both sides sum many cells by stamp in one pass, and the source knows what to send without a
 * question about any series.
 *
 * <p>Equal remainders prove that a cell differs nowhere else. Other cells are left to {@link
 * SeriesExchange}, and so are all where they hold too much or a write is partly overwritten.
 */
final class StampExchange {
    /** Cells are taken for that part of what a question may cover: they are only estimated. */
    private static final int SCOPE_SHARE = 2;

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

    /** Cells of lower buckets were tried. */
    private int nextBucket;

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
                long all = snapshot.digest().cell(scope.window(), bucket).version();
                remainders.add(all - sums.get().buckets().get(bucket).version());
            }
        }
        return new Answer.Stamps(remainders, sums.get().sums());
    }

    /** Empty unless {@link #tryCells} has settled the cell. */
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
        long valuesPerDiffering = Math.max(1, values / series / DIFFERING_SHARE);
        long differing = count * Math.min(series, valuesApart / valuesPerDiffering);
        if (cells.get(0).bucket() < nextBucket || differing < seriesMin) {
            return;
        }
        List<Cell> asked = cells.subList(0, (int) count);
        long stampsMax = Math.min(Question.Stamps.STAMPS_MAX, STAMPS_PER_SERIES * differing);
        StampSums.Scope scope =
                new StampSums.Scope(
                        asked.get(0).window(),
                        asked.stream().mapToLong(cell -> 1L << cell.bucket()).sum(),
                        sample.slices(),
                        (int) stampsMax);
        nextBucket = compare(asked, scope) ? asked.getLast().bucket() + 1 : GridGeometry.BUCKETS;
    }

    /** False if these cells cannot be compared so; then others of the window hardly can. */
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
        if (answer.remainders().size() != cells.size()) {
            throw new IOException(
                    "the successor answered about %d cells, not %d"
                            .formatted(answer.remainders().size(), cells.size()));
        }
        Optional<MissingWrites> writes =
                own.flatMap(sums -> MissingWrites.of(sums.sums(), theirs.get()));
        if (writes.isEmpty()) {
            return false;
        }
        for (int i = 0; i < cells.size(); i++) {
            Cell cell = cells.get(i);
            StampSums.Bucket summed = own.get().buckets().get(cell.bucket());
            if (missesNothingElse(cell, summed, answer.remainders().get(i))) {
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
    private boolean missesNothingElse(Cell cell, StampSums.Bucket summed, long theirRemainder)
            throws IOException {
        CellDigest all = snapshot.digest().cell(cell.window(), cell.bucket());
        return all.version() - summed.version() == theirRemainder
                || all.values() == summed.values()
                        && subcells.isWhole(cell.window(), cell.bucket());
    }
}
