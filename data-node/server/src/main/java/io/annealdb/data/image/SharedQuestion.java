package io.annealdb.data.image;

import io.annealdb.meta.client.MetaUnavailableException;
import io.grpc.Context;

/**
 * A question to meta whose answer serves all who asked before it was sent: so many calls at once
 * cost meta two. Any thread may use it.
 */
final class SharedQuestion {
    /** Asks meta, and keeps what it says. */
    interface Question {
        void ask() throws MetaUnavailableException;
    }

    private final Question question;
    private volatile long begun;
    private final MetaTurn turn = new MetaTurn();
    private long ended; // written in one's turn

    SharedQuestion(Question question) {
        this.question = question;
    }

    /**
     * Returns once meta has answered a question that was sent after this call. While meta fails,
     * one caller at a time waits long for it: thousands of agents that write to an unknown database
     * would else take all threads.
     */
    void ask() throws MetaUnavailableException {
        long before = begun;
        awaitTurn();
        try {
            MetaUnavailableException failure = turn.recentFailure();
            if (ended <= before) {
                send();
            } else if (failure != null) {
                throw failure;
            }
        } finally {
            turn.release();
        }
    }

    private void awaitTurn() throws MetaUnavailableException {
        if (turn.recentFailure() != null && turn.tryTake()) {
            return;
        }
        MetaUnavailableException last = turn.recentFailure();
        if (last != null) {
            throw last;
        }
        turn.take();
    }

    /** A fault of ours is nobody's answer: whoever waits asks again. */
    private void send() throws MetaUnavailableException {
        begun = ended + 1;
        MetaUnavailableException refused = null;
        // The call in which this is asked may be broken off; the others still want the answer.
        Context asking = Context.ROOT.attach();
        try {
            question.ask();
        } catch (MetaUnavailableException e) {
            refused = e;
        } finally {
            Context.ROOT.detach(asking);
        }
        turn.ended(refused);
        ended = begun;
        if (refused != null) {
            throw refused;
        }
    }
}
