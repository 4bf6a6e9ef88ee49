package io.annealdb.data.peer.grpc;

import com.google.common.collect.AbstractIterator;
import io.annealdb.proto.ShardEnd;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;

/**
 * The runs of several shards in one stream: each shard's, then an empty run, then a {@link
 * ShardEnd}. A shard that fails, at once or half-way, says so there, and the next one follows. The
 * end also names the shards that were merged into its runs.
 */
final class RunsOfShards extends AbstractIterator<byte[]> implements AutoCloseable {
    private static final byte[] MARK = {};

    private final ShardQueue shards;

    /** The shard that is read, and those merged with it. */
    private final List<Long> taken = new ArrayList<>();

    private EncodedRuns runs; // null while no shard is being read
    private ShardEnd end; // null unless it comes next

    RunsOfShards(ShardQueue shards) {
        this.shards = shards;
    }

    @Override
    protected byte[] computeNext() {
        if (end != null) {
            byte[] last = end.toByteArray();
            end = null;
            return last;
        }
        if (runs == null && shards.isEmpty()) {
            return endOfData();
        }
        ShardEnd.Builder ending;
        try {
            if (runs == null) {
                taken.clear();
                runs = shards.next(shard -> taken.add(shard.value()));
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
        closeRuns();
        end =
                ending.setShardId(taken.get(0))
                        .addAllMergedShardIds(taken.subList(1, taken.size()))
                        .build();
        return MARK;
    }

    /** Whether the run computed last has ended a shard. */
    boolean isBetweenShards() {
        return runs == null && end == null;
    }

    @Override
    public void close() {
        closeRuns();
        shards.close();
    }

    private void closeRuns() {
        if (runs != null) {
            runs.close();
            runs = null;
        }
    }
}
