package io.annealdb.cli.simulator;

import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.Shape;
import io.annealdb.points.ShardId;
import io.annealdb.storage.Engine;
import io.annealdb.storage.FreshOutcome;
import io.annealdb.storage.FreshWrite;
import io.annealdb.storage.LateOutcome;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardSpec;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells {@link Copies} what a node's engine has on its disk, as soon as it has. */
final class WatchedStorage {
    private final SimulatedNode node;
    private final Copies copies;
    private final Map<Shard, Shard> watched = new IdentityHashMap<>();

    private WatchedStorage(SimulatedNode node, Copies copies) {
        this.node = node;
        this.copies = copies;
    }

    static Engine around(Engine engine, SimulatedNode node, Copies copies) {
        WatchedStorage storage = new WatchedStorage(node, copies);
        return Interposed.on(Engine.class, engine, storage::engineCall);
    }

    private Object engineCall(Interposed.Call call) throws Throwable {
        if (call.is("openOrCreate")) {
            ShardId shard = ((ShardSpec) call.arguments()[0]).id();
            if (((Engine) call.real()).shard(shard).isEmpty()) {
                copies.begun(node.id(), shard);
            }
        }
        Object answer = call.proceed();
        if (call.is("keepForNewShards")) {
            copies.kept(node.id(), (Delete) call.arguments()[1]);
        } else if (call.is("forgetKeptDeletes")) {
            copies.keptForgotten(node.id(), (Long) call.arguments()[1]);
        } else if (answer instanceof Shard shard) {
            if (call.is("openOrCreate")) {
                shard.deletes().forEach(each -> copies.stored(node.id(), shard.spec().id(), each));
            }
            return watched(shard);
        } else if (call.is("shard")) {
            return ((Optional<?>) answer).map(shard -> watched((Shard) shard));
        } else if (call.is("shards") || call.is("loadedShards")) {
            return ((List<?>) answer).stream().map(shard -> watched((Shard) shard)).toList();
        }
        return answer;
    }

    private Shard watched(Shard shard) {
        return watched.computeIfAbsent(
                shard, real -> Interposed.on(Shard.class, real, call -> shardCall(call, real)));
    }

    private Object shardCall(Interposed.Call call, Shard shard) throws Throwable {
        ShardId id = shard.spec().id();
        Object answer = call.proceed();
        if (call.is("store", Rows.class)) {
            stored(id, (Rows) call.arguments()[0], Set.of());
        } else if (call.is("storeUnsettled")) {
            stored(id, (Rows) answer, Set.of());
        } else if (call.is("store", Delete.class)) {
            copies.stored(node.id(), id, (Delete) call.arguments()[0]);
        } else if (answer instanceof LateOutcome.Stored) {
            if (call.arguments()[0] instanceof Rows rows) {
                stored(id, rows, Set.of());
            } else {
                copies.stored(node.id(), id, (Delete) call.arguments()[0]);
            }
        } else if (call.is("writeFresh")) {
            freshStored(id, (List<?>) call.arguments()[0], (List<?>) answer);
        } else if (call.is("deleteFresh") && answer instanceof FreshOutcome.Stored) {
            copies.stored(node.id(), id, (Delete) call.arguments()[0]);
        }
        return answer;
    }

    private void freshStored(ShardId shard, List<?> writes, List<?> outcomes) {
        for (int i = 0; i < writes.size(); i++) {
            if (outcomes.get(i) instanceof FreshOutcome.Stored outcome) {
                stored(shard, ((FreshWrite) writes.get(i)).rows(), rows(outcome));
            }
        }
    }

    private static Set<Integer> rows(FreshOutcome.Stored outcome) {
        return outcome.refused().stream()
                .map(FreshOutcome.RefusedRow::row)
                .collect(Collectors.toSet());
    }

    private void stored(ShardId shard, Rows rows, Set<Integer> leftOut) {
        for (int row = 0; row < rows.size(); row++) {
            Shape shape = rows.shape(row);
            for (int column = 0; column < shape.size() && !leftOut.contains(row); column++) {
                copies.stored(node.id(), shard, rows.value(row, column), rows.stamp(row));
            }
        }
    }
}
