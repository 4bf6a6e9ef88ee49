package io.annealdb.meta.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.ClusterImage;
import io.annealdb.points.NodeId;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RegisterDataNode;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HistoryWatchTest {
    private Instant now = Instant.EPOCH;
    private final HistoryWatch watch = new HistoryWatch(() -> now, new Random(1));

    @Test
    void noDataNodeJoinsAnEmptyClusterWhileThoseOfALostOneCall() {
        MetaCommand register =
                MetaCommand.newBuilder()
                        .setRegisterDataNode(RegisterDataNode.newBuilder().setName("new"))
                        .build();
        watch.refused(new NodeId(2), "lost");

        assertThat(watch.admit(register, ClusterImage.EMPTY).getUndecided().getWhy())
                .contains("anneal meta recover", "For a new cluster instead");

        now = now.plusSeconds(10);
        assertThat(watch.admit(register, ClusterImage.EMPTY).hasRegisterDataNode()).isTrue();
    }
}
