package io.annealdb.data.peer.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.proto.PlannedRequest;
import io.annealdb.proto.ReadAllowance;
import io.annealdb.proto.ShardTotals;
import io.annealdb.proto.TotalsRequest;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.Allowance;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What little the rows of some shards come to, as messages. */
final class PlannedMessages {
    /** What a peer of an earlier release reads in place of an aggregation that it would reject. */
    private static final TotalsQuestion OF_NO_SERIES =
            new TotalsQuestion(
                    new SeriesPredicate.Not(new SeriesPredicate.Every()),
                    new Aggregation(
                            List.of(),
                            List.of(
                                    new CallSpec.Aggregate(
                                            "count",
                                            new ColumnRef("value", FieldType.FLOAT, false),
                                            0,
                                            List.of(),
                                            0)),
                            new ReadTimes(0, 0, TimeBuckets.NONE, true, 0)));

    private PlannedMessages() {}

    /** Without the shards. */
    static PlannedRequest.Builder encode(List<ShardId> shards, ColumnQuestion.Planned question) {
        PlannedRequest.Builder out =
                PlannedRequest.newBuilder()
                        .setMeasurement(question.measurement())
                        .setChoice(FieldChoiceMessages.encode(question.choice()))
                        .setRead(encode(question.allowance()));
        TotalsRequest totals = ReadMessages.encode(shards.get(0), question.totals(), false);
        return question.totals().what().isKnownToAllReleases()
                ? out.setTotals(totals)
                : out.setTotals(ReadMessages.encode(shards.get(0), OF_NO_SERIES, false))
                        .setExtendedTotals(totals);
    }

    static ColumnQuestion.Planned decode(PlannedRequest request) {
        TotalsRequest totals =
                request.hasExtendedTotals() ? request.getExtendedTotals() : request.getTotals();
        return new ColumnQuestion.Planned(
                request.getMeasurement(),
                FieldChoiceMessages.decode(request.getChoice()),
                ReadMessages.decode(totals),
                request.hasRead() ? allowance(request.getRead()) : new Allowance());
    }

    static ReadAllowance encode(Allowance allowance) {
        return ReadAllowance.newBuilder()
                .setMinTime(allowance.minTime())
                .setMaxTime(allowance.maxTime())
                .setBytesMax((int) allowance.bytesMax())
                .build();
    }

    static Allowance allowance(ReadAllowance read) {
        long bytes = read.getBytesMax() > 0 ? read.getBytesMax() : Allowance.BYTES_MAX;
        return new Allowance(read.getMinTime(), read.getMaxTime(), bytes);
    }

    /** The answer of a shard, without its fields; its totals are given back. */
    static ShardTotals.Builder encode(ColumnQuestion.PlannedTotals answer) {
        Optional<List<ByteString>> parts = answer.totals().flatMap(PlannedMessages::parts);
        return ShardTotals.newBuilder()
                .setMore(parts.isEmpty())
                .addAllTotals(parts.orElse(List.of()));
    }

    /** Empty if they are too large for a message; those on disk may be larger than the heap. */
    private static Optional<List<ByteString>> parts(GroupTotals totals) {
        List<ByteString> parts = new ArrayList<>();
        if (totals.isEmpty() && totals.rows() == 0) {
            totals.close();
            return Optional.of(parts);
        }
        long bytes = 0;
        try (EncodedRuns runs = EncodedRuns.of(totals)) {
            while (bytes <= Allowance.BYTES_MAX && runs.hasNext()) {
                byte[] part = runs.next();
                bytes += part.length;
                parts.add(UnsafeByteOperations.unsafeWrap(part));
            }
        }
        return bytes <= Allowance.BYTES_MAX ? Optional.of(parts) : Optional.empty();
    }

    /** Empty if they have to be asked for alone. */
    static Optional<GroupTotals> decode(ColumnQuestion.Planned question, ShardTotals sent) {
        if (sent.getMore()) {
            return Optional.empty();
        }
        GroupTotals all = null;
        for (ByteString part : sent.getTotalsList()) {
            GroupTotals some = GroupTotals.decode(question.totals().what(), part.toByteArray());
            if (all == null) {
                all = some;
            } else {
                all.merge(some);
            }
        }
        return Optional.of(all == null ? question.totals().ofNothing() : all);
    }
}
