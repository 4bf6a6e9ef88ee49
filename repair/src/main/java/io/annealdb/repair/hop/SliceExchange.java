package io.annealdb.repair.hop;

import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.Cell;
import io.annealdb.repair.message.Question;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Narrows the differing cells of one window to the slices of time in which they differ.
 *
 * <p>An owner that was unreachable has missed the same minutes of every series. So one cell is
 * summed slice by slice, and the slices that differ there are the guess for the others. Both sides
 * sum these slices of a cell and subtract them from its known sum: equal remainders prove that
 * nothing else differs, without reading it. Nor need anything be compared where this node has no
 * value, as after the loss of its disk. A wrong guess costs work and changes no result.
 */
final class SliceExchange {
    /** Each span of slices decodes its blocks anew. */
    private static final int SPANS_MAX = 8;

    /** In a window with scattered differences, one cell of so many is summed by slice in vain. */
    private static final int CELLS_PER_PROBE = 8;

    /** So many series of a cell with few values each may have come and gone: a slice has few. */
    private static final int SHORT_LIVED_SERIES = 1_024;

    /**
     * Slices must spare half of a cell's values. Of short-lived series this part is enough, since
     * few values may belong to most of the series.
     */
    private static final int SHORT_LIVED_SHARE = 8;

    /** Not for more spans: scattered differences leave out so few slices by chance. */
    private static final int SHORT_LIVED_SPANS_MAX = 2;

    /**
     * What a window takes to be worth narrowing.
     *
     * @param cells that differ in it
     * @param cellValues of one of them
     * @param seriesValues of a series there, on average
     * @param seriesForStamps that differ, for it to be compared by {@link StampExchange}
     */
    record Thresholds(int cells, long cellValues, long seriesValues, int seriesForStamps) {
        static final Thresholds DEFAULT = new Thresholds(16, 8_192, 64, 4_096);

        /** For a successor that does not know slices. */
        static final Thresholds NEVER = new Thresholds(Integer.MAX_VALUE, 0, 0, Integer.MAX_VALUE);

        boolean allowStamps() {
            return seriesForStamps < Integer.MAX_VALUE;
        }

        Thresholds withoutStamps() {
            return new Thresholds(cells, cellValues, seriesValues, Integer.MAX_VALUE);
        }
    }

    /**
     * Slices outside which the successor misses nothing of a cell, and the sums of this node's
     * series in them.
     */
    record Narrowed(SliceSet slices, SeriesSums sums) {}

    private final ReplicaSnapshot snapshot;
    private final HopTalk talk;
    private final Thresholds thresholds;
    private final int salt;

    private int probesLeft;
    private boolean manySeries; // in the cell that was read as a whole last
    private SliceSet guess = SliceSet.NONE;

    /**
     * Whether this node had values outside the guess in the last cell. Then the successor is asked
     * about the next while this node reads it.
     */
    private boolean hadRest;

    /**
     * @param cells how many differ in the window
     */
    SliceExchange(
            ReplicaSnapshot snapshot, HopTalk talk, Thresholds thresholds, int cells, int salt) {
        this.snapshot = snapshot;
        this.talk = talk;
        this.thresholds = thresholds;
        this.salt = salt;
        this.probesLeft = cells < thresholds.cells ? 0 : 1 + cells / CELLS_PER_PROBE;
    }

    /**
     * @param theirValues how many the successor has in the cell
     */
    Narrowed narrow(Cell cell, long theirValues) throws IOException {
        if (guess.isEmpty()) {
            Narrowed whole = read(cell, SliceSet.ALL);
            manySeries = whole.sums.size() >= SHORT_LIVED_SERIES;
            return (manySeries || isDeep(whole.sums, theirValues - sumOf(cell).values()))
                            && probe(cell)
                    ? tryGuess(cell).orElse(whole)
                    : whole;
        }
        Optional<Narrowed> narrowed = tryGuess(cell);
        if (narrowed.isEmpty() && probesLeft == 0) {
            guess = SliceSet.NONE;
        } else if (narrowed.isEmpty() && probe(cell)) {
            narrowed = tryGuess(cell);
        }
        return narrowed.isPresent() ? narrowed.get() : read(cell, SliceSet.ALL);
    }

    /** Also after a probe, in which the two sides may have summed different subcells. */
    private Optional<Narrowed> tryGuess(Cell cell) throws IOException {
        Question question = new Question.CellRest(salt, cell, guess);
        HopTalk.Sent<Answer.Cells> sent = hadRest ? talk.send(question, Answer.Cells.class) : null;
        Narrowed guessed = read(cell, guess);
        CellDigest rest = sumOf(cell).minus(guessed.sums.total());
        hadRest = !rest.equals(CellDigest.EMPTY);
        if (sent == null && hadRest) {
            sent = talk.send(question, Answer.Cells.class);
        }
        List<Answer.Sum> theirs = sent == null ? List.of() : sums(sent.answer(), 1);
        return !hadRest || theirs.getFirst().equals(Salted.sum(rest, salt))
                ? Optional.of(guessed)
                : Optional.empty();
    }

    private boolean isDeep(SeriesSums own, long moreThere) {
        return own.values() + Math.max(0, moreThere)
                >= Math.max(thresholds.cellValues, thresholds.seriesValues * own.size());
    }

    private CellDigest sumOf(Cell cell) throws IOException {
        return snapshot.digest().cell(cell.window(), cell.bucket());
    }

    private Narrowed read(Cell cell, SliceSet slices) throws IOException {
        return new Narrowed(slices, snapshot.seriesSums(cell.window(), cell.bucket(), slices));
    }

    /** Widens the guess so that it holds for a cell, unless that would save little. */
    private boolean probe(Cell cell) throws IOException {
        if (probesLeft == 0) {
            return false;
        }
        probesLeft--;
        HopTalk.Sent<Answer.Cells> sent =
                talk.send(new Question.CellSlices(salt, cell), Answer.Cells.class);
        List<CellDigest> own = snapshot.sliceSums(cell.window(), cell.bucket());
        List<Answer.Sum> theirs = sums(sent.answer(), SliceSet.SLICES);
        SliceSet differing = guess;
        SliceSet occupied = guess;
        long[] values = new long[SliceSet.SLICES];
        for (int slice = 0; slice < SliceSet.SLICES; slice++) {
            Answer.Sum ours = Salted.sum(own.get(slice), salt);
            differing = ours.equals(theirs.get(slice)) ? differing : differing.with(slice);
            occupied = ours.values() == 0 ? occupied : occupied.with(slice);
            values[slice] = ours.values() + theirs.get(slice).values();
        }
        SliceSet wider = sumIn(occupied, values) < sumIn(differing, values) ? occupied : differing;
        long all = sumIn(SliceSet.ALL, values);
        int share =
                manySeries && wider.spanCount() <= SHORT_LIVED_SPANS_MAX ? SHORT_LIVED_SHARE : 2;
        if ((all - sumIn(wider, values)) * share < all
                || wider.spanCount() > SPANS_MAX
                || wider.equals(guess)) {
            return false;
        }
        guess = wider;
        return true;
    }

    private static long sumIn(SliceSet slices, long[] values) {
        return IntStream.range(0, SliceSet.SLICES)
                .filter(slices::contains)
                .mapToLong(slice -> values[slice])
                .sum();
    }

    private static List<Answer.Sum> sums(Answer.Cells answer, int expected) throws IOException {
        List<Answer.Sum> sums = answer.cells();
        if (sums.size() != expected) {
            throw new IOException(
                    "the successor answered with %d sums, not %d".formatted(sums.size(), expected));
        }
        return sums;
    }
}
