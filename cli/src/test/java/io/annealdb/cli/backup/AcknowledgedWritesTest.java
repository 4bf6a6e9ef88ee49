package io.annealdb.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.DataNodeInfo;
import io.annealdb.points.NodeId;
import io.annealdb.proto.PendingWritesReply;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Node 1 keeps hints for two others, and each look waits 15 s for a fourth that is frozen. */
class AcknowledgedWritesTest {
    private Instant now = Instant.EPOCH;
    private int looks;

    private Map<NodeId, PendingWritesReply> look(List<DataNodeInfo> nodes) {
        looks++;
        now = now.plusSeconds(15);
        return Map.of(
                new NodeId(1), PendingWritesReply.newBuilder().addHinted(2).addHinted(3).build(),
                new NodeId(2), PendingWritesReply.getDefaultInstance(),
                new NodeId(3), PendingWritesReply.getDefaultInstance());
    }

    @Test
    void allOwnersShareHalfAMinuteHoweverLongALookTakes() {
        AcknowledgedWrites writes =
                new AcknowledgedWrites(this::look, List.of(FilesCallTest.node("")), () -> now);
        assertThat(writes.awaitHints(new NodeId(2))).isPresent();
        assertThat(looks).isEqualTo(1 + 3);
        assertThat(writes.awaitHints(new NodeId(3))).isPresent();
        assertThat(looks).isEqualTo(1 + 3 + 1);
    }
}
