package io.annealdb.points.line;

import io.annealdb.points.AppendOnlyTable;
import io.annealdb.points.SeriesKey;
import java.util.Arrays;

/**
 * Series by the bytes of their keys as clients write them. Each entry remembers which one followed
 * it last: the guess is right for most lines, and saves looking for the end of the key.
 *
 * <p>Lookups take no lock. Entries are immutable but for that guess.
 */
final class KeyMemory {
    /** Of an entry, its key and its places in the tables, without the key's bytes. */
    private static final int ENTRY_BYTES = 72 + 2 * AppendOnlyTable.ELEMENT_BYTES;

    private final long seed;
    private final AppendOnlyTable<Entry> byText = new AppendOnlyTable<>();

    /** The first entry of each series, so that each way to write it gets its number. */
    private final AppendOnlyTable<Entry> byKey = new AppendOnlyTable<>();

    private volatile long bytes;

    /** One way to write the key of a series. */
    static final class Entry {
        private final byte[] text;
        private final SeriesKey key;
        private final int number;

        /** The one that followed last; any thread may write it, the bytes of a line decide. */
        private Entry follower;

        private Entry(byte[] text, SeriesKey key, int number) {
            this.text = text;
            this.key = key;
            this.number = number;
        }

        SeriesKey key() {
            return key;
        }

        /** The same for each way to write the series' key, from 0 on without gaps. */
        int number() {
            return number;
        }

        Entry follower() {
            return follower;
        }

        void followedBy(Entry next) {
            if (follower != next) {
                follower = next;
            }
        }

        private boolean isWritten(byte[] body, int from, int to) {
            return Arrays.equals(body, from, to, text, 0, text.length);
        }

        /** Where the key would end if it stood there, with a space after it; -1 if it does not. */
        int end(byte[] body, int at, int length) {
            int end = at + text.length;
            return end < length
                            && body[end] == ' '
                            && Arrays.equals(body, at, end, text, 0, text.length)
                    ? end
                    : -1;
        }
    }

    KeyMemory(long seed) {
        this.seed = seed;
    }

    long bytes() {
        return bytes;
    }

    /** The entry of a key that stands in a body; null if there is none. */
    Entry find(byte[] body, int from, int to) {
        return find(body, from, to, hash(body, from, to));
    }

    private Entry find(byte[] body, int from, int to, int hash) {
        Entry first = byText.first(hash);
        return first == null || first.isWritten(body, from, to)
                ? first
                : byText.find(hash, other -> other.isWritten(body, from, to));
    }

    /** Enters a key, unless another thread has meanwhile. */
    synchronized Entry add(byte[] body, int from, int to, SeriesKey key) {
        int hash = hash(body, from, to);
        Entry known = find(body, from, to, hash);
        if (known != null) {
            return known;
        }
        byte[] text = key.bytes();
        if (!Arrays.equals(body, from, to, text, 0, text.length)) {
            text = Arrays.copyOfRange(body, from, to);
            bytes += text.length;
        }
        Entry sameSeries = firstOf(key);
        Entry added =
                sameSeries == null
                        ? new Entry(text, key, byKey.size())
                        : new Entry(text, sameSeries.key, sameSeries.number);
        if (sameSeries == null) {
            byKey.add(key.hashCode(), added);
        }
        byText.add(hash, added);
        bytes += ENTRY_BYTES + key.bytes().length;
        return added;
    }

    private Entry firstOf(SeriesKey key) {
        Entry first = byKey.first(key.hashCode());
        return first == null || first.key.equals(key)
                ? first
                : byKey.find(key.hashCode(), other -> other.key.equals(key));
    }

    private int hash(byte[] text, int from, int to) {
        long hash = RawHash.of(text, from, to, seed);
        return (int) (hash ^ hash >>> 32);
    }
}
