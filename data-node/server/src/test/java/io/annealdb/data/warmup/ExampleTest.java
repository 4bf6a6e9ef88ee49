package io.annealdb.data.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.node.ThreadScheduler;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The example answers as a node does: else it would warm up the code that reports errors. */
@Timeout(60)
class ExampleTest {
    @Test
    void everyStatementOfTheWarmUpFindsRowsHereAndThere() throws IOException {
        List<String> statements = new ArrayList<>(WarmUp.SHORT);
        statements.addAll(WarmUp.LONG);
        statements.addAll(WarmUp.BROWSING);
        InstantSource clock = InstantSource.system();
        try (ThreadScheduler threads = new ThreadScheduler("test");
                Example here = new Example(threads, clock, false);
                Example there = new Example(threads, clock, true)) {
            for (String statement : statements) {
                assertThat(here.ask(statement, false))
                        .as(statement)
                        .contains("\"values\":[[")
                        .doesNotContain("error")
                        .isEqualTo(there.ask(statement, false));
                assertThat(here.ask(statement, true)).as(statement).contains("\"values\":[[");
            }
            assertThat(there.ask("SELECT count(idle) FROM load WHERE time < 1d", true))
                    .contains("[[0," + Example.MACHINES * Example.ROWS + "]]");
            assertThat(here.ask("DROP DATABASE example")).contains("error");
        }
    }
}
