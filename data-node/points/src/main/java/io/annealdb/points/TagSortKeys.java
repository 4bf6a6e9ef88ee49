package io.annealdb.points;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Makes strings that order series by the values of some tags, one after the other; a missing tag is
 * empty. {@code SELECT *} names all tags of a measurement, of which a series may have few: so its
 * sort key has only those. For one thread.
 *
 * <pre>
 *   for each tag that the series has:  how many tags follow, in three digits │ value │ zero
 * </pre>
 */
public final class TagSortKeys {
    private static final int DIGIT_BITS = 7;
    private static final int DIGITS = 3;

    /** Follows a zero within a value; above all digits, which follow the zero that ends one. */
    private static final String ESCAPED_ZERO = "\0\u00FF";

    private final TagFinder finder;
    private final int count;
    private byte[] buffer = {};

    public TagSortKeys(List<String> tags) {
        this.finder = new TagFinder(tags.toArray(String[]::new));
        this.count = tags.size();
    }

    public String of(SeriesKey series) {
        return finder.find(series) ? ofBytes(series.bytes()) : ofTexts(finder.values(series));
    }

    /** Digits and zeros are ASCII, so each value is decoded as if it stood alone. */
    private String ofBytes(byte[] key) {
        int size = 0;
        for (int tag = 0; tag < count; tag++) {
            int length = finder.end(tag) - finder.begin(tag);
            size += length == 0 ? 0 : DIGITS + length + 1;
        }
        buffer = buffer.length < size ? new byte[2 * size] : buffer;
        int offset = 0;
        for (int tag = 0; tag < count; tag++) {
            int length = finder.end(tag) - finder.begin(tag);
            if (length > 0) {
                for (int digit = DIGITS - 1; digit >= 0; digit--) {
                    buffer[offset++] = (byte) digit(tag, digit);
                }
                System.arraycopy(key, finder.begin(tag), buffer, offset, length);
                offset += length;
                buffer[offset++] = 0;
            }
        }
        return new String(buffer, 0, size, StandardCharsets.UTF_8);
    }

    private String ofTexts(String[] values) {
        StringBuilder key = new StringBuilder();
        for (int tag = 0; tag < count; tag++) {
            if (!values[tag].isEmpty()) {
                for (int digit = DIGITS - 1; digit >= 0; digit--) {
                    key.append((char) digit(tag, digit));
                }
                key.append(values[tag].replace("\0", ESCAPED_ZERO)).append('\0');
            }
        }
        return key.toString();
    }

    private int digit(int tag, int digit) {
        return count - 1 - tag >> DIGIT_BITS * digit & (1 << DIGIT_BITS) - 1;
    }
}
