package io.annealdb.data.peer.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.annealdb.points.Each;
import io.annealdb.points.FieldRange;
import io.annealdb.points.NodeId;
import io.annealdb.points.ScanProgress;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.ColumnsCodec;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.codec.PredicateCodec;
import io.annealdb.proto.FieldRangeProto;
import io.annealdb.proto.GroupTags;
import io.annealdb.proto.QuantilePassProto;
import io.annealdb.proto.ScanFilterProto;
import io.annealdb.proto.ScanRequest;
import io.annealdb.proto.TotalsRequest;
import io.annealdb.query.Holding;
import io.annealdb.query.QueryException;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.QuantilePass;
import io.annealdb.query.exec.QuantileRanges;
import io.annealdb.query.exec.SampleLimits;
import io.annealdb.query.exec.ScanFilter;
import io.annealdb.query.exec.TailLimits;
import io.annealdb.query.exec.TotalsFormat;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.partial.Quantiles;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Scans and totals as messages. */
final class ReadMessages {
    private ReadMessages() {}

    /**
     * @throws QueryException if it is too long to be sent
     */
    static ByteString encode(SeriesPredicate predicate) {
        try {
            return ByteString.copyFrom(PredicateCodec.encode(predicate));
        } catch (IllegalArgumentException e) {
            throw new QueryException(e.getMessage());
        }
    }

    static SeriesPredicate predicate(ByteString encoded) {
        byte[] bytes = encoded.toByteArray();
        return PredicateCodec.decode(bytes, 0, bytes.length);
    }

    static ScanRequest encode(ShardId shard, ShardContent.Scan scan, boolean asItIs) {
        ScanRequest.Builder out = ScanRequest.newBuilder();
        boolean ofOne = scan.series().onlyMeasurement().isPresent();
        RankingMessages.encode(
                scan.ranking(),
                ofOne ? out::setRanking : out::setRankingByMeasurement,
                out::setGroupRanking);
        scan.filter().ifPresent(filter -> out.setFilter(encode(filter, ofOne)));
        scan.progress()
                .flatMap(ScanProgress::groupTags)
                .ifPresent(tags -> out.setLimitByGroup(GroupTags.newBuilder().addAllTags(tags)));
        return out.setShardId(shard.value())
                .setPredicate(encode(scan.series()))
                .addAllFields(scan.fields())
                .setMinTime(scan.minTime())
                .setMaxTime(scan.maxTime())
                .setAscending(scan.ascending())
                .setAsItIs(asItIs)
                .setRowsMax(limit(scan.rowsMax()))
                .setLimitAcrossShards(scan.progress().isPresent())
                .addAllRanges(Each.map(scan.ranges(), ReadMessages::encode))
                .build();
    }

    private static ScanFilterProto.Builder encode(ShardContent.Filter filter, boolean ofOne) {
        ScanFilterProto.Builder out =
                ScanFilterProto.newBuilder()
                        .setCondition(UnsafeByteOperations.unsafeWrap(filter.picker().encode()))
                        .setRowsMax(limit(filter.rowsMax()));
        RankingMessages.encode(
                filter.ranking(),
                ofOne ? out::setRanking : out::setRankingByMeasurement,
                out::setGroupRanking);
        return out;
    }

    private static long limit(long rowsMax) {
        return rowsMax == Long.MAX_VALUE ? 0 : rowsMax;
    }

    private static long rowsMax(long limit) {
        return limit > 0 ? limit : Long.MAX_VALUE;
    }

    static TotalsRequest encode(ShardId shard, TotalsQuestion question, boolean asItIs) {
        TotalsRequest.Builder request = TotalsRequest.newBuilder();
        if (question.pass().picksDistinct()) {
            request.setDistinctPass(encode(question.pass()));
        } else if (question.pass() != QuantilePass.WHOLE) {
            request.setQuantilePass(encode(question.pass()));
        }
        return request.setShardId(shard.value())
                .setPredicate(encode(question.series()))
                .setAggregation(UnsafeByteOperations.unsafeWrap(question.what().encode()))
                .setSparse(!question.what().dense())
                .setCounters(question.what().format() == TotalsFormat.COUNTERS)
                .setAsItIs(asItIs)
                .setAcrossShards(question.progress().isPresent())
                .build();
    }

    static ShardContent.Scan decode(ScanRequest request) {
        ShardContent.Scan scan =
                new ShardContent.Scan(
                        predicate(request.getPredicate()),
                        request.getFieldsList(),
                        request.getMinTime(),
                        request.getMaxTime(),
                        request.getAscending(),
                        rowsMax(request.getRowsMax()),
                        Each.map(request.getRangesList(), ReadMessages::decode),
                        RankingMessages.decode(request),
                        request.hasFilter() ? filter(request) : Optional.empty());
        Optional<List<String>> groupTags =
                request.hasLimitByGroup()
                        ? Optional.of(request.getLimitByGroup().getTagsList())
                        : Optional.empty();
        return request.getLimitAcrossShards() ? scan.limitedAcrossShards(groupTags) : scan;
    }

    /** Empty for a condition of a later release: the caller filters the rows anyway. */
    private static Optional<ShardContent.Filter> filter(ScanRequest request) {
        ScanFilterProto sent = request.getFilter();
        try {
            return Optional.of(
                    new ShardContent.Filter(
                            ScanFilter.decode(
                                    sent.getCondition().toByteArray(), request.getFieldsList()),
                            rowsMax(sent.getRowsMax()),
                            RankingMessages.decode(sent)));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    static TotalsQuestion decode(TotalsRequest request) {
        Aggregation what = Aggregation.decode(request.getAggregation().toByteArray());
        TotalsQuestion question =
                new TotalsQuestion(predicate(request.getPredicate()), what.in(format(request)))
                        .in(pass(request));
        return request.getAcrossShards() ? question.acrossShards() : question;
    }

    private static TotalsFormat format(TotalsRequest request) {
        if (!request.getSparse()) {
            return TotalsFormat.DENSE;
        }
        return request.getCounters() ? TotalsFormat.COUNTERS : TotalsFormat.SPARSE;
    }

    private static QuantilePassProto.Builder encode(QuantilePass pass) {
        QuantilePassProto.Builder out =
                QuantilePassProto.newBuilder()
                        .setShardBuckets(pass.shardBuckets())
                        .setSampledMin(pass.sampled().listedMin())
                        .setTailShare(pass.tails().share())
                        .setTailShards(pass.tails().shards())
                        .setSampledGroupsMax(pass.sampled().groupsMax())
                        .addAllPickedRanks(pass.picked().ranks())
                        .setPickedMedian(pass.picked().median());
        pass.ranges()
                .ifPresent(some -> out.setRanges(UnsafeByteOperations.unsafeWrap(some.encode())));
        return out;
    }

    private static QuantilePass pass(TotalsRequest request) {
        boolean distinct = request.hasDistinctPass();
        if (!distinct && !request.hasQuantilePass()) {
            return QuantilePass.WHOLE;
        }
        QuantilePassProto pass = distinct ? request.getDistinctPass() : request.getQuantilePass();
        return new QuantilePass(
                new SampleLimits(pass.getSampledMin(), pass.getSampledGroupsMax()),
                pass.hasTailShare()
                        ? new TailLimits(pass.getTailShare(), pass.getTailShards())
                        : TailLimits.NONE,
                pass.hasRanges()
                        ? Optional.of(QuantileRanges.decode(pass.getRanges().toByteArray()))
                        : Optional.empty(),
                new Quantiles(pass.getPickedRanksList(), pass.getPickedMedian()),
                distinct,
                pass.getShardBuckets());
    }

    /** Merges the parts in which a node has sent totals. */
    static GroupTotals totals(
            NodeId node, TotalsQuestion question, Iterator<byte[]> parts, Holding holding) {
        GroupTotals totals = new GroupTotals(question.what(), holding);
        try {
            while (parts.hasNext()) {
                holding.accept(0);
                totals.merge(GroupTotals.decode(question.what(), parts.next()));
            }
            return totals;
        } catch (MalformedException e) {
            throw Failures.peer(node, e);
        }
    }

    /** A run of rows that a node has sent. */
    static SeriesColumns rows(NodeId node, byte[] run) {
        try {
            return ColumnsCodec.decode(run, 0, run.length);
        } catch (MalformedException e) {
            throw Failures.peer(node, e);
        }
    }

    private static FieldRangeProto encode(FieldRange range) {
        return FieldRangeProto.newBuilder()
                .setField(range.field())
                .setLeast(range.least())
                .setGreatest(range.greatest())
                .build();
    }

    private static FieldRange decode(FieldRangeProto range) {
        return new FieldRange(range.getField(), range.getLeast(), range.getGreatest());
    }
}
