package io.annealdb.image.decide;

import static io.annealdb.image.decide.Commands.DAY;
import static io.annealdb.image.decide.Commands.HOUR;
import static io.annealdb.image.decide.Commands.alterPolicy;
import static io.annealdb.image.decide.Commands.createDatabase;
import static io.annealdb.image.decide.Commands.createNextGroups;
import static io.annealdb.image.decide.Commands.dropExpired;
import static io.annealdb.image.decide.Commands.dropShard;
import static io.annealdb.image.decide.Commands.ensureGroups;
import static io.annealdb.image.decide.Commands.policy;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardId;
import io.annealdb.points.TimeRange;
import io.annealdb.proto.AcceptLoss;
import io.annealdb.proto.MetaCommand;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GroupDecisionsTest {
    private Commands cluster = Commands.cluster(3);

    private List<ShardGroupInfo> groups(String database) {
        return cluster.image.policy(database, null).orElseThrow().groups();
    }

    @Test
    void eachTimeGetsItsGroupOnce() {
        cluster.run(createDatabase("db"));
        cluster.run(ensureGroups("db", "autogen", 0, 1, 8 * DAY, -20 * DAY));
        long version = cluster.image.version();
        cluster.run(ensureGroups("db", "", 8 * DAY, 0));
        assertThat(cluster.image.version()).isEqualTo(version);
        assertThat(groups("db"))
                .hasSize(3)
                .extracting(ShardGroupInfo::id)
                .containsExactly(3L, 1L, 2L);
        RetentionPolicyInfo policy = cluster.image.policy("db", null).orElseThrow();
        for (long time : new long[] {0, 1, 8 * DAY, -20 * DAY}) {
            assertThat(policy.groupAt(time).orElseThrow().range().contains(time)).isTrue();
        }
        assertThat(policy.groupAt(100 * DAY)).isEmpty();
        assertThat(policy.groupAt(-100 * DAY)).isEmpty();
        ShardPlace place = cluster.image.shard(new ShardId(2)).orElseThrow();
        assertThat(place.group().id()).isEqualTo(2);
        assertThat(place.database().name()).isEqualTo("db");
        assertThat(place.shard().grid().range()).isEqualTo(place.group().range());
        assertThat(place.shard().grid().key()).isEqualTo(cluster.image.hashKey());
    }

    @Test
    void theEndsOfTimeHaveGroups() {
        cluster.run(createDatabase("db"));
        cluster.run(ensureGroups("db", "", Long.MIN_VALUE, Long.MAX_VALUE - 1));
        assertThat(groups("db")).hasSize(2);
        assertThat(groups("db").get(0).range().start()).isEqualTo(Long.MIN_VALUE);
        assertThat(groups("db").get(1).range().end()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aGroupOfANewLengthKeepsOffItsNeighbours() {
        cluster.run(createDatabase("db", policy("p").setGroupDuration(13 * HOUR)));
        cluster.run(ensureGroups("db", "", 0, DAY));
        TimeRange first = groups("db").get(0).range();
        TimeRange second = groups("db").get(1).range();
        cluster.run(alterPolicy("db", policy("p").setGroupDuration(7 * DAY)));
        cluster.run(ensureGroups("db", "", first.end()));
        assertThat(groups("db").get(1).range())
                .isEqualTo(new TimeRange(first.end(), second.start()));
        cluster.run(ensureGroups("db", "", second.end()));
        assertThat(groups("db").get(3).range().start()).isEqualTo(second.end());
    }

    @Test
    void aGroupThatIsCutKeepsWhatItHasAndNewWritesGoToAllNodes() {
        cluster = Commands.newest(1);
        cluster.run(createDatabase("db", policy("p").setReplication(1)));
        cluster.run(ensureGroups("db", "", 0));
        TimeRange whole = groups("db").get(0).range();
        cluster.run(Commands.register("data-2", "folder-2"));
        long cut = whole.start() + DAY;
        assertThat(cluster.error(Commands.cut(1, cut))).isEmpty();
        long version = cluster.image.version();
        cluster.run(Commands.cut(1, cut));
        assertThat(cluster.image.version()).isEqualTo(version);

        RetentionPolicyInfo policy = cluster.image.policy("db", null).orElseThrow();
        assertThat(policy.groups()).hasSize(2);
        ShardGroupInfo old = policy.groupAt(cut - 1).orElseThrow();
        ShardGroupInfo next = policy.groupAt(cut).orElseThrow();
        assertThat(old.range()).isEqualTo(whole);
        assertThat(old.shards().get(0).grid().range()).isEqualTo(whole);
        assertThat(next.range()).isEqualTo(new TimeRange(cut, whole.end()));
        assertThat(next.shards()).hasSize(2);
        assertThat(policy.groupsIn(new TimeRange(cut, cut + 1))).containsExactly(old, next);
        assertThat(policy.groupAt(whole.end())).isEmpty();
    }

    @Test
    void theTimeAfterACutIsFreeOnceItsGroupIsDropped() {
        cluster = Commands.newest(1);
        cluster.run(createDatabase("db"));
        cluster.run(ensureGroups("db", "", 0));
        long cut = groups("db").get(0).range().start() + DAY;
        cluster.run(Commands.cut(1, cut));
        long end = groups("db").get(1).range().end();
        cluster.run(dropShard(2).setAgreed(cluster.now).setDropGrace(DAY / 1_000_000));
        assertThat(groups("db")).hasSize(1);
        assertThat(cluster.image.policy("db", null).orElseThrow().groupAt(cut)).isEmpty();
        assertThat(cluster.error(Commands.undrop(cluster.image.dropped().get(0).id(), "")))
                .isEmpty();
        assertThat(groups("db")).hasSize(2);
        cluster.run(dropShard(2));
        cluster.run(ensureGroups("db", "", cut + DAY));
        assertThat(groups("db").get(1).range()).isEqualTo(new TimeRange(cut, end));
    }

    @Test
    void nothingIsCutThatAnOlderProgramCouldNotRead() {
        cluster.run(createDatabase("db"));
        cluster.run(ensureGroups("db", "", 0));
        assertThat(cluster.error(Commands.cut(1, DAY))).contains("older release");
        cluster.run(Commands.raiseRules());
        MetaCommand.Builder unable = Commands.cut(1, DAY);
        unable.getCutGroupsBuilder().addUnable(2);
        assertThat(cluster.error(unable)).contains("data-2", "older release");
        assertThat(groups("db")).hasSize(1);
    }

    private static long length(TimeRange range) {
        return range.end() - range.start();
    }

    private MetaCommand.Builder weeks(String database, int from, int to) {
        return ensureGroups(
                        database,
                        "",
                        LongStream.range(from, to).map(week -> week * 7 * DAY).toArray())
                .setAgreed(cluster.now);
    }

    @Test
    void historyThatIsSpreadThinGetsLongGroupsAndThePresentDoesNot() {
        cluster = Commands.newest(3);
        cluster.run(createDatabase("db"));
        int thisWeek = (int) (cluster.now / 1_000 / 86_400 / 7);
        cluster.run(weeks("db", thisWeek - 40, thisWeek - 39));
        cluster.run(weeks("db", -10_000, thisWeek + 1));
        RetentionPolicyInfo policy = cluster.image.policy("db", null).orElseThrow();
        assertThat(policy.groups()).hasSizeLessThan((10_000 + thisWeek) / 52 + 110);
        for (int week = -10_000; week <= thisWeek; week++) {
            long time = week * 7 * DAY;
            TimeRange range = policy.groupAt(time).orElseThrow().range();
            assertThat(length(range)).isLessThanOrEqualTo(52 * 7 * DAY);
            if (week >= thisWeek - 1) {
                assertThat(length(range)).isEqualTo(7 * DAY);
            }
        }
        assertThat(length(policy.groupAt(0).orElseThrow().range())).isEqualTo(52 * 7 * DAY);
    }

    @Test
    void groupsAreAsLongAsThePolicySaysWhereItDropsThemOrFewAreMissing() {
        cluster = Commands.newest(3);
        cluster.run(createDatabase("few"));
        cluster.run(weeks("few", 0, 50));
        cluster.run(weeks("few", 0, 70));
        assertThat(groups("few")).hasSize(70);
        cluster.run(
                createDatabase(
                        "dropped",
                        policy("p").setDuration(30_000 * DAY).setGroupDuration(7 * DAY)));
        cluster.run(weeks("dropped", 0, 70));
        assertThat(groups("dropped")).hasSize(70);
    }

    @Test
    void withoutDataNodesNoGroupCanBe() {
        cluster = Commands.cluster(0);
        cluster.run(createDatabase("db"));
        assertThat(cluster.error(ensureGroups("db", "", 0))).contains("No data node");
        assertThat(cluster.error(ensureGroups("nope", "", 0)))
                .isEqualTo("database not found: nope");
    }

    @Test
    void seriesAreSharedAmongTheShardsOfAGroupForEver() {
        cluster = Commands.cluster(9);
        cluster.run(createDatabase("db"));
        cluster.run(ensureGroups("db", "", 0));
        ShardGroupInfo group = groups("db").get(0);
        assertThat(group.shards()).hasSize(3);
        Map<ShardId, Integer> counts = new TreeMap<>();
        for (int i = 0; i < 3000; i++) {
            counts.merge(
                    group.shardFor(SeriesKey.of("cpu", Map.of("host", "h" + i))).id(),
                    1,
                    Integer::sum);
        }
        assertThat(counts.values()).allSatisfy(count -> assertThat(count).isBetween(900, 1100));
        // Pinned: stored data depends on it.
        assertThat(
                        List.of("cpu,host=a", "cpu,host=b", "cpu,host=c", "disk", "mem").stream()
                                .map(key -> group.shardFor(SeriesKey.ofCanonical(key)).id().value())
                                .toList())
                .containsExactly(2L, 1L, 2L, 2L, 2L);
    }

    @Test
    void underReplicatedShardsAreThoseMadeWithTooFewNodes() {
        cluster = Commands.cluster(1);
        cluster.run(createDatabase("db", policy("p").setReplication(3)));
        cluster.run(ensureGroups("db", "", 0));
        cluster.run(Commands.register("data-2", "f2"));
        cluster.run(Commands.register("data-3", "f3"));
        cluster.run(ensureGroups("db", "", 100 * DAY));
        assertThat(cluster.image.underReplicated())
                .extracting(place -> place.shard().id().value())
                .containsExactly(1L);
        assertThat(cluster.image.shardsOf(new NodeId(2))).hasSize(1);
    }

    @Test
    void theNextGroupIsMadeShortlyBeforeItsBegin() {
        cluster.run(createDatabase("db", policy("p").setDuration(DAY)));
        Instant now = Commands.NOW;
        cluster.run(ensureGroups("db", "", Commands.nanos(now)));
        cluster.run(createNextGroups(HOUR / 2));
        assertThat(groups("db")).hasSize(1);
        cluster.now += 31 * 60_000;
        cluster.run(createNextGroups(HOUR / 2));
        cluster.run(createNextGroups(HOUR / 2));
        assertThat(groups("db")).hasSize(2);
        assertThat(groups("db").get(1).range().start())
                .isEqualTo(groups("db").get(0).range().end());
        cluster.now += 100 * 60_000;
        cluster.run(createNextGroups(HOUR / 2));
        assertThat(groups("db")).hasSize(2);
    }

    @Test
    void groupsGoWhenTheirLastTimeIsPastTheRetention() {
        cluster.run(createDatabase("db", policy("p").setDuration(DAY)));
        long now = Commands.nanos(Commands.NOW);
        cluster.run(ensureGroups("db", "", now, now - 23 * HOUR, now - 25 * HOUR, now - 40 * HOUR));
        assertThat(groups("db")).hasSize(2);
        cluster.run(dropExpired());
        assertThat(groups("db")).hasSize(2);
        cluster.now += 2 * 3_600_000;
        cluster.run(dropExpired());
        assertThat(groups("db")).hasSize(1);
        cluster.run(alterPolicy("db", policy("p").setDuration(0)));
        cluster.now += 900L * 86_400_000;
        cluster.run(dropExpired());
        assertThat(groups("db")).hasSize(1);
    }

    @Test
    void acceptedLossesGoWithTheirShards() {
        cluster.run(createDatabase("db"));
        cluster.run(ensureGroups("db", "", 0));
        cluster.run(Commands.acceptLoss(1));
        assertThat(cluster.image.acceptedLosses()).hasSize(1);
        assertThat(cluster.error(Commands.acceptLoss(9))).contains("shard not found: 9");
        cluster.run(Commands.dropDatabase("db"));
        assertThat(cluster.image.acceptedLosses()).isEmpty();
    }

    @Test
    void oneCommandAcceptsTheLossOfThoseShardsThatAreLeft() {
        cluster.run(createDatabase("db"));
        cluster.run(ensureGroups("db", "", 0));
        MetaCommand.Builder many =
                MetaCommand.newBuilder()
                        .setAcceptLoss(AcceptLoss.newBuilder().addAllShardIds(List.of(9L, 1L)));
        assertThat(cluster.error(many))
                .as("as an earlier release decides")
                .contains("makes no sense");

        cluster.run(Commands.raiseRules());
        cluster.run(many);

        assertThat(cluster.image.acceptedLosses())
                .extracting(loss -> loss.shard().value())
                .containsExactly(1L);
    }

    @Test
    void aDroppedShardLeavesItsTimeToANewOne() {
        cluster.run(createDatabase("db"));
        cluster.run(ensureGroups("db", "", 0, 8 * DAY));
        cluster.run(dropShard(1));
        assertThat(groups("db")).extracting(ShardGroupInfo::id).containsExactly(2L);
        cluster.run(ensureGroups("db", "", 0));
        assertThat(groups("db").get(0).shards().get(0).id()).isEqualTo(new ShardId(3));
        assertThat(cluster.error(dropShard(1))).isEmpty();
        assertThat(cluster.error(dropShard(0))).isEmpty();
    }

    @Test
    void aShardThatSharesItsGroupIsDroppedByAnEmptyOneInItsPlace() {
        cluster.run(createDatabase("db", policy("one").setReplication(1)));
        cluster.run(ensureGroups("db", "", 0));
        assertThat(groups("db").get(0).shards())
                .extracting(shard -> shard.id().value())
                .containsExactly(1L, 2L, 3L);
        ShardInfo dropped = groups("db").get(0).shards().get(1);
        cluster.run(dropShard(2));
        assertThat(groups("db").get(0).shards())
                .extracting(shard -> shard.id().value())
                .containsExactly(1L, 4L, 3L);
        assertThat(groups("db").get(0).shards().get(1).owners()).isEqualTo(dropped.owners());
        assertThat(cluster.image.shard(new ShardId(2))).isEmpty();
        assertThat(cluster.image.next().shard()).isEqualTo(5);
    }

    @Test
    void historyBringsTheRangesOfItsGroupsWhereTheyAreFree() {
        cluster.run(Commands.raiseRules());
        cluster.run(createDatabase("db"));
        MetaCommand.Builder asked = ensureGroups("db", "", DAY, 0, DAY + HOUR);
        asked.getEnsureGroupsBuilder().addEnds(2 * DAY).addEnds(3 * DAY).addEnds(9 * DAY);
        cluster.run(asked);
        assertThat(groups("db"))
                .extracting(ShardGroupInfo::range)
                .containsExactly(new TimeRange(0, DAY), new TimeRange(DAY, 2 * DAY));
    }
}
