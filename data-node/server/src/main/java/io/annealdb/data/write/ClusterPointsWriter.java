package io.annealdb.data.write;

import com.codahale.metrics.Timer;
import com.google.common.collect.Iterables;
import io.annealdb.data.image.ImageCache;
import io.annealdb.data.peer.ImageSpread;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.data.write.ShardFanOut.Result;
import io.annealdb.data.write.ShardMapper.Mapped;
import io.annealdb.data.write.ShardMapper.Part;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.DuplicateRows;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.RowPieces;
import io.annealdb.points.Rows;
import io.annealdb.points.Stamp;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes points as a coordinator: settles duplicates, finds or makes the shard groups, stamps, and
 * sends each shard's part to all owners.
 */
public final class ClusterPointsWriter implements PointsWriter {
    /**
     * To so many shards one write is under way: what is sent to thousands at once would fill the
     * queues to their owners, and be refused there.
     */
    private static final int PARTS_AT_ONCE = 256;

    /** Each part of a write that does not block may take a thread. */
    private static final int NON_BLOCKING_PARTS_MAX = 8;

    /** A stretch without a group needs one round; a group cut short by its neighbour another. */
    private static final int ENSURE_ROUNDS_MAX = 3;

    private final ImageCache images;
    private final PeerHealth health;
    private final ImageSpread spread;
    private final InstantSource clock;
    private final WriteMeans means;
    private final GroupCommit small;
    private final Supplier<Optional<String>> refusal;

    /**
     * @param refusal why this node takes no rows now: it then coordinates none either, since what
     *     owners miss could not be kept here
     */
    public ClusterPointsWriter(
            ImageCache images,
            PeerHealth health,
            ImageSpread spread,
            InstantSource clock,
            WriteMeans means,
            Supplier<Optional<String>> refusal) {
        this.images = images;
        this.refusal = refusal;
        this.health = health;
        this.spread = spread;
        this.clock = clock;
        this.means = means;
        this.small = new GroupCommit(means, clock, refusal);
    }

    @Override
    public WriteOutcome write(
            String database, String retentionPolicy, Rows rows, Consistency level) {
        return submit(database, retentionPolicy, rows, level).join();
    }

    /**
     * As {@link #write}, without waiting for other nodes, unless the rows are for very many shards;
     * the future never fails.
     */
    public CompletableFuture<WriteOutcome> submit(
            String database, String retentionPolicy, Rows rows, Consistency level) {
        return counted(rows, () -> begin(database, retentionPolicy, rows, level));
    }

    /** Takes small writes to a few shards that this node knows. */
    @Override
    public Optional<CompletableFuture<WriteOutcome>> tryWrite(
            String database, String retentionPolicy, Rows rows, Consistency level) {
        Optional<DatabaseInfo> known = images.image().database(database);
        Optional<RetentionPolicyInfo> policy = known.flatMap(db -> db.policy(retentionPolicy));
        if (policy.isEmpty() || !GroupCommit.isFor(rows)) {
            return Optional.empty();
        }
        Mapped mapped = ShardMapper.map(policy.get(), DuplicateRows.settle(rows), nowNanos());
        if (!mapped.missing().isEmpty()
                || mapped.parts().size() > NON_BLOCKING_PARTS_MAX
                || !Iterables.all(mapped.parts(), small::batches)) {
            return Optional.empty();
        }
        Function<Part, CompletableFuture<Result>> submit =
                part -> small.submit(known.get().id(), part, level);
        return Optional.of(counted(rows, () -> whenAll(Each.map(mapped.parts(), submit), mapped)));
    }

    private long nowNanos() {
        return TimeUnit.MILLISECONDS.toNanos(clock.millis());
    }

    private CompletableFuture<WriteOutcome> counted(
            Rows rows, Callable<CompletableFuture<WriteOutcome>> write) {
        WriteCounters counters = means.counters();
        counters.requests().mark();
        counters.points().mark(rows.size());
        Timer.Context latency = counters.latency().time();
        CompletableFuture<WriteOutcome> outcome;
        try {
            outcome = write.call();
        } catch (MetaUnavailableException e) {
            outcome = done(new WriteOutcome.Unavailable(e.getMessage()));
        } catch (Exception | Error e) {
            outcome = done(new WriteOutcome.Unavailable("write failed: " + e));
        }
        return outcome.whenComplete((result, failure) -> {
            latency.stop();
            count(result);
        });
    }

    private void count(WriteOutcome outcome) {
        if (outcome instanceof WriteOutcome.Written written) {
            (written.dropped() == 0 ? means.counters().ok() : means.counters().partial()).mark();
        } else {
            means.counters().errors().mark();
        }
    }

    private static CompletableFuture<WriteOutcome> done(WriteOutcome outcome) {
        return CompletableFuture.completedFuture(outcome);
    }

    private CompletableFuture<WriteOutcome> begin(
            String databaseName, String policyName, Rows parsed, Consistency level)
            throws IOException {
        Optional<String> refused = refusal.get();
        if (refused.isPresent()) {
            return done(new WriteOutcome.Unavailable(refused.get()));
        }
        Optional<DatabaseInfo> database = images.database(databaseName);
        if (database.isEmpty()) {
            return done(new WriteOutcome.DatabaseNotFound(databaseName));
        }
        Optional<RetentionPolicyInfo> policy = database.get().policy(policyName);
        if (policy.isEmpty()) {
            database = images.linearizable().database(databaseName);
            policy = database.flatMap(known -> known.policy(policyName));
            if (policy.isEmpty()) {
                boolean named = policyName != null && !policyName.isEmpty();
                return done(
                        new WriteOutcome.PolicyNotFound(
                                named
                                        ? policyName
                                        : database.map(DatabaseInfo::defaultPolicy).orElse("")));
            }
        }
        return send(database.get(), policy.get(), DuplicateRows.settle(parsed), level);
    }

    private CompletableFuture<WriteOutcome> send(
            DatabaseInfo database, RetentionPolicyInfo policy, Rows rows, Consistency level)
            throws IOException {
        long now = nowNanos();
        Mapped mapped = ShardMapper.map(policy, rows, now);
        Optional<MetaUnavailableException> metaAway = Optional.empty();
        long groupsVersion = 0;
        try {
            for (int i = 0; i < ENSURE_ROUNDS_MAX && !mapped.missing().isEmpty(); i++) {
                ClusterImage image = ensure(database, policy, mapped.missing());
                groupsVersion = image.version();
                Optional<RetentionPolicyInfo> grown =
                        image.database(database.id()).flatMap(db -> db.policy(policy.name()));
                if (grown.isEmpty()) {
                    return done(new WriteOutcome.DatabaseNotFound(database.name()));
                }
                mapped = ShardMapper.map(grown.get(), rows, now);
            }
        } catch (MetaUnavailableException e) {
            if (level != Consistency.ANY) {
                throw e;
            }
            metaAway = Optional.of(e);
        }
        Stamp stamp = means.underWay().begin();
        try {
            if (!mapped.without().isEmpty()
                    && !keepUnassigned(
                            database, policy, mapped.unassigned().stamped(stamp), level)) {
                return done(
                        new WriteOutcome.Unavailable(
                                metaAway.map(Throwable::getMessage)
                                        .orElse("no shard group could be made for these times")));
            }
            CompletableFuture<WriteOutcome> written = fanOut(database.id(), mapped, stamp, level);
            // A node that does not know a new group would answer without these rows.
            return groupsVersion == 0
                    ? written
                    : written.thenCombine(spread.await(groupsVersion), (outcome, none) -> outcome);
        } finally {
            means.underWay().over(stamp); // each part that was sent is under way by itself
        }
    }

    private boolean keepUnassigned(
            DatabaseInfo database, RetentionPolicyInfo policy, Rows rows, Consistency level)
            throws IOException {
        boolean kept = level == Consistency.ANY;
        RowPieces pieces = new RowPieces(rows, ShardWrite.HEAP_BYTES_MAX);
        while (kept && pieces.hasNext()) {
            kept = means.missed().keepUnassigned(database.id(), policy.name(), pieces.next());
        }
        return kept;
    }

    private ClusterImage ensure(
            DatabaseInfo database, RetentionPolicyInfo policy, Collection<Long> times)
            throws MetaUnavailableException {
        List<NodeId> living =
                images.image().dataNodes().stream()
                        .map(DataNodeInfo::id)
                        .filter(health::live)
                        .toList();
        return images.ensureGroups(database.name(), policy.name(), times, living);
    }

    private CompletableFuture<WriteOutcome> fanOut(
            long databaseId, Mapped mapped, Stamp stamp, Consistency level) {
        List<CompletableFuture<Result>> results = new ArrayList<>();
        Semaphore turns = new Semaphore(PARTS_AT_ONCE);
        for (Part part : mapped.parts()) {
            turns.acquireUninterruptibly(); // each part ends within the write timeout
            CompletableFuture<Result> result = start(databaseId, part, stamp, level);
            result.whenComplete((done, failure) -> turns.release());
            results.add(result);
        }
        return whenAll(results, mapped);
    }

    private CompletableFuture<Result> start(
            long databaseId, Part part, Stamp stamp, Consistency level) {
        if (GroupCommit.isFor(part.rows())) {
            return small.write(databaseId, part, level, stamp);
        }
        return PieceByPiece.isFor(part.rows())
                ? new PieceByPiece(means, part.shard(), databaseId, part.rows(), level).start(stamp)
                : new ShardFanOut(means, part.shard(), databaseId, part.rows(), level).start(stamp);
    }

    private CompletableFuture<WriteOutcome> whenAll(
            List<CompletableFuture<Result>> results, Mapped mapped) {
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
                .thenApply(none -> outcome(results, mapped.beyondRetention()));
    }

    private WriteOutcome outcome(List<CompletableFuture<Result>> results, int beyondRetention) {
        List<String> conflicts = new ArrayList<>();
        for (CompletableFuture<Result> each : results) {
            Result result = each.join();
            if (result instanceof Result.Failed failed) {
                return new WriteOutcome.NotEnoughOwners(images.image().withNames(failed.message()));
            } else if (result instanceof Result.Acknowledged acknowledged) {
                acknowledged.conflicts().forEach(row -> conflicts.add(row.reason()));
            }
        }
        return new WriteOutcome.Written(conflicts, beyondRetention);
    }
}
