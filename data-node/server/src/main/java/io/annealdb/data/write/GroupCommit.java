package io.annealdb.data.write;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import io.annealdb.data.write.ShardFanOut.Result;
import io.annealdb.data.write.ShardMapper.Part;
import io.annealdb.points.Each;
import io.annealdb.points.Rows;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.points.time.Scheduler;
import io.annealdb.wire.ClientRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * While some small writes to a shard are in flight, those that follow at the same level gather in a
 * {@link WriteBatch}. That is sent when one in flight is answered, when the next write does not fit
 * in, or after {@link #DELAY_MAX}. It is stamped then: after each of its writes has begun, and
 * before any is acknowledged, which is all that rules.md S3 needs.
 *
 * <p>Any thread may use it. Its futures never fail; callers count the heap of their rows until
 * then.
 */
final class GroupCommit {
    /** What a slow owner or disk adds at most to the writes after those that wait for it. */
    static final Duration DELAY_MAX = Duration.ofMillis(10);

    /**
     * So many callers that may block send their own rows: a batch costs a timer, and waking a
     * thread.
     */
    static final int DIRECT_MAX = 4;

    /** Of batches that have a thread, or are about to: each may wait for this node's disk. */
    static final int SENDERS_MAX = 64;

    /** For hints, after the write timeout. */
    static final Duration GRACE = Duration.ofSeconds(5);

    /** The small writes of one shard and level; it exists while any is not answered. */
    private static final class Lane {
        private final ShardId shard;
        private final long databaseId;
        private final Consistency level;
        private int writes;
        private Gathering gathering; // null while no write waits

        Lane(ShardId shard, long databaseId, Consistency level) {
            this.shard = shard;
            this.databaseId = databaseId;
            this.level = level;
        }
    }

    /**
     * @param send logs under the request id of the first write
     */
    private record Gathering(WriteBatch batch, Runnable send, Scheduler.Task timer) {}

    private final WriteMeans means;
    private final Supplier<Optional<String>> refusal;
    private final ContendedShards contended;
    private final AtomicInteger senders = new AtomicInteger();

    /** Guarded by this, as each lane is. */
    private final Table<Consistency, ShardId, Lane> lanes = HashBasedTable.create();

    /**
     * @param refusal why this node coordinates no write; may block
     */
    GroupCommit(WriteMeans means, InstantSource clock, Supplier<Optional<String>> refusal) {
        this.means = means;
        this.refusal = refusal;
        this.contended = new ContendedShards(clock);
    }

    static boolean isFor(Rows rows) {
        return rows.heapBytes() <= WriteBatch.HEAP_BYTES_MAX / 2
                && fieldNameLength(rows) <= WriteBatch.HEAP_BYTES_MAX / 2;
    }

    /** {@link Rows#heapBytes} leaves names out, since most writes share them. */
    private static long fieldNameLength(Rows rows) {
        long length = 0;
        for (int shape = 0; shape < rows.shapeCount(); shape++) {
            length += Each.sum(rows.shapeAt(shape).columns(), column -> column.name().length());
        }
        return length;
    }

    /** Whether a small write may go into a batch at the moment. */
    boolean batches(Part part) {
        return senders.get() < SENDERS_MAX && !contended.contains(part.shard().id());
    }

    /**
     * For a caller that may wait for this node's disk.
     *
     * @param stamp under way; for rows that go into no batch
     */
    CompletableFuture<Result> write(long databaseId, Part part, Consistency level, Stamp stamp) {
        Lane lane;
        boolean direct = !batches(part);
        synchronized (this) {
            lane = enter(databaseId, part, level);
            direct |= lane.writes <= DIRECT_MAX && lane.gathering == null;
        }
        if (!direct) {
            return join(lane, part);
        }
        return start(lane, part, stamp, () -> false)
                .whenComplete(
                        (result, none) -> leave(lane, 1).ifPresent(means.scheduler()::execute));
    }

    /** For a caller that must not block, and a write that this {@link #batches}. */
    CompletableFuture<Result> submit(long databaseId, Part part, Consistency level) {
        return join(enter(databaseId, part, level), part);
    }

    private synchronized Lane enter(long databaseId, Part part, Consistency level) {
        Lane lane = lanes.get(level, part.shard().id());
        if (lane == null) {
            lane = new Lane(part.shard().id(), databaseId, level);
            lanes.put(level, lane.shard, lane);
        }
        lane.writes++;
        return lane;
    }

    private CompletableFuture<Result> join(Lane lane, Part part) {
        Optional<Runnable> due = Optional.empty();
        try {
            synchronized (this) {
                if (lane.gathering != null && !lane.gathering.batch.accepts(part)) {
                    due = take(lane);
                }
                if (lane.gathering == null) {
                    lane.gathering = gather(lane, new WriteBatch(part.shard()));
                }
                WriteBatch batch = lane.gathering.batch;
                CompletableFuture<Result> result = batch.add(part.rows());
                if (batch.size() == lane.writes) { // none is in flight
                    due = take(lane);
                }
                return result;
            }
        } finally {
            due.ifPresent(means.scheduler()::execute);
        }
    }

    private Gathering gather(Lane lane, WriteBatch batch) {
        Scheduler.Task timer =
                lane.writes == 1
                        ? () -> {}
                        : means.scheduler()
                                .after(DELAY_MAX, () -> take(lane).ifPresent(Runnable::run));
        senders.incrementAndGet();
        return new Gathering(batch, ClientRequest.carried(() -> send(lane, batch)), timer);
    }

    /**
     * @return sends what has gathered
     */
    private synchronized Optional<Runnable> take(Lane lane) {
        Gathering taken = lane.gathering;
        if (taken == null) {
            return Optional.empty();
        }
        lane.gathering = null;
        taken.timer.cancel();
        return Optional.of(taken.send);
    }

    /**
     * A disk that hangs can hold this thread before the write, in it, or at a hint after it: the
     * writes are answered all the same, a little after the timeout. Their rows may still appear.
     */
    private void send(Lane lane, WriteBatch batch) {
        CompletableFuture<Result> result = new CompletableFuture<>();
        Scheduler.Task deadline =
                means.scheduler()
                        .after(means.timeout().plus(GRACE), () -> result.complete(late(lane)));
        result.thenAccept(
                        ended -> {
                            deadline.cancel();
                            leave(lane, batch.size()).ifPresent(means.scheduler()::execute);
                            batch.complete(ended);
                        })
                .exceptionally(fault -> {
                    batch.complete(failed(fault));
                    return null;
                });
        try {
            refusal.get().ifPresent(why -> result.complete(new Result.Failed(why)));
            if (!result.isDone()) {
                stampAndStart(lane, batch, result);
            }
        } catch (RuntimeException | Error e) {
            result.complete(failed(e));
        } finally {
            senders.decrementAndGet();
        }
    }

    private static Result late(Lane lane) {
        return new Result.Failed(
                "write to shard "
                        + lane.shard
                        + " has not ended in time, since this node's disk is slow or it replays its log; try again");
    }

    private static Result failed(Throwable fault) {
        return new Result.Failed("write failed: " + fault);
    }

    /** A stamp that is drawn after the answer could beat what the clients have written since. */
    private void stampAndStart(Lane lane, WriteBatch batch, CompletableFuture<Result> result) {
        Part all = new Part(batch.shard(), batch.rows());
        Stamp stamp = means.underWay().begin();
        try {
            if (!result.isDone()) {
                start(lane, all, stamp, result::isDone).thenAccept(result::complete);
            }
        } finally {
            means.underWay().over(stamp);
        }
    }

    private CompletableFuture<Result> start(
            Lane lane, Part part, Stamp stamp, BooleanSupplier answered) {
        ShardFanOut.Caller caller =
                new ShardFanOut.Caller() {
                    @Override
                    public boolean hasGivenUp() {
                        return answered.getAsBoolean();
                    }

                    @Override
                    public void onContended() {
                        contended.add(lane.shard);
                    }
                };
        return new ShardFanOut(means, part.shard(), lane.databaseId, part.rows(), lane.level)
                .start(stamp, caller);
    }

    private synchronized Optional<Runnable> leave(Lane lane, int writes) {
        lane.writes -= writes;
        if (lane.writes == 0) {
            lanes.remove(lane.level, lane.shard);
        }
        return take(lane);
    }
}
