package io.annealdb.repair.hop;

import com.google.common.collect.Sets;
import io.annealdb.points.Rows;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.repair.compare.PushSession;
import io.annealdb.repair.compare.PushSession.PushOutcome;
import io.annealdb.repair.compare.ShardReplica;
import io.annealdb.repair.compare.Successor;
import io.annealdb.repair.compare.Throttle;
import io.annealdb.repair.message.Capability;
import io.annealdb.repair.message.Question;
import io.annealdb.repair.message.QuestionCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** A successor in the same thread: counts what goes over the wire. */
public final class LocalSuccessor implements Successor {
    static final int FILE_BYTES = 1000;

    private final ShardReplica replica;
    private final Consumer<Rows> store;
    private final Runnable copy;
    final HopSuccessor answers;
    Consumer<Question> onQuestion = asked -> {};

    /** That its release knows. */
    Set<Capability> capabilities = Capability.ALL;

    final List<Rows> pushed = new ArrayList<>();
    final List<Integer> chunkBytes = new ArrayList<>();
    long messageBytes;
    int roundTrips;
    int fileChunks;
    int largestAnswer;
    boolean finished;

    public LocalSuccessor(ShardReplica replica, Consumer<Rows> store, Runnable copy) {
        this.replica = replica;
        this.store = store;
        this.copy = copy;
        this.answers = new HopSuccessor(replica);
    }

    static LocalSuccessor of(ModelReplica replica) {
        return new LocalSuccessor(
                replica,
                replica::store,
                () -> {
                    throw new AssertionError("no files to copy");
                });
    }

    public ShardReplica replica() {
        return replica;
    }

    @Override
    public byte[] ask(byte[] question) throws IOException {
        Question asked = QuestionCodec.decode(question);
        onQuestion.accept(asked);
        byte[] answer =
                answers.answer(
                        asked instanceof Question.Compare compare
                                ? asItsReleaseReads(compare)
                                : question);
        messageBytes += question.length + answer.length;
        largestAnswer = Math.max(largestAnswer, answer.length);
        roundTrips++;
        return answer;
    }

    private byte[] asItsReleaseReads(Question.Compare asked) {
        return QuestionCodec.encode(
                new Question.Compare(
                        asked.salt(),
                        asked.root(),
                        asked.contentOnly(),
                        asked.settled(),
                        asked.settledHash(),
                        Sets.intersection(asked.capabilities(), capabilities)));
    }

    @Override
    public PushSession push() {
        return new PushSession() {
            @Override
            public void send(byte[] chunk) {
                Rows rows = RowsCodec.decode(chunk, 0, chunk.length);
                chunkBytes.add(chunk.length);
                pushed.add(rows);
                store.accept(rows);
            }

            @Override
            public PushOutcome finish() {
                finished = true;
                return new PushOutcome(0, 0);
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public long copyFiles(
            Optional<Predicate<DigestGrid>> wanted, Throttle throttle, LongConsumer sent)
            throws IOException {
        int chunk = throttle.chunkBytesMax(FILE_BYTES);
        for (int at = 0; at < FILE_BYTES; at += chunk) {
            throttle.beforeSending(chunk);
            fileChunks++;
        }
        copy.run();
        sent.accept(FILE_BYTES);
        return FILE_BYTES;
    }
}
