package io.annealdb.cli.connect;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.proto.SeriesPoints;
import io.annealdb.proto.VersionsReply;
import io.annealdb.proto.VersionsRequest;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What a copy shows at some points, asked for in as many messages as it takes: where strings are
 * long, an answer is about the first of the points alone.
 */
final class PointQuestion {
    private final ShardId shard;
    private final TreeMap<SeriesKey, long[]> open;

    /**
     * @param points times of each series, ascending
     */
    PointQuestion(ShardId shard, Map<SeriesKey, long[]> points) {
        this.shard = shard;
        this.open = new TreeMap<>(points);
        open.values().removeIf(times -> times.length == 0);
    }

    /**
     * For one use.
     *
     * @return of each series in order of time, then stamp
     */
    Rows ask(Function<VersionsRequest, VersionsReply> node) {
        Rows.Builder all = Rows.builder();
        while (!open.isEmpty()) {
            VersionsReply reply = node.apply(request());
            byte[] bytes = reply.getRows().toByteArray();
            Rows rows = RowsCodec.decode(bytes, 0, bytes.length);
            for (int row = 0; row < rows.size(); row++) {
                all.add(rows, row);
            }
            if (reply.getPoints() < 1) {
                throw new IllegalStateException(
                        "a data node answers none of the points of shard "
                                + shard
                                + " that it was asked for: it is of another version");
            }
            answered(reply.getPoints());
        }
        return all.build();
    }

    private VersionsRequest request() {
        VersionsRequest.Builder request = VersionsRequest.newBuilder().setShardId(shard.value());
        open.forEach((series, times) ->
                request.addPoints(
                        SeriesPoints.newBuilder()
                                .setSeries(ByteString.copyFrom(series.bytes()))
                                .addAllTimes(Longs.asList(times))));
        return request.build();
    }

    private void answered(int points) {
        int left = points;
        while (left > 0 && !open.isEmpty()) {
            Map.Entry<SeriesKey, long[]> first = open.pollFirstEntry();
            long[] times = first.getValue();
            if (left < times.length) {
                open.put(first.getKey(), Arrays.copyOfRange(times, left, times.length));
            }
            left -= Math.min(left, times.length);
        }
    }
}
