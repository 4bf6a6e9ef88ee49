package io.annealdb.repair.hop;

import io.annealdb.points.Each;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SeriesCount;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.message.Cell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * Several windows in a row of which the successor has nothing in a bucket, as after a long outage.
 * Each series is read once for all of them. Window by window, an hourly series would cost a lookup
 * and a block for every two or three rows, and its key would travel as often.
 */
final class Gaps {
    /** Both windows are included. */
    private record Gap(int first, int last, int bucket, long values) {
        /** Gaps of the same windows follow one another: their series are listed once. */
        static final Comparator<Gap> ORDER =
                Comparator.comparingInt(Gap::first)
                        .thenComparingInt(Gap::last)
                        .thenComparingInt(Gap::bucket);

        Gap upTo(int window, long moreValues) {
            return new Gap(first, window, bucket, values + moreValues);
        }
    }

    private final ReplicaSnapshot snapshot;
    private final List<Gap> gaps = new ArrayList<>();
    private final BitSet cells = new BitSet();

    Gaps(ReplicaSnapshot snapshot, List<DifferingCell> differing) throws IOException {
        this.snapshot = snapshot;
        BitSet missing = new BitSet();
        for (DifferingCell each : differing) {
            missing.set(each.cell().index(), each.theirs().values() == 0);
        }
        DigestGrid own = snapshot.digest();
        for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
            findIn(bucket, own, missing);
        }
        gaps.sort(Gap.ORDER);
    }

    /** A cell that is empty here does not end a gap: daily series leave most so. */
    private void findIn(int bucket, DigestGrid own, BitSet missing) {
        Gap open = null;
        for (int window = 0; window < GridGeometry.WINDOWS; window++) {
            long values = own.cell(window, bucket).values();
            if (!missing.get(new Cell(window, bucket).index())) {
                if (values > 0) {
                    add(open);
                    open = null;
                }
            } else if (open != null && open.values + values <= CellBatches.BATCH_VALUES) {
                open = open.upTo(window, values);
            } else {
                add(open);
                open = new Gap(window, window, bucket, values);
            }
        }
        add(open);
    }

    private void add(Gap gap) {
        if (gap != null && gap.first < gap.last) {
            gaps.add(gap);
            for (int window = gap.first; window <= gap.last; window++) {
                cells.set(new Cell(window, gap.bucket).index());
            }
        }
    }

    boolean contain(Cell cell) {
        return cells.get(cell.index());
    }

    private long values() {
        return Each.sum(gaps, Gap::values);
    }

    /** Counts no further than it must. */
    boolean haveMorePointsThan(long limit, HopMeter meter) throws IOException {
        long points = 0;
        long uncounted = values();
        for (int i = 0; points <= limit && points + uncounted > limit; i++) {
            meter.checkCancelled();
            points += Each.sum(seriesOf(gaps.get(i)), SeriesCount::points);
            uncounted -= gaps.get(i).values;
        }
        return points > limit;
    }

    /**
     * Reports all their values as missing.
     *
     * @param expected about so many values of the hop are still to be sent, these included
     * @return how many are afterwards
     */
    long report(LeafReader reader, Findings findings, HopMeter meter, long expected)
            throws IOException {
        long left = expected;
        for (Gap gap : gaps) {
            meter.checkCancelled();
            meter.expectValues(left);
            for (SeriesCount series : seriesOf(gap)) {
                if (findings.takesCounts()) {
                    findings.missing(series);
                } else {
                    reader.pages(
                            series.series(),
                            series.first(),
                            series.last(),
                            page -> findings.found(page, LeafDecision.all(page)));
                }
            }
            left -= gap.values;
        }
        return left;
    }

    private List<SeriesCount> seriesOf(Gap gap) throws IOException {
        return snapshot.seriesCounts(gap.first, gap.last, gap.bucket);
    }
}
