package io.annealdb.data.http.answer;

import java.time.ZoneId;
import java.util.Arrays;

/**
 * The {@link RowTime}s of a series, kept for the next: under GROUP BY time() all have the same. For
 * one thread.
 */
final class TimeTexts {
    /** More than a panel is wide. */
    private static final int ROWS_MAX = 2_048;

    private final RowTime time;
    private final TextBuffer text = new TextBuffer(1);
    private long[] times = {};
    private int[] offsets = {0};
    private int kept;
    private int series; // begun so far
    private ZoneId zone;

    TimeTexts(Epoch epoch) {
        this.time = new RowTime(epoch);
    }

    void begin(ZoneId shownIn) {
        if (!shownIn.equals(zone)) {
            zone = shownIn;
            time.begin(zone);
            text.clear();
            kept = 0;
        }
    }

    /**
     * @param row within its series
     */
    void write(int row, long ns, TextBuffer out) {
        series += row == 0 ? 1 : 0;
        if (row == kept && row < ROWS_MAX && series > 1) {
            keep(ns);
        }
        if (row < kept && times[row] == ns) {
            out.put(text.bytes(), offsets[row], offsets[row + 1] - offsets[row]);
        } else {
            time.write(ns, out);
        }
    }

    private void keep(long ns) {
        if (kept == times.length) {
            times = Arrays.copyOf(times, Math.max(8, 4 * kept));
            offsets = Arrays.copyOf(offsets, times.length + 1);
        }
        time.write(ns, text);
        times[kept++] = ns;
        offsets[kept] = text.size();
    }
}
