package io.annealdb.data.peer.grpc;

import com.google.common.collect.AbstractIterator;
import io.annealdb.points.ShardId;
import io.annealdb.proto.ShardEnd;
import io.grpc.Status;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * The runs of several shards in one stream: each shard's, then an empty run, then a {@link
 * ShardEnd}. A shard that fails, at once or half-way, says so there, and the next one follows.
 */
final class RunsOfShards extends AbstractIterator<byte[]> implements AutoCloseable {
    private static final byte[] MARK = {};

    private final Iterator<Long> shards;
    private final Function<ShardId, EncodedRuns> read;
    private long shard;
    private EncodedRuns runs; // null while no shard is being read
    private ShardEnd end; // null unless it comes next

    /**
     * @param read gives no empty run
     */
    RunsOfShards(List<Long> shards, Function<ShardId, EncodedRuns> read) {
        this.shards = shards.iterator();
        this.read = read;
    }

    @Override
    protected byte[] computeNext() {
        if (end != null) {
            byte[] last = end.toByteArray();
            end = null;
            return last;
        }
        if (runs == null && !shards.hasNext()) {
            return endOfData();
        }
        ShardEnd.Builder ending;
        try {
            if (runs == null) {
                shard = shards.next();
                runs = read.apply(new ShardId(shard));
            }
            if (runs.hasNext()) {
                return runs.next();
            }
            ending = ShardEnd.newBuilder();
        } catch (RuntimeException e) {
            Status why = Failures.status(e);
            ending =
                    ShardEnd.newBuilder()
                            .setFailure(why.getCode().value())
                            .setWhy(String.valueOf(why.getDescription()));
        }
        close();
        end = ending.setShardId(shard).build();
        return MARK;
    }

    /** Whether the run computed last has ended a shard. */
    boolean isBetweenShards() {
        return runs == null && end == null;
    }

    @Override
    public void close() {
        if (runs != null) {
            runs.close();
            runs = null;
        }
    }
}
