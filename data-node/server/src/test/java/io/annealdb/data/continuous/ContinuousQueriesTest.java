package io.annealdb.data.continuous;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.query.QueryRequest;
import io.annealdb.data.query.RunningQuery;
import io.annealdb.data.query.StatementAnswer;
import io.annealdb.data.query.Statements;
import io.annealdb.data.testing.CutMeta;
import io.annealdb.data.testing.StepScheduler;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.meta.client.InMemoryMeta;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.CreateContinuousQuery;
import io.annealdb.proto.CreateDatabase;
import io.annealdb.proto.DropContinuousQuery;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.NodeLivenessProto;
import io.annealdb.proto.RegisterDataNode;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.ast.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three nodes, one meta, time that the test lets pass. */
class ContinuousQueriesTest {
    private static final Instant START = Instant.parse("2026-12-17T13:00:00Z");
    private static final Pattern RANGE =
            Pattern.compile("time >= '(.*?)' AND time < '(.*?)'", Pattern.DOTALL);

    private final StepScheduler time = new StepScheduler(START);
    private final InMemoryMeta meta = new InMemoryMeta();
    private final List<Node> nodes = new ArrayList<>();

    /** What was run, {@code query from-to}, in order. */
    private final List<String> runs = new ArrayList<>();

    /** What runs have taken, beside the time that the test lets pass. */
    private Duration late = Duration.ZERO;

    /** How far all wall clocks are set. */
    private Duration jumped = Duration.ZERO;

    private boolean owed;
    private boolean metaAway;
    private boolean unassigned;
    private RuntimeException failure;
    private Runnable during = () -> {};

    /** A node whose statements are written down, not executed. */
    private final class Node implements ClusterView, Statements {
        boolean dead;
        Set<NodeId> living = Set.of();
        final CutMeta cut = new CutMeta(meta, () -> dead || metaAway);
        final PeerHealth health = new PeerHealth(new MetricRegistry());
        final ContinuousQueries queries;

        Node(int id) {
            queries =
                    new ContinuousQueries(
                            new ContinuousSettings(true, Duration.ofSeconds(1), false),
                            new NodeId(id),
                            this,
                            cut,
                            health,
                            () -> false,
                            this,
                            time,
                            () -> time.instant().plus(late).plus(jumped),
                            () -> time.instant().plus(late),
                            time::instant,
                            new MetricRegistry());
            queries.start();
        }

        @Override
        public ClusterImage image() {
            try {
                return meta.image(false);
            } catch (MetaUnavailableException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public boolean metaIsAway() {
            return metaAway;
        }

        @Override
        public boolean hasUnassignedPoints() {
            return unassigned;
        }

        @Override
        public Set<NodeId> livingByMeta() {
            return living;
        }

        @Override
        public ClusterImage linearizable() {
            return image();
        }

        @Override
        public Optional<DatabaseInfo> database(String name) {
            return image().database(name);
        }

        @Override
        public RunningQuery begin(Supplier<String> text, String database) {
            return new RunningQuery() {
                @Override
                public void cancel() {}

                @Override
                public <T> T call(Supplier<T> peers) {
                    return peers.get();
                }

                @Override
                public QueryMemory.Room room() {
                    return QueryMemory.ofHeap().enter();
                }

                @Override
                public BooleanSupplier cancelled() {
                    return () -> false;
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public StatementAnswer execute(
                Statement statement, QueryRequest request, RunningQuery running) {
            Matcher range = RANGE.matcher(statement.toString());
            assertThat(range.find()).isTrue();
            runs.add(range.group(1).substring(11, 16) + "-" + range.group(2).substring(11, 16));
            during.run();
            if (failure != null) {
                throw failure;
            }
            return new Written();
        }
    }

    /** One point was written. */
    private final class Written implements StatementAnswer {
        private final Iterator<ResultSeries> series =
                List.of(
                                ResultSeries.table(
                                        "result",
                                        List.of("time", "written"),
                                        List.<Object[]>of(new Object[] {0L, 1L})))
                        .iterator();

        @Override
        public SortedMap<ShardId, String> incomplete() {
            return new TreeMap<>(owed ? Map.of(new ShardId(1), "has a debt") : Map.of());
        }

        @Override
        public boolean missesOnlyDebts() {
            return true;
        }

        @Override
        public void seal() {}

        @Override
        public void close() {}

        @Override
        public boolean hasNext() {
            return series.hasNext();
        }

        @Override
        public ResultSeries next() {
            return series.next();
        }
    }

    @BeforeEach
    void startThreeNodes() throws MetaUnavailableException {
        for (int id = 1; id <= 3; id++) {
            execute(
                    MetaCommand.newBuilder()
                            .setRegisterDataNode(
                                    RegisterDataNode.newBuilder()
                                            .setName("data-" + id)
                                            .setFolderId("folder-" + id)));
            nodes.add(new Node(id));
        }
        execute(
                MetaCommand.newBuilder()
                        .setCreateDatabase(CreateDatabase.newBuilder().setName("db")));
        execute(
                MetaCommand.newBuilder()
                        .setCreateContinuousQuery(
                                CreateContinuousQuery.newBuilder()
                                        .setDatabase("db")
                                        .setName("cq")
                                        .setText(
                                                "CREATE CONTINUOUS QUERY cq ON db BEGIN SELECT"
                                                        + " max(v) INTO x FROM m GROUP BY time(1m)"
                                                        + " END")));
    }

    private void execute(MetaCommand.Builder command) throws MetaUnavailableException {
        meta.execute(command.setNow(time.millis()).build());
    }

    @Test
    void eachIntervalIsRunOnceInTheWholeCluster() {
        time.pass(Duration.ofSeconds(250));
        assertThat(runs)
                .containsExactly(
                        "12:59-13:00", "13:00-13:01", "13:01-13:02", "13:02-13:03", "13:03-13:04");
    }

    @Test
    void theRunOfANodeThatDiedIsAnothersAndNoIntervalIsLeftOut() {
        time.pass(Duration.ofSeconds(30));
        during =
                () -> {
                    during = () -> {};
                    nodes.stream().filter(this::runsNow).forEach(this::die);
                };
        time.pass(Duration.ofSeconds(120));
        assertThat(runs)
                .containsExactly("12:59-13:00", "13:00-13:01", "13:00-13:01", "13:01-13:02");
    }

    private boolean runsNow(Node node) {
        return node.image().continuousQueries().get(0).run().orElseThrow().node().value()
                == nodes.indexOf(node) + 1;
    }

    /** It can tell meta nothing any more, and the others notice. */
    private void die(Node node) {
        node.queries.close();
        silence(node);
    }

    private void silence(Node node) {
        int id = nodes.indexOf(node) + 1;
        node.dead = true;
        meta.setLiveness(
                List.of(NodeLivenessProto.newBuilder().setNodeId(id).setState("dead").build()));
        for (Node other : nodes) {
            other.health.failed(
                    new PeerException(new NodeId(id), PeerException.Kind.UNREACHABLE, "gone"));
        }
    }

    @Test
    void theRunOverAnOutageOfMetaWaitsForThePointsThatHadNoShard() {
        time.pass(Duration.ofSeconds(70));
        runs.clear();
        metaAway = true;
        time.pass(Duration.ofMinutes(10));
        metaAway = false;
        time.pass(Duration.ofSeconds(50));
        unassigned = true;
        time.pass(Duration.ofSeconds(190));
        assertThat(runs).isEmpty();

        unassigned = false;
        time.pass(Duration.ofSeconds(10));

        assertThat(runs).containsExactly("13:01-13:15");
    }

    @Test
    void pointsThatNeverGetAShardHoldRunsBackForHalfAnHour() {
        unassigned = true;
        time.pass(Duration.ofMinutes(29));
        assertThat(runs).isEmpty();
        time.pass(Duration.ofMinutes(2));
        assertThat(runs).isNotEmpty();
    }

    @Test
    void afterAPauseOfAllNodesTheNextRunCoversIt() {
        time.pass(Duration.ofSeconds(70));
        nodes.forEach(node -> node.queries.close());
        time.pass(Duration.ofHours(2));
        runs.clear();
        new Node(2);
        time.pass(Duration.ofSeconds(10));
        assertThat(runs).containsExactly("13:01-15:01");
    }

    @Test
    void whatMaySucceedAnotherTimeIsRunAgainAndWhatCannotIsNot() {
        time.pass(Duration.ofSeconds(30));
        runs.clear();
        failure = QueryException.passing("no owner answers", null);
        time.pass(Duration.ofSeconds(40));
        assertThat(runs).isNotEmpty().containsOnly("13:00-13:01");
        failure = new QueryException("undefined function nix()");
        time.pass(Duration.ofSeconds(20));
        runs.clear();
        failure = null;
        time.pass(Duration.ofSeconds(60));
        assertThat(runs).containsExactly("13:01-13:02");
    }

    @Test
    void aRunThatWasTooMuchIsDoneAgainInShortSteps() {
        time.pass(Duration.ofSeconds(30));
        runs.clear();
        failure = QueryException.tooCostly("query-timeout limit exceeded");
        time.pass(Duration.ofMinutes(5));
        assertThat(runs).isNotEmpty().allMatch(run -> run.startsWith("13:00-"));
        runs.clear();
        failure = null;
        time.pass(Duration.ofMinutes(1));
        assertThat(runs).startsWith("13:00-13:02", "13:02-13:04", "13:04-13:05");
    }

    @Test
    void aGapThatIsOverALimitIsMadeUpForInShortStepsAndAShortStepIsGivenUp() {
        time.pass(Duration.ofSeconds(30));
        nodes.forEach(node -> node.queries.close());
        time.pass(Duration.ofMinutes(5));
        runs.clear();
        failure = QueryException.overLimit("max-select-point limit exceeed");
        during = () -> failure = runs.size() <= 2 ? failure : null;

        new Node(2);
        time.pass(Duration.ofSeconds(20));

        assertThat(runs)
                .containsExactly("13:00-13:05", "13:00-13:02", "13:02-13:04", "13:04-13:05");
    }

    @Test
    void aQueryWaitsForAnEarlierOneThatWritesWhatItReads() throws MetaUnavailableException {
        String text =
                "CREATE CONTINUOUS QUERY second ON db BEGIN SELECT max(v) INTO y FROM (SELECT * FROM x)"
                        + " GROUP BY time(5m) END";
        time.pass(Duration.ofSeconds(30));
        execute(
                MetaCommand.newBuilder()
                        .setCreateContinuousQuery(
                                CreateContinuousQuery.newBuilder()
                                        .setDatabase("db")
                                        .setName("second")
                                        .setText(text)));
        time.pass(Duration.ofMinutes(4));
        runs.clear();
        QueryException away = QueryException.passing("no owner answers", null);
        during =
                () ->
                        failure =
                                runs.size() <= 4 && runs.get(runs.size() - 1).startsWith("13:04")
                                        ? away
                                        : null;

        time.pass(Duration.ofSeconds(80));

        assertThat(runs).hasSize(6).endsWith("13:04-13:05", "13:00-13:05");
    }

    @Test
    void queriesThatAreAlwaysDueKeepNoLaterOneFromItsTurn() throws MetaUnavailableException {
        nodes.subList(1, 3).forEach(this::die);
        for (int i = 0; i < 20; i++) {
            String name = "q" + i;
            execute(
                    MetaCommand.newBuilder()
                            .setCreateContinuousQuery(
                                    CreateContinuousQuery.newBuilder()
                                            .setDatabase("db")
                                            .setName(name)
                                            .setText(
                                                    "CREATE CONTINUOUS QUERY %s ON db BEGIN SELECT max(v) INTO %s FROM m GROUP BY time(1s) END"
                                                            .formatted(name, name))));
        }
        during =
                () -> {
                    late = late.plusSeconds(1);
                    if (runs.size() == 100) {
                        nodes.get(0).queries.close();
                    }
                };
        time.pass(Duration.ofSeconds(5));
        assertThat(nodes.get(0).image().continuousQueries())
                .allMatch(query -> query.ranTo() >= START.getEpochSecond() * 1_000_000_000L);
    }

    @Test
    void aNodeThatReachesFewOfTheLivingRunsNothing() {
        nodes.subList(1, 3).forEach(this::die);
        nodes.get(0).living = Set.of(new NodeId(1), new NodeId(2), new NodeId(3));
        time.pass(Duration.ofSeconds(70));
        assertThat(runs).isEmpty();

        nodes.get(0).living = Set.of(new NodeId(1));
        time.pass(Duration.ofSeconds(5));
        assertThat(runs).isNotEmpty();
    }

    @Test
    void aDebtIsWaitedForButNotForEver() {
        owed = true;
        time.pass(Duration.ofMinutes(4));
        assertThat(runs).allMatch(run -> run.startsWith("12:59-"));
        time.pass(Duration.ofSeconds(210));
        assertThat(runs).endsWith("13:05-13:06", "13:06-13:07");

        owed = false;
        time.pass(Duration.ofMinutes(10));
        owed = true;
        runs.clear();
        time.pass(Duration.ofMinutes(4));
        assertThat(runs)
                .as("the next one is waited for too")
                .allMatch(run -> run.startsWith("13:17-"));
    }

    @Test
    void aQueryThatHasRunIntoTheFutureGoesOnWhenTheClocksAreBack() {
        jumped = Duration.ofHours(5);
        time.pass(Duration.ofSeconds(30));
        assertThat(runs).last().asString().endsWith("-18:00");
        runs.clear();

        jumped = Duration.ZERO;
        time.pass(Duration.ofSeconds(60));

        assertThat(runs).containsExactly("12:00-13:00", "13:00-13:01");
    }

    @Test
    void clocksThatAreSetBackHaveNothingRunAgain() {
        time.pass(Duration.ofSeconds(30));
        runs.clear();

        jumped = Duration.ofDays(-365);
        time.pass(Duration.ofSeconds(60));
        jumped = Duration.ZERO;
        time.pass(Duration.ofSeconds(10));

        assertThat(runs).containsExactly("13:00-13:01");
    }

    @Test
    void aQueryThatIsDroppedWhileItWaitsForItsTurnDoesNotRun() throws MetaUnavailableException {
        nodes.subList(1, 3).forEach(node -> node.queries.close());
        execute(
                MetaCommand.newBuilder()
                        .setCreateContinuousQuery(
                                CreateContinuousQuery.newBuilder()
                                        .setDatabase("db")
                                        .setName("second")
                                        .setText(
                                                "CREATE CONTINUOUS QUERY second ON db BEGIN SELECT max(v) INTO y FROM m GROUP BY time(1m) END")));
        MetaCommand.Builder drop =
                MetaCommand.newBuilder()
                        .setDropContinuousQuery(
                                DropContinuousQuery.newBuilder()
                                        .setDatabase("db")
                                        .setName("second"));
        time.pass(Duration.ofSeconds(30));
        runs.clear();
        during = () -> assertThatCode(() -> execute(drop)).doesNotThrowAnyException();
        late = Duration.ofMinutes(1); // both are due at the next look
        time.pass(Duration.ofSeconds(5));
        assertThat(runs).containsExactly("13:00-13:01");
    }

    /** What it writes when it goes on was made of fewer points than the other node has had. */
    @Test
    void aNodeThatWasFrozenRepeatsTheRunThatAnotherHasTakenOver() {
        time.pass(Duration.ofSeconds(30));
        during =
                () -> {
                    during = () -> {};
                    Node frozen = nodes.stream().filter(this::runsNow).findFirst().orElseThrow();
                    silence(frozen);
                    time.pass(Duration.ofSeconds(20));
                    frozen.dead = false;
                };
        time.pass(Duration.ofSeconds(55));
        assertThat(runs)
                .containsExactly("12:59-13:00", "13:00-13:01", "13:00-13:01", "13:00-13:01");
    }
}
