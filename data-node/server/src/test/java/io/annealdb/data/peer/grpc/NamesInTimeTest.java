package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.annealdb.points.FieldType;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.TagValue;
import io.annealdb.points.codec.ColumnsCodec;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.NamesRequest;
import io.annealdb.proto.ScanChunk;
import io.annealdb.proto.ScanRequest;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.Question;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NamesInTimeTest {
    /** It does not know the question. Host hN has a point at the time N. */
    private static final class Earlier extends DataNodeGrpc.DataNodeImplBase {
        @Override
        public void names(NamesRequest request, StreamObserver<NamesReply> out) {
            if (request.hasMeasurements() || request.hasFieldsOf()) {
                out.onNext(
                        NamesReply.newBuilder()
                                .addMeasurements("m")
                                .addAllFields(
                                        ColumnNameMessages.encode(
                                                Map.of("v", Set.of(FieldType.FLOAT))))
                                .build());
                out.onCompleted();
            } else {
                out.onError(Status.INVALID_ARGUMENT.asRuntimeException());
            }
        }

        @Override
        public void namesInParts(NamesRequest request, StreamObserver<ScanChunk> out) {
            out.onError(Status.INVALID_ARGUMENT.asRuntimeException());
        }

        @Override
        public void scan(ScanRequest request, StreamObserver<ScanChunk> out) {
            ShardContent.Scan scan = ReadMessages.decode(request);
            ScanChunk.Builder rows = ScanChunk.newBuilder();
            for (long time = scan.minTime(); time <= scan.maxTime(); time++) {
                SeriesColumns.Column[] value = {
                    new SeriesColumns.Column(FieldType.FLOAT, new long[1], null, null)
                };
                SeriesKey series = SeriesKey.ofCanonical("m,host=h" + time);
                rows.addRuns(
                        ByteString.copyFrom(
                                ColumnsCodec.encode(
                                        new SeriesColumns(series, new long[] {time}, value))));
            }
            out.onNext(rows.build());
            out.onCompleted();
        }
    }

    @Test
    void theRowsOfAPeerOfAnEarlierReleaseTellItsNames() throws IOException {
        SeriesPredicate every = new SeriesPredicate.Every();
        ShardId shard = new ShardId(1);
        try (ServedCalls served = new ServedCalls(scheduler -> new Earlier())) {
            NameQuestion.TagValues hosts =
                    new NameQuestion.TagValues(every, Set.of("host"), Page.Wanted.all());
            assertThat(served.peer().ask(shard, new Question.InTime<>(hosts, 3, 4), false).names())
                    .isEqualTo(
                            List.of(
                                    new TagValue("m", "host", "h3"),
                                    new TagValue("m", "host", "h4")));
            assertThat(
                            served.peer()
                                    .ask(
                                            shard,
                                            new Question.InTime<>(
                                                    new NameQuestion.TagKeys(every), 3, 4),
                                            false))
                    .isEqualTo(Map.of("m", Set.of("host")));
        }
    }
}
