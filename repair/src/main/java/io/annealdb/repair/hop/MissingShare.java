package io.annealdb.repair.hop;

import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.repair.message.Answer;
import java.io.IOException;
import java.util.List;

/**
 * Which part of each cell a successor is missing, by the counts of values alone. It decides which
 * files are worth copying; the comparison that follows finds what is left.
 */
final class MissingShare {
    private final DigestGrid own;
    private final List<Answer.Sum> theirs;

    /**
     * @param theirs of all cells, window by window
     */
    MissingShare(DigestGrid own, List<Answer.Sum> theirs) throws IOException {
        if (theirs.size() != GridGeometry.WINDOWS * GridGeometry.BUCKETS) {
            throw new IOException("the successor answered about " + theirs.size() + " cells");
        }
        this.own = own;
        this.theirs = theirs;
    }

    /**
     * Whether the file with these sums is worth copying: the successor is missing most of it, or a
     * quarter that would take long as rows. What it has of the file it then holds twice.
     */
    boolean wants(DigestGrid file) {
        double values = 0;
        double missing = 0;
        for (int window = 0; window < GridGeometry.WINDOWS; window++) {
            for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
                long shown = own.cell(window, bucket).values();
                long there = theirs.get(window * GridGeometry.BUCKETS + bucket).values();
                if (shown > 0) {
                    long ofFile = Math.min(shown, file.cell(window, bucket).values());
                    values += ofFile;
                    missing += ofFile * Math.max(0, 1 - (double) there / shown);
                }
            }
        }
        return missing > values / (missing >= HopSource.MISSED_VALUES_FOR_FILES ? 4 : 2);
    }
}
