package io.annealdb.data.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import io.annealdb.meta.client.MetaUnavailableException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class FailingCallsTest {
    private final FailingCalls calls = new FailingCalls(last -> last);
    private final CountDownLatch answer = new CountDownLatch(1);

    private FutureTask<String> blockedCall() throws InterruptedException {
        CountDownLatch sent = new CountDownLatch(1);
        FailingCalls.Call<String> slow =
                () -> {
                    sent.countDown();
                    Uninterruptibles.awaitUninterruptibly(answer);
                    return "late";
                };
        FutureTask<String> task = new FutureTask<>(() -> calls.run(slow));
        new Thread(task).start();
        sent.await();
        return task;
    }

    private static String away() throws MetaUnavailableException {
        throw new MetaUnavailableException("away");
    }

    @Test
    void callsRunSideBySideWhileMetaAnswers() throws Exception {
        FutureTask<String> first = blockedCall();
        assertThat(calls.run(() -> "second")).isEqualTo("second");
        answer.countDown();
        assertThat(first.get()).isEqualTo("late");
    }

    @Test
    void afterAFailureOneCallerWaitsUntilMetaIsBack() throws Exception {
        assertThatThrownBy(() -> calls.run(FailingCallsTest::away)).hasMessage("away");
        FutureTask<String> trying = blockedCall();
        assertThatThrownBy(() -> calls.run(() -> "not sent")).hasMessage("away");

        answer.countDown();
        assertThat(trying.get()).isEqualTo("late");
        assertThat(calls.run(() -> "sent")).isEqualTo("sent");
    }
}
