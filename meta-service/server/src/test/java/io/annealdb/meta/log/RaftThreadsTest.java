package io.annealdb.meta.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.util.Daemon;
import org.apache.ratis.util.ExitUtils;
import org.junit.jupiter.api.Test;

class RaftThreadsTest {
    private static final Runnable FAILS =
            () -> {
                throw new IllegalStateException("the log is closed");
            };

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final List<Throwable> passedOn = new CopyOnWriteArrayList<>();

    /** Its parent stands for the handler of the JVM. */
    private RaftThreads threads() throws InterruptedException {
        ThreadGroup parent =
                new ThreadGroup("node") {
                    @Override
                    public void uncaughtException(Thread thread, Throwable cause) {
                        passedOn.add(cause);
                    }
                };
        RaftThreads[] made = new RaftThreads[1];
        run(new Thread(parent, () -> made[0] = new RaftThreads("m1", failures::add)));
        return made[0];
    }

    private static Thread failingThreadOfRatis(ThreadGroup group) {
        return Daemon.newBuilder()
                .setName("m1-leader")
                .setThreadGroup(group)
                .setRunnable(FAILS)
                .build();
    }

    private static void run(Thread thread) throws InterruptedException {
        thread.start();
        thread.join();
    }

    @Test
    void aThreadOfRatisThatDiesFailsItsOwnLogAlone() throws Exception {
        run(failingThreadOfRatis(threads()));

        assertThat(failures).singleElement().asString().contains("the log is closed");
        assertThat(passedOn).isEmpty();
    }

    @Test
    void oneThatRunsIntoTheClosedLogIsNoFailure() throws Exception {
        RaftThreads threads = threads();
        threads.closing();

        run(failingThreadOfRatis(threads));

        assertThat(failures).isEmpty();
        assertThat(passedOn).isEmpty();
    }

    @Test
    void ratisDoesNotKeepTheHandlerOfTheJvm() throws Exception {
        threads();
        ExitUtils.isTerminated(); // any first use installs it

        assertThat("" + Thread.getDefaultUncaughtExceptionHandler()).doesNotContain("ratis");
    }

    @Test
    void theFailureOfAnyOtherThreadIsPassedOn() throws Exception {
        run(new Thread(threads(), FAILS));

        assertThat(failures).isEmpty();
        assertThat(passedOn).hasSize(1);
    }
}
