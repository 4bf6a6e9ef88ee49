package io.annealdb.data.image;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/**
 * The time that meta is given to start beside a data node which has started without it. Any thread
 * may use it.
 */
final class MetaStart {

    private final Duration grace;
    private final CountDownLatch leader = new CountDownLatch(1);
    private volatile Stopwatch since; // null unless the node has started without meta

    MetaStart(Duration grace) {
        this.grace = grace;
    }

    void expect() {
        since = Stopwatch.createStarted();
    }

    void leaderAnswered() {
        leader.countDown();
    }

    /** Returns at once if meta has had a leader since the node's start, or its time is over. */
    void await() {
        Stopwatch expected = since;
        if (expected != null) {
            Uninterruptibles.awaitUninterruptibly(leader, grace.minus(expected.elapsed()));
        }
    }
}
