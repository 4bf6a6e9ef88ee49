package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.annealdb.points.line.LineProtocol;
import io.annealdb.points.line.ParsedLines;
import io.annealdb.points.line.Precision;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class RowsBudgetTest {
    private static final int LARGE = 1 << 20;

    private final RowsBudget budget = new RowsBudget(1, 100);
    private final AtomicInteger parses = new AtomicInteger();

    private ParsedLines parse() {
        parses.incrementAndGet();
        byte[] body = "m v=1\n".repeat(10).getBytes(StandardCharsets.UTF_8);
        return LineProtocol.parse(body, body.length, Precision.NANOSECOND, 0);
    }

    @Test
    void aLargeBodyIsNotParsedWhileRowsFillTheBudgetButASmallOneIs() throws InterruptedException {
        RowsBudget.Held first = budget.parse(LARGE, this::parse);
        Thread second = new Thread(() -> budget.parse(LARGE, this::parse).close());
        second.start();
        await().until(() -> second.getState() == Thread.State.WAITING);
        assertThat(parses).hasValue(1);

        budget.parse(10, this::parse).close();
        assertThat(parses).hasValue(2);

        first.close();
        second.join();
        assertThat(parses).hasValue(3);
    }
}
