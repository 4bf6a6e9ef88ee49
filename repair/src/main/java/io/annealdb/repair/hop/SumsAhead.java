package io.annealdb.repair.hop;

import io.annealdb.points.Each;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.Cell;
import io.annealdb.repair.message.Question;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Has the successor sum the series of cells while this node sums its own. The question that
 * compares them depends on this node's sums. So one symbol of their sketch is asked for first,
 * which makes the successor of any release read and keep them; the answer is not needed.
 *
 * <p>Cells are taken to be like the one before: they are announced only after one that was read as
 * a whole and compared by series. A wrong guess costs the successor half a batch, and changes no
 * result.
 */
final class SumsAhead {
    /** Fewer series, and fewer values, are summed in about the time of a round trip. */
    private static final int SERIES_MIN = 2_048;

    private static final int VALUES_MIN = 1 << 20;

    /** Of a batch, since the series are estimated: the successor keeps those of two. */
    private static final int BATCH_SHARE = 2;

    /** A cell that was read as a whole, and how many series it had. */
    private record Sample(DifferingCell cell, int series) {
        double seriesOf(DifferingCell other) {
            return series * Math.max(1, (double) other.own().values() / cell.own().values());
        }
    }

    private final HopTalk talk;
    private final CellBatches batches;
    private final int salt;

    private Sample sample; // null unless the cell before is one
    private Cell lastAnnounced; // null before the first, as the next
    private HopTalk.Sent<Answer.Symbols> sent;

    SumsAhead(HopTalk talk, CellBatches batches, int salt) {
        this.talk = talk;
        this.batches = batches;
        this.salt = salt;
    }

    void wasReadWhole(DifferingCell cell, int series) {
        sample = new Sample(cell, series);
    }

    /**
     * @param cells ascending, of one window; this node is about to read the first
     */
    void beforeReading(List<DifferingCell> cells) throws IOException {
        Sample before = sample;
        sample = null;
        if (before != null && !isAnnounced(cells.getFirst().cell())) {
            announce(cells, before);
        }
    }

    private boolean isAnnounced(Cell cell) {
        return lastAnnounced != null && cell.compareTo(lastAnnounced) <= 0;
    }

    private void announce(List<DifferingCell> cells, Sample before) throws IOException {
        List<Cell> some = new ArrayList<>();
        long series = 0;
        long values = 0; // too many where cells are narrowed to subcells
        for (DifferingCell each : cells) {
            long moreSeries = series + (long) before.seriesOf(each);
            long moreValues = values + each.theirs().values();
            if (!some.isEmpty()
                    && (moreSeries > SeriesExchange.BATCH_SERIES / BATCH_SHARE
                            || moreValues > CellBatches.BATCH_VALUES / BATCH_SHARE)) {
                break;
            }
            some.add(each.cell());
            series = moreSeries;
            values = moreValues;
        }
        if (series >= SERIES_MIN || values >= VALUES_MIN) {
            batches.makeRoom(series, values, SliceSet.ALL);
            // The successor reads ahead, and begins anew if a cell is asked for out of order.
            some.addAll(0, Each.filter(batches.cellsWithSums(), cell -> !isAnnounced(cell)));
            sent = talk.send(new Question.SeriesSymbols(salt, 0, 1, some), Answer.Symbols.class);
            lastAnnounced = some.getLast();
        }
    }

    /** Leaves no question under way. */
    void finish() throws IOException {
        if (sent != null) {
            sent.answer();
        }
    }
}
