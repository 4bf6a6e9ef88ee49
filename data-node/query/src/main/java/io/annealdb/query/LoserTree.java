package io.annealdb.query;

import java.util.Arrays;

/**
 * Says which of several streams of ascending keys comes next, with one comparison a level: a tree
 * of losers (Knuth, The Art of Computer Programming 3, 5.4.1). Of equal keys that of the stream
 * with the lower number comes first, unless {@link Ties} decide.
 */
public class LoserTree {
    /** The key of a stream that has ended. */
    public static final long END = Long.MAX_VALUE;

    private final long[] keys; // by stream
    private final int[] losers; // of the match at each node; the winner of all in front

    /** Decides between two streams that stand at the same key, neither at its end. */
    public interface Ties {
        boolean isBefore(int stream, int other);
    }

    private LoserTree(long[] first) {
        keys = first.clone();
        losers = new int[Math.max(1, keys.length)];
        Arrays.fill(losers, -1);
    }

    /**
     * @param first the first key of each stream
     * @param ties null where the numbers of streams decide
     */
    public static LoserTree of(long[] first, Ties ties) {
        LoserTree tree = ties == null ? new LoserTree(first) : new WithTies(first, ties);
        for (int stream = first.length - 1; stream >= 0; stream--) {
            tree.play(stream);
        }
        return tree;
    }

    /** The stream whose key is the least; -1 when all have ended. */
    public int winner() {
        int winner = losers[0];
        return winner < 0 || keys[winner] == END ? -1 : winner;
    }

    /** The least key of the streams but the winner: it has lost against that one. */
    public long secondKey() {
        long least = END;
        for (int node = (losers[0] + keys.length) >> 1; node > 0; node >>= 1) {
            least = Math.min(least, keys[losers[node]]);
        }
        return least;
    }

    /** The winner goes on to its next key. */
    public void advance(long key) {
        keys[losers[0]] = key;
        play(losers[0]);
    }

    void play(int stream) {
        int winner = stream;
        long key = keys[winner];
        for (int node = (stream + keys.length) >> 1; node > 0; node >>= 1) {
            int other = losers[node];
            if (other < 0) {
                losers[node] = winner; // waits for its opponent, while the tree is built
                return;
            }
            long otherKey = keys[other];
            if (otherKey < key || otherKey == key && other < winner) {
                losers[node] = winner;
                winner = other;
                key = otherKey;
            }
        }
        losers[0] = winner;
    }

    /**
     * Apart, since a call among the comparisons slows every merge down, whether it is made or not.
     */
    private static final class WithTies extends LoserTree {
        private final Ties ties;

        WithTies(long[] first, Ties ties) {
            super(first);
            this.ties = ties;
        }

        @Override
        void play(int stream) {
            long[] keys = super.keys;
            int[] losers = super.losers;
            int winner = stream;
            for (int node = (stream + keys.length) >> 1; node > 0; node >>= 1) {
                int other = losers[node];
                if (other < 0) {
                    losers[node] = winner;
                    return;
                }
                boolean tied = keys[other] == keys[winner] && keys[other] != END;
                if (tied ? ties.isBefore(other, winner) : keys[other] < keys[winner]) {
                    losers[node] = winner;
                    winner = other;
                }
            }
            losers[0] = winner;
        }
    }
}
