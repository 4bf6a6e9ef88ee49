package io.annealdb.points;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.ToIntFunction;

/**
 * Merges what several sources have of the measurements in a range, and drops what is outside it.
 * For one thread.
 *
 * @param <V> the tags or fields of a measurement
 */
public final class MeasurementPage<V> {
    private final MeasurementRange range;
    private final ToIntFunction<V> keys;
    private final BinaryOperator<V> union;
    private final NavigableMap<String, V> entries = new TreeMap<>();
    private long keyCount;

    /**
     * @param keys how many tags or fields a measurement has
     */
    public MeasurementPage(MeasurementRange range, ToIntFunction<V> keys, BinaryOperator<V> union) {
        this.range = range;
        this.keys = keys;
        this.union = union;
    }

    /** For fields, each with all its types. */
    public static MeasurementPage<Map<String, Set<FieldType>>> ofFields(MeasurementRange range) {
        return new MeasurementPage<>(range, Map::size, FieldType::union);
    }

    public MeasurementRange range() {
        return range;
    }

    public void addAll(Map<String, V> some) {
        some.forEach(this::add);
    }

    public void add(String measurement, V value) {
        if (range.isBefore(measurement) || isAfter(measurement)) {
            return;
        }
        V before = entries.putIfAbsent(measurement, value);
        if (before == null) {
            keyCount += keys.applyAsInt(value);
        } else {
            keyCount -= keys.applyAsInt(before);
            V both = union.apply(before, value);
            keyCount += keys.applyAsInt(both);
            if (both != before) {
                entries.put(measurement, both);
            }
        }
        trim();
    }

    private void trim() {
        while (isFull()) {
            int ofLast = keys.applyAsInt(entries.lastEntry().getValue());
            if (entries.size() <= range.max() && keyCount - ofLast < range.keysMax()) {
                return;
            }
            entries.pollLastEntry();
            keyCount -= ofLast;
        }
    }

    private boolean isFull() {
        return entries.size() >= range.max() || keyCount >= range.keysMax();
    }

    /** Whether a measurement is left to later pages. */
    public boolean isAfter(String measurement) {
        return isFull() && measurement.compareTo(entries.lastKey()) > 0;
    }

    public SortedMap<String, V> entries() {
        return entries;
    }

    /** The range that follows; empty if no measurement does. */
    public Optional<MeasurementRange> next() {
        return isFull()
                ? Optional.of(new MeasurementRange(entries.lastKey(), range.max()))
                : Optional.empty();
    }
}
