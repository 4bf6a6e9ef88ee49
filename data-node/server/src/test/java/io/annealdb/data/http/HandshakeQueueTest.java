package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {
    @Test
    void stepsThatWaitRunNewestFirstUnlessCancelled() {
        HandshakeQueue queue = new HandshakeQueue(1);
        List<String> run = new ArrayList<>();
        Runnable closed = () -> run.add("closed");

        queue.submit(() -> {
            queue.submit(() -> run.add("old"));
            queue.submit(closed);
            queue.submit(() -> run.add("new"));
            queue.cancel(closed);
            run.add("first");
        });
        queue.submit(() -> run.add("later"));

        assertThat(run).containsExactly("first", "new", "old", "later");
    }
}
