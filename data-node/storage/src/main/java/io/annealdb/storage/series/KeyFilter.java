package io.annealdb.storage.series;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;

/**
 * Says of most keys that a file does not have them, without a look at it: a Bloom filter, all bits
 * of a key in one stretch of 512.
 */
final class KeyFilter {
    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int WORDS = 8;
    private static final int BITS_A_KEY = 12;
    private static final int BITS_SET = 6;
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final long[] words;

    private KeyFilter(long[] words) {
        this.words = words;
    }

    static KeyFilter forKeys(int count) {
        long stretches = ((long) count * BITS_A_KEY >>> 9) + 1;
        return new KeyFilter(new long[Math.toIntExact(stretches * WORDS)]);
    }

    static KeyFilter of(byte[] bytes) {
        LongBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer();
        long[] words = new long[in.remaining()];
        in.get(words);
        return new KeyFilter(words);
    }

    byte[] toBytes() {
        ByteBuffer out =
                ByteBuffer.allocate(Long.BYTES * words.length).order(ByteOrder.LITTLE_ENDIAN);
        out.asLongBuffer().put(words);
        return out.array();
    }

    long heapBytes() {
        return (long) Long.BYTES * words.length;
    }

    /** Part of the format: a filter answers only for hashes like those that it was made of. */
    static long hash(byte[] key, int length) {
        long hash = length;
        int at = 0;
        for (; at + Long.BYTES <= length; at += Long.BYTES) {
            hash = Long.rotateLeft((hash ^ (long) LONGS.get(key, at)) * SPREAD, 29);
        }
        for (; at < length; at++) {
            hash = Long.rotateLeft((hash ^ key[at]) * SPREAD, 29);
        }
        hash *= SPREAD;
        return hash ^ hash >>> 32;
    }

    void add(byte[] key, int length) {
        long hash = hash(key, length);
        int stretch = stretch(hash);
        for (int i = 0; i < BITS_SET; i++) {
            int bit = bit(hash, i);
            words[stretch + (bit >>> 6)] |= 1L << bit;
        }
    }

    /**
     * 1 if the file may have the key, else 0. It has no branch, so that a processor waits for the
     * memory of several filters at once.
     */
    long mayHold(long hash) {
        int stretch = stretch(hash);
        long all = 1;
        for (int i = 0; i < BITS_SET; i++) {
            int bit = bit(hash, i);
            all &= words[stretch + (bit >>> 6)] >>> bit;
        }
        return all;
    }

    private int stretch(long hash) {
        long stretches = words.length / WORDS;
        return (int) Math.multiplyHigh(hash >>> 1, 2 * stretches) * WORDS;
    }

    /** Nine bits for each, of a number that has little in common with the stretch. */
    private static int bit(long hash, int number) {
        return (int) (hash * SPREAD >>> 9 * number + 10) & 511;
    }
}
