package io.annealdb.repair.compare;

import io.annealdb.points.digest.DigestGrid;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * The other side of a hop, as its source sees it. Every method but {@link #send} is one blocking
 * call to the peer.
 */
public interface Successor {
    /** The answer to a question that was sent. */
    @FunctionalInterface
    interface Reply {
        /** Waits for it; to be called once at most. */
        byte[] receive() throws IOException;
    }

    /** One round trip: what {@code HopSuccessor} over there makes of the question. */
    byte[] ask(byte[] question) throws IOException;

    /** The same, but it may return before the answer has come. */
    default Reply send(byte[] question) throws IOException {
        byte[] answer = ask(question);
        return () -> answer;
    }

    /** Opens a stream of rows. */
    PushSession push() throws IOException;

    /**
     * Sends the files of this node's copy as they are, with its deletes, to a successor that has
     * lost the shard or is far behind.
     *
     * @param wanted picks files by their own sums, and nothing is sent if it picks none; empty for
     *     all
     * @param throttle asked before each chunk
     * @param sent told the number of bytes of each chunk
     * @return bytes sent in all; they are on the successor's disk
     */
    long copyFiles(Optional<Predicate<DigestGrid>> wanted, Throttle throttle, LongConsumer sent)
            throws IOException;
}
