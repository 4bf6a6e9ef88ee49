package io.annealdb.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResumedStepsTest {
    private static final int NONE = -1;

    @TempDir private Path folder;

    /** Two steps and a half, of which one batch is changed; how many batches it sends. */
    private int sent(int changed) throws IOException {
        try (var state = ImportState.open(folder.resolve("state"))) {
            return sent(new ResumedSteps(state), changed);
        }
    }

    private static int sent(ResumedSteps steps, int changed) throws IOException {
        int sent = 0;
        for (int batch = 0; batch < 160; batch++) {
            byte[] lines = {(byte) batch, (byte) (batch == changed ? 1 : 0)};
            sent += steps.isStored("db", "", lines) ? 0 : 1;
            if (steps.isStepFull()) {
                steps.endStep(batch < 64 ? List.of("conflict") : List.of());
            }
        }
        return sent;
    }

    @Test
    void theSameLinesGoOnAfterTheLastStep() throws IOException {
        assertThat(sent(NONE)).isEqualTo(160);
        assertThat(sent(NONE)).isEqualTo(32);
    }

    @Test
    void otherLinesBeginAnew() throws IOException {
        sent(NONE);
        assertThat(sent(0)).isEqualTo(160);
    }

    @Test
    void aChangeInWhatWasPassedOverEndsTheRunAndTheNextBeginsAnew() throws IOException {
        for (int changed : new int[] {1, 63, 64, 100}) {
            Files.deleteIfExists(folder.resolve("state"));
            sent(NONE);

            assertThatThrownBy(() -> sent(changed)).hasMessageContaining("Run this again");
            assertThat(sent(changed)).isEqualTo(160);
        }
    }

    @Test
    void whatWasRefusedInAStepThatIsPassedOverIsStillReported() throws IOException {
        sent(NONE);
        try (var state = ImportState.open(folder.resolve("state"))) {
            assertThat(state.refused()).containsExactly("conflict");
        }
    }
}
