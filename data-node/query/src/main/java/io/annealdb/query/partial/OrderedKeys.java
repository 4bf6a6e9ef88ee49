package io.annealdb.query.partial;

import java.util.Arrays;

/** Finds keys by their place in the order, or by their range, of more than memory has room for. */
final class OrderedKeys {
    /** Gives all keys, in any order and as often as it is asked. */
    interface Source {
        void forEach(Sink sink);
    }

    interface Sink {
        void take(long key);
    }

    private final Source source;
    private final long count;
    private final int atOnce;

    /**
     * @param atOnce so many keys may be held in memory
     */
    OrderedKeys(Source source, long count, int atOnce) {
        this.source = source;
        this.count = count;
        this.atOnce = atOnce;
    }

    /** The key at a place, from 0. */
    long at(long place) {
        return new RankSearch(this::giveTo, count, place, atOnce).key();
    }

    private void giveTo(RankSearch.Sink sink) {
        long[] one = new long[1];
        source.forEach(
                key -> {
                    one[0] = key;
                    sink.listed(one, 1);
                });
    }

    /**
     * The keys of a range, in any order.
     *
     * @param expected how many there are; more may come
     */
    long[] between(long least, long greatest, int expected) {
        long[][] found = {new long[expected]};
        int[] size = {0};
        source.forEach(
                key -> {
                    if (least <= key && key <= greatest) {
                        if (size[0] == found[0].length) {
                            found[0] = Arrays.copyOf(found[0], 8 + 2 * size[0]);
                        }
                        found[0][size[0]++] = key;
                    }
                });
        return size[0] == found[0].length ? found[0] : Arrays.copyOf(found[0], size[0]);
    }
}
