package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.NotOwnerException;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.NamesRequest;
import io.annealdb.proto.ShardNames;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.Question;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A peer is asked about several shards at once. */
@Timeout(30)
class SeveralShardsTest {
    private static final NameQuestion.Measurements QUESTION =
            new NameQuestion.Measurements(new SeriesPredicate.Every());

    /** By shard, what came: names, or why there are none. */
    private static TreeMap<Long, Object> asked(ServedCalls peer) {
        TreeMap<Long, Object> came = new TreeMap<>();
        peer.peer()
                .ask(
                        List.of(new ShardId(1), new ShardId(2), new ShardId(3)),
                        QUESTION,
                        new Peer.Answers<SortedSet<String>>() {
                            @Override
                            public void answered(ShardId shard, SortedSet<String> answer) {
                                came.put(shard.value(), List.copyOf(answer));
                            }

                            @Override
                            public void refused(ShardId shard, PeerException why) {
                                came.put(shard.value(), why.kind());
                            }
                        });
        return came;
    }

    private static SortedSet<String> held(ShardId shard) {
        if (shard.value() == 2) {
            throw new RefusedException("shard 2 is missing");
        }
        if (shard.value() == 3) {
            throw new NotOwnerException(new NodeId(2), shard);
        }
        return new TreeSet<>(List.of("cpu", "mem"));
    }

    @Test
    void oneThatCannotBeReadKeepsNoOtherFromItsAnswer() throws IOException {
        try (ServedCalls peer = new ServedCalls("ask", asked -> held((ShardId) asked[0]))) {
            assertThat(asked(peer))
                    .containsEntry(1L, List.of("cpu", "mem"))
                    .containsEntry(2L, PeerException.Kind.REFUSED)
                    .containsEntry(3L, PeerException.Kind.NOT_OWNER)
                    .hasSize(3);
        }
    }

    /** Merges shards 1 and 4; the others are as in {@link #held}. */
    private static final class Merging implements ShardReads {
        @Override
        @SuppressWarnings("unchecked")
        public <A> Optional<Union<A>> askMerged(
                List<ShardId> shards, NameQuestion<A> question, Runnable progress) {
            return Optional.of(
                    new Union<>(
                            List.of(new ShardId(1), new ShardId(4)),
                            (A) new TreeSet<>(List.of("cpu", "disk"))));
        }

        @Override
        @SuppressWarnings("unchecked")
        public <A> A ask(ShardId shard, Question<A> question, boolean asItIs, Holding holding) {
            return (A) held(shard);
        }

        @Override
        public ColumnStream scan(ShardId shard, ShardContent.Scan scan, boolean asItIs) {
            throw new AssertionError("no rows are asked for");
        }
    }

    private static List<ShardNames> answers(Question<?> question) {
        List<ShardId> shards = LongStream.of(2, 1, 4).mapToObj(ShardId::new).toList();
        return new ShardAnswers(new Merging(), () -> null, () -> 1)
                .names(QuestionMessages.encode(shards, question).build(), () -> {})
                .toList();
    }

    @Test
    void theUnionComesFirstAndAShardThatIsNotInItSaysWhy() {
        List<ShardNames> answers = answers(new Question.Merged<>(QUESTION));
        assertThat(answers).extracting(ShardNames::getShardId).containsExactly(1L, 4L, 2L);
        assertThat(answers.get(0).getNames().getMeasurementsList()).containsExactly("cpu", "disk");
        assertThat(answers.get(1).getNames().getMeasurementsList()).isEmpty();
        assertThat(answers.get(2).getWhy()).contains("shard 2 is missing");
    }

    @Test
    void namesAreNotMergedForACallerThatWantsThemByShard() {
        assertThat(answers(QUESTION).get(2).getNames().getMeasurementsList())
                .containsExactly("cpu", "mem");
    }

    /** Of an earlier release, which knows a call for each shard alone. */
    private static final class Earlier extends DataNodeGrpc.DataNodeImplBase {
        @Override
        public void names(NamesRequest request, StreamObserver<NamesReply> out) {
            try {
                SortedSet<String> names = held(new ShardId(request.getShardId()));
                out.onNext(QuestionMessages.encodeAnswer(QUESTION, names));
                out.onCompleted();
            } catch (RefusedException e) {
                out.onError(Failures.status(e).asRuntimeException());
            }
        }
    }

    @Test
    void aPeerOfAnEarlierReleaseIsAskedShardByShard() throws IOException {
        try (ServedCalls peer = new ServedCalls(scheduler -> new Earlier())) {
            assertThat(asked(peer))
                    .containsEntry(1L, List.of("cpu", "mem"))
                    .containsEntry(2L, PeerException.Kind.REFUSED)
                    .containsEntry(3L, PeerException.Kind.NOT_OWNER)
                    .hasSize(3);
        }
    }
}
