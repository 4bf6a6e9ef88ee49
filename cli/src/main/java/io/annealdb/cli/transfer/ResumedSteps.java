package io.annealdb.cli.transfer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * Which batches of lines an interrupted import has stored. They are noted in steps, each by two
 * checksums: that of its first batch tells another source before anything is passed over, that of
 * all its batches a source that has changed.
 */
final class ResumedSteps {
    static final int BATCHES = 64;

    private final ImportState state;
    private final CRC32C checksum = new CRC32C();
    private long step;
    private int batches; // of that step
    private long first;

    ResumedSteps(ImportState state) {
        this.state = state;
    }

    /** Takes the next batch; whether it is to be passed over. */
    boolean isStored(String database, String policy, byte[] lines) throws IOException {
        checksum.update((database + "\n" + policy + "\n").getBytes(StandardCharsets.UTF_8));
        checksum.update(lines);
        if (batches++ == 0) {
            first = checksum.getValue();
            if (step == 0 && state.contentOf(0).orElse(0) >>> Integer.SIZE != first) {
                state.clear();
            }
        }
        return state.isDone(step);
    }

    boolean isStepFull() {
        return batches == BATCHES;
    }

    /**
     * All batches so far are stored, or were passed over.
     *
     * @throws IOException if those that were passed over are not those that were stored
     */
    void endStep(List<String> refusals) throws IOException {
        state.noteRefused(refusals);
        long content = first << Integer.SIZE | checksum.getValue();
        if (state.contentOf(step).orElse(content) != content) {
            state.forget();
            throw new IOException(
                    "the lines are not those of the import that was interrupted, so it cannot go"
                            + " on. Run this again: it begins anew.");
        }
        if (batches > 0 && !state.isDone(step)) {
            state.finished(Map.of(step, content), state.tally().flush());
        }
        step++;
        batches = 0;
        checksum.reset();
    }
}
