package io.annealdb.image;

import io.annealdb.points.ShardId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What was dropped and can be brought back, in that order, and the shards in it. */
final class DroppedShards {
    static final DroppedShards NONE = new DroppedShards(List.of());

    private final List<DroppedInfo> all;

    /** Made when asked for: one command may set aside thousands, one after the other. */
    private volatile Map<ShardId, ShardPlace> places;

    private DroppedShards(List<DroppedInfo> all) {
        this.all = List.copyOf(all);
    }

    private Map<ShardId, ShardPlace> places() {
        Map<ShardId, ShardPlace> byId = places;
        if (byId == null) {
            byId = new HashMap<>();
            for (DroppedInfo dropped : all) {
                for (ShardPlace place : dropped.shards()) {
                    byId.put(place.shard().id(), place);
                }
            }
            places = byId;
        }
        return byId;
    }

    static DroppedShards of(List<DroppedInfo> all) {
        return all.isEmpty() ? NONE : new DroppedShards(all);
    }

    List<DroppedInfo> all() {
        return all;
    }

    boolean contains(ShardId shard) {
        return places().containsKey(shard);
    }

    Optional<ShardPlace> place(ShardId shard) {
        return Optional.ofNullable(places().get(shard));
    }

    /** A policy that was dropped, alone or with its database; the last one of that name. */
    Optional<RetentionPolicyInfo> policy(long databaseId, String name) {
        return all.stream()
                .filter(dropped -> dropped.kind() != DroppedInfo.Kind.GROUPS)
                .filter(dropped -> dropped.remains().id() == databaseId)
                .flatMap(dropped -> dropped.remains().policies().stream())
                .filter(policy -> policy.name().equals(name))
                .reduce((earlier, later) -> later);
    }

    /** One more, or another state of the same. */
    DroppedShards with(DroppedInfo changed) {
        List<DroppedInfo> next = new ArrayList<>(all);
        next.removeIf(each -> each.id() == changed.id());
        next.add(changed);
        next.sort((one, other) -> Long.compare(one.id(), other.id()));
        return of(next);
    }

    DroppedShards without(long id) {
        return of(all.stream().filter(each -> each.id() != id).toList());
    }
}
