package io.annealdb.data.query;

import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.exec.Inquiry;
import io.annealdb.query.exec.OutdatedPlanException;
import io.annealdb.query.exec.ReadsAhead;
import io.annealdb.query.statement.PlannedSelect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins several SELECTs of a request with one round trip. No failure is reported here: a statement
 * that has one is left to be executed by itself, when its turn has come. For one use.
 */
final class JointSelects {
    private static final Logger LOG = LoggerFactory.getLogger(JointSelects.class);

    /** No more are planned once the query holds this part of its share: the first needs room. */
    private static final int PLANS_SHARE = 8;

    private record Planned(PlannedSelect select, ShardReadings readings) {
        void abandon() {
            select.abandon();
            readings.room().close();
        }
    }

    private final ClusterShards shards;
    private final QueryMemory.Room room;
    private final Supplier<ShardReadings> readings;
    private final Function<ShardReadings, QueryContext> contexts;

    /** Those that have no answer yet. */
    private final Deque<Planned> planned = new ArrayDeque<>();

    /**
     * @param room of the query
     * @param readings of one more statement
     */
    JointSelects(
            ClusterShards shards,
            QueryMemory.Room room,
            Supplier<ShardReadings> readings,
            Function<ShardReadings, QueryContext> contexts) {
        this.shards = shards;
        this.room = room;
        this.readings = readings;
        this.contexts = contexts;
    }

    /** As {@link Statements#prepareTogether}. */
    List<StatementAnswer> prepare(List<SelectStatement> selects) {
        List<StatementAnswer> answers = new ArrayList<>();
        try {
            shards.askTogether(plan(selects));
            while (!planned.isEmpty()) {
                Planned next = planned.peek();
                answers.add(
                        new ShardedAnswer(
                                next.select.result(), next.readings, next.readings.room()));
                planned.remove();
            }
        } catch (QueryException | StackOverflowError again) {
            // It is reported by the statement that has it.
        } catch (RuntimeException e) {
            LOG.warn("Statements that were begun together are executed one by one.", e);
        } finally {
            planned.forEach(Planned::abandon);
        }
        return answers;
    }

    private Map<ShardReadings, List<Inquiry<?>>> plan(List<SelectStatement> selects) {
        Map<ShardReadings, List<Inquiry<?>>> inquiries = new LinkedHashMap<>();
        AtomicLong aheadBytes = ReadsAhead.budget(room);
        for (SelectStatement select : selects) {
            ShardReadings own = readings.get();
            PlannedSelect plan =
                    new PlannedSelect(select, shards.readBy(own), aheadBytes, contexts.apply(own));
            planned.add(new Planned(plan, own));
            try {
                SystemSources.refuse(select.sources());
                inquiries.put(own, plan.plan(Math.max(1, ReadsAhead.AT_ONCE_MAX / selects.size())));
            } catch (QueryException | OutdatedPlanException e) {
                planned.removeLast().abandon();
                break;
            }
            if (room.own() > room.share() / PLANS_SHARE) {
                break;
            }
        }
        return inquiries;
    }
}
