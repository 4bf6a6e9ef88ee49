package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class EventLoopTest {
    @Test
    void aReplyDoesNotWaitForAllReads() {
        EventLoop loop = new EventLoop();
        List<String> done = new CopyOnWriteArrayList<>();
        loop.execute(() -> {
            for (int i = 0; i < 1_000; i++) {
                loop.executeRead(() -> {
                    if (done.isEmpty()) {
                        loop.execute(() -> done.add("reply"));
                    }
                    done.add("read");
                });
            }
        });
        await().until(() -> done.size() == 1_001);
        loop.stop();

        assertThat(done.indexOf("reply")).isEqualTo(EventLoop.READS_A_TURN);
    }
}
