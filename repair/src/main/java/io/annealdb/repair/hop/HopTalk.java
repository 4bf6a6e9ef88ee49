package io.annealdb.repair.hop;

import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.repair.compare.Successor;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.AnswerCodec;
import io.annealdb.repair.message.Question;
import io.annealdb.repair.message.QuestionCodec;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Asks the successor, and counts what that costs. A question may be sent before this node does its
 * own part of a comparison, so that both work at the same time. One is under way at most: the next
 * waits for its answer.
 */
final class HopTalk {
    /** A question that was sent. */
    final class Sent<A extends Answer> {
        private final Question question;
        private final Class<A> expected;
        private final int questionBytes;
        private final Successor.Reply reply;
        private A answer; // null until it is received

        private Sent(Question question, Class<A> expected) throws IOException {
            byte[] asked =
                    QuestionCodec.encode(
                            within.isAll() ? question : new Question.InSlices(within, question));
            this.question = question;
            this.expected = expected;
            this.questionBytes = asked.length;
            this.reply = successor.send(asked);
        }

        /**
         * Waits for it, the first time.
         *
         * @throws IOException if the peer does not answer, or answers something else
         */
        A answer() throws IOException {
            if (answer == null) {
                underWay.set(null);
                answer = checked(decoded(reply.receive()));
            }
            return answer;
        }

        private Answer decoded(byte[] answered) throws IOException {
            try {
                Answer decoded = AnswerCodec.decode(answered);
                long bodies = 0;
                if (question instanceof Question.Deletes deletes) {
                    bodies += bytes(deletes.bodies());
                }
                if (decoded instanceof Answer.Deletes deletes) {
                    bodies += bytes(deletes.bodies());
                }
                meter.roundTrip(questionBytes + answered.length, bodies);
                return decoded;
            } catch (MalformedException e) {
                throw new IOException("malformed answer from the successor: " + e.getMessage(), e);
            }
        }

        private A checked(Answer any) throws IOException {
            if (!expected.isInstance(any)) {
                throw new IOException(
                        "the successor answered %s to %s: do both nodes run the same release?"
                                .formatted(
                                        any.getClass().getSimpleName(),
                                        question.getClass().getSimpleName()));
            }
            return expected.cast(any);
        }
    }

    private final Successor successor;
    private final HopMeter meter;
    private final SliceSet within;

    /** Shared with the talks within other slices. */
    private final AtomicReference<Sent<?>> underWay;

    HopTalk(Successor successor, HopMeter meter) {
        this(successor, meter, SliceSet.ALL, new AtomicReference<>());
    }

    private HopTalk(
            Successor successor,
            HopMeter meter,
            SliceSet within,
            AtomicReference<Sent<?>> underWay) {
        this.successor = successor;
        this.meter = meter;
        this.within = within;
        this.underWay = underWay;
    }

    /** For questions about series and leaves that mean these slices of each window alone. */
    HopTalk within(SliceSet slices) {
        return new HopTalk(successor, meter, slices, underWay);
    }

    /** If the hop ends before the answer is received, the successor answers in vain. */
    <A extends Answer> Sent<A> send(Question question, Class<A> expected) throws IOException {
        meter.checkCancelled();
        if (underWay.get() != null) {
            underWay.get().answer();
        }
        Sent<A> sent = new Sent<>(question, expected);
        underWay.set(sent);
        return sent;
    }

    /**
     * @throws IOException if the peer does not answer, or answers something else
     */
    <A extends Answer> A ask(Question question, Class<A> expected) throws IOException {
        return send(question, expected).answer();
    }

    Answer ask(Question question) throws IOException {
        return ask(question, Answer.class);
    }

    private static long bytes(List<byte[]> bodies) {
        return bodies.stream().mapToLong(body -> body.length).sum();
    }
}
