package io.annealdb.data.write;

import io.annealdb.data.peer.ShardWrite;
import io.annealdb.data.write.ShardFanOut.Result;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.RowPieces;
import io.annealdb.points.Rows;
import io.annealdb.points.Stamp;
import io.annealdb.storage.FreshOutcome.RefusedRow;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends rows of one shard that are too many for a message: a piece each time the one before is
 * acknowledged, so that no owner has more than one in its hands. All have the same stamp at first.
 */
final class PieceByPiece {
    /** Of one row: what a message, a log record and a hint hold in any case. */
    private static final long ROW_HEAP_BYTES_MAX = 32 << 20;

    private final WriteMeans means;
    private final ShardInfo shard;
    private final long databaseId;
    private final RowPieces pieces;
    private final Consistency level;
    private final HeldStamps stamps;
    private final List<RefusedRow> conflicts = new ArrayList<>();
    private int rowsTaken;

    PieceByPiece(WriteMeans means, ShardInfo shard, long databaseId, Rows rows, Consistency level) {
        this.means = means;
        this.shard = shard;
        this.databaseId = databaseId;
        this.pieces = new RowPieces(rows, ShardWrite.HEAP_BYTES_MAX);
        this.level = level;
        this.stamps = new HeldStamps(means.underWay());
    }

    /** Whether these rows need it. */
    static boolean isFor(Rows rows) {
        return rows.heapBytes() > ShardWrite.HEAP_BYTES_MAX;
    }

    /** Sends all under a stamp that is under way; the future never fails. */
    CompletableFuture<Result> start(Stamp stamp) {
        stamps.also(stamp);
        CompletableFuture<Result> result = new CompletableFuture<>();
        result.whenComplete((ended, failure) -> stamps.allOver());
        next(stamp, result);
        return result;
    }

    private void next(Stamp stamp, CompletableFuture<Result> result) {
        try {
            while (pieces.hasNext()) {
                Rows piece = pieces.next();
                int offset = rowsTaken;
                rowsTaken += piece.size();
                long bytes = piece.heapBytes();
                if (bytes <= ROW_HEAP_BYTES_MAX) {
                    new ShardFanOut(means, shard, databaseId, piece, level)
                            .start(stamp)
                            .whenComplete((ended, failure) -> ended(stamp, offset, ended, result));
                    return;
                }
                conflicts.add(
                        new RefusedRow(
                                offset,
                                "a point of "
                                        + bytes
                                        + " bytes, at most "
                                        + ROW_HEAP_BYTES_MAX
                                        + " fit"));
            }
            result.complete(new Result.Acknowledged(conflicts));
        } catch (RuntimeException | Error e) {
            result.complete(new Result.Failed("write failed: " + e));
        }
    }

    private void ended(Stamp stamp, int offset, Result ended, CompletableFuture<Result> result) {
        if (ended instanceof Result.Acknowledged acknowledged) {
            for (RefusedRow each : acknowledged.conflicts()) {
                conflicts.add(new RefusedRow(offset + each.row(), each.reason()));
            }
            next(stamp, result);
        } else {
            result.complete(ended);
        }
    }
}
