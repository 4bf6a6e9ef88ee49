package io.annealdb.points;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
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
    private List<Map.Entry<String, V>> entries = List.of();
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

    public void addAll(SortedMap<String, V> some) {
        addAll(some.entrySet().iterator());
    }

    /**
     * @param some by name, each once; read no further than the page reaches
     */
    public void addAll(Iterator<Map.Entry<String, V>> some) {
        PeekingIterator<Map.Entry<String, V>> theirs = Iterators.peekingIterator(some);
        while (theirs.hasNext() && range.isBefore(theirs.peek().getKey())) {
            theirs.next();
        }
        if (!theirs.hasNext()) {
            return;
        }
        PeekingIterator<Map.Entry<String, V>> own = Iterators.peekingIterator(entries.iterator());
        entries = new ArrayList<>(entries.size());
        keyCount = 0;
        while (!isFull() && (own.hasNext() || theirs.hasNext())) {
            Map.Entry<String, V> next = takeFirst(own, theirs);
            entries.add(next);
            keyCount += keys.applyAsInt(next.getValue());
        }
    }

    private Map.Entry<String, V> takeFirst(
            PeekingIterator<Map.Entry<String, V>> own,
            PeekingIterator<Map.Entry<String, V>> theirs) {
        int order =
                own.hasNext() && theirs.hasNext()
                        ? own.peek().getKey().compareTo(theirs.peek().getKey())
                        : Boolean.compare(theirs.hasNext(), own.hasNext());
        if (order < 0) {
            return own.next();
        }
        Map.Entry<String, V> added = theirs.next();
        V value =
                order == 0
                        ? union.apply(own.next().getValue(), added.getValue())
                        : added.getValue();
        return Map.entry(added.getKey(), value); // a tree's own entry would keep the tree
    }

    private boolean isFull() {
        return entries.size() >= range.max() || keyCount >= range.keysMax();
    }

    /** By name; later additions do not change the list. */
    public List<Map.Entry<String, V>> entries() {
        return Collections.unmodifiableList(entries);
    }

    public SortedMap<String, V> toMap() {
        return ImmutableSortedMap.copyOf(entries);
    }

    /** The range that follows; empty if no measurement does. */
    public Optional<MeasurementRange> next() {
        return isFull()
                ? Optional.of(
                        new MeasurementRange(Iterables.getLast(entries).getKey(), range.max()))
                : Optional.empty();
    }
}
