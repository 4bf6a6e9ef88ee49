package io.annealdb.query.exec;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagFinder;
import io.annealdb.points.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Compares series with a group in the order of {@link GroupKey#PICKING}, without making their own
 * groups: most series are far from those that are picked. For one thread.
 */
final class PickingText {
    private static final int BAR = '|';

    private final TagFinder finder;
    private final byte[][] names;
    private final int[] present;

    /** The start of {@link GroupKey#pickingBytes}, up to the last value. */
    private final ByteWriter text = new ByteWriter(64);

    /**
     * @param tags that series are grouped by, sorted
     */
    PickingText(List<String> tags) {
        this.finder = new TagFinder(tags.toArray(new String[0]));
        this.names =
                tags.stream()
                        .map(tag -> tag.getBytes(StandardCharsets.UTF_8))
                        .toArray(byte[][]::new);
        this.present = new int[names.length];
    }

    /**
     * @param group its {@link GroupKey#pickingBytes}
     * @return false also where only the series' own group can tell
     */
    boolean isCertainlyAfter(SeriesKey series, byte[] group) {
        if (!finder.find(series)) {
            return false;
        }
        text.clear();
        text.writeBytes(series.bytes(), 0, finder.measurementEnd());
        text.writeByte(0);
        text.writeByte(0);
        int count = 0;
        for (int tag = 0; tag < names.length; tag++) {
            if (finder.end(tag) > finder.begin(tag)) {
                if (count > 0) {
                    text.writeByte(BAR);
                }
                text.writeBytes(names[tag], 0, names[tag].length);
                present[count++] = tag;
            }
        }
        for (int at = 0; at < count; at++) {
            text.writeByte(BAR);
            text.writeBytes(series.bytes(), finder.begin(present[at]), finder.end(present[at]));
        }
        int length = Math.min(text.size(), group.length);
        return Arrays.compareUnsigned(text.array(), 0, length, group, 0, length) > 0;
    }
}
