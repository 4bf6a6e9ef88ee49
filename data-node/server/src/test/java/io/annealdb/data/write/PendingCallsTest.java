package io.annealdb.data.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.NodeId;
import org.junit.jupiter.api.Test;

class PendingCallsTest {
    private final PendingCalls pending = new PendingCalls(1_000, 1_200);

    /** How many calls of 10 bytes a peer takes that answers none. */
    private int untilRefused(int peer) {
        int calls = 0;
        while (pending.begin(new NodeId(peer), 10).isEmpty()) {
            calls++;
        }
        return calls;
    }

    @Test
    void silentPeersLeaveRoomForOthers() {
        assertThat(untilRefused(1)).isEqualTo(60);
        assertThat(untilRefused(2)).isEqualTo(60);
        assertThat(untilRefused(3)).isEqualTo(8);
    }

    @Test
    void aWriteOfAnySizeGoesToAPeerThatHasNone() {
        NodeId peer = new NodeId(1);
        assertThat(pending.begin(peer, 5_000)).isEmpty();
        assertThat(pending.begin(peer, 1)).hasValue("5000 bytes of writes wait for it already");
        pending.end(peer, 5_000);
        assertThat(untilRefused(1)).isEqualTo(60);
    }
}
