package io.annealdb.points;

import java.util.BitSet;

/**
 * Says of most series keys that they have none of some measurements and tag values, without parsing
 * or allocating: a Bloom filter of what stands between commas. Any thread may ask once it is
 * filled.
 */
final class KeyPartFilter {
    /** A key has some ten parts, and each may hit a bit by chance. */
    private static final int BITS_A_NAME = 256;

    private static final int BITS_MAX = 1 << 23;
    private static final int SPREAD = 0x9E3779B9;

    private final BitSet bits = new BitSet();
    private final int shift;
    private boolean passesAll;

    KeyPartFilter(int names) {
        shift =
                Integer.numberOfLeadingZeros((int) Math.min(BITS_MAX, (names + 1L) * BITS_A_NAME))
                        + 1;
    }

    /**
     * @param tag null for a measurement
     */
    void add(String tag, String value) {
        passesAll |= !isPlain(value) || tag != null && !isPlain(tag);
        bits.set(bit((tag == null ? value : tag + "=" + value).hashCode()));
    }

    /** Whether a key can spell it in one way only. The empty value stands for a missing tag. */
    private static boolean isPlain(String name) {
        return !name.isEmpty()
                && name.chars()
                        .allMatch(each ->
                                each > ' ' && each < Byte.MAX_VALUE && ",=\\".indexOf(each) < 0);
    }

    /** An escaped comma ends a part too: no plain name is cut by that. */
    boolean mayHaveAny(SeriesKey series) {
        if (passesAll) {
            return true;
        }
        int hash = 0; // as that of a String
        for (byte character : series.bytes()) {
            if (character == ',' && bits.get(bit(hash))) {
                return true;
            }
            hash = character == ',' ? 0 : 31 * hash + character;
        }
        return bits.get(bit(hash));
    }

    private int bit(int hash) {
        return hash * SPREAD >>> shift;
    }
}
