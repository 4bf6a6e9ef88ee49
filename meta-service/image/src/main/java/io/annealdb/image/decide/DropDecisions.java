package io.annealdb.image.decide;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.ContinuousQueryInfo;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.DroppedInfo;
import io.annealdb.image.MetaRecord;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.image.SubscriptionInfo;
import io.annealdb.image.account.Privilege;
import io.annealdb.points.ShardId;
import io.annealdb.proto.DropExpired;
import io.annealdb.repair.job.ShardCertificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What goes is remembered first, so that it can be brought back ({@link UndropDecisions}).
 *
 * <pre>
 *   DROP, or past its retention ─▶ image.dropped() ── grace over, by a majority's clocks ─▶ gone for good
 *                                        │ undrop ─▶ as it was
 * </pre>
 */
final class DropDecisions {
    private DropDecisions() {}

    static void setAside(DecisionDraft draft, DatabaseInfo database) {
        if (keeps(draft)) {
            add(
                    draft,
                    DroppedInfo.Kind.DATABASE,
                    "DROP DATABASE",
                    database,
                    Optional.empty(),
                    draft.image().continuousQueries(database),
                    grants(draft.image(), database.name()));
        }
    }

    static void setAside(DecisionDraft draft, DatabaseInfo database, RetentionPolicyInfo policy) {
        if (keeps(draft)) {
            add(
                    draft,
                    DroppedInfo.Kind.POLICY,
                    "DROP RETENTION POLICY",
                    database.with(List.of(policy)),
                    Optional.empty(),
                    List.of(),
                    new TreeMap<>());
        }
    }

    /**
     * @param place one shard of its group; the group goes if it is the only one
     */
    static void setAside(DecisionDraft draft, ShardPlace place) {
        if (keeps(draft)) {
            Optional<ShardId> only =
                    place.group().shards().size() == 1
                            ? Optional.empty()
                            : Optional.of(place.shard().id());
            setAside(
                    draft,
                    "DROP SHARD",
                    place.database(),
                    place.policy(),
                    List.of(place.group()),
                    only);
        }
    }

    private static void setAside(
            DecisionDraft draft,
            String why,
            DatabaseInfo database,
            RetentionPolicyInfo policy,
            List<ShardGroupInfo> groups,
            Optional<ShardId> only) {
        add(
                draft,
                DroppedInfo.Kind.GROUPS,
                why,
                database.with(List.of(policy.withGroups(groups))),
                only,
                List.of(),
                new TreeMap<>());
    }

    /** Without a grace somebody who drops wants the room at once. */
    private static boolean keeps(DecisionDraft draft) {
        return draft.image().rules() >= MetaRules.SET_ASIDE && draft.dropGrace() > 0;
    }

    private static void add(
            DecisionDraft draft,
            DroppedInfo.Kind kind,
            String why,
            DatabaseInfo remains,
            Optional<ShardId> only,
            List<ContinuousQueryInfo> queries,
            SortedMap<String, Privilege> grants) {
        ClusterImage image = draft.image();
        DroppedInfo undated =
                new DroppedInfo(
                        image.version() + 1,
                        kind,
                        why,
                        0,
                        0,
                        OwnerDecisions.withoutLastRings(draft, remains),
                        only,
                        queries,
                        subscriptions(image, kind, remains),
                        grants,
                        List.of());
        DroppedInfo dropped = undated.with(certificates(image, undated));
        OptionalLong now = draft.agreedMillis();
        draft.add(
                new MetaRecord.SetAside(
                        now.isPresent()
                                ? dropped.datedAt(now.getAsLong(), draft.dropGrace())
                                : dropped));
    }

    private static List<SubscriptionInfo> subscriptions(
            ClusterImage image, DroppedInfo.Kind kind, DatabaseInfo remains) {
        if (kind == DroppedInfo.Kind.GROUPS) {
            return List.of();
        }
        Set<String> policies =
                remains.policies().stream()
                        .map(RetentionPolicyInfo::name)
                        .collect(Collectors.toSet());
        return image.subscriptions().stream()
                .filter(each -> each.database().equals(remains.name()))
                .filter(each -> policies.contains(each.policy()))
                .toList();
    }

    private static SortedMap<String, Privilege> grants(ClusterImage image, String database) {
        SortedMap<String, Privilege> grants = new TreeMap<>();
        image.users().stream()
                .filter(user -> user.privileges().containsKey(database))
                .forEach(user -> grants.put(user.name(), user.on(database)));
        return grants;
    }

    private static List<ShardCertificate> certificates(ClusterImage image, DroppedInfo dropped) {
        return dropped.shards().stream()
                .flatMap(place -> image.certificate(place.shard().id()).stream())
                .toList();
    }

    /**
     * Groups past their retention go, and what was set aside long enough is given up: both by what
     * the clocks of a majority say, never by one.
     */
    static void dropExpired(DecisionDraft draft, DropExpired asked) {
        OptionalLong now = draft.agreedMillis();
        if (now.isEmpty()) {
            return;
        }
        for (DroppedInfo dropped : draft.image().dropped()) {
            if (dropped.at() == 0) {
                draft.add(
                        new MetaRecord.SetAside(
                                dropped.datedAt(now.getAsLong(), draft.dropGrace())));
            } else if (asked.hasSteady() && dropped.until() <= asked.getSteady()) {
                draft.add(new MetaRecord.DroppedEnded(dropped.id()));
            }
        }
        for (DatabaseInfo database : draft.image().databases()) {
            for (RetentionPolicyInfo policy : database.policies()) {
                List<ShardGroupInfo> expired =
                        policy.groups().stream()
                                .filter(group -> draft.isPast(policy, group.range()))
                                .toList();
                if (!expired.isEmpty()) {
                    String why = "older than " + text(policy.duration());
                    setAside(draft, why, database, policy, expired, Optional.empty());
                    expired.forEach(group ->
                            draft.add(
                                    new MetaRecord.GroupDropped(
                                            database.name(), policy.name(), group.id())));
                }
            }
        }
    }

    /** As somebody would write it in a statement. */
    static String text(long nanos) {
        Duration duration = Duration.ofNanos(nanos);
        long hours = duration.toHours();
        if (hours > 0 && duration.equals(Duration.ofHours(hours))) {
            return hours % 24 == 0 ? hours / 24 + "d" : hours + "h";
        }
        return duration.toSeconds() + "s";
    }
}
