package io.annealdb.data.query;

import com.google.common.collect.Iterables;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.Statement;
import io.annealdb.query.exec.Inquiry;
import io.annealdb.query.exec.OutdatedPlanException;
import io.annealdb.query.exec.ReadBudget;
import io.annealdb.query.exec.ReadsAhead;
import io.annealdb.query.statement.PlannedSelect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Several SELECTs of a request that share their first round trip. After a failure there, those that
 * it concerns are executed by themselves: so each has its own error, when its turn has come.
 */
final class JointSelects implements Statements.Joint {
    private static final Logger LOG = LoggerFactory.getLogger(JointSelects.class);

    /** No more are planned once the query holds this part of its share: the first needs room. */
    private static final int PLANS_SHARE = 8;

    /** Their request. A node that has not answered one of them is not asked by the others. */
    interface Request {
        /** For one more statement. */
        ShardReadings readings();

        QueryContext contextOf(ShardReadings readings);

        /** Executes one by itself. */
        StatementAnswer alone(SelectStatement select, boolean readLater);
    }

    private record Planned(PlannedSelect select, ShardReadings readings) {
        void abandon() {
            select.abandon();
            readings.room().close();
        }
    }

    private final Request request;
    private final Deque<SelectStatement> left;

    /** Of the first of those that are left. */
    private final Deque<Planned> planned = new ArrayDeque<>();

    private JointSelects(List<SelectStatement> selects, Request request) {
        this.request = request;
        this.left = new ArrayDeque<>(selects);
    }

    /** The first of some statements, as far as they change nothing and are sure to gain. */
    static List<SelectStatement> firstOf(List<Statement> statements) {
        List<SelectStatement> selects = new ArrayList<>();
        for (Statement statement : Iterables.limit(statements, ReadsAhead.AT_ONCE_MAX)) {
            // A slice is found with the first read, by names that are assumed until then.
            if (!(statement instanceof SelectStatement select)
                    || select.changes()
                    || select.seriesLimit() != 0
                    || select.seriesOffset() != 0) {
                break;
            }
            selects.add(select);
        }
        return selects;
    }

    /**
     * Plans them, and waits for that round trip.
     *
     * @param selects as {@link #firstOf} has them
     * @param room of the query
     */
    static JointSelects begin(
            List<SelectStatement> selects,
            Request request,
            ClusterShards shards,
            QueryMemory.Room room) {
        JointSelects joint = new JointSelects(selects, request);
        try {
            shards.askTogether(joint.plan(shards, room));
        } catch (QueryException | StackOverflowError again) {
            joint.close();
        } catch (RuntimeException e) {
            LOG.warn("Statements that were begun together are executed one by one.", e);
            joint.close();
        }
        return joint;
    }

    private Map<ShardReadings, List<Inquiry<?>>> plan(ClusterShards shards, QueryMemory.Room room) {
        Map<ShardReadings, List<Inquiry<?>>> inquiries = new LinkedHashMap<>();
        ReadBudget readBudget = new ReadBudget(room);
        for (SelectStatement select : left) {
            ShardReadings readings = request.readings();
            PlannedSelect plan =
                    new PlannedSelect(
                            select,
                            shards.readBy(readings),
                            readBudget,
                            request.contextOf(readings));
            planned.add(new Planned(plan, readings));
            try {
                SystemSources.refuse(select.sources());
                inquiries.put(readings, plan.plan(left.size()));
            } catch (QueryException | OutdatedPlanException again) {
                planned.removeLast().abandon();
                break;
            }
            if (room.own() > room.share() / PLANS_SHARE) {
                break;
            }
        }
        return inquiries;
    }

    @Override
    public Optional<StatementAnswer> next(boolean readLater) {
        if (left.isEmpty()) {
            return Optional.empty();
        }
        SelectStatement select = left.remove();
        Planned next = planned.poll();
        if (next != null) {
            try {
                return Optional.of(
                        new ShardedAnswer(
                                next.select.result(), next.readings, next.readings.room()));
            } catch (OutdatedPlanException e) {
                next.abandon();
            } catch (RuntimeException | Error e) {
                next.abandon();
                throw e;
            }
        }
        return Optional.of(request.alone(select, readLater));
    }

    @Override
    public void close() {
        planned.forEach(Planned::abandon);
        planned.clear();
    }
}
