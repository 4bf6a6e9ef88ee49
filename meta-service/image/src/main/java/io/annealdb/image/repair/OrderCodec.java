package io.annealdb.image.repair;

import com.google.protobuf.ByteString;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.proto.HopOrder;
import io.annealdb.proto.ResetOrder;
import io.annealdb.proto.RingEndedRequest;
import io.annealdb.repair.owner.HopTask;
import io.annealdb.repair.owner.ResetTask;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.repair.ring.Hop;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/** What an owner is told to do for a repair, by whomever, as messages. */
public final class OrderCodec {
    private OrderCodec() {}

    public static HopOrder encode(HopTask order) {
        HopOrder.Builder message = HopOrder.newBuilder();
        order.sourceLoss().ifPresent(message::setSourceLoss);
        return message.setRepairId(order.repairId())
                .setShardId(order.shard().value())
                .setTo(order.hop().to().value())
                .setRate(order.rate())
                .build();
    }

    /**
     * @param self the node that is told to run it
     * @param timeout how long it may go without progress
     */
    public static HopTask decode(HopOrder order, NodeId self, Duration timeout) {
        return new HopTask(
                order.getRepairId(),
                new ShardId(order.getShardId()),
                new Hop(self, new NodeId(order.getTo())),
                order.getRate(),
                timeout,
                order.hasSourceLoss()
                        ? OptionalInt.of(order.getSourceLoss())
                        : OptionalInt.empty());
    }

    public static ResetOrder encode(ResetTask order) {
        return ResetOrder.newBuilder()
                .setRepairId(order.repairId())
                .setShardId(order.shard().value())
                .setRate(order.rate())
                .addAllUpToDate(order.upToDate().stream().map(NodeId::value).toList())
                .setSettled(ByteString.copyFrom(order.settled().encode()))
                .build();
    }

    /**
     * @param self the node that is told to reset its copy
     * @param timeout how long it may go without progress
     */
    public static ResetTask decode(ResetOrder order, NodeId self, Duration timeout) {
        byte[] settled = order.getSettled().toByteArray();
        return new ResetTask(
                order.getRepairId(),
                new ShardId(order.getShardId()),
                self,
                order.getUpToDateList().stream().map(NodeId::new).toList(),
                SettledCells.decode(settled, 0, settled.length),
                order.getRate(),
                timeout);
    }

    public static RingEndedRequest encode(RingEnded ended) {
        return RingEndedRequest.newBuilder()
                .setRepairId(ended.repairId())
                .addAllShardIds(ended.shards().keySet().stream().map(ShardId::value).toList())
                .addAllLosses(ended.shards().values())
                .setWhole(ended.whole())
                .setDebtsPaidBefore(ended.debtsPaidBefore().map(Instant::toEpochMilli).orElse(0L))
                .build();
    }

    public static RingEnded decode(RingEndedRequest request) {
        SortedMap<ShardId, Integer> shards = new TreeMap<>();
        for (int i = 0; i < request.getShardIdsCount(); i++) {
            int loss = i < request.getLossesCount() ? request.getLosses(i) : 0;
            shards.put(new ShardId(request.getShardIds(i)), loss);
        }
        return new RingEnded(
                request.getRepairId(),
                shards,
                request.getWhole(),
                request.getDebtsPaidBefore() == 0
                        ? Optional.empty()
                        : Optional.of(Instant.ofEpochMilli(request.getDebtsPaidBefore())));
    }
}
