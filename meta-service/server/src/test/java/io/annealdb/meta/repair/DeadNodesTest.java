package io.annealdb.meta.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.NodeId;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class DeadNodesTest {
    private static final NodeId NODE = new NodeId(2);
    private static final long USUAL = 60_000;

    private long millis;
    private boolean isDead;
    private final DeadNodes nodes =
            new DeadNodes(node -> isDead, () -> Instant.ofEpochMilli(millis));

    @Test
    void aNodeWithHeartbeatsIsAlwaysAsked() {
        nodes.failed(NODE);
        assertThat(nodes.deadline(NODE, USUAL)).hasValue(USUAL);
    }

    @Test
    void aDeadNodeIsAskedBrieflyNowAndThenAndAtOnceWhenItIsBack() {
        isDead = true;
        assertThat(nodes.deadline(NODE, USUAL)).hasValue(DeadNodes.CALL_MILLIS_MAX);
        nodes.failed(NODE);
        assertThat(nodes.deadline(NODE, USUAL)).isEmpty();
        millis += DeadNodes.ASKED_EVERY_MILLIS;
        assertThat(nodes.deadline(NODE, USUAL)).hasValue(DeadNodes.CALL_MILLIS_MAX);
        nodes.failed(NODE);
        isDead = false;
        assertThat(nodes.deadline(NODE, USUAL)).hasValue(USUAL);
    }
}
