package io.annealdb.data.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.data.monitor.Statistic;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.write.DeleteOutcome;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Shape;
import io.annealdb.proto.CreateRetentionPolicy;
import io.annealdb.proto.DropDatabase;
import io.annealdb.proto.DropUser;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RetentionPolicySpec;
import io.annealdb.query.QueryException;
import io.annealdb.query.grammar.InfluxQl;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatementExecutorTest {
    private static final long WEEK = 7L * 24 * 3600 * 1_000_000_000;

    private TestCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new TestCluster();
        cluster.run("CREATE DATABASE db");
    }

    private FakeCopy copy(NodeId node) {
        return cluster.copies.get(node);
    }

    private static void assertRefused(Runnable statement, String message) {
        assertThatThrownBy(statement::run)
                .isInstanceOf(QueryException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aChangeIsVisibleOnThisNodeWhenItHasAnswered() {
        assertThat(cluster.run("SHOW DATABASES")).containsExactly("[db]");
        cluster.run("CREATE RETENTION POLICY week ON db DURATION 7d REPLICATION 2 DEFAULT");
        assertThat(cluster.run("SHOW RETENTION POLICIES"))
                .containsExactly(
                        "[autogen, 0s, 168h0m0s, 2, false]", "[week, 168h0m0s, 24h0m0s, 2, true]");
        cluster.run("ALTER RETENTION POLICY week ON db REPLICATION 1");
        cluster.run("DROP RETENTION POLICY autogen ON db");
        assertThat(cluster.run("SHOW RETENTION POLICIES"))
                .containsExactly("[week, 168h0m0s, 24h0m0s, 1, true]");
        cluster.run("DROP DATABASE db");
        assertThat(cluster.run("SHOW DATABASES")).isEmpty();
    }

    @Test
    void aPolicyThatWasMadeThroughAnotherNodeIsFound() throws Exception {
        cluster.meta.execute(
                MetaCommand.newBuilder()
                        .setNow(TestCluster.NOW.toEpochMilli())
                        .setCreateRetentionPolicy(
                                CreateRetentionPolicy.newBuilder()
                                        .setDatabase("db")
                                        .setPolicy(
                                                RetentionPolicySpec.newBuilder().setName("news")))
                        .build());
        assertThat(cluster.image().policy("db", "news")).isEmpty();
        assertThat(cluster.run("SELECT v FROM news.m")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CREATE RETENTION POLICY a ON nope DURATION 1d REPLICATION 1|database not found:"
                        + " nope",
                "CREATE RETENTION POLICY a ON db DURATION 30m REPLICATION 1|retention policy"
                        + " duration must be at least 1h0m0s",
                "ALTER RETENTION POLICY zz ON db DURATION 2d|retention policy not found: zz",
                "CREATE DATABASE \"a/b\"|invalid name",
                "SELECT v FROM nope..m|database not found: nope",
                "SELECT v FROM nope.m|retention policy not found: nope",
                "SELECT v FROM m, _series|unable to use system source '_series': use SHOW SERIES"
                        + " instead",
                "CREATE CONTINUOUS QUERY q ON db BEGIN SELECT max(v) INTO a.n FROM b.m GROUP BY"
                        + " time(1m) END|retention policy not found: db.a",
                "CREATE CONTINUOUS QUERY q ON db BEGIN SELECT max(v) INTO n FROM b.m GROUP BY"
                        + " time(1m) END|retention policy not found: db.b",
                "DROP USER nobody|user not found",
                "KILL QUERY 1|no such query id: 1",
            })
    void whatCannotBeExecutedIsRefusedInClearWords(String statement, String message) {
        assertRefused(() -> cluster.run(statement), message);
    }

    @Test
    void usersAreMadeChangedAndShown() {
        cluster.run("CREATE USER jdoe WITH PASSWORD '1337'");
        cluster.run("CREATE USER jdoe WITH PASSWORD '1337'");
        assertRefused(
                () -> cluster.run("CREATE USER jdoe WITH PASSWORD 'other'"), "user already exists");
        cluster.run("GRANT ALL PRIVILEGES TO jdoe; GRANT READ ON db TO jdoe");
        assertThat(cluster.run("SHOW USERS; SHOW GRANTS FOR jdoe"))
                .containsExactly("[jdoe, true]", "[db, READ]");
        cluster.run("REVOKE ALL PRIVILEGES FROM jdoe; REVOKE READ ON db FROM jdoe");
        assertThat(cluster.run("SHOW USERS; SHOW GRANTS FOR jdoe"))
                .containsExactly("[jdoe, false]", "[db, NO PRIVILEGES]");
        cluster.run("SET PASSWORD FOR jdoe = 'new'");
        assertThat(cluster.image().user("jdoe").orElseThrow().password().matches("new")).isTrue();
        cluster.run("DROP USER jdoe");
        assertThat(cluster.run("SHOW USERS")).isEmpty();
    }

    @Test
    void whomAnotherNodeHasDroppedIsGoneAndCanBeMadeAgain() throws Exception {
        MetaCommand.Builder drop =
                MetaCommand.newBuilder().setDropUser(DropUser.newBuilder().setName("jdoe"));
        cluster.run("CREATE USER jdoe WITH PASSWORD '1337'");
        cluster.change(drop);
        assertThat(cluster.run("SHOW USERS")).isEmpty();
        cluster.run("CREATE USER jdoe WITH PASSWORD '1337'");
        cluster.change(drop);
        cluster.run("CREATE USER jdoe WITH PASSWORD '1337'");
        assertThat(cluster.run("SHOW USERS")).containsExactly("[jdoe, false]");
    }

    @Test
    void subscriptionsAreMadeShownAndDropped() {
        cluster.run(
                "CREATE SUBSCRIPTION s ON db.autogen DESTINATIONS ANY 'udp://h:1', 'udp://i:2'");
        assertThat(cluster.run("SHOW SUBSCRIPTIONS"))
                .containsExactly("[autogen, s, ANY, [udp://h:1, udp://i:2]]");
        cluster.run("DROP SUBSCRIPTION s ON db.autogen");
        assertThat(cluster.run("SHOW SUBSCRIPTIONS")).isEmpty();
    }

    @Test
    void aStatementThatNeedsADatabaseSaysSo() {
        assertRefused(
                () ->
                        cluster.run(
                                "SELECT v FROM m",
                                new QueryRequest("", "", ReadMode.CLUSTER, false)),
                "database name required");
    }

    @Test
    void aDatabaseThatAnotherNodeHasDroppedIsCreatedAgain() throws Exception {
        cluster.run("CREATE DATABASE db");
        cluster.meta.execute(
                MetaCommand.newBuilder()
                        .setDropDatabase(DropDatabase.newBuilder().setName("db"))
                        .build());
        assertThat(cluster.image().database("db")).isPresent();

        cluster.run("CREATE DATABASE db");

        assertThat(cluster.meta.image(true).database("db")).isPresent();
    }

    @Test
    void withoutMetaAChangeSaysSoAndAReadGoesOn() throws Exception {
        cluster.group("db", 0);
        cluster.meta.setReachable(false);
        assertThatThrownBy(() -> cluster.run("CREATE DATABASE other"))
                .isInstanceOf(QueryException.class);
        assertThat(cluster.run("SHOW DATABASES")).containsExactly("[db]");
        assertThat(cluster.run("SELECT v FROM m")).isEmpty();
    }

    @Test
    void theFirstPointsOfADatabaseAreSeenAlsoIfAnotherNodeTookThem() throws Exception {
        for (NodeId owner : cluster.groupThroughAnotherNode("db", 0)) {
            copy(owner).point("m", 5, 1);
        }
        assertThat(cluster.image().policy("db", "").orElseThrow().groups()).isEmpty();
        assertThat(cluster.run("SELECT v FROM m WHERE time < 4d")).hasSize(1);
    }

    @Test
    void aShardIsReadOnThisNodeIfItOwnsItAndElseFromAPeer() throws Exception {
        for (long week = 0; week < 3; week++) {
            for (NodeId owner : cluster.group("db", week * WEEK)) {
                copy(owner).point("m", 5, owner.value());
            }
        }
        cluster.run("SELECT v FROM m WHERE time < 4w");
        List<NodeId> owners = cluster.group("db", 0);
        List<String> rows = cluster.run("SELECT v FROM m WHERE time < 4d");
        int expected = owners.contains(new NodeId(1)) ? 1 : owners.get(0).value();
        assertThat(rows).hasSize(1);
        assertThat(rows.get(0)).isIn("[5, " + expected + ".0]", "[5, " + owners.get(1) + ".0]");
    }

    @Test
    void anAwayOwnerIsNotAskedWhileAnotherLives() throws Exception {
        List<NodeId> owners = cluster.group("db", 0);
        owners.forEach(owner -> copy(owner).point("m", 5, 1));
        for (NodeId owner : owners) {
            if (owner.value() != 1) {
                cluster.health.failed(
                        new PeerException(owner, PeerException.Kind.UNREACHABLE, "gone"));
                copy(owner).unreachable = true;
            }
        }
        cluster.run("SELECT v FROM m");
        if (owners.contains(new NodeId(1))) {
            assertThat(owners.stream().filter(o -> o.value() != 1).mapToInt(o -> copy(o).calls))
                    .containsOnly(0);
        }
    }

    @Test
    void withoutALiveOwnerTheAnswerSaysWhatItLacks() throws Exception {
        List<NodeId> owners = cluster.group("db", 0);
        owners.forEach(owner -> copy(owner).point("m", 5, 1).unreachable = true);
        assertThat(cluster.run("SELECT v FROM m"))
                .hasSize(1)
                .allMatch(row ->
                        row.startsWith("this answer is incomplete. Shard " + cluster.onlyShard()));
        assertThat(cluster.run("SHOW MEASUREMENTS")).hasSize(1);
        assertRefused(
                () ->
                        cluster.run(
                                "SELECT v FROM m",
                                new QueryRequest("db", "", ReadMode.CLUSTER, true)),
                "complete answer required");
    }

    @Test
    void aLocalReadAsksNobodyElseAndNeverTakesMissingForEmpty() throws Exception {
        boolean owned = false;
        for (long week = 0; week < 3 && !owned; week++) {
            owned = cluster.group("db", week * WEEK).contains(new NodeId(1));
        }
        assertThat(owned).isTrue();
        FakeCopy own = copy(new NodeId(1)).point("m", 5, 1);
        copy(new NodeId(2)).point("m", 6, 2);
        copy(new NodeId(3)).point("m", 6, 3);
        assertThat(cluster.runHere("SELECT v FROM m WHERE time < 1d")).isSubsetOf("[5, 1.0]");
        assertThat(copy(new NodeId(2)).calls + copy(new NodeId(3)).calls).isZero();
        own.trouble = "node 1 is behind";
        assertThat(cluster.runHere("SELECT v FROM m")).noneMatch(row -> row.contains("incomplete"));
        cluster.ownTrouble = "the folder is gone";
        assertThat(cluster.runHere("SELECT v FROM m"))
                .anyMatch(row -> row.contains("read as it is here: the folder is gone"));
    }

    private long aWeekOfOtherNodes() throws Exception {
        long time = 0;
        while (cluster.group("db", time).contains(new NodeId(1))) {
            time += WEEK;
        }
        return time;
    }

    /** It says with what its rows come to whether it has the fields that it had before. */
    @Test
    void anAggregateAsksAShardElsewhereOnceAndSeesWhatFieldsItHasGot() throws Exception {
        long time = aWeekOfOtherNodes();
        List<NodeId> owners = cluster.group("db", time);
        String statement = "SELECT sum(v) FROM m WHERE time >= " + time;
        assertThat(cluster.run(statement)).isEmpty();
        owners.forEach(owner -> copy(owner).point("m", time, 7));
        assertThat(cluster.run(statement)).containsExactly("[" + time + ", 7.0]");
        int before = copy(owners.get(0)).calls + copy(owners.get(1)).calls;
        assertThat(cluster.run(statement)).containsExactly("[" + time + ", 7.0]");
        assertThat(copy(owners.get(0)).calls + copy(owners.get(1)).calls).isEqualTo(before + 1);
        owners.forEach(owner -> copy(owner).points.clear());
        assertThat(cluster.run(statement)).isEmpty();
    }

    @Test
    void aStatementThatIsReadLaterComputesNoTotalsUntilThen() throws Exception {
        long time = aWeekOfOtherNodes();
        List<NodeId> owners = cluster.group("db", time);
        owners.forEach(owner -> copy(owner).point("m", time, 7));
        String text = "SELECT sum(v) FROM m WHERE time >= " + time;
        cluster.run(text);
        QueryRequest request = new QueryRequest("db", "", ReadMode.CLUSTER, false);
        try (RunningQuery running = cluster.executor.begin(() -> text, "db");
                StatementAnswer answer =
                        cluster.executor.prepare(
                                InfluxQl.parse(text, Map.of()).get(0), request, running)) {
            owners.forEach(owner -> copy(owner).point("m", time + 1, 1));
            assertThat(answer.next().rows().next()).containsExactly(time, 8.0);
        }
    }

    /** Those that are read next are begun before. */
    @Test
    void scansOfSeveralShardsGoOnAtOtherOwnersAndNoneStaysOpen() throws Exception {
        for (long week = 0; week < 6; week++) {
            for (NodeId owner : cluster.group("db", week * WEEK)) {
                copy(owner).point("m", week * WEEK, week);
            }
        }
        for (int runs = 0; runs < 8; runs++) {
            copy(new NodeId(2)).unreachable = false;
            copy(new NodeId(2)).diesAfterRuns = runs;
            assertThat(cluster.run("SELECT percentile(v, 100) FROM m"))
                    .containsExactly("[" + 5 * WEEK + ", 5.0]");
            assertThat(cluster.copies.values()).allMatch(copy -> copy.openScans == 0);
        }
    }

    @Test
    void adeleteGoesToItsWriterWithNowEvaluated() {
        cluster.run("DELETE FROM m WHERE h = 'a' AND time < now() - 1h");
        TestCluster.Deleted deleted = cluster.deleted.get(0);
        assertThat(deleted.database()).isEqualTo("db");
        assertThat(deleted.maxTime())
                .isEqualTo((TestCluster.NOW.getEpochSecond() - 3600) * 1_000_000_000 - 1);
        assertThat(deleted.series()).isInstanceOf(SeriesPredicate.All.class);
    }

    @Test
    void intoTurnsRowsIntoPointsOfTheirGroupsAndTellsHowMany() throws Exception {
        for (NodeId owner : cluster.group("db", 0)) {
            copy(owner).point("m,h=a", 5, 1).point("m,h=b", 6, 2).point("m,h=b", 7, 4);
        }
        assertThat(cluster.run("SELECT v AS w, x INTO week.n FROM m GROUP BY h"))
                .containsExactly("[0, 3]");
        TestCluster.Written written = cluster.written.get(0);
        assertThat(written.database()).isEqualTo("db");
        assertThat(written.retentionPolicy()).isEqualTo("week");
        Rows rows = written.rows();
        assertThat(rows.series(0)).hasToString("n,h=a");
        assertThat(rows.series(2)).hasToString("n,h=b");
        assertThat(rows.time(2)).isEqualTo(7);
        assertThat(rows.shape(2))
                .isEqualTo(new Shape(List.of(new Shape.Column("w", FieldType.FLOAT))));
        assertThat(rows.value(2, 0)).isEqualTo(new FieldValue.FloatValue(4));
        assertThat(cluster.run("SELECT v INTO other..:MEASUREMENT FROM m WHERE h = 'a'"))
                .containsExactly("[0, 1]");
        assertThat(cluster.written.get(1).database()).isEqualTo("other");
        assertThat(cluster.written.get(1).rows().series(0)).hasToString("m");
    }

    @Test
    void intoMakesTagsOfThoseThatTopTellsApart() throws Exception {
        for (NodeId owner : cluster.group("db", 0)) {
            copy(owner).point("m,h=a,r=x", 5, 1).point("m,h=b", 5, 2);
        }
        assertThat(cluster.run("SELECT top(v, h, r, 2) * 10 AS w, h INTO n FROM m"))
                .containsExactly("[0, 2]");
        Rows rows = cluster.written.get(0).rows();
        assertThat(List.of(rows.series(0), rows.series(1)))
                .extracting(Object::toString)
                .containsExactlyInAnyOrder("n,h=a,r=x", "n,h=b");
        assertThat(rows.shape(0).columns())
                .as("a column that is asked for is a field all the same")
                .containsExactly(
                        new Shape.Column("h", FieldType.STRING),
                        new Shape.Column("w", FieldType.FLOAT));
    }

    @Test
    void thePolicyOfTheRequestIsAlsoThatOfInto() throws Exception {
        cluster.group("db", 0).forEach(owner -> copy(owner).point("m", 5, 1));
        cluster.run("CREATE RETENTION POLICY week ON db DURATION 7d REPLICATION 1");
        QueryRequest request = new QueryRequest("db", "week", ReadMode.CLUSTER, false);
        cluster.run("SELECT v INTO n FROM autogen.m", request);
        cluster.run("SELECT v INTO autogen.n FROM autogen.m", request);
        assertThat(cluster.written)
                .extracting(TestCluster.Written::retentionPolicy)
                .containsExactly("week", "autogen");
    }

    @Test
    void intoSaysWhatWasNotWritten() throws Exception {
        cluster.group("db", 0).forEach(owner -> copy(owner).point("m", 5, 1));
        cluster.writeOutcome = new WriteOutcome.Written(List.of("field type conflict"), 0);
        assertRefused(
                () -> cluster.run("SELECT v INTO n FROM m"),
                "partial write: field type conflict dropped=1");
        cluster.writeOutcome = new WriteOutcome.NotEnoughOwners("no owner of shard 3 answered");
        assertRefused(() -> cluster.run("SELECT v INTO n FROM m"), "no owner of shard 3 answered");
        cluster.writeOutcome = new WriteOutcome.DatabaseNotFound("x");
        assertRefused(() -> cluster.run("SELECT v INTO x..n FROM m"), "database not found: x");
        assertThat(cluster.run("SELECT v AS time INTO n FROM m")).containsExactly("[0, 0]");
        assertThat(cluster.run("SELECT v INTO n FROM nothing")).containsExactly("[0, 0]");
    }

    @Test
    void intoTellsWherePointsTakeEachOthersPlace() throws Exception {
        for (NodeId owner : cluster.group("db", 0)) {
            copy(owner).point("m,h=a", 5, 1).point("m,h=b", 5, 2).point("o,h=a", 5, 3);
        }
        assertThat(cluster.run("SELECT v INTO n FROM m"))
                .satisfiesExactly(
                        row -> assertThat(row).isEqualTo("[0, 2]"),
                        note -> assertThat(note).startsWith("1 rows have the time of another"));
        assertThat(cluster.run("SELECT v INTO n FROM m, o GROUP BY *"))
                .satisfiesExactly(
                        row -> assertThat(row).isEqualTo("[0, 3]"),
                        note -> assertThat(note).startsWith("several measurements were written"));
        assertThat(cluster.run("SELECT v INTO x..:MEASUREMENT FROM m, o GROUP BY *"))
                .containsExactly("[0, 3]");
    }

    @Test
    void droppingASeriesOrAMeasurementDeletesAllOfItsPoints() {
        cluster.run("DROP MEASUREMENT m; DROP SERIES FROM m WHERE h = 'a'");
        assertThat(cluster.deleted)
                .extracting(TestCluster.Deleted::series)
                .containsExactly(
                        new SeriesPredicate.MeasurementIs("m"),
                        new SeriesPredicate.All(
                                List.of(
                                        new SeriesPredicate.Any(
                                                List.of(new SeriesPredicate.MeasurementIs("m"))),
                                        new SeriesPredicate.TagIs("h", "a"))));
        assertThat(cluster.deleted)
                .allMatch(deleted ->
                        deleted.minTime() == Long.MIN_VALUE && deleted.maxTime() == Long.MAX_VALUE);
        assertRefused(
                () -> cluster.run("DROP SERIES FROM m WHERE time > 5"),
                "DROP SERIES doesn't support time in WHERE clause");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v != 'ok'", "v = ''", "h = 'a' AND v !~ /ok/", "v =~ /x*/ OR h = 'a'"})
    void aDeleteThatWouldTakeAllIfItNamedAFieldWaitsForShardsThatAreAway(String condition)
            throws Exception {
        for (NodeId owner : cluster.group("db", 0)) {
            copy(owner).point("m,h=a", 5, 1).unreachable = true;
        }

        assertThatThrownBy(() -> cluster.run("DELETE FROM m WHERE " + condition))
                .hasMessageStartingWith("nothing is deleted: shard 1");
        assertThat(cluster.deleted).isEmpty();
        cluster.run("DELETE FROM m WHERE h = 'a' OR h =~ /^b/");
        assertThat(cluster.deleted).hasSize(1);
    }

    @Test
    void aCommentEndsAtACarriageReturn() {
        cluster.run("DELETE FROM m -- retired\rWHERE h = 'a'");

        assertThat(cluster.deleted.get(0).series().matches(SeriesKey.ofCanonical("m,h=b")))
                .isFalse();
    }

    @Test
    void aDeleteThatFailedSaysSo() {
        cluster.deleteOutcome = new DeleteOutcome.Failed("no owner of shard 3 answered");
        assertRefused(() -> cluster.run("DELETE FROM m"), "no owner of shard 3 answered");
        cluster.deleteOutcome = new DeleteOutcome.DatabaseNotFound("db");
        assertRefused(() -> cluster.run("DELETE FROM m"), "database not found: db");
    }

    @Test
    void statisticsAreTablesOfTheirModules() {
        cluster.statistics =
                List.of(
                        Statistic.of("write", Map.of("req", 3L, "pointReq", 40L)),
                        Statistic.of("cq", Map.of("queryOk", 1L)));
        assertThat(cluster.run("SHOW STATS")).containsExactly("[40, 3]", "[1]");
        assertThat(cluster.run("SHOW STATS FOR 'cq'")).containsExactly("[1]");
        assertThat(cluster.run("SHOW DIAGNOSTICS FOR 'nope'")).isEmpty();
    }

    @Test
    void anAnalyzedSelectTellsWhichNodeReadWhat() throws Exception {
        List<NodeId> owners = cluster.group("db", 0);
        owners.forEach(owner -> copy(owner).point("m", 5, 1));
        assertThat(cluster.run("EXPLAIN ANALYZE SELECT v FROM m"))
                .contains("[├── rows: 1]".replace("[", "[    "))
                .anyMatch(line -> line.endsWith("├── shard_id: 1]"))
                .anyMatch(line -> line.contains("└── node: data-"))
                .anyMatch(line -> line.endsWith("├── rows_read: 1]"));
    }

    @Test
    void aContinuousQueryIsShownWithItsNamesInFull() {
        cluster.run(
                "CREATE CONTINUOUS QUERY q ON db BEGIN SELECT max(v) INTO x FROM m GROUP BY"
                        + " time(1m) END");
        assertThat(cluster.run("SHOW CONTINUOUS QUERIES"))
                .containsExactly(
                        "[q, CREATE CONTINUOUS QUERY q ON db BEGIN SELECT max(v) INTO db.autogen.x"
                                + " FROM db.autogen.m GROUP BY time(1m) END]");
        cluster.run("DROP CONTINUOUS QUERY q ON db");
        assertThat(cluster.run("SHOW CONTINUOUS QUERIES")).isEmpty();
    }

    @Test
    void onlySoManyQueriesRunAtOnce() {
        try (RunningQuery one = cluster.executor.begin(() -> "q", "db");
                RunningQuery two = cluster.executor.begin(() -> "q", "db")) {
            assertThatThrownBy(() -> cluster.executor.begin(() -> "q", "db"))
                    .hasMessage("max-concurrent-queries limit exceeded(2, 2)");
            cluster.executor.beginAboutQueries(() -> "SHOW QUERIES", "").close();
            assertThatThrownBy(() -> cluster.executor.begin(() -> "q", "db"))
                    .hasMessage("max-concurrent-queries limit exceeded(2, 2)");
        }
        cluster.executor.begin(() -> "q", "db").close();
    }

    @Test
    void aQueryThatTakesTooLongIsEnded() {
        try (RunningQuery running = cluster.executor.begin(() -> "q", "db")) {
            assertThat(running.cancelled().getAsBoolean()).isFalse();
            cluster.now = TestCluster.NOW.plus(Duration.ofSeconds(31));
            assertThatThrownBy(() -> running.cancelled().getAsBoolean())
                    .hasMessage("query-timeout limit exceeded");
        }
    }

    @Test
    void aCancelledQueryStops() {
        try (RunningQuery running = cluster.executor.begin(() -> "q", "db")) {
            running.cancel();
            assertThat(running.cancelled().getAsBoolean()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHOW SHARDS", "SHOW SHARD GROUPS"})
    void shardsAreThoseOfTheImage(String statement) throws Exception {
        cluster.group("db", 0);
        assertThat(cluster.run(statement)).hasSizeGreaterThanOrEqualTo(1);
    }

    @Test
    void shardGroupsStandInOrderOfTime() throws Exception {
        cluster.group("db", 2 * WEEK);
        cluster.group("db", 0);
        assertThat(cluster.run("SHOW SHARD GROUPS"))
                .hasSize(2)
                .extracting(row -> row.split(", ")[3])
                .isSorted();
    }
}
