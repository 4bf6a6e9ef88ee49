package io.annealdb.query.exec;

import com.google.common.collect.Lists;
import io.annealdb.points.Each;
import io.annealdb.points.JoinedParts;
import io.annealdb.points.ShardContent;
import java.util.List;

/**
 * Joins the parts of a scan where a node with many cores has too many. Each part may come to have
 * every bucket, which takes heap, and which one thread has to merge. The first part shows how many
 * there are. Batches, and so the last digits of sums, depend on that and on the query's memory.
 */
final class PartBatches {
    /** So many are read as they are: the others would wait for the first for too long. */
    private static final int UNSAMPLED_PARTS_MAX = 32;

    private static final int BATCHES_MIN = 8;

    /** To merge a bucket takes about as long as to add so many rows. */
    private static final int ROWS_PER_MERGE = 8;

    /** A part costs at least as much as so many rows, also if few of its own meet a condition. */
    private static final int PART_ROWS_MIN = 8_192;

    private PartBatches() {}

    static boolean areTooMany(List<ShardContent.Part> parts) {
        return parts.size() > UNSAMPLED_PARTS_MAX;
    }

    /**
     * @param first what the part before these has come to
     * @param bytesMax for the totals of all batches
     */
    static List<ShardContent.Part> of(
            List<ShardContent.Part> parts, GroupTotals first, long bytesMax) {
        double rows = (double) Math.max(PART_ROWS_MIN, first.rows()) * parts.size();
        // With n batches, reading takes the time of rows / n, and merging that of n * buckets.
        double fastest = Math.sqrt(rows / ROWS_PER_MERGE / Math.max(1, first.bucketsInMemory()));
        long fitting = first.isOnDisk() ? 0 : bytesMax / Math.max(1, first.heapBytes());
        int batches = Math.clamp(Math.min((long) fastest, fitting), BATCHES_MIN, Integer.MAX_VALUE);
        return Each.map(
                Lists.partition(parts, Math.ceilDiv(parts.size(), batches)), JoinedParts::new);
    }
}
