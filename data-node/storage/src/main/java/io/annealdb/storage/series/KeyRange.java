package io.annealdb.storage.series;

import java.util.Arrays;
import java.util.Optional;

/**
 * A stretch in the order of keys.
 *
 * @param from first key, included; null for the first of all
 * @param to excluded; null for the end
 */
public record KeyRange(byte[] from, byte[] to) {
    public static final KeyRange ALL = new KeyRange(null, null);

    /** All keys above one. */
    public static KeyRange after(byte[] key) {
        return new KeyRange(Arrays.copyOf(key, key.length + 1), null);
    }

    /**
     * What is left of it from a key on, if anything is.
     *
     * @param first null for the first of all
     */
    public Optional<KeyRange> notBefore(byte[] first) {
        if (first == null || from != null && Arrays.compareUnsigned(first, from) <= 0) {
            return Optional.of(this);
        }
        return to == null || Arrays.compareUnsigned(first, to) < 0
                ? Optional.of(new KeyRange(first, to))
                : Optional.empty();
    }
}
