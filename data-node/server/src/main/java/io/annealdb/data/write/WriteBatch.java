package io.annealdb.data.write;

import io.annealdb.data.write.ShardFanOut.Result;
import io.annealdb.data.write.ShardMapper.Part;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.DuplicateRows;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.storage.FreshOutcome.RefusedRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Small writes to one shard that go to its owners as one, under one stamp. Each gets a result of
 * its own, with its own refused rows. For one thread at a time.
 */
final class WriteBatch {
    /** The rows of a batch mostly fit into one short call. */
    static final long HEAP_BYTES_MAX = 64 << 10;

    private record Write(Rows rows, CompletableFuture<Result> result) {}

    /** Rows that are equal in this become one, and are refused together. */
    private record RowKey(SeriesKey series, long time, Shape shape) {
        static RowKey of(Rows rows, int row) {
            return new RowKey(rows.series(row), rows.time(row), rows.shape(row));
        }
    }

    private final ShardInfo shard;
    private final List<Write> writes = new ArrayList<>();
    private final PointShapes points = new PointShapes();
    private long heapBytes;

    WriteBatch(ShardInfo shard) {
        this.shard = shard;
    }

    /** How many writes it has. */
    int size() {
        return writes.size();
    }

    ShardInfo shard() {
        return shard;
    }

    /**
     * Whether a write can be added. Rows of one point with different fields cannot: they would
     * become one row, which a wrong type in either would spoil.
     */
    boolean accepts(Part part) {
        return heapBytes + part.rows().heapBytes() <= HEAP_BYTES_MAX
                && (shard == part.shard() || shard.equals(part.shard()))
                && points.agreeWith(part.rows());
    }

    /**
     * @param rows without duplicates
     */
    CompletableFuture<Result> add(Rows rows) {
        Write write = new Write(rows, new CompletableFuture<>());
        writes.add(write);
        points.addAll(rows);
        heapBytes += rows.heapBytes();
        return write.result;
    }

    /** Of two writes of one point, the one that was added later wins. */
    Rows rows() {
        if (writes.size() == 1) {
            return writes.get(0).rows;
        }
        Rows.Builder all = Rows.builder();
        for (Write write : writes) {
            all.add(write.rows);
        }
        return DuplicateRows.settle(all.build());
    }

    /**
     * @param result of {@link #rows}
     */
    void complete(Result result) {
        if (result instanceof Result.Acknowledged stored && !stored.conflicts().isEmpty()) {
            Rows sent = rows();
            Map<RowKey, String> reasons = new HashMap<>();
            stored.conflicts()
                    .forEach(each -> reasons.put(RowKey.of(sent, each.row()), each.reason()));
            writes.forEach(write -> write.result.complete(resultOf(write.rows, reasons)));
        } else {
            writes.forEach(write -> write.result.complete(result));
        }
    }

    private static Result resultOf(Rows rows, Map<RowKey, String> reasons) {
        List<RefusedRow> refused = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            String reason = reasons.get(RowKey.of(rows, row));
            if (reason != null) {
                refused.add(new RefusedRow(row, reason));
            }
        }
        return new Result.Acknowledged(refused);
    }
}
