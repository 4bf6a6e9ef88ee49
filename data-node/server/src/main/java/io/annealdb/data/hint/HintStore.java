package io.annealdb.data.hint;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.DeleteCodec;
import io.annealdb.points.codec.RowsCodec;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Makes of what an owner has missed a hint or, where there can be none, a debt. Any thread may use
 * it.
 */
public final class HintStore implements MissedWrites {
    private final boolean enabled;
    private final HintQueues queues;
    private final DebtLedger debts;
    private final HintPromise promise;
    private final ClusterView cluster;
    private final InstantSource clock;
    private final MetricRegistry metrics;

    public HintStore(
            HintSettings settings,
            HintQueues queues,
            DebtLedger debts,
            HintPromise promise,
            ClusterView cluster,
            InstantSource clock,
            MetricRegistry metrics) {
        this.enabled = settings.enabled();
        this.queues = queues;
        this.debts = debts;
        this.promise = promise;
        this.cluster = cluster;
        this.clock = clock;
        this.metrics = metrics;
    }

    @Override
    public Kept keep(NodeId owner, ShardWrite write, boolean acknowledgement) throws IOException {
        List<Hint> hint = List.of(hint(write, acknowledgement));
        if (queues.diskRatio() >= 1 && !ownersChange(hint.get(0))) {
            owed(owner, hint, Debt.Why.QUEUE_FULL);
            return Kept.DEBT;
        }
        return keep(owner, hint).get(0);
    }

    @Override
    public Kept keepAssigned(NodeId owner, ShardWrite write) throws IOException {
        return keep(owner, List.of(hint(write, true))).get(0);
    }

    private Hint hint(ShardWrite write, boolean acknowledgement) {
        Rows rows = write.rows();
        return new Hint(
                Hint.Kind.ROWS,
                clock.millis(),
                rows.leastHlc(),
                acknowledgement,
                write.shard().value(),
                write.ownerEpoch(),
                0,
                write.databaseId(),
                "",
                rows.minTime(),
                rows.maxTime(),
                rows.size(),
                write.encodedRows());
    }

    @Override
    public void owe(NodeId owner, ShardWrite write) throws IOException {
        debts.note(debt(owner, write));
    }

    @Override
    public void oweSoon(NodeId owner, ShardWrite write) {
        debts.noteSoon(debt(owner, write));
    }

    private Debt debt(NodeId owner, ShardWrite write) {
        return new Debt(
                write.shard(),
                owner,
                write.rows().minTime(),
                write.rows().maxTime(),
                Debt.Why.NOT_HINTED,
                clock.millis());
    }

    @Override
    public Kept keep(NodeId node, ShardDelete delete) throws IOException {
        if (delete.shard().isEmpty() && !enabled) {
            return Kept.DEBT;
        }
        return keepForShards(node, List.of(delete)).get(0);
    }

    @Override
    public List<Kept> keepForShards(NodeId node, List<ShardDelete> deletes) throws IOException {
        Map<Delete, byte[]> bodies = new IdentityHashMap<>();
        List<Hint> hints = new ArrayList<>();
        for (ShardDelete each : deletes) {
            hints.add(hint(each, bodies.computeIfAbsent(each.delete(), DeleteCodec::encode)));
        }
        return keep(node, hints);
    }

    private Hint hint(ShardDelete delete, byte[] body) {
        return new Hint(
                delete.shard().isPresent() ? Hint.Kind.DELETE : Hint.Kind.KEPT_DELETE,
                clock.millis(),
                delete.delete().stamp().hlc(),
                false,
                delete.shard().map(ShardId::value).orElse(0L),
                delete.ownerEpoch(),
                delete.shardsBelow(),
                delete.databaseId(),
                "",
                delete.delete().minTime(),
                delete.delete().maxTime(),
                0,
                body);
    }

    private List<Kept> keep(NodeId node, List<Hint> hints) throws IOException {
        return keep(node, hints, hint -> enabled || ownersChange(hint));
    }

    /**
     * They have been in a queue: whether there are to be new hints does not matter to them.
     *
     * @param hints with the epoch of the current owners
     */
    List<Kept> keepMoved(NodeId node, List<Hint> hints) throws IOException {
        long now = clock.millis();
        return keep(node, Each.map(hints, hint -> hint.renewed(now)), hint -> true);
    }

    /**
     * With one fsync of the queue, and one of the ledger for each reason.
     *
     * @param wanted those that may be queued; the others become debts
     * @throws IOException also if one without a shard, which can be no debt, is not queued
     */
    private List<Kept> keep(NodeId node, List<Hint> hints, Predicate<Hint> wanted)
            throws IOException {
        List<Hint> held = new ArrayList<>();
        List<Hint> unhinted = new ArrayList<>();
        try {
            for (Hint hint : hints) {
                (wanted.test(hint) && promise.hold(hint.hlc()) ? held : unhinted).add(hint);
            }
            requireShards(unhinted, "a delete for shards to come that is over already");
            owed(node, unhinted, Debt.Why.NOT_HINTED);
            List<Hint> queued = held.subList(0, queue(node, held));
            List<Kept> kept = new ArrayList<>(hints.size());
            int next = 0;
            for (Hint hint : hints) {
                boolean isQueued = next < queued.size() && queued.get(next) == hint;
                kept.add(isQueued ? Kept.HINT : Kept.DEBT);
                next += isQueued ? 1 : 0;
            }
            return kept;
        } finally {
            held.forEach(hint -> promise.release(hint.hlc()));
        }
    }

    private static void requireShards(List<Hint> hints, String otherwise) throws IOException {
        for (Hint hint : hints) {
            if (hint.shard() == 0) {
                throw new IOException(otherwise);
            }
        }
    }

    /** Whether a repair can bring all that it would, from another owner. */
    boolean canBecomeDebt(Hint hint) {
        return hint.shard() != 0 && !hint.acknowledged() && !ownersChange(hint);
    }

    /**
     * Whether other owners hold this, and the owners of its shard are changing, or may have been
     * when it was sent. The one that holds it may be none in the next moment: a debt would leave
     * out what was acknowledged (rules.md O1).
     */
    private boolean ownersChange(Hint hint) {
        Optional<ShardInfo> shard =
                cluster.image().shard(new ShardId(hint.shard())).map(ShardPlace::shard);
        if (hint.acknowledged() || shard.isEmpty()) {
            return false;
        }
        return hint.ownerEpoch() < shard.get().ownerEpoch() || shard.get().changesOwners();
    }

    /**
     * @return how many of them, from the first on, are in the queue; the others are debts
     */
    private int queue(NodeId node, List<Hint> hints) throws IOException {
        if (hints.isEmpty()) {
            return 0;
        }
        int count;
        try {
            count = queues.append(node, hints);
        } catch (IOException e) {
            requireShards(hints, e.getMessage());
            owed(node, hints, Debt.Why.NOT_HINTED);
            return 0;
        }
        List<Hint> rest = hints.subList(count, hints.size());
        requireShards(rest, "the hint queue is full");
        owed(node, rest, Debt.Why.QUEUE_FULL);
        return count;
    }

    @Override
    public boolean keepUnassigned(long databaseId, String policy, Rows rows) throws IOException {
        if (!enabled || queues.diskRatio() >= 1) {
            return false;
        }
        try {
            queues.appendUnassigned(
                    new Hint(
                            Hint.Kind.UNASSIGNED,
                            clock.millis(),
                            rows.leastHlc(),
                            true,
                            0,
                            0,
                            0,
                            databaseId,
                            policy,
                            rows.minTime(),
                            rows.maxTime(),
                            rows.size(),
                            RowsCodec.encode(rows)));
            return true;
        } catch (HintQueueFullException e) {
            return false;
        }
    }

    /** Notes durably, with one fsync, that hints were given up, or never written. */
    void owed(NodeId node, List<Hint> hints, Debt.Why why) throws IOException {
        if (hints.isEmpty()) {
            return;
        }
        HintCounters.owed(metrics, node.toString()).mark(hints.size());
        long now = clock.millis();
        Map<Long, Debt> byShard = new LinkedHashMap<>();
        for (Hint hint : hints) {
            if (hint.shard() != 0) {
                ShardId shard = new ShardId(hint.shard());
                Debt debt = new Debt(shard, node, hint.minTime(), hint.maxTime(), why, now);
                byShard.merge(hint.shard(), debt, Debt::and);
            }
        }
        if (!byShard.isEmpty()) {
            debts.note(List.copyOf(byShard.values()));
        }
    }
}
