package io.annealdb.query.exec;

import io.annealdb.query.plan.BucketCursor;
import io.annealdb.query.plan.ReadTimes;
import java.util.Arrays;

/** Cuts a run into spans: consecutive rows of one bucket of time. For one thread. */
final class RunCutter {
    /** For fewer rows a loop of their own costs more than it gains. */
    private static final int LONG_SPAN_ROWS = 16;

    /** Up to 16 empty buckets are passed by additions: a division takes longer. */
    private static final int STEPS_BITS = 4;

    private final ReadTimes times;
    private final boolean sorted;
    private final BucketCursor cursor; // null without GROUP BY time()
    private long[] starts = new long[1];
    private int[] slots = new int[1];
    private int[] bounds = new int[2];
    private int[] slotsByRow = {};
    private int count;

    /**
     * @param sorted whether the times of each run ascend or descend; those of a subquery may not
     */
    RunCutter(ReadTimes times, boolean sorted) {
        this.sorted = sorted;
        this.times = times;
        this.cursor = times.interval() == 0 ? null : new BucketCursor(times.buckets());
    }

    /** As {@link ReadTimes#bucket}. */
    long bucket(long time) {
        if (cursor == null) {
            return times.bucket(time);
        }
        cursor.moveTo(time);
        return cursor.start();
    }

    /**
     * What other methods say of spans holds until the next call.
     *
     * @param rows their times; at least one
     * @param buckets get those that are new to the group
     */
    void cut(long[] rows, Buckets buckets, int group) {
        count = 0;
        if (cursor == null) {
            starts[count++] = bucket(rows[0]);
        } else {

            double length = Math.abs((double) rows[rows.length - 1] - rows[0]);
            boolean searches = sorted && LONG_SPAN_ROWS * length / times.interval() < rows.length;
            for (int row = 0; row < rows.length; ) {
                if (count == starts.length) {
                    grow(rows.length);
                }
                cursor.moveTo(rows[row]);
                row = searches ? searchSpan(rows, row) : findSpans(rows, row);
            }
        }
        bounds[count] = rows.length;
        buckets.slots(group, starts, count, slots);
    }

    /** The span of the cursor's bucket, by a binary search; returns the next row. */
    private int searchSpan(long[] rows, int first) {
        starts[count] = cursor.start();
        bounds[count++] = first;
        int inside = first;
        int outside = rows.length;
        while (outside - inside > 1) {
            int middle = inside + outside >>> 1;
            if (cursor.contains(rows[middle])) {
                inside = middle;
            } else {
                outside = middle;
            }
        }
        return outside;
    }

    /**
     * From a row in the cursor's bucket on, while time ascends in small steps; returns the next
     * row.
     */
    private int findSpans(long[] rows, int first) {
        long interval = times.interval();
        long evenUntil = cursor.evenUntil();
        long start = cursor.start();
        long end = cursor.end();
        int found = count;
        starts[found] = start;
        bounds[found++] = first;
        int row = first + 1;
        for (; row < rows.length && rows[row] >= start; row++) {
            if (rows[row] >= end) {
                boolean far = rows[row] - end >>> STEPS_BITS >= interval;
                if (far || rows[row] > evenUntil || found == starts.length) {
                    break;
                }
                do {
                    end += interval;
                } while (end <= rows[row]);
                start = end - interval;
                starts[found] = start;
                bounds[found++] = row;
            }
        }
        count = found;
        return row;
    }

    private void grow(int rows) {
        int capacity = Math.min(rows, 16 * starts.length);
        starts = Arrays.copyOf(starts, capacity);
        bounds = Arrays.copyOf(bounds, capacity + 1);
        slots = new int[capacity];
    }

    int spans() {
        return count;
    }

    /** By span; longer than needed. */
    int[] slots() {
        return slots;
    }

    /** Its first row; of the one after the last span, the end of the run. */
    int firstRow(int span) {
        return bounds[span];
    }

    boolean hasShortSpans() {
        return count > 1 && bounds[count] / LONG_SPAN_ROWS < count;
    }

    /** Longer than needed. */
    int[] slotsByRow() {
        int rows = bounds[count];
        if (rows == count) {
            return slots;
        }
        if (slotsByRow.length < rows) {
            slotsByRow = new int[rows];
        }
        int span = 0;
        for (int row = 0; row < rows; row++) {
            if (row == bounds[span + 1]) {
                span++;
            }
            slotsByRow[row] = slots[span];
        }
        return slotsByRow;
    }
}
