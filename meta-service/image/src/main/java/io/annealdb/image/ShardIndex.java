package io.annealdb.image;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.keyed.KeyedList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Where each shard of an image is, and how many copies each node has. It follows from the
 * databases, and is handed on from image to image with what a record changes: so neither is counted
 * anew.
 */
final class ShardIndex {
    static final ShardIndex EMPTY =
            new ShardIndex(KeyedList.of(Address::shard, List.of()), new int[0]);

    /**
     * @param start of the group's range
     */
    record Address(long shard, long database, String policy, long start) {}

    private final KeyedList<Address> addresses;
    private final int[] copies; // by the number of the node

    private ShardIndex(KeyedList<Address> addresses, int[] copies) {
        this.addresses = addresses;
        this.copies = copies;
    }

    static ShardIndex of(List<DatabaseInfo> databases) {
        List<Address> found = new ArrayList<>();
        int[] copies = new int[0];
        for (DatabaseInfo database : databases) {
            for (RetentionPolicyInfo policy : database.policies()) {
                for (ShardGroupInfo group : policy.groups()) {
                    for (ShardInfo shard : group.shards()) {
                        found.add(address(database.id(), policy.name(), group, shard));
                        copies = counted(copies, shard, 1);
                    }
                }
            }
        }
        found.sort(Comparator.comparingLong(Address::shard));
        return new ShardIndex(KeyedList.of(Address::shard, found), copies);
    }

    private static Address address(
            long database, String policy, ShardGroupInfo group, ShardInfo shard) {
        return new Address(shard.id().value(), database, policy, group.range().start());
    }

    /** Adds to the counts in place, or to longer ones. */
    private static int[] counted(int[] copies, ShardInfo shard, int each) {
        int[] counts = copies;
        for (Owner owner : shard.owners()) {
            int node = owner.node().value();
            if (node >= counts.length) {
                counts = Arrays.copyOf(counts, node + 1);
            }
            counts[node] += each;
        }
        return counts;
    }

    ShardIndex with(long database, String policy, ShardGroupInfo group) {
        KeyedList<Address> next = addresses;
        int[] counts = copies.clone();
        for (ShardInfo shard : group.shards()) {
            next = next.with(address(database, policy, group, shard));
            counts = counted(counts, shard, 1);
        }
        return new ShardIndex(next, counts);
    }

    ShardIndex without(ShardGroupInfo group) {
        KeyedList<Address> next = addresses;
        int[] counts = copies.clone();
        for (ShardInfo shard : group.shards()) {
            next = next.without(shard.id().value());
            counts = counted(counts, shard, -1);
        }
        return new ShardIndex(next, counts);
    }

    /** The index after the databases have become others. */
    ShardIndex follow(List<DatabaseInfo> before, List<DatabaseInfo> after) {
        ShardIndex[] next = {this};
        // All that go come first: a group may go from one policy and come to an earlier one.
        List<UnaryOperator<ShardIndex>> additions = new ArrayList<>();
        GroupChanges.between(
                before,
                after,
                (database, policy, gone, come) -> {
                    gone.ifPresent(group -> next[0] = next[0].without(group));
                    come.ifPresent(group ->
                            additions.add(
                                    index -> index.with(database.id(), policy.name(), group)));
                });
        additions.forEach(addition -> next[0] = addition.apply(next[0]));
        return next[0];
    }

    Optional<Address> find(ShardId shard) {
        return addresses.find(shard.value());
    }

    int size() {
        return addresses.size();
    }

    /** The copies that a node has, or is to have. */
    int copiesOn(NodeId node) {
        return node.value() < copies.length ? copies[node.value()] : 0;
    }
}
