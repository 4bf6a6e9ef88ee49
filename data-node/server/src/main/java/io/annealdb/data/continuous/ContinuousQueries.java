package io.annealdb.data.continuous;

import com.codahale.metrics.Counter;
import com.codahale.metrics.MetricRegistry;
import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.query.QueryRequest;
import io.annealdb.data.query.ReadMode;
import io.annealdb.data.query.RunningQuery;
import io.annealdb.data.query.StatementAnswer;
import io.annealdb.data.query.Statements;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ContinuousQueryInfo;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.meta.client.MetaService;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.NodeId;
import io.annealdb.points.time.Scheduler;
import io.annealdb.proto.ClaimContinuousRuns;
import io.annealdb.proto.ContinuousRunProto;
import io.annealdb.proto.EndContinuousRuns;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MetaReply;
import io.annealdb.query.QueryException;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.continuous.ContinuousQuery;
import io.annealdb.query.continuous.ContinuousQuery.Run;
import java.io.Closeable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the continuous queries that fall to this node.
 *
 * <pre>
 *   due ── meta gives the run to one node ─▶ SELECT … INTO ─┬─ done ─▶ the next interval
 *    ▲                                                      ├─ can never succeed ─▶ logged; the next interval
 *    └──────── the node died, or a retry may help ◀─────────┘
 * </pre>
 *
 * So no interval is left out, and none is run by two nodes unless meta takes one of them for dead;
 * that one runs it once more when it finds out. One thread looks and runs; nothing else touches its
 * maps.
 */
public final class ContinuousQueries implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ContinuousQueries.class);

    /** Runs that a node takes at a time: what it has taken, others leave to it. */
    private static final int TAKEN_MAX = 16;

    /** Meta gives no run to another node so soon: it takes ten seconds to count as dead. */
    private static final Duration SURELY_OWN = Duration.ofSeconds(5);

    private static final Duration REPEATED_WITHIN = Duration.ofHours(1);

    /** After a run that may succeed another time. */
    private static final Duration REST = Duration.ofSeconds(10);

    /** Runs that went so far beyond the present were made by a clock that had jumped. */
    private static final Duration AHEAD_MAX = Duration.ofHours(1);

    private final ContinuousSettings settings;
    private final NodeId self;
    private final ClusterView cluster;
    private final MetaService meta;
    private final PeerHealth health;
    private final BooleanSupplier superseded;
    private final Statements statements;
    private final Scheduler scheduler;
    private final InstantSource clock;
    private final InstantSource paced;
    private final InstantSource steady;
    private final OutageWait outage;
    private final Counter done;
    private final Counter failed;

    private final Map<Long, ContinuousQuery> parsed = new HashMap<>();
    private final Map<Long, Instant> resting = new HashMap<>();

    /** Of queries whose last run here has read a copy with a debt. */
    private final Map<Long, DebtWait> owed = new HashMap<>();

    /** Queries of which a run was too much: they go on in short steps until nothing is due. */
    private final Set<Long> inShortSteps = new HashSet<>();

    /** Runs that another node may have taken over, and until when they are tried. */
    private final Map<Due, Instant> toRepeat = new LinkedHashMap<>();

    /** Queries whose warnings are in the log: most would be the same at each run. */
    private final Set<Long> warned = new HashSet<>();

    /** The id of the last query of a full batch; 0 after one that took all that was due. */
    private long lastInTurn;

    private Optional<Scheduler.Task> looking = Optional.empty();
    private volatile Optional<RunningQuery> running = Optional.empty();
    private volatile boolean closed;

    /** A run that is due. */
    private record Due(ContinuousQueryInfo query, Run run) {
        ContinuousRunProto.Builder message() {
            return ContinuousRunProto.newBuilder()
                    .setQueryId(query.id())
                    .setRanTo(query.ranTo())
                    .setRunsTo(run.to());
        }
    }

    /**
     * @param superseded whether another process has this node's place, and so its runs
     * @param clock what time it is: a run is claimed up to then
     * @param paced the time of the hybrid clock, which follows no clock that is set
     * @param steady the time that passes, whoever sets a clock
     */
    public ContinuousQueries(
            ContinuousSettings settings,
            NodeId self,
            ClusterView cluster,
            MetaService meta,
            PeerHealth health,
            BooleanSupplier superseded,
            Statements statements,
            Scheduler scheduler,
            InstantSource clock,
            InstantSource paced,
            InstantSource steady,
            MetricRegistry metrics) {
        this.settings = settings;
        this.self = self;
        this.cluster = cluster;
        this.meta = meta;
        this.health = health;
        this.superseded = superseded;
        this.statements = statements;
        this.scheduler = scheduler;
        this.clock = clock;
        this.paced = paced;
        this.steady = steady;
        this.outage = new OutageWait(cluster);
        this.done = metrics.counter("cq.ok");
        this.failed = metrics.counter("cq.fail");
    }

    /** Begins to look, if this node is to run any. */
    public synchronized void start() {
        if (settings.enabled()) {
            looking = Optional.of(scheduler.every(settings.runInterval(), this::look));
        }
    }

    private void look() {
        if (superseded.getAsBoolean() || outage.holdsBack(steady.instant())) {
            return;
        }
        repeat();
        try {
            List<Due> taken;
            do {
                Instant claimed = steady.instant();
                taken = take(due());
                List<ContinuousRunProto> ended = new ArrayList<>();
                for (Due each : taken) {
                    ended.add(each.message().setDone(run(each)).build());
                }
                if (Duration.between(claimed, steady.instant()).compareTo(SURELY_OWN) > 0) {
                    noteThoseTakenOver(taken);
                }
                end(ended);
            } while (!taken.isEmpty() && !closed);
        } catch (MetaUnavailableException e) {
            LOG.debug("Continuous queries wait for meta.", e);
        }
    }

    /**
     * This node may have been frozen between reading and writing, and have overwritten what another
     * one has made of more points since.
     */
    private void noteThoseTakenOver(List<Due> taken) {
        ClusterImage image = newestOrEmpty();
        for (Due each : taken) {
            boolean own =
                    image.continuousQuery(each.query().id())
                            .flatMap(ContinuousQueryInfo::run)
                            .filter(run -> run.node().equals(self))
                            .isPresent();
            if (!own) {
                toRepeat.put(each, steady.instant().plus(REPEATED_WITHIN));
            }
        }
    }

    private ClusterImage newestOrEmpty() {
        try {
            return cluster.linearizable();
        } catch (MetaUnavailableException e) {
            return ClusterImage.EMPTY;
        }
    }

    private void repeat() {
        toRepeat.values().removeIf(until -> steady.instant().isAfter(until));
        if (!toRepeat.isEmpty() && !isInMinority()) {
            toRepeat.keySet().removeIf(each -> !rests(each.query()) && run(each));
        }
    }

    private List<Due> due() {
        ClusterImage image = cluster.image();
        if (isInMinority()) {
            return List.of();
        }
        List<ContinuousQueryInfo> queries = image.continuousQueries();
        Set<Long> ids = queries.stream().map(ContinuousQueryInfo::id).collect(Collectors.toSet());
        parsed.keySet().retainAll(ids);
        resting.keySet().retainAll(ids);
        owed.keySet().retainAll(ids);
        inShortSteps.retainAll(ids);
        warned.retainAll(ids);
        List<Due> due = new ArrayList<>();
        for (ContinuousQueryInfo query : inTurn(queries)) {
            if (due.size() < TAKEN_MAX && !rests(query) && !runsElsewhere(query, image)) {
                due(query, image)
                        .filter(run -> !waitsForAnother(query, run, image))
                        .ifPresent(run -> due.add(new Due(query, run)));
            }
        }
        lastInTurn = due.size() == TAKEN_MAX ? due.get(TAKEN_MAX - 1).query().id() : 0;
        return due;
    }

    /** Those after the last that had its turn come first: early ones may be due all the time. */
    private Iterable<ContinuousQueryInfo> inTurn(List<ContinuousQueryInfo> queries) {
        return Iterables.concat(
                Iterables.filter(queries, query -> query.id() > lastInTurn),
                Iterables.filter(queries, query -> query.id() <= lastInTurn));
    }

    /** If so, this node's copies miss most writes, and the others run the queries. */
    private boolean isInMinority() {
        return health.isInMinority(self, cluster.livingByMeta());
    }

    /**
     * Whether a query that was made earlier has yet to write what a run reads. InfluxDB runs them
     * in that order, and chains such as minutes to hours rely on it.
     */
    private boolean waitsForAnother(ContinuousQueryInfo query, Run run, ClusterImage image) {
        return image.continuousQueries().stream()
                .filter(other -> other.id() < query.id() && notInFuture(other.ranTo()) < run.end())
                .anyMatch(other -> isDueToFeed(other, parsed(query)));
    }

    private boolean isDueToFeed(ContinuousQueryInfo info, ContinuousQuery reader) {
        try {
            ContinuousQuery query = parsed(info);
            return query.feeds(reader)
                    && query.due(
                                    notInFuture(info.created()),
                                    notInFuture(info.ranTo()),
                                    nanos(clock.instant()),
                                    1)
                            .isPresent();
        } catch (QueryException e) {
            return false; // it never runs, which is logged at its own turn
        }
    }

    private ContinuousQuery parsed(ContinuousQueryInfo info) {
        return parsed.computeIfAbsent(info.id(), id -> ContinuousQuery.parse(info.text()));
    }

    private boolean rests(ContinuousQueryInfo query) {
        return steady.instant().isBefore(resting.getOrDefault(query.id(), Instant.MIN));
    }

    /** Meta decides; this only spares it questions. */
    private boolean runsElsewhere(ContinuousQueryInfo query, ClusterImage image) {
        return query.run()
                .filter(run -> !run.node().equals(self) && health.live(run.node()))
                .flatMap(run -> image.dataNode(run.node()).map(node -> Map.entry(run, node)))
                .filter(each -> each.getKey().incarnation() == each.getValue().incarnation())
                .isPresent();
    }

    private Optional<Run> due(ContinuousQueryInfo info, ClusterImage image) {
        try {
            ContinuousQuery query = parsed(info);
            long now = nanos(clock.instant());
            long later =
                    now - settings.runInterval().toNanos() * RunOrder.placeOf(self, info, image);
            int most = inShortSteps.contains(info.id()) ? 1 : ContinuousQuery.INTERVALS_MAX;
            long created = notInFuture(info.created());
            long ranTo = notInFuture(info.ranTo());
            Optional<Run> run =
                    query.due(created, ranTo, later, most)
                            .flatMap(soon -> query.due(created, ranTo, now, most));
            if (run.isEmpty()) {
                inShortSteps.remove(info.id());
            }
            return run;
        } catch (QueryException e) {
            LOG.warn("Continuous query {} cannot run: {}", info.name(), e.getMessage());
            resting.put(info.id(), steady.instant().plus(Duration.ofHours(1)));
            return Optional.empty();
        }
    }

    /**
     * A query that was made, or has run, in the future goes back to shortly before the present, or
     * it would rest until that date. Both clocks must say so: the other explanation is a clock that
     * was set back, and then years would be run again.
     */
    private long notInFuture(long time) {
        Instant present = Comparators.max(clock.instant(), paced.instant());
        return time > nanos(present.plus(AHEAD_MAX)) ? nanos(present.minus(AHEAD_MAX)) : time;
    }

    private static long nanos(Instant time) {
        return time.getEpochSecond() * 1_000_000_000 + time.getNano();
    }

    /** Those that meta gives to this node. */
    private List<Due> take(List<Due> due) throws MetaUnavailableException {
        if (due.isEmpty() || closed) {
            return List.of();
        }
        ClaimContinuousRuns.Builder claim =
                ClaimContinuousRuns.newBuilder()
                        .setNodeId(self.value())
                        .setIncarnation(incarnation());
        due.forEach(each -> claim.addRuns(each.message()));
        MetaReply reply = execute(MetaCommand.newBuilder().setClaimContinuousRuns(claim));
        return due.stream()
                .filter(each -> reply.getContinuousQueriesList().contains(each.query().id()))
                .toList();
    }

    private void end(List<ContinuousRunProto> ended) throws MetaUnavailableException {
        if (!ended.isEmpty()) {
            execute(
                    MetaCommand.newBuilder()
                            .setEndContinuousRuns(
                                    EndContinuousRuns.newBuilder()
                                            .setNodeId(self.value())
                                            .setIncarnation(incarnation())
                                            .addAllRuns(ended)));
        }
    }

    private int incarnation() {
        return cluster.image().dataNode(self).map(node -> node.incarnation()).orElse(0);
    }

    /** This node's image has the change when it returns. */
    private MetaReply execute(MetaCommand.Builder command) throws MetaUnavailableException {
        MetaReply reply = meta.execute(command.setNow(clock.millis()).build());
        if (!reply.getError().isEmpty()) {
            LOG.warn("Meta refuses the runs of continuous queries: {}", reply.getError());
        }
        if (cluster.image().version() < reply.getImageVersion()) {
            cluster.linearizable();
        }
        return reply;
    }

    /** Whether it is done with; else it is due again. */
    private boolean run(Due due) {
        ContinuousQueryInfo info = due.query();
        if (cluster.image().continuousQuery(info.id()).isEmpty()) {
            return true; // dropped while the runs before it were at work
        }
        String database =
                cluster.image().database(info.databaseId()).map(DatabaseInfo::name).orElse("");
        if (due.run().to() < info.ranTo()) {
            LOG.warn(
                    "{} has run until {}, by a clock that was ahead. It goes on from {}.",
                    named(info, database),
                    time(info.ranTo()),
                    time(due.run().start()));
        }
        SelectStatement select = parsed.get(info.id()).over(due.run());
        Instant start = steady.instant();
        boolean over;
        try (RunningQuery query = statements.begin(select::toString, database)) {
            running = Optional.of(query);
            if (closed) {
                return false;
            }
            QueryRequest request = new QueryRequest(database, "", ReadMode.CLUSTER, false);
            try (StatementAnswer answer = statements.execute(select, request, query)) {
                long points = written(answer);
                over = isGoodEnough(info, answer);
                (over ? done : failed).inc();
                if (!over) {
                    LOG.warn("{} runs again: {}", named(info, database), answer.warnings());
                } else if (!answer.incomplete().isEmpty()) {
                    LOG.warn(
                            "{} goes on, though [{}, {}) may miss points: {}",
                            named(info, database),
                            time(due.run().start()),
                            time(due.run().end()),
                            answer.warnings());
                } else if (settings.logEnabled()) {
                    LOG.info(
                            "{} has written {} points of [{}, {}) in {} ms.",
                            named(info, database),
                            points,
                            time(due.run().start()),
                            time(due.run().end()),
                            Duration.between(start, steady.instant()).toMillis());
                }
                if (answer.incomplete().isEmpty()
                        && !answer.warnings().isEmpty()
                        && warned.add(info.id())) {
                    LOG.warn("{}: {}", named(info, database), answer.warnings());
                }
            }
        } catch (QueryException e) {
            failed.inc();
            boolean tooLong =
                    e.isTooCostly() || e.isOverLimit() && !inShortSteps.contains(info.id());
            over = !e.passes() && !tooLong && !closed;
            if (tooLong) {
                inShortSteps.add(info.id());
            }
            LOG.warn(
                    "{} has failed over [{}, {}){}: {}",
                    named(info, database),
                    time(due.run().start()),
                    time(due.run().end()),
                    over ? "" : " and runs again",
                    e.getMessage());
        } catch (RuntimeException e) {
            failed.inc();
            over = true;
            LOG.error("{} failed by a fault of ours", named(info, database), e);
        } finally {
            running = Optional.empty();
        }
        if (!over) {
            resting.put(info.id(), steady.instant().plus(REST));
        }
        return over;
    }

    private boolean isGoodEnough(ContinuousQueryInfo query, StatementAnswer answer) {
        if (answer.incomplete().isEmpty()) {
            owed.remove(query.id());
            return true;
        }
        return answer.missesOnlyDebts()
                && owed.computeIfAbsent(query.id(), id -> new DebtWait()).isOver(steady.instant());
    }

    private static String named(ContinuousQueryInfo query, String database) {
        return "Continuous query " + query.name() + " on " + database;
    }

    private static Instant time(long ns) {
        return Instant.ofEpochSecond(
                Math.floorDiv(ns, 1_000_000_000L), Math.floorMod(ns, 1_000_000_000L));
    }

    private static long written(StatementAnswer answer) {
        long points = 0;
        while (answer.hasNext()) {
            var rows = answer.next().rows();
            while (rows.hasNext()) {
                points += (Long) rows.next()[1];
            }
        }
        return points;
    }

    /** A run under way is cut short; another node takes it. */
    @Override
    public synchronized void close() {
        closed = true;
        looking.ifPresent(Scheduler.Task::cancel);
        running.ifPresent(RunningQuery::cancel);
    }
}
