package io.annealdb.repair.owner;

import io.annealdb.points.ShardId;
import io.annealdb.points.digest.CellSet;
import java.util.List;

/**
 * What an owner is asked about its copies of some shards.
 *
 * @param at R, a clock value: cells that may hold something above it are named as open; 0: only the
 *     roots are asked for
 * @param repairId with R: whose fence stands on the owner's disk before it answers; empty: a look
 *     at R, without a fence
 * @param withSettledCells answer with the settled cells themselves, not their hash alone
 */
public record RootsQuestion(
        List<Asked> shards, long at, String repairId, boolean withSettledCells) {
    /** For the root of a copy that is being summed. Half an hour: its owner holds each for 40 s. */
    public static final int SUMMING_CALLS_MAX = 45;

    /** An R above all stamps, at which no cell is open. */
    private static final long ABOVE_ALL = Long.MAX_VALUE;

    /**
     * One shard.
     *
     * @param ownerEpoch what the fence holds for
     * @param leaveOut cells that do not count in the root
     */
    public record Asked(ShardId shard, long ownerEpoch, CellSet leaveOut) {}

    public RootsQuestion {
        shards = List.copyOf(shards);
        if (at == 0 && !repairId.isEmpty()) {
            throw new IllegalArgumentException("a fence of " + repairId + " without R");
        }
    }

    /** The roots and nothing else. */
    public static RootsQuestion plain(List<ShardId> shards) {
        return look(shards, 0);
    }

    /**
     * The roots, and those of what is stamped at or below R.
     *
     * @param at R; 0 if it is not known
     */
    public static RootsQuestion look(List<ShardId> shards, long at) {
        return new RootsQuestion(
                shards.stream().map(shard -> new Asked(shard, 0, CellSet.NONE)).toList(),
                at,
                "",
                false);
    }

    /** For a caller that waits until a copy is summed; it does not count as a job's gathering. */
    public static RootsQuestion whenSummed(ShardId shard) {
        return look(List.of(shard), ABOVE_ALL);
    }

    /** Whether a job, a hop or an operator waits for one shard; not a look in the background. */
    public boolean isUrgent() {
        return shards.size() == 1 && (fenced() || at == 0 || at == ABOVE_ALL);
    }

    /** Whether each owner sets a fence at R before it answers. */
    public boolean fenced() {
        return !repairId.isEmpty();
    }
}
