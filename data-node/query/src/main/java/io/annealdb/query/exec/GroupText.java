package io.annealdb.query.exec;

import io.annealdb.points.ByteHash;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagFinder;
import java.util.Arrays;
import java.util.List;

/**
 * The group of one series after the other, as {@link GroupKey} writes it, in an array that is used
 * again: most series are of a group that is known. For one thread.
 */
final class GroupText {
    private static final int END_BYTES = 2;

    private final List<String> tags;
    private final TagFinder finder;
    private byte[] bytes = new byte[64];
    private int length;
    private int hash;

    GroupText(List<String> tags) {
        this.tags = tags;
        this.finder = new TagFinder(tags.toArray(new String[0]));
    }

    void read(SeriesKey series) {
        if (!finder.find(series)) {
            take(GroupKey.of(series.measurement(), tags, List.of(finder.values(series))));
            return;
        }
        length = 0;
        append(series.bytes(), 0, finder.measurementEnd());
        for (int tag = 0; tag < tags.size(); tag++) {
            append(series.bytes(), finder.begin(tag), finder.end(tag));
        }
        hash = ByteHash.of(bytes, 0, length);
    }

    private void take(GroupKey key) {
        bytes = key.bytes().clone();
        length = bytes.length;
        hash = key.hashCode();
    }

    private void append(byte[] source, int from, int to) {
        int end = length + to - from;
        if (end + END_BYTES > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * (end + END_BYTES));
        }
        if (to > from) { // most tags of GROUP BY * are those of other measurements
            System.arraycopy(source, from, bytes, length, to - from);
        }
        bytes[end] = 0;
        bytes[end + 1] = 0;
        length = end + END_BYTES;
    }

    int hash() {
        return hash;
    }

    boolean is(GroupKey key) {
        return Arrays.equals(bytes, 0, length, key.bytes(), 0, key.bytes().length);
    }

    GroupKey key() {
        return new GroupKey(tags, Arrays.copyOf(bytes, length));
    }
}
