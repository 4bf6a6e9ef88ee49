package io.annealdb.image;

import io.annealdb.image.account.Privilege;
import io.annealdb.points.ShardId;
import io.annealdb.repair.job.ShardCertificate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Something that was dropped, and can be brought back until its time is over: data nodes keep its
 * files aside as long as the image names it here.
 *
 * @param id the version of the image that it came with
 * @param why for people: a statement, or its age
 * @param at when it was dropped by the clocks of a majority, millis since 1970; 0: not known yet
 * @param until it is kept until then; 0 while {@code at} is
 * @param remains its database as it was, with just those policies and groups that went
 * @param only the one shard of the one group in {@code remains} that went, if the others stayed
 * @param queries continuous queries that went with the database
 * @param subscriptions that went with it
 * @param grants by user, on the database that went
 * @param certificates of its shards
 */
public record DroppedInfo(
        long id,
        Kind kind,
        String why,
        long at,
        long until,
        DatabaseInfo remains,
        Optional<ShardId> only,
        List<ContinuousQueryInfo> queries,
        List<SubscriptionInfo> subscriptions,
        SortedMap<String, Privilege> grants,
        List<ShardCertificate> certificates) {
    /** How much went. */
    public enum Kind {
        DATABASE,
        POLICY,
        GROUPS
    }

    public DroppedInfo {
        if (id < 1 || until < at) {
            throw new IllegalArgumentException("dropped " + id + ": at=" + at + ", until=" + until);
        }
        queries = List.copyOf(queries);
        subscriptions = List.copyOf(subscriptions);
        grants = Collections.unmodifiableSortedMap(new TreeMap<>(grants));
        certificates = List.copyOf(certificates);
    }

    /** As commands name it. */
    public String name() {
        return "d-" + id;
    }

    /** The one policy that went, or whose groups did. */
    public RetentionPolicyInfo policy() {
        return remains.policies().get(0);
    }

    /** Every shard that went. */
    public List<ShardPlace> shards() {
        return remains.policies().stream()
                .flatMap(policy ->
                        policy.groups().stream()
                                .flatMap(group ->
                                        group.shards().stream()
                                                .filter(this::went)
                                                .map(shard ->
                                                        new ShardPlace(
                                                                remains, policy, group, shard))))
                .toList();
    }

    private boolean went(ShardInfo shard) {
        return only.isEmpty() || only.get().equals(shard.id());
    }

    public DroppedInfo with(List<ShardCertificate> found) {
        return new DroppedInfo(
                id, kind, why, at, until, remains, only, queries, subscriptions, grants, found);
    }

    /** Else a later user of that name would have the grant once the database is back. */
    public DroppedInfo withoutGrantOf(String user) {
        SortedMap<String, Privilege> others = new TreeMap<>(grants);
        others.remove(user);
        return new DroppedInfo(
                id,
                kind,
                why,
                at,
                until,
                remains,
                only,
                queries,
                subscriptions,
                others,
                certificates);
    }

    /** Its time counts from now on. */
    public DroppedInfo datedAt(long millis, long grace) {
        return new DroppedInfo(
                id,
                kind,
                why,
                millis,
                Math.addExact(millis, grace),
                remains,
                only,
                queries,
                subscriptions,
                grants,
                certificates);
    }
}
