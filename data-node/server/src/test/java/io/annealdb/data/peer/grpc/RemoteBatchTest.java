package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.ColumnsCodec;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.ReadShardsRequest;
import io.annealdb.proto.ScanChunk;
import io.annealdb.proto.ScanRequest;
import io.annealdb.proto.ShardEnd;
import io.annealdb.proto.TotalsRequest;
import io.annealdb.query.Holding;
import io.annealdb.query.Spill;
import io.annealdb.query.SpillFolder;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.PointBudget;
import io.annealdb.query.exec.RowFilter;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import io.annealdb.query.plan.Times;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The totals or rows of several shards in one call to a peer. */
@Timeout(30)
class RemoteBatchTest {
    private static final List<ShardId> SHARDS =
            LongStream.rangeClosed(1, 3).mapToObj(ShardId::new).toList();

    private static final ShardContent.Scan SCAN =
            new ShardContent.Scan(new SeriesPredicate.Every(), List.of("v"), 0, 100, true);

    private static final TotalsQuestion TOTALS =
            new TotalsQuestion(
                    new SeriesPredicate.Every(),
                    new Aggregation(
                            List.of("shard"),
                            List.of(
                                    new CallSpec.Aggregate(
                                            "sum",
                                            new ColumnRef("v", FieldType.INTEGER, false),
                                            0,
                                            List.of(),
                                            0)),
                            new ReadTimes(Times.MIN, Times.MAX, TimeBuckets.NONE, true, 0)));

    private final List<Long> asked = new CopyOnWriteArrayList<>();

    private static SeriesColumns run(ShardId shard, long time) {
        long[] one = {time};
        return new SeriesColumns(
                SeriesKey.ofCanonical("m,shard=" + shard.value()),
                one,
                new SeriesColumns.Column[] {
                    new SeriesColumns.Column(FieldType.INTEGER, one, null, null)
                });
    }

    /** Two runs of a shard; that of shard 2 fails after the first. */
    private ColumnStream rows(ShardId shard) {
        asked.add(shard.value());
        return new ColumnStream() {
            private int given;

            @Override
            public boolean hasNext() {
                if (shard.value() == 2 && given == 1) {
                    throw new RefusedException("shard 2 is damaged");
                }
                return given < 2;
            }

            @Override
            public SeriesColumns next() {
                return run(shard, given++);
            }

            @Override
            public void close() {}
        };
    }

    /** What a scan gives, up to its failure. */
    private static List<String> read(ShardReads peer, ShardId shard) {
        List<String> read = new ArrayList<>();
        try (ColumnStream runs = peer.scan(shard, SCAN, false)) {
            runs.forEachRemaining(run -> read.add(run.series() + " " + run.times()[0]));
        } catch (PeerException e) {
            read.add(e.kind().toString());
        }
        return read;
    }

    @Test
    void aShardThatFailsHalfWayKeepsNoOtherFromItsRows() throws IOException {
        try (ServedCalls served = new ServedCalls("scan", call -> rows((ShardId) call[0]));
                Peer.Batch batch = served.peer().sendBatch(SHARDS, SCAN).orElseThrow()) {
            await().until(() -> asked.size() == 3);

            assertThat(read(batch, SHARDS.get(0))).containsExactly("m,shard=1 0", "m,shard=1 1");
            assertThat(read(batch, SHARDS.get(1))).containsExactly("m,shard=2 0", "REFUSED");
            assertThat(read(batch, SHARDS.get(2))).containsExactly("m,shard=3 0", "m,shard=3 1");
            assertThat(asked).containsExactly(1L, 2L, 3L);
        }
    }

    @Test
    void aScanThatIsLeftEarlyGivesNoRowsToTheNextShard() throws IOException {
        try (ServedCalls served = new ServedCalls("scan", call -> rows((ShardId) call[0]));
                Peer.Batch batch = served.peer().sendBatch(SHARDS, SCAN).orElseThrow()) {
            ColumnStream first = batch.scan(SHARDS.get(0), SCAN, false);
            first.next();
            first.close();

            assertThat(read(batch, SHARDS.get(2))).containsExactly("m,shard=3 0", "m,shard=3 1");
        }
    }

    @Test
    void aShardThatIsAskedOutOfTurnGetsItsOwnRows() throws IOException {
        try (ServedCalls served = new ServedCalls("scan", call -> rows((ShardId) call[0]));
                Peer.Batch batch = served.peer().sendBatch(SHARDS, SCAN).orElseThrow()) {
            assertThat(read(batch, SHARDS.get(2))).containsExactly("m,shard=3 0", "m,shard=3 1");
            assertThat(read(batch, SHARDS.get(0))).containsExactly("m,shard=1 0", "m,shard=1 1");
        }
    }

    @Test
    void totalsComeMergedAndAreReleasedWhereTheyWereComputed() throws IOException {
        AtomicInteger released = new AtomicInteger();
        ServedCalls.Answer totals =
                call -> {
                    GroupTotals of = new GroupTotals(TOTALS.what(), bytes -> {});
                    of.take(run((ShardId) call[0], 1));
                    return of.whenClosed(released::incrementAndGet);
                };
        try (ServedCalls served = new ServedCalls("ask", totals);
                Peer.Batch batch = served.peer().sendBatch(SHARDS, TOTALS).orElseThrow()) {
            await().until(() -> released.get() == 3);

            assertThat(groups(batch)).containsExactly("123", "", "");
            assertThat(released).hasValue(3);
        }
    }

    @Test
    void underALimitTotalsBringTheirRowsAndAreMergedUpToIt() throws IOException {
        TotalsQuestion limited = new PointBudget(1).counting(TOTALS);
        ServedCalls.Answer totals =
                call ->
                        ((TotalsQuestion) call[1])
                                .of(
                                        List.of(run((ShardId) call[0], 1)).iterator(),
                                        Holding.UNBOUNDED);
        try (ServedCalls served = new ServedCalls("ask", totals);
                Peer.Batch batch = served.peer().sendBatch(SHARDS, limited).orElseThrow()) {
            assertThat(SHARDS)
                    .map(shard -> batch.ask(shard, limited, false).rows())
                    .containsExactly(2L, 0L, 1L);
        }
    }

    @Test
    void sumsOfFloatsComeShardByShard() throws IOException {
        CallSpec.Aggregate sum =
                new CallSpec.Aggregate(
                        "sum", new ColumnRef("v", FieldType.FLOAT, false), 0, List.of(), 0);
        TotalsQuestion floats =
                new TotalsQuestion(
                        TOTALS.series(),
                        new Aggregation(List.of("shard"), List.of(sum), TOTALS.what().times()));
        ServedCalls.Answer totals =
                call -> floats.of(List.of(run((ShardId) call[0], 1)).iterator(), Holding.UNBOUNDED);
        try (ServedCalls served = new ServedCalls("ask", totals);
                Peer.Batch batch = served.peer().sendBatch(SHARDS, floats).orElseThrow()) {
            for (ShardId shard : SHARDS) {
                assertThat(batch.ask(shard, floats, false).keys())
                        .toIterable()
                        .map(key -> key.tagMap().get("shard"))
                        .containsExactly(String.valueOf(shard.value()));
            }
        }
    }

    /** For each shard the shards whose totals are in its answer, or why it has none. */
    private static List<String> groups(Peer.Batch batch) {
        return SHARDS.stream().map(shard -> groups(batch, shard)).toList();
    }

    private static String groups(Peer.Batch batch, ShardId shard) {
        StringBuilder groups = new StringBuilder();
        try {
            batch.ask(shard, TOTALS, false)
                    .keys()
                    .forEachRemaining(key -> groups.append(key.tagMap().get("shard")));
        } catch (PeerException e) {
            groups.append(e.kind());
        }
        return groups.toString();
    }

    private static GroupTotals totalsOf(Object shard, Holding holding) {
        GroupTotals of = new GroupTotals(TOTALS.what(), holding);
        of.take(run((ShardId) shard, 1));
        return of;
    }

    @ParameterizedTest
    @CsvSource({"1, REFUSED/23/", "2, 1/REFUSED/3", "3, 12//REFUSED"})
    void aShardThatFailsIsMergedWithNoOther(long damaged, String answers) throws IOException {
        ServedCalls.Answer totals =
                call -> {
                    if (call[0].equals(new ShardId(damaged))) {
                        throw new RefusedException("it is damaged");
                    }
                    return totalsOf(call[0], Holding.UNBOUNDED);
                };
        try (ServedCalls served = new ServedCalls("ask", totals);
                Peer.Batch batch = served.peer().sendBatch(SHARDS, TOTALS).orElseThrow()) {
            assertThat(String.join("/", groups(batch))).isEqualTo(answers);
        }
    }

    @Test
    void totalsAreMergedAsFarAsMemoryHasRoom(@TempDir Path disk) throws IOException {
        Spill forTwo = new Spill(new SpillFolder(disk, 0), 500, () -> 0);
        Holding holding = Holding.of(bytes -> {}, () -> forTwo);
        try (ServedCalls served = new ServedCalls("ask", call -> totalsOf(call[0], holding));
                Peer.Batch batch = served.peer().sendBatch(SHARDS, TOTALS).orElseThrow()) {
            assertThat(groups(batch)).containsExactly("12", "", "3");
        }
    }

    @Test
    void shardsWhoseMergedTotalsAreLostAreAskedOneByOne() throws IOException {
        AtomicBoolean once = new AtomicBoolean(true);
        Holding ending =
                bytes -> {
                    if (bytes == 0 && once.getAndSet(false)) {
                        throw new RefusedException("it cannot be sent");
                    }
                };
        try (ServedCalls served = new ServedCalls("ask", call -> totalsOf(call[0], ending));
                Peer.Batch batch = served.peer().sendBatch(SHARDS, TOTALS).orElseThrow()) {
            assertThat(groups(batch)).containsExactly("REFUSED", "2", "3");
        }
    }

    @Test
    void shardsCountAsAnsweredUntilTheCallIsClosed() throws IOException {
        try (ServedCalls served =
                new ServedCalls("ask", call -> totalsOf(call[0], Holding.UNBOUNDED))) {
            Peer.Batch batch = served.peer().sendBatch(SHARDS, TOTALS).orElseThrow();
            assertThat(groups(batch, SHARDS.get(0))).isEqualTo("123");
            assertThat(SHARDS).map(batch::hasAnswered).containsExactly(false, true, true);
            batch.close();
            assertThat(groups(batch)).as("for another statement").containsExactly("1", "2", "3");
        }
    }

    /** A peer of an earlier release: it scans one shard a call. */
    private static class Earlier extends DataNodeGrpc.DataNodeImplBase {
        @Override
        public void scan(ScanRequest request, StreamObserver<ScanChunk> out) {
            out.onNext(chunk(new ShardId(request.getShardId())));
            out.onCompleted();
        }

        static ScanChunk chunk(ShardId shard) {
            return ScanChunk.newBuilder()
                    .addRuns(ByteString.copyFrom(ColumnsCodec.encode(run(shard, 7))))
                    .build();
        }
    }

    @Test
    void aPeerOfAnEarlierReleaseIsAskedShardByShard() throws IOException {
        try (ServedCalls served = new ServedCalls(scheduler -> new Earlier());
                Peer.Batch batch = served.peer().sendBatch(SHARDS, SCAN).orElseThrow()) {
            for (ShardId shard : SHARDS) {
                assertThat(read(batch, shard)).containsExactly("m,shard=" + shard.value() + " 7");
            }
        }
    }

    @Test
    void theRowsOfAPeerThatRejectsAnAggregationAreAggregatedHere() throws IOException {
        Earlier rejecting =
                new Earlier() {
                    @Override
                    public void readShards(
                            ReadShardsRequest request, StreamObserver<ScanChunk> out) {
                        out.onError(Status.INVALID_ARGUMENT.asRuntimeException());
                    }

                    @Override
                    public void totals(TotalsRequest request, StreamObserver<ScanChunk> out) {
                        out.onError(Status.INVALID_ARGUMENT.asRuntimeException());
                    }
                };
        assertRowsAreAggregatedHere(rejecting);
    }

    @Test
    void aShardThatHasRejectedItsTotalsDoesNotComputeThemAgain() throws IOException {
        assertRowsAreAggregatedHere(
                new Earlier() {
                    @Override
                    public void readShards(
                            ReadShardsRequest request, StreamObserver<ScanChunk> out) {
                        ShardEnd end =
                                ShardEnd.newBuilder()
                                        .setShardId(request.getShardIds(0))
                                        .setFailure(Status.Code.INVALID_ARGUMENT.value())
                                        .build();
                        out.onNext(
                                ScanChunk.newBuilder()
                                        .addRuns(ByteString.EMPTY)
                                        .addRuns(end.toByteString())
                                        .build());
                        out.onCompleted();
                    }

                    @Override
                    public void totals(TotalsRequest request, StreamObserver<ScanChunk> out) {
                        asked.add(request.getShardId());
                        out.onError(Status.INVALID_ARGUMENT.asRuntimeException());
                    }
                });

        assertThat(asked).containsExactly(2L, 3L);
    }

    private static void assertRowsAreAggregatedHere(Earlier rejecting) throws IOException {
        Expr condition =
                new Expr.Binary(
                        Operator.NEQ, new Expr.VarRef("shard"), new Expr.StringLiteral("2"));
        RowFilter filter = RowFilter.of(condition, Map.of(), Set.of(), List.of());
        TotalsQuestion question =
                new TotalsQuestion(TOTALS.series(), TOTALS.what().with(List.of(), filter));
        try (ServedCalls served = new ServedCalls(scheduler -> rejecting);
                Peer.Batch batch = served.peer().sendBatch(SHARDS, question).orElseThrow()) {
            assertThat(SHARDS)
                    .map(shard -> batch.ask(shard, question, false, Holding.UNBOUNDED).isEmpty())
                    .containsExactly(false, true, false);
        }
    }

    @Test
    void anAnswerThatEndsEarlyIsAFailureOfAllShardsThatAreLeft() throws IOException {
        Earlier cutOff =
                new Earlier() {
                    @Override
                    public void readShards(
                            ReadShardsRequest request, StreamObserver<ScanChunk> out) {
                        out.onNext(chunk(SHARDS.get(0)));
                        out.onCompleted();
                    }
                };
        try (ServedCalls served = new ServedCalls(scheduler -> cutOff);
                Peer.Batch batch = served.peer().sendBatch(SHARDS, SCAN).orElseThrow()) {
            assertThat(read(batch, SHARDS.get(0))).containsExactly("m,shard=1 7", "FAILED");
            assertThat(read(batch, SHARDS.get(1))).containsExactly("FAILED");
        }
    }
}
