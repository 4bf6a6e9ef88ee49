package io.annealdb.storage.shard.read;

import java.util.Arrays;

/** Some series in the order of their keys, and how many rows of each are needed. For one scan. */
final class NeededRows {
    private final int[] ids;
    private final int[] rows;
    private int next;

    private NeededRows(int[] ids, int[] rows) {
        this.ids = ids;
        this.rows = rows;
    }

    /**
     * A series as one number.
     *
     * @param ordinal ascends with its key
     */
    static long entry(int ordinal, int id) {
        return (long) ordinal << Integer.SIZE | id;
    }

    int size() {
        return ids.length;
    }

    /** Its series among all of a scan. */
    Candidates among(KeyedCandidates all) {
        return all.among(ids);
    }

    /** To be asked for each of its series in their order, and for any others between them. */
    long of(int id) {
        return next < ids.length && ids[next] == id ? rows[next++] : 0;
    }

    /** Takes series in any order. */
    static final class Builder {
        private long[] entries = new long[16];
        private int[] rows = new int[16];
        private int size;

        /** Of a series that is added several times the most rows count. */
        void add(long entry, long count) {
            if (size == entries.length) {
                entries = Arrays.copyOf(entries, 2 * size);
                rows = Arrays.copyOf(rows, 2 * size);
            }
            entries[size] = entry;
            rows[size++] = Math.toIntExact(count);
        }

        NeededRows build() {
            long[] sorted = Arrays.copyOf(entries, size);
            Arrays.sort(sorted);
            int distinct = 0;
            for (int i = 0; i < size; i++) {
                if (i == 0 || sorted[i] != sorted[distinct - 1]) {
                    sorted[distinct++] = sorted[i];
                }
            }
            int[] ids = new int[distinct];
            int[] most = new int[distinct];
            for (int i = 0; i < size; i++) {
                int index = Arrays.binarySearch(sorted, 0, distinct, entries[i]);
                ids[index] = (int) entries[i];
                most[index] = Math.max(most[index], rows[i]);
            }
            return new NeededRows(ids, most);
        }
    }
}
