package io.annealdb.repair.hop;

import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SeriesCount;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.hop.HopMeter.HopCancelledException;
import io.annealdb.repair.message.Cell;
import java.io.IOException;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cells of which the successor has nothing, as after a long outage. A gap is such windows in a
 * row, with all buckets that miss just these, and takes one pass over its series. Cell by cell, an
 * hourly series would cost a lookup and a block for every two or three rows, its key would travel
 * as often, and keys and files would be read in 64 scattered parts for each window.
 */
final class Gaps {
    /** After so many values a pass gives a sign of life, and sees whether it is cancelled. */
    private static final int VALUES_PER_SIGN = 1 << 20;

    /** A series takes about as long as so many values. */
    private static final int VALUES_PER_SERIES = 64;

    /** Both are included. */
    private record Windows(int first, int last) {}

    private final ReplicaSnapshot snapshot;
    private final HopMeter meter;

    /** The buckets of each gap, a bit for each. */
    private final SortedMap<Windows, Long> gaps =
            new TreeMap<>(Comparator.comparingInt(Windows::first).thenComparingInt(Windows::last));

    private long values;
    private long valuesSinceSign;

    Gaps(ReplicaSnapshot snapshot, HopMeter meter, List<DifferingCell> differing)
            throws IOException {
        this.snapshot = snapshot;
        this.meter = meter;
        BitSet missing = new BitSet();
        for (DifferingCell each : differing) {
            if (each.isMissing()) {
                missing.set(each.cell().index());
                values += each.own().values();
            }
        }
        DigestGrid own = snapshot.digest();
        for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
            findIn(bucket, own, missing);
        }
    }

    /** A cell that is empty here does not end a gap: daily series leave most so. */
    private void findIn(int bucket, DigestGrid own, BitSet missing) {
        Windows open = null;
        for (int window = 0; window < GridGeometry.WINDOWS; window++) {
            if (missing.get(new Cell(window, bucket).index())) {
                open = new Windows(open == null ? window : open.first, window);
            } else if (open != null && own.cell(window, bucket).values() > 0) {
                add(open, bucket);
                open = null;
            }
        }
        if (open != null) {
            add(open, bucket);
        }
    }

    private void add(Windows windows, int bucket) {
        gaps.merge(windows, 1L << bucket, (some, one) -> some | one);
    }

    /** Counts no further than it must. */
    boolean haveMorePointsThan(long limit) throws IOException {
        long points = 0;
        long uncounted = values;
        for (Map.Entry<Windows, Long> gap : gaps.entrySet()) {
            if (points > limit || points + uncounted <= limit) {
                break;
            }
            SeriesPass pass = passOver(gap);
            while (points <= limit && points + uncounted > limit && pass.next()) {
                Optional<SeriesCount> count = count(pass);
                if (count.isPresent()) {
                    points += count.get().points();
                    uncounted -= count.get().values();
                }
            }
        }
        return points > limit;
    }

    /** Reports all their values as missing. */
    void report(LeafReader reader, Findings findings) throws IOException {
        LeafReader.Pages asMissing =
                page -> {
                    findings.found(page, LeafDecision.all(page));
                    passed(page.valueCount());
                };
        for (Map.Entry<Windows, Long> gap : gaps.entrySet()) {
            SeriesPass pass = passOver(gap);
            while (pass.next()) {
                if (findings.takesCounts()) {
                    count(pass).ifPresent(findings::missing);
                } else {
                    reader.pages(pass, asMissing);
                    passed(VALUES_PER_SERIES);
                }
            }
        }
    }

    private SeriesPass passOver(Map.Entry<Windows, Long> gap) throws IOException {
        Windows windows = gap.getKey();
        return snapshot.pass(new SeriesPass.Scope(windows.first, windows.last, gap.getValue()));
    }

    private Optional<SeriesCount> count(SeriesPass pass) throws HopCancelledException {
        Optional<SeriesCount> count = pass.count();
        passed(VALUES_PER_SERIES + (count.isPresent() ? count.get().values() : 0));
        return count;
    }

    private void passed(long moreValues) throws HopCancelledException {
        valuesSinceSign += moreValues;
        if (valuesSinceSign >= VALUES_PER_SIGN) {
            valuesSinceSign = 0;
            meter.checkCancelled();
            meter.show();
        }
    }
}
