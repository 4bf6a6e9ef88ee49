package io.annealdb.cli.truncate;

import io.annealdb.cli.connect.ChangedShards;
import io.annealdb.cli.connect.DataNodes;
import io.annealdb.cli.connect.HintRetries;
import io.annealdb.cli.connect.OwnersInTurn;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.image.ShardInfo;
import io.annealdb.proto.ExportLinesRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The shard groups that are written to now, and where each can end: a moment from now, so that
 * every node knows of it before a point of that time comes; and after the newest point that is
 * there, so that nobody writes a point to the new group that the old one has.
 */
public final class HotGroups {
    /** Longer than a change of the image takes to reach every node, and clocks differ. */
    private static final Duration AHEAD = Duration.ofMinutes(1);

    /** Ten seconds: the wait for hints is taken from {@link #AHEAD}. */
    private static final int HINT_PAUSES_MAX = 40;

    private static final String INTERNAL = "_internal";

    /**
     * A group that is written to.
     *
     * @param cut ns from where on points go to a new one; empty if it ends by itself before that
     */
    public record HotGroup(
            DatabaseInfo database,
            RetentionPolicyInfo policy,
            ShardGroupInfo group,
            Optional<Long> cut) {}

    private final DataNodes data;
    private final ChangedShards changes;
    private final long now;
    private final HintRetries retries = new HintRetries(HINT_PAUSES_MAX);

    public HotGroups(DataNodes data, ChangedShards changes, Instant now) {
        this.data = data;
        this.changes = changes;
        this.now = now.toEpochMilli() * 1_000_000;
    }

    /**
     * @param wanted a database; empty for all but {@code _internal}
     */
    public List<HotGroup> of(Optional<String> wanted) throws IOException {
        List<HotGroup> found = new ArrayList<>();
        for (DatabaseInfo database : changes.image().databases()) {
            if (wanted.map(database.name()::equals).orElse(!database.name().equals(INTERNAL))) {
                for (RetentionPolicyInfo policy : database.policies()) {
                    Optional<ShardGroupInfo> group = policy.groupAt(now);
                    if (group.isPresent()) {
                        found.add(new HotGroup(database, policy, group.get(), cut(group.get())));
                    }
                }
            }
        }
        found.removeIf(this::wasDropped);
        return found;
    }

    private boolean wasDropped(HotGroup hot) {
        return changes.image()
                .policy(hot.database().name(), hot.policy().name())
                .flatMap(policy -> policy.groupAt(now))
                .filter(group -> group.id() == hot.group().id())
                .isEmpty();
    }

    private Optional<Long> cut(ShardGroupInfo group) throws IOException {
        long cut = now + AHEAD.toNanos();
        for (ShardInfo shard : group.shards()) {
            if (cut < group.writtenTo()) {
                cut = Math.max(cut, newest(shard, cut, group.writtenTo() - 1) + AHEAD.toNanos());
            }
        }
        return cut < group.writtenTo() ? Optional.of(cut) : Optional.empty();
    }

    /** The time of the newest point between two times; the first of them less one if none is. */
    private long newest(ShardInfo shard, long minTime, long maxTime) throws IOException {
        ExportLinesRequest request =
                ExportLinesRequest.newBuilder()
                        .setShardId(shard.id().value())
                        .setMinTime(minTime)
                        .setMaxTime(maxTime)
                        .build();
        long[] newest = {minTime - AHEAD.toNanos()};
        Optional<String> refusal =
                OwnersInTurn.read(
                        changes.image(),
                        shard.owners(),
                        retries,
                        node -> {
                            Iterator<byte[]> runs = data.exportLines(node, request);
                            while (runs.hasNext()) {
                                newest[0] = Math.max(newest[0], newestOf(runs.next(), maxTime));
                            }
                        });
        if (refusal.isEmpty()) {
            return newest[0];
        }
        changes.update();
        Optional<ShardInfo> moved = changes.moved(shard);
        if (moved.isPresent()) {
            return newest(moved.get(), minTime, maxTime);
        }
        if (changes.image().shard(shard.id()).isEmpty()) {
            return minTime - AHEAD.toNanos(); // dropped
        }
        throw CommandFailure.failed(
                "shard %s cannot be read: %s. Nothing is changed; start one of its owners."
                        .formatted(shard.id(), refusal.get()));
    }

    /** Of lines of line protocol: each ends with its time. */
    static long newestOf(byte[] lines, long maxTime) {
        long newest = Long.MIN_VALUE;
        long time = 0;
        long digit = 1;
        for (int at = lines.length - 1; at >= 0; at--) {
            byte character = lines[at];
            if (character == '\n') {
                time = 0;
                digit = 1;
            } else if (digit > 0 && character >= '0' && character <= '9') {
                time += digit * (character - '0');
                digit *= 10;
            } else if (digit > 0) {
                // Text in a string that looks like a time is later than the shard, or does no harm.
                newest = character == ' ' && time <= maxTime ? Math.max(newest, time) : newest;
                digit = 0;
            }
        }
        return newest;
    }
}
