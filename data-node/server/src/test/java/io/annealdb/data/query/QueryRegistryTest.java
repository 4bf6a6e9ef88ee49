package io.annealdb.data.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.codahale.metrics.MetricRegistry;
import io.annealdb.points.NodeId;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryLimits;
import io.grpc.Context;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class QueryRegistryTest {
    private final QueryRegistry queries =
            new QueryRegistry(
                    new NodeId(1),
                    QuerySettings.UNBOUNDED,
                    InstantSource.system(),
                    new MetricRegistry());

    @Test
    void whenTheHeapIsNearlyFullTheQueryThatHasAllocatedMostIsEnded() {
        RunningQuery small =
                CompletableFuture.supplyAsync(() -> queries.begin(() -> "SELECT 1", "db")).join();
        RunningQuery large = queries.begin(() -> "SELECT 2", "db");
        assertThat(queries.endLargest(() -> true)).as("neither can be the reason").isFalse();
        long sum = 0;
        for (int i = 0; i < 40; i++) {
            sum += new byte[1 << 20].length;
        }
        assertThat(sum).isEqualTo(40 << 20);
        assertThat(queries.endLargest(() -> false)).as("its garbage is the reason").isTrue();
        assertThat(large.cancelled().getAsBoolean()).isFalse();
        assertThat(queries.endLargest(() -> true)).isTrue();
        assertThat(small.cancelled().getAsBoolean()).isFalse();
        assertThatThrownBy(() -> large.cancelled().getAsBoolean())
                .isInstanceOf(QueryException.class)
                .hasMessageContaining("memory was nearly full");
        assertThat(queries.endLargest(() -> true)).as("it is on its way out").isFalse();
        small.close();
        large.close();
    }

    @Test
    void aReadForAPeerCountsAsWell() {
        RunningQuery small =
                CompletableFuture.supplyAsync(() -> queries.begin(() -> "SELECT 1", "db")).join();
        RunningQuery served = queries.serve("totals of shard 7");
        long sum = 0;
        for (int i = 0; i < 40; i++) {
            sum += new byte[1 << 20].length;
        }
        assertThat(sum).isEqualTo(40 << 20);
        assertThat(queries.endLargest(() -> true)).isTrue();
        small.check();
        assertThatThrownBy(served::check).hasMessageContaining("memory was nearly full");
        served.close();
        assertThat(queries.endLargest(() -> true)).isFalse();
        assertThat(queries.running()).hasSize(1);
    }

    @Test
    void ofManyLargeQueriesAQuarterIsEnded() {
        List<RunningQuery> large = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            large.add(queries.begin(() -> "SELECT 1", "db"));
        }
        long sum = 0;
        for (int i = 0; i < 40; i++) {
            sum += new byte[1 << 20].length;
        }
        assertThat(sum).isEqualTo(40 << 20);
        assertThat(queries.endLargest(() -> true)).isTrue();
        assertThat(large.stream().filter(QueryRegistryTest::goesOn)).hasSize(6);
    }

    private static boolean goesOn(RunningQuery query) {
        try {
            query.check();
            return true;
        } catch (QueryException ended) {
            return false;
        }
    }

    @Test
    void theMoreQueriesRunTheLessMayEachHold() {
        RunningQuery first = queries.begin(() -> "SELECT 1", "db");
        long alone = first.room().share();
        for (int others = 1; others < 8; others++) {
            queries.begin(() -> "SELECT 2", "db");
        }
        assertThat(first.room().share()).isEqualTo(alone / 4);
    }

    @Test
    void aQueryThatWaitsForAPeerIsEndedWhenItsTimeIsUp() {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
        QuerySettings settings =
                new QuerySettings(QueryLimits.NONE, Duration.ofSeconds(30), 0, Duration.ZERO, 0);
        QueryRegistry bounded =
                new QueryRegistry(new NodeId(1), settings, now::get, new MetricRegistry());
        RunningQuery query = bounded.begin(() -> "SELECT 1", "db");
        query.call(() -> {
            bounded.endOverdue();
            assertThat(Context.current().isCancelled()).isFalse();
            now.set(Instant.EPOCH.plusSeconds(31));
            bounded.endOverdue();
            assertThat(Context.current().isCancelled()).isTrue();
            return null;
        });
        assertThat(query.isEnded()).as("nor does it wait for its client").isTrue();
        assertThatThrownBy(query::check).hasMessage("query-timeout limit exceeded");
    }

    @Test
    void aQueryThatRunsLongIsLoggedAtItsEndOrWhenItDoesNotCome() {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
        QuerySettings settings =
                new QuerySettings(QueryLimits.NONE, Duration.ZERO, 0, Duration.ofSeconds(5), 0);
        QueryRegistry logged =
                new QueryRegistry(new NodeId(1), settings, now::get, new MetricRegistry());
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(QueryRegistry.class);
        logger.setLevel(Level.WARN);
        logger.setAdditive(false);
        logger.addAppender(log);
        try (RunningQuery slow = logged.begin(() -> "SELECT \"a\nb\"", "db")) {
            slow.askedBy("bob", "127.0.0.1");
            now.set(Instant.EPOCH.plusSeconds(6));
            slow.check();
            slow.answered(2);
            slow.answered(1);
            logged.endOverdue();
            assertThat(log.list).isEmpty();
            now.set(Instant.EPOCH.plusSeconds(70));
            logged.endOverdue();
            logged.endOverdue();
        } finally {
            logger.detachAppender(log);
            logger.setAdditive(true);
            logger.setLevel(null);
        }
        String query =
                "duration=70.000s user=\"bob\" client=127.0.0.1 database=\"db\" rows=3"
                        + " text=\"SELECT \\\"a\\nb\\\"\"";
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "Slow query, which still runs (KILL QUERY 1001 ends it): " + query,
                        "Slow query: " + query);
    }
}
