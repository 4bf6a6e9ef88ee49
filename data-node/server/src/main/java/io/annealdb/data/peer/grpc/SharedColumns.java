package io.annealdb.data.peer.grpc;

import io.annealdb.points.codec.MalformedException;
import io.annealdb.proto.ShardNames;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.ColumnQuestion.MeasurementColumns;
import io.annealdb.query.exec.Question;
import java.util.HashMap;
import java.util.Map;

/**
 * Fields and tags that several shards of one reply have alike travel once: the later shards name
 * the first. Each end has one of these for a reply, in one thread.
 */
final class SharedColumns {
    private SharedColumns() {}

    static final class Sender {
        private final boolean understood;
        private final Map<MeasurementColumns, Long> firstShards = new HashMap<>();
        private MeasurementColumns last; // null before the first
        private long firstWithLast;

        /**
         * @param understood false for a caller of an earlier release, who gets all columns
         */
        Sender(boolean understood) {
            this.understood = understood;
        }

        /**
         * @param out has the shard's id; gets that of the shard whose columns it shares
         * @return the answer as it is to be sent
         */
        <A> A leaveOut(Question<A> question, A answer, ShardNames.Builder out) {
            if (!understood || !(question instanceof ColumnQuestion<A> asked)) {
                return answer;
            }
            MeasurementColumns columns = asked.columns(answer);
            if (!columns.equals(last)) {
                last = columns;
                firstWithLast = firstShards.computeIfAbsent(columns, any -> out.getShardId());
            }
            if (firstWithLast == out.getShardId()) {
                return answer;
            }
            out.setColumnsAsShard(firstWithLast);
            return asked.withColumns(answer, MeasurementColumns.of(Map.of()));
        }

        /** No later shard names one whose answer is not sent after all. */
        void failed(long shard) {
            firstShards.values().remove(shard);
            last = null;
        }
    }

    static final class Receiver {
        private final Map<Long, MeasurementColumns> byShard = new HashMap<>();

        /**
         * @param answer as it was decoded from the reply
         * @throws MalformedException if that names a shard which has not answered
         */
        <A> A complete(Question<A> question, A answer, ShardNames reply) {
            if (!(question instanceof ColumnQuestion<A> asked)) {
                return answer;
            }
            if (reply.getColumnsAsShard() == 0) {
                byShard.put(reply.getShardId(), asked.columns(answer));
                return answer;
            }
            MeasurementColumns columns = byShard.get(reply.getColumnsAsShard());
            if (columns == null) {
                throw new MalformedException(
                        "shard " + reply.getColumnsAsShard() + " has not said its fields");
            }
            return asked.withColumns(answer, columns);
        }
    }
}
