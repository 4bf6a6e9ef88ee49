package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.query.exec.ColumnQuestion;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a peer says in short calls beside totals: fields of shards, and the rows of short scans. */
@Timeout(30)
class ShortReadsTest {
    private static final ShardId SHARD = new ShardId(1);
    private static final ColumnQuestion.Fields FIELDS = new ColumnQuestion.Fields("m");
    private static final Map<String, Set<FieldType>> ANSWER = Map.of("v", Set.of(FieldType.FLOAT));

    private static final ShardContent.Scan SCAN =
            new ShardContent.Scan(new SeriesPredicate.Every(), List.of("v"), 0, 9, true);

    private static SeriesColumns run() {
        SeriesColumns.Column column =
                new SeriesColumns.Column(FieldType.INTEGER, new long[] {7}, null, null);
        return new SeriesColumns(
                SeriesKey.ofCanonical("m,h=a"),
                new long[] {1},
                new SeriesColumns.Column[] {column});
    }

    /** Takes fields, so that there is a connection for short calls. */
    private static Map<Long, Object> fields(GrpcPeer peer) {
        Map<Long, Object> came = new TreeMap<>();
        try (Peer.Sent<Map<String, Set<FieldType>>> sent =
                await().until(() -> peer.send(List.of(SHARD), FIELDS), Optional::isPresent).get()) {
            sent.receive(
                    new Peer.Answers<>() {
                        @Override
                        public void answered(ShardId shard, Map<String, Set<FieldType>> answer) {
                            came.put(shard.value(), answer);
                        }

                        @Override
                        public void refused(ShardId shard, PeerException why) {
                            came.put(shard.value(), why.kind());
                        }
                    });
        }
        return came;
    }

    private interface Scanned {
        void by(GrpcPeer peer) throws IOException;
    }

    private static void withPeer(Supplier<Optional<List<SeriesColumns>>> rows, Scanned then)
            throws IOException {
        try (ServedCalls served =
                new ServedCalls(
                        "ask",
                        asked -> {
                            return asked[1] instanceof ColumnQuestion.Fields ? ANSWER : rows.get();
                        })) {
            GrpcPeer peer = served.peer();
            assertThat(fields(peer)).containsEntry(1L, ANSWER);
            then.by(peer);
            peer.close();
        }
    }

    @Test
    void fewRowsComeInOneAnswer() throws IOException {
        withPeer(
                () -> Optional.of(List.of(run())),
                peer -> {
                    try (ColumnStream rows = peer.scan(SHARD, SCAN, false)) {
                        SeriesColumns only = rows.next();
                        assertThat(only.series()).isEqualTo(run().series());
                        assertThat(only.columns()[0].bits()).containsExactly(7);
                        assertThat(rows.hasNext()).isFalse();
                    }
                });
    }

    @Test
    void aRefusalIsOne() throws IOException {
        withPeer(
                () -> {
                    throw new RefusedException("shard 1 is missing");
                },
                peer ->
                        assertThatThrownBy(() -> peer.scan(SHARD, SCAN, false))
                                .isInstanceOf(PeerException.class)
                                .hasMessageContaining("shard 1 is missing"));
    }
}
