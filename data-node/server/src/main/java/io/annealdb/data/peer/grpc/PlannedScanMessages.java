package io.annealdb.data.peer.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.ColumnsCodec;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.NamesRequest;
import io.annealdb.query.exec.Allowance;
import io.annealdb.query.exec.ColumnQuestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A planned scan travels as a question for fields or columns, with the scan beside it. A node of an
 * earlier release ignores the scan, and its answer reads as "too many rows".
 */
final class PlannedScanMessages {
    private PlannedScanMessages() {}

    static void encode(ColumnQuestion.PlannedScan question, NamesRequest.Builder out) {
        if (question.tags()) {
            out.setColumnsOf(question.measurement());
        } else {
            out.setFieldsOf(question.measurement());
        }
        out.setChoice(FieldChoiceMessages.encode(question.choice()));
        out.setFewRows(ReadMessages.encode(new ShardId(1), question.scan(), false));
        out.setRead(PlannedMessages.encode(question.allowance()));
    }

    static ColumnQuestion.PlannedScan decode(NamesRequest request) {
        boolean tags = request.hasColumnsOf();
        return new ColumnQuestion.PlannedScan(
                new ColumnQuestion.Columns(
                        tags ? request.getColumnsOf() : request.getFieldsOf(),
                        FieldChoiceMessages.decode(request.getChoice())),
                tags,
                ReadMessages.decode(request.getFewRows()),
                request.hasRead() ? PlannedMessages.allowance(request.getRead()) : new Allowance());
    }

    static void encodeRows(Optional<List<SeriesColumns>> rows, NamesReply.Builder out) {
        out.setAllRows(rows.isPresent());
        for (SeriesColumns run : rows.orElse(List.of())) {
            out.addRuns(UnsafeByteOperations.unsafeWrap(ColumnsCodec.encode(run)));
        }
    }

    /**
     * @throws MalformedException if they are no runs
     */
    static Optional<List<SeriesColumns>> rows(NamesReply reply) {
        if (!reply.getAllRows()) {
            return Optional.empty();
        }
        List<SeriesColumns> rows = new ArrayList<>(reply.getRunsCount());
        for (ByteString run : reply.getRunsList()) {
            rows.add(ColumnsCodec.decode(run.toByteArray(), 0, run.size()));
        }
        return Optional.of(rows);
    }
}
