package io.annealdb.points;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A hash table that never loses an element, and keeps them in the order of their arrival. One
 * thread at a time adds; any thread reads without a lock.
 *
 * <p>It is for tables of a million short-lived elements. Slots hold a hash and an index, not a
 * reference: so a search and growing touch no other element, and the collector finds all new
 * references side by side, where those in a table of references would lie all over it.
 */
public final class AppendOnlyTable<E> {
    /** Heap for each element, without the element: a reference, and two slots on average. */
    public static final int ELEMENT_BYTES = 24;

    private static final VarHandle SLOTS = MethodHandles.arrayElementVarHandle(long[].class);
    private static final long FREE = 0;

    /** The hash in the high half, the element's index + 1 in the low one. */
    private volatile long[] slots = new long[4];

    private volatile Object[] elements = new Object[2];
    private final AtomicInteger size = new AtomicInteger();

    /**
     * The first element with a hash; null if there is none. It nearly always is the one that is
     * looked for, and else {@link #find} gives that.
     */
    public E first(int hash) {
        return find(hash, null);
    }

    /**
     * As {@link #first}, for many hashes. In a large table each slot is a miss of the processor's
     * cache: a loop that only reads them waits for several at a time.
     */
    public void firstOfEach(int[] hashes, E[] into) {
        int[] indexes = new int[hashes.length];
        firstIndexOfEach(hashes, hashes.length, indexes);
        for (int i = 0; i < hashes.length; i++) {
            into[i] = indexes[i] < 0 ? null : element(indexes[i]);
        }
    }

    /** The same by their places in the order of arrival, -1 where there is none. */
    public void firstIndexOfEach(int[] hashes, int count, int[] into) {
        long[] table = slots;
        int mask = table.length - 1;
        for (int i = 0; i < count; i++) {
            long slot = (long) SLOTS.getAcquire(table, hashes[i] & mask);
            // Negative, without a branch, unless the slot has this hash.
            int other = (int) (slot >>> Integer.SIZE) ^ hashes[i];
            into[i] = (int) slot - 1 | (other | -other) >> Integer.SIZE - 1;
        }
        for (int i = 0; i < count; i++) {
            if (into[i] < 0) {
                into[i] = indexOf(hashes[i], null);
            }
        }
    }

    /**
     * The first element with a hash that is wanted; null if there is none.
     *
     * @param wanted null for any
     */
    public E find(int hash, Predicate<E> wanted) {
        int index = indexOf(hash, wanted);
        return index < 0 ? null : element(index);
    }

    /** As {@link #find}: its place in the order of arrival, -1 if there is none. */
    public int indexOf(int hash, Predicate<E> wanted) {
        long[] table = slots;
        int mask = table.length - 1;
        for (int at = hash & mask; ; at = at + 1 & mask) {
            long slot = (long) SLOTS.getAcquire(table, at);
            if (slot == FREE) {
                return -1;
            }
            if ((int) (slot >>> Integer.SIZE) == hash) {
                int index = (int) slot - 1;
                if (wanted == null || wanted.test(element(index))) {
                    return index;
                }
            }
        }
    }

    /** Adds an element, whatever is there. If the heap refuses, the table stays as it was. */
    public void add(int hash, E element) {
        reserve();
        int index = size();
        elements[index] = element;
        size.setRelease(index + 1); // a fence would wait for each slot that misses the CPU cache
        long[] table = slots;
        long slot = (long) hash << Integer.SIZE | index + 1;
        SLOTS.setRelease(table, freeFor(slot, table), slot);
    }

    /** Makes room for one more element: the next {@link #add} takes no heap. */
    public void reserve() {
        int count = size();
        if (count == elements.length) {
            elements = Arrays.copyOf(elements, 2 * count);
        }
        if (3L * (count + 1) > 2L * slots.length) {
            slots = doubled(slots);
        }
    }

    private static long[] doubled(long[] table) {
        long[] larger = new long[2 * table.length];
        for (long slot : table) {
            if (slot != FREE) {
                larger[freeFor(slot, larger)] = slot;
            }
        }
        return larger;
    }

    private static int freeFor(long slot, long[] table) {
        int mask = table.length - 1;
        int at = (int) (slot >>> Integer.SIZE) & mask;
        while (table[at] != FREE) {
            at = at + 1 & mask;
        }
        return at;
    }

    public int size() {
        return size.get();
    }

    /** The element that came as that one, counted from 0. */
    public E get(int index) {
        Objects.checkIndex(index, size());
        return element(index);
    }

    @SuppressWarnings("unchecked") // add() alone fills the array
    private E element(int index) {
        return (E) elements[index];
    }

    /** In the order of arrival; without those that come meanwhile. */
    public void forEach(Consumer<? super E> visitor) {
        int count = size();
        for (int index = 0; index < count; index++) {
            visitor.accept(element(index));
        }
    }
}
