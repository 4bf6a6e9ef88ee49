package io.annealdb.data.node;

import static io.annealdb.data.node.RealCluster.T0;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.annealdb.data.write.Consistency;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that reaches neither meta nor a peer does not take "no group" for "no points". */
@Tag("long")
class CutOffNodeTest {
    private static final String WARNING = "may not know the newest shard groups";

    @Test
    void aQueryBeyondItsGroupsSaysSo(@TempDir Path root) throws Exception {
        try (RealCluster cluster = new RealCluster(root, 2).start(1, 2)) {
            cluster.createDatabase("db");
            cluster.write(1, Consistency.ALL, "m v=1 " + T0);
            assertThat(cluster.query(1, "SELECT v FROM m")).doesNotContain(WARNING);

            cluster.meta.cutOff();
            cluster.stop(2);

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> cluster.query(1, "SELECT v FROM m").contains(WARNING));
            assertThat(cluster.query(1, "SELECT v FROM m WHERE time <= " + T0))
                    .doesNotContain(WARNING);
            assertThat(cluster.get(1, "/query?db=db&require=complete&q=SELECT+v+FROM+m"))
                    .contains("complete answer required");
        }
    }
}
