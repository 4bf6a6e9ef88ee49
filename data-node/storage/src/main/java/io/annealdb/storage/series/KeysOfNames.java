package io.annealdb.storage.series;

import io.annealdb.points.SeriesKey;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.roaringbitmap.RoaringBitmap;

/** Puts the keys of some series together from the table of names, which must be whole. */
final class KeysOfNames {
    static final String AMBIGUOUS = "has lost keys that do not follow from its names";

    /** A series with its map of tags and later its key; and a tag in that map. */
    private static final int SERIES_BYTES = 280;

    private static final int TAG_BYTES = 100;

    /** What names have in place of bytes that are no UTF-8. */
    private static final char REPLACEMENT = 0xFFFD;

    private final SeriesFile file;
    private final long heapBytesMax;
    private final Map<Integer, String> measurements = new HashMap<>();
    private final Map<Integer, Map<String, String>> tags = new HashMap<>();
    private long heapBytes;

    KeysOfNames(SeriesFile file, long heapBytesMax) {
        this.file = file;
        this.heapBytesMax = heapBytesMax;
    }

    /**
     * @param keys takes each key with its number
     * @throws DamagedSeriesException if they are too many, or names do not say what one was
     */
    void of(RoaringBitmap numbers, Map<byte[], Integer> keys) {
        count(SERIES_BYTES * numbers.getLongCardinality());
        WantedNumbers wanted = new WantedNumbers(numbers);
        String tag = null;
        for (TableCursor name = file.nameTable().cursor(); name.next(); ) {
            String begun = Terms.tagOf(name.key(), name.length());
            if (begun != null) {
                tag = begun;
            } else if (Numbers.meet(wanted, name.bytes(), name.valueFrom(), name.valueTo())) {
                add(name, tag, numbers);
            }
        }
        measurements.forEach((number, measurement) ->
                keys.put(
                        SeriesKey.of(measurement, tags.getOrDefault(number, Map.of())).bytes(),
                        number));
        if (keys.size() != numbers.getCardinality()) {
            throw new DamagedSeriesException(file.path(), AMBIGUOUS);
        }
    }

    /**
     * @param tag that the name is a value of; null for a measurement
     */
    private void add(TableCursor name, String tag, RoaringBitmap wanted) {
        int from = Terms.nameOffset(name.key());
        String text = new String(name.key(), from, name.length() - from, StandardCharsets.UTF_8);
        RoaringBitmap series = new RoaringBitmap();
        Numbers.addTo(series, name.bytes(), name.valueFrom(), name.valueTo());
        series.and(wanted);
        String words = tag == null ? text : tag + text;
        count((TAG_BYTES + words.length()) * series.getLongCardinality());
        for (int number : series) {
            String before =
                    tag == null
                            ? measurements.put(number, text)
                            : tags.computeIfAbsent(number, first -> new HashMap<>()).put(tag, text);
            if (before != null || words.indexOf(REPLACEMENT) >= 0) {
                throw new DamagedSeriesException(file.path(), AMBIGUOUS);
            }
        }
    }

    private void count(long bytes) {
        heapBytes += bytes;
        if (heapBytes > heapBytesMax) {
            throw new DamagedSeriesException(
                    file.path(), "has lost more keys than memory has room for");
        }
    }
}
