package io.annealdb.meta.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.decide.Decisions;
import io.annealdb.meta.liveness.LivenessTable;
import io.annealdb.proto.HeartbeatRequest;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RegisterDataNode;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class NamesInUseTest {
    private long millis = 1_000_000;
    private boolean runs = true;
    private boolean listens;
    private int incarnation = 1;
    private final LivenessTable table = new LivenessTable(() -> Instant.ofEpochMilli(millis));
    private final ClusterImage image =
            ClusterImage.EMPTY.apply(
                    Decisions.decide(
                                    ClusterImage.EMPTY,
                                    MetaCommand.newBuilder()
                                            .setRegisterDataNode(start("a:1", "first"))
                                            .build())
                            .records());
    private final NamesInUse names =
            new NamesInUse(
                    () -> image,
                    table,
                    address -> listens,
                    time -> {
                        millis += time.toMillis();
                        if (runs) {
                            beat();
                        }
                    });

    private static RegisterDataNode start(String address, String startId) {
        return RegisterDataNode.newBuilder()
                .setName("data-1")
                .setRpcAddress(address)
                .setStartId(startId)
                .build();
    }

    private void beat() {
        table.heard(HeartbeatRequest.newBuilder().setNodeId(1).setIncarnation(incarnation).build());
    }

    @Test
    void aSecondProcessElsewhereIsRefusedWhileTheFirstRuns() throws InterruptedException {
        beat();
        assertThat(names.refusal(start("b:1", "second")))
                .hasValueSatisfying(
                        why -> assertThat(why).startsWith("data-1 runs at a:1 already"));
    }

    @Test
    void aNodeThatHasMovedIsTakenOnceItsOldAddressIsSilent() throws InterruptedException {
        beat();
        runs = false;
        assertThat(names.refusal(start("b:1", "second"))).isEmpty();
    }

    @Test
    void aStartAtTheSameAddressAndARepeatedCallAreTakenAtOnce() throws InterruptedException {
        beat();
        long before = millis;
        assertThat(names.refusal(start("a:1", "second"))).isEmpty();
        assertThat(names.refusal(start("b:1", "first"))).isEmpty();
        assertThat(millis).isEqualTo(before);
    }

    @Test
    void aCloneThatClaimsTheAddressOfItsOriginalIsRefused() throws InterruptedException {
        beat();
        listens = true;
        assertThat(names.refusal(start("a:1", "second"))).isPresent();
        runs = false; // a proxy listens
        assertThat(names.refusal(start("a:1", "second"))).isEmpty();
    }

    @Test
    void aNodeThatHasMovedWhileMetaWasAwayIsNotRefusedForItsOwnHeartbeats()
            throws InterruptedException {
        incarnation = 2 | Integer.MIN_VALUE;
        beat();
        assertThat(names.refusal(start("b:1", "second"))).isEmpty();
    }

    @Test
    void anotherFolderIsRefusedWhileTheOriginalHasYetToRegister() throws InterruptedException {
        incarnation = 2 | Integer.MIN_VALUE;
        beat();
        assertThat(names.refusal(start("b:1", "second").toBuilder().setFolderId("new").build()))
                .isPresent();
    }

    @Test
    void whereBothHaveStartedWithoutMetaTheOneAtTheKnownAddressWins() throws InterruptedException {
        incarnation = 2 | Integer.MIN_VALUE;
        beat();
        incarnation = 2; // it registers while the other waits
        assertThat(names.refusal(start("b:1", "second"))).isPresent();
    }
}
