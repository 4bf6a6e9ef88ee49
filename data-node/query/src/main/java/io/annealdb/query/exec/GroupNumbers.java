package io.annealdb.query.exec;

import java.util.Arrays;

/** Numbers groups from 0, in the order in which they are met. */
final class GroupNumbers {
    /** What a group takes beside its text: here, in its states, and while groups are sorted. */
    private static final int GROUP_BYTES = 120;

    private GroupKey[] keys = new GroupKey[8];
    private int[] hashes = new int[8]; // of the keys, which lie all over the heap
    private int size;
    private int found = -1; // last
    private long bytes;
    private int[] table = new int[16]; // number + 1 at each hash place; 0 is free

    int size() {
        return size;
    }

    /** What the groups take, about. */
    long heapBytes() {
        return bytes;
    }

    GroupKey key(int number) {
        return keys[number];
    }

    /** The number of a group, -1 if it has none. */
    int find(GroupKey key) {
        // An answer mostly asks for them in the order in which they were met.
        int next = found + 1;
        int number = next < size && keys[next] == key ? next : table[place(key)] - 1;
        found = number;
        return number;
    }

    /** The same of a group that need not have a key yet. */
    int find(GroupText text) {
        int place = first(text.hash());
        while (table[place] > 0
                && !(hashes[table[place] - 1] == text.hash() && text.is(keys[table[place] - 1]))) {
            place = place + 1 & table.length - 1;
        }
        return table[place] - 1;
    }

    /** The number of a group, a new one if it is new. */
    int of(GroupKey key) {
        // Shards mostly have the same groups in the same order.
        if (found + 1 < size && holds(found + 1, key.hashCode(), key)) {
            return ++found;
        }
        int place = place(key);
        if (table[place] > 0) {
            found = table[place] - 1;
            return found;
        }
        if (size == keys.length) {
            keys = Arrays.copyOf(keys, size * 2);
            hashes = Arrays.copyOf(hashes, size * 2);
        }
        hashes[size] = key.hashCode();
        keys[size++] = key;
        bytes += GROUP_BYTES + key.bytes().length;
        table[place] = size;
        if (size * 2 > table.length) {
            rehash();
        }
        return size - 1;
    }

    private int place(GroupKey key) {
        int hash = key.hashCode();
        int place = first(hash);
        while (table[place] > 0 && !holds(table[place] - 1, hash, key)) {
            place = place + 1 & table.length - 1;
        }
        return place;
    }

    private boolean holds(int number, int hash, GroupKey key) {
        return hashes[number] == hash && keys[number].equals(key);
    }

    private int first(int hash) {
        int mixed = hash * 0x9E3779B9;
        return (mixed ^ mixed >>> 16) & table.length - 1;
    }

    private void rehash() {
        table = new int[table.length * 2];
        for (int number = 0; number < size; number++) {
            int place = first(hashes[number]);
            while (table[place] > 0) {
                place = place + 1 & table.length - 1;
            }
            table[place] = number + 1;
        }
    }

    /** All of them, in the order of their numbers. */
    GroupKey[] keys() {
        return Arrays.copyOf(keys, size);
    }
}
