package io.annealdb.meta.log;

import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices a disk that does not take the log's entries, and gives up the lead for it. Ratis commits
 * nothing that the leader has not on its own disk, while its heartbeats keep the others from
 * electing: one disk would stop all changes of the cluster. One thread checks, any may ask.
 */
final class LogStall {
    private static final Logger LOG = LoggerFactory.getLogger(LogStall.class);

    /** Checks in a row, a second apart: a disk that is merely busy takes less for an fsync. */
    private static final int CHECKS_MAX = 4;

    private final String name;
    private long flushed; // at the last check
    private volatile int checks; // that have found entries waiting, and no more flushed

    LogStall(String name) {
        this.name = name;
    }

    /** To be called each second. */
    void check(RaftRun run) {
        boolean wasStalled = isStalled();
        RaftRun.Progress progress = run.progress();
        boolean waits = progress.flushed() < progress.appended();
        checks = !waits ? 0 : progress.flushed() == flushed ? checks + 1 : 1;
        flushed = progress.flushed();
        if (isStalled() && !wasStalled) {
            LOG.error("{}: {}", name, trouble().orElseThrow());
        } else if (wasStalled && !isStalled()) {
            LOG.info("{}: its disk takes the log again.", name);
        }
        if (isStalled() && run.peers().size() > 1) {
            try {
                run.stepDown();
            } catch (IOException e) {
                LOG.warn("{}: cannot give up the lead yet: {}", name, RaftRun.rootOf(e));
            }
        }
    }

    boolean isStalled() {
        return checks > CHECKS_MAX;
    }

    /** For how long it has been stalled; 0 if it is not. */
    int seconds() {
        int count = checks;
        return count > CHECKS_MAX ? count - 1 : 0;
    }

    /** For operators; empty if the disk takes what it is given. */
    Optional<String> trouble() {
        return isStalled()
                ? Optional.of(
                        "its disk has not taken an entry of the log for "
                                + seconds()
                                + " s. Next: dmesg | tail")
                : Optional.empty();
    }
}
