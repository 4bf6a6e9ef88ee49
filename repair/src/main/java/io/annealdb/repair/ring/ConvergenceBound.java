package io.annealdb.repair.ring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest time of equality: how long it takes, at most, from a loss until all owners of the
 * shard are equal, as long as all of them live and nothing new is lost.
 *
 * @param checkInterval how long a difference may stand before somebody looks
 * @param queueWait how long the shard waits behind others
 * @param owners how many the ring goes over
 * @param bytes of the shard: the most that one hop can have to send
 * @param bytesPerSecond what a hop may send; 0: unlimited, counted as {@link #UNLIMITED}
 * @param hopTimeout without progress a hop ends after that time
 */
public record ConvergenceBound(
        Duration checkInterval,
        Duration queueWait,
        int owners,
        long bytes,
        long bytesPerSecond,
        Duration hopTimeout) {
    /** Less than any disk or network on which a node runs should give. */
    static final long UNLIMITED = 20_000_000;

    public ConvergenceBound {
        if (owners < 1 || bytes < 0 || bytesPerSecond < 0) {
            throw new IllegalArgumentException(
                    "owners=" + owners + ", bytes=" + bytes + ", bytes/s=" + bytesPerSecond);
        }
    }

    /** From the moment when a ring begins. */
    public static ConvergenceBound ofRing(
            int owners, long bytes, long bytesPerSecond, Duration hopTimeout) {
        return new ConvergenceBound(
                Duration.ZERO, Duration.ZERO, owners, bytes, bytesPerSecond, hopTimeout);
    }

    /** {@code interval + queue + 2(n-1) x (bytes / rate + hop timeout)}, to whole milliseconds. */
    public Duration latest() {
        return checkInterval.plus(queueWait).plus(sending()).plus(timeouts());
    }

    /**
     * Of the rings of several shards, one after the other. Those of a {@linkplain Batching batch}
     * take each hop together, and count its timeout once.
     *
     * @param unsized of shards whose size is not known: each goes alone
     */
    public static Duration latestOfAll(
            List<ConvergenceBound> rings, List<ConvergenceBound> unsized) {
        Duration sum =
                unsized.stream()
                        .map(ConvergenceBound::latest)
                        .reduce(Duration.ZERO, Duration::plus);
        List<Duration> shared = new ArrayList<>();
        for (ConvergenceBound ring : rings) {
            if (Batching.isSmall(ring.bytes, ring.bytesPerSecond)) {
                sum = sum.plus(ring.latest()).minus(ring.timeouts());
                shared.add(ring.timeouts());
            } else {
                sum = sum.plus(ring.latest());
            }
        }
        long batches = (shared.size() + Batching.SHARDS_MAX - 1) / Batching.SHARDS_MAX;
        return sum.plus(
                shared.stream()
                        .max(Duration::compareTo)
                        .orElse(Duration.ZERO)
                        .multipliedBy(batches));
    }

    private Duration sending() {
        long rate = bytesPerSecond == 0 ? UNLIMITED : bytesPerSecond;
        return Duration.ofMillis((long) Math.ceil(bytes * 1000.0 / rate)).multipliedBy(hops());
    }

    private Duration timeouts() {
        return hopTimeout.multipliedBy(hops());
    }

    private long hops() {
        return 2L * (owners - 1);
    }
}
