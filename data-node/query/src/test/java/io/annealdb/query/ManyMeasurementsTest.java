package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.query.ast.DeletingStatement;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.statement.DeleteCheck;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measurements are read page by page, and where pages end does not show in the answer. */
class ManyMeasurementsTest {
    private static final int MEASUREMENTS = 200;

    private static final FakeCluster CLUSTER = cluster();

    @TempDir Path folder;

    /** Each shard has other measurements, with other fields and tags; a few of them are wide. */
    private static FakeCluster cluster() {
        FakeCluster cluster = new FakeCluster(100, 2, 2).create("db");
        Random random = new Random(1);
        for (int point = 0; point < 3 * MEASUREMENTS; point++) {
            int number = random.nextInt(MEASUREMENTS);
            StringBuilder line = new StringBuilder("m" + number);
            line.append(",t").append(random.nextInt(3)).append("=v").append(random.nextInt(3));
            line.append(number % 50 == 7 && random.nextBoolean() ? " f=1i" : " f=1");
            for (int field = number % 20 == 0 ? 30 : 1; field > 0; field--) {
                line.append(",g")
                        .append(random.nextInt(100))
                        .append('_')
                        .append(field)
                        .append("=2");
            }
            cluster.write("db", line + " " + random.nextInt(300));
        }
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SHOW MEASUREMENTS",
                "SHOW MEASUREMENTS LIMIT 70 OFFSET 60",
                "SHOW MEASUREMENTS WITH MEASUREMENT =~ /1/",
                "SHOW MEASUREMENTS WHERE t0 = 'v0' OR t1 = 'v1'",
                "SHOW MEASUREMENTS WHERE t0 = 'v0' AND t1 =~ /[12]/",
                "SHOW MEASUREMENTS WHERE t0 != 'v0' AND t1 !~ /1/ LIMIT 3 OFFSET 9",
                "SHOW MEASUREMENT CARDINALITY",
                "SHOW MEASUREMENT EXACT CARDINALITY FROM /1/, /2/ WHERE t2 = 'v2'",
                "SHOW FIELD KEYS",
                "SHOW FIELD KEYS FROM /1/, m20, /7/ LIMIT 2",
                "SHOW FIELD KEY CARDINALITY",
                "SHOW TAG KEYS",
                "SHOW TAG KEYS WHERE time >= 50 AND time < 250",
                "SHOW TAG KEY CARDINALITY",
                "SHOW TAG VALUES WITH KEY =~ /t[01]/",
                "SHOW TAG VALUES CARDINALITY WITH KEY = t1",
                "SHOW SERIES EXACT CARDINALITY",
                "SELECT sum(f) FROM /m/",
            })
    @Tag("long")
    void pagesOfAnySizeGiveTheSameAnswer(String statement) {
        String whole = Answer.of(CLUSTER, statement);
        assertThat(whole).isNotEmpty().doesNotContainIgnoringCase("error");
        for (long share : new long[] {2_048, 4_096, 15_000}) {
            assertThat(
                            LittleMemory.answer(
                                    CLUSTER, statement, QueryLimits.NONE, 1 << 20, share, folder))
                    .isEqualTo(whole);
        }
        assertThat(CLUSTER.allClosed()).isTrue();
    }

    @Test
    void aDeleteByAFieldOfTheLastPageIsRefused() {
        FakeCluster cluster = cluster().write("db", "z,t0=v0 last=1 1");
        DeleteCheck check = new DeleteCheck(cluster, cluster, Contexts.withShare(4_096));
        DeletingStatement.Delete delete =
                (DeletingStatement.Delete)
                        InfluxQl.parse("DELETE WHERE last = 'x'", Map.of()).get(0);
        assertThatThrownBy(() -> check.passes(delete)).hasMessageContaining("fields not supported");
    }
}
