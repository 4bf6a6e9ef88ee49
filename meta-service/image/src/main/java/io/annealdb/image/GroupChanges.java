package io.annealdb.image;

import java.util.List;
import java.util.Optional;

/** Finds the shard groups that differ between two images; what both share costs nothing. */
public final class GroupChanges {
    private GroupChanges() {}

    /** A group has come, gone or changed. */
    public interface Found {
        /**
         * @param database the later one; the earlier one where it is gone. So with the policy
         * @param before empty if the group is new
         * @param after empty if it is gone
         */
        void change(
                DatabaseInfo database,
                RetentionPolicyInfo policy,
                Optional<ShardGroupInfo> before,
                Optional<ShardGroupInfo> after);
    }

    /** Names what differs; a group that stands where another one was is named with that. */
    public static void between(ClusterImage older, ClusterImage newer, Found found) {
        between(older.databases(), newer.databases(), found);
    }

    static void between(List<DatabaseInfo> older, List<DatabaseInfo> newer, Found found) {
        if (older == newer) {
            return;
        }
        // After one that has gone, all others stand at another place.
        int tail = 0;
        while (tail < Math.min(older.size(), newer.size())
                && older.get(older.size() - 1 - tail) == newer.get(newer.size() - 1 - tail)) {
            tail++;
        }
        compare(
                older.subList(0, older.size() - tail),
                newer.subList(0, newer.size() - tail),
                found);
    }

    private static void compare(List<DatabaseInfo> older, List<DatabaseInfo> newer, Found found) {
        for (int i = 0; i < older.size(); i++) {
            DatabaseInfo gone = older.get(i);
            DatabaseInfo now = byId(newer, gone.id(), i);
            if (now == gone) {
                continue;
            }
            for (RetentionPolicyInfo policy : gone.policies()) {
                if (now == null || byName(now, policy.name()) == null) {
                    between(gone, policy, policy.shardGroups(), ShardGroups.NONE, found);
                }
            }
        }
        for (int i = 0; i < newer.size(); i++) {
            DatabaseInfo database = newer.get(i);
            DatabaseInfo before = byId(older, database.id(), i);
            if (before == database) {
                continue;
            }
            for (RetentionPolicyInfo policy : database.policies()) {
                RetentionPolicyInfo was = before == null ? null : byName(before, policy.name());
                between(
                        database,
                        policy,
                        was == null ? ShardGroups.NONE : was.shardGroups(),
                        policy.shardGroups(),
                        found);
            }
        }
    }

    private static void between(
            DatabaseInfo database,
            RetentionPolicyInfo policy,
            ShardGroups older,
            ShardGroups newer,
            Found found) {
        newer.byStart()
                .since(
                        older.byStart(),
                        (before, after) ->
                                found.change(
                                        database,
                                        policy,
                                        Optional.ofNullable(before),
                                        Optional.ofNullable(after)));
    }

    /** Null if there is none; most stay where they are. */
    private static DatabaseInfo byId(List<DatabaseInfo> databases, long id, int likely) {
        if (likely < databases.size() && databases.get(likely).id() == id) {
            return databases.get(likely);
        }
        for (DatabaseInfo database : databases) {
            if (database.id() == id) {
                return database;
            }
        }
        return null;
    }

    /** Null if there is none. */
    private static RetentionPolicyInfo byName(DatabaseInfo database, String name) {
        for (RetentionPolicyInfo policy : database.policies()) {
            if (policy.name().equals(name)) {
                return policy;
            }
        }
        return null;
    }
}
