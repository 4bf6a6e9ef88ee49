package io.annealdb.data.repair;

import io.annealdb.points.Each;
import io.annealdb.points.ShardId;
import io.annealdb.storage.Shard;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sums large copies one at a time in the background, the newest first. After a wide delete that
 * takes minutes for each, and a question about many roots leaves out those that are not done: else
 * its deadline would pass, and none of this node's shards would be compared. A copy that a repair
 * waits for goes first, and each such question waits anew. A shard has one entry at most. For any
 * thread.
 */
final class SummingQueue {
    /** Reading all of a smaller copy takes a second or two. */
    static final long LARGE_BYTES = 16 << 20;

    /** Two thirds of the deadline of a call. */
    static final Duration WAIT_MAX = Duration.ofSeconds(40);

    private static final Logger LOG = LoggerFactory.getLogger(SummingQueue.class);

    /** Nobody waits for it after {@code dueMillis}. */
    private record Entry(Shard shard, boolean urgent, long dueMillis, CountDownLatch done) {
        Entry urgentUntil(long millis) {
            return new Entry(shard, true, millis, done);
        }
    }

    private static final Comparator<Entry> PRIORITY =
            Comparator.comparing(Entry::urgent)
                    .thenComparingLong(entry -> entry.shard.spec().grid().range().end());

    private final Executor threads;
    private final InstantSource clock;
    private final long largeBytes;
    private final Duration waitMax;
    private final Map<ShardId, Entry> entries = new TreeMap<>();
    private boolean working;

    SummingQueue(Executor threads, InstantSource clock, long largeBytes, Duration waitMax) {
        this.threads = threads;
        this.clock = clock;
        this.largeBytes = largeBytes;
        this.waitMax = waitMax;
    }

    /** Has some copies summed, waits a while, and returns those that are not done. */
    Set<ShardId> unfinished(List<Shard> shards, boolean urgent) {
        Set<ShardId> unfinished = new HashSet<>();
        List<Shard> slow =
                Each.filter(shards, shard -> !shard.isSummed() && shard.bytes() >= largeBytes);
        for (Entry entry : add(slow, urgent)) {
            if (!await(entry)) {
                unfinished.add(entry.shard.spec().id());
            }
        }
        return unfinished;
    }

    private synchronized List<Entry> add(List<Shard> shards, boolean urgent) {
        long due = clock.millis() + waitMax.toMillis();
        List<Entry> added = new ArrayList<>();
        for (Shard shard : shards) {
            Entry entry =
                    entries.computeIfAbsent(
                            shard.spec().id(),
                            id -> new Entry(shard, false, due, new CountDownLatch(1)));
            if (urgent) {
                entries.put(shard.spec().id(), entry.urgentUntil(entry.dueMillis));
            }
            added.add(urgent ? entry.urgentUntil(due) : entry);
        }
        startNext();
        return added;
    }

    private boolean await(Entry entry) {
        try {
            return entry.done.await(entry.dueMillis - clock.millis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void startNext() {
        if (!working && !entries.isEmpty()) {
            Entry next = Collections.max(entries.values(), PRIORITY);
            threads.execute(() -> sum(next));
            working = true;
        }
    }

    private void sum(Entry entry) {
        try {
            entry.shard.root();
        } catch (IOException | RuntimeException e) {
            LOG.debug("{} cannot be summed; the answer for its root says why", entry.shard, e);
        } finally {
            ended(entry);
        }
    }

    private synchronized void ended(Entry entry) {
        entries.remove(entry.shard.spec().id());
        entry.done.countDown();
        working = false;
        startNext();
    }
}
