package io.annealdb.storage.index;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.Arrays;

/**
 * Hashes of the first so many of the newest keys, in their order: equal ones mean that all these
 * keys have the same numbers. Computed when asked for, so writers pay nothing. For any thread.
 */
final class KeyFingerprints {
    private static final Hasher64 HASHER = Hashing.xxh3_64();

    /** The fingerprint after each so many keys is kept. */
    private static final int STEP = 256;

    /** After no key, after one step, and so on. */
    private long[] kept = new long[1];

    private int steps;

    /**
     * @param keys with each call the same ones, and perhaps more
     * @param last the number of the last one that counts
     */
    synchronized long upTo(KeysInMemory keys, int last) {
        int count = last - keys.first() + 1;
        while (steps < count / STEP) {
            if (steps + 1 == kept.length) {
                kept = Arrays.copyOf(kept, 2 * kept.length);
            }
            kept[steps + 1] = after(keys, steps, STEP);
            steps++;
        }
        return after(keys, count / STEP, count % STEP);
    }

    /** After some steps, and so many more keys. */
    private long after(KeysInMemory keys, int step, int more) {
        long hash = kept[step];
        int from = keys.first() + step * STEP;
        for (int number = from; number < from + more; number++) {
            hash = HASHER.hashLongLongToLong(hash, keys.hash(number, HASHER));
        }
        return hash;
    }

    /** What numbers mean that are partly in series files, and partly among the newest. */
    static long meaning(long ofFiles, int firstNewest, long ofNewest) {
        return HASHER.hashLongLongLongToLong(ofFiles, firstNewest, ofNewest);
    }
}
