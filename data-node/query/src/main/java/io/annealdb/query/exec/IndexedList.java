package io.annealdb.query.exec;

import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;

/** An immutable list that finds the offset of an element by its hash. */
final class IndexedList<T> extends AbstractList<T> implements RandomAccess {
    /** So few elements are searched as fast one by one. */
    private static final int SEARCHED_MAX = 8;

    private final List<T> elements;
    private final Map<T, Integer> offsets = new HashMap<>();

    private IndexedList(List<T> elements) {
        this.elements = elements;
        for (int offset = 0; offset < elements.size(); offset++) {
            offsets.putIfAbsent(elements.get(offset), offset);
        }
    }

    /** As {@link List#copyOf}. */
    static <T> List<T> copyOf(List<T> elements) {
        List<T> copy = List.copyOf(elements);
        return copy.size() <= SEARCHED_MAX ? copy : new IndexedList<>(copy);
    }

    @Override
    public T get(int offset) {
        return elements.get(offset);
    }

    @Override
    public int size() {
        return elements.size();
    }

    @Override
    public int indexOf(Object element) {
        return offsets.getOrDefault(element, -1);
    }

    @Override
    public boolean contains(Object element) {
        return offsets.containsKey(element);
    }
}
