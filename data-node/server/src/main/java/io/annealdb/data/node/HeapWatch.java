package io.annealdb.data.node;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryNotificationInfo;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.ListenerNotFoundException;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;

/**
 * Says when the heap is nearly full, so that a query is ended and the engine gives way before the
 * node ends. Notified by the JVM after each collection that leaves little free.
 *
 * <p>The small collections of G1 leave much of the garbage among old objects to later ones. So
 * their word counts only where next to nothing is free; that of a whole collection counts before.
 *
 * <p>Shares are of the whole heap. The serial collector's pool of old objects is two thirds of it,
 * and what does not fit there stays among the young ones.
 */
final class HeapWatch implements AutoCloseable {
    /** What live data of an engine does not come to. */
    private static final double FULL = 0.8;

    private static final double FULL_WITH_GARBAGE = 0.92;

    /** In use while garbage fills the rest: the next whole collection might come too late. */
    private static final double FULL_AND_GROWING = 0.65;

    private static final Duration RECENT = Duration.ofSeconds(5);

    /** Those of G1 that leave garbage among old objects. */
    private static final Set<String> SMALL_COLLECTIONS =
            Set.of("G1 Young Generation", "G1 Concurrent GC");

    private final NotificationEmitter memory =
            (NotificationEmitter) ManagementFactory.getMemoryMXBean();
    private final NotificationListener listener;

    /**
     * @param whenNearlyFull called in a thread of the JVM, which it must not keep
     */
    HeapWatch(Runnable whenNearlyFull) {
        List<MemoryPoolMXBean> watched = oldPools();
        for (MemoryPoolMXBean pool : watched) {
            pool.setCollectionUsageThreshold((long) (pool.getUsage().getMax() * FULL));
        }
        listener =
                (notification, none) -> {
                    if (notification
                                    .getType()
                                    .equals(
                                            MemoryNotificationInfo
                                                    .MEMORY_COLLECTION_THRESHOLD_EXCEEDED)
                            && isFull(
                                    MemoryNotificationInfo.from(
                                            (CompositeData) notification.getUserData()))) {
                        whenNearlyFull.run();
                    }
                };
        if (!watched.isEmpty()) {
            memory.addNotificationListener(listener, null, null);
        }
    }

    private static Stream<MemoryPoolMXBean> heapPools() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP);
    }

    /** Those for young objects are emptied by each collection. */
    private static List<MemoryPoolMXBean> oldPools() {
        return heapPools()
                .filter(MemoryPoolMXBean::isUsageThresholdSupported)
                .filter(pool ->
                        pool.isCollectionUsageThresholdSupported() && pool.getUsage().getMax() > 0)
                .toList();
    }

    /**
     * Collects all garbage, and returns the share of the heap that stays in use; 0 if the JVM was
     * started so that it ignores the request.
     */
    static double liveShare() {
        long before = collections();
        System.gc();
        if (collections() == before) {
            return 0;
        }
        return shareOfHeap(heapPools().map(MemoryPoolMXBean::getCollectionUsage));
    }

    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(collector -> collector.getCollectionCount())
                .sum();
    }

    /**
     * Whether what fills the heap is in use. Queries that merge much leave garbage among old
     * objects faster than small collections take it: a whole one, which is due then, tells.
     */
    static boolean isFullWithoutGarbage() {
        if (wasLeftFull()) {
            return true;
        }
        if (oldPools().stream().noneMatch(pool -> hasNextToNothingFree(pool.getUsage()))) {
            return false; // it has been collected since the notification
        }
        double live = liveShare();
        return live == 0 || live > FULL_AND_GROWING;
    }

    private static boolean isFull(MemoryNotificationInfo old) {
        return hasNextToNothingFree(old.getUsage()) || wasLeftFull();
    }

    private static boolean hasNextToNothingFree(MemoryUsage old) {
        return shareOfHeap(Stream.of(old)) > FULL_WITH_GARBAGE;
    }

    /** Whether a whole collection has just left the heap nearly full. */
    private static boolean wasLeftFull() {
        return ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class).stream()
                .filter(collector -> !SMALL_COLLECTIONS.contains(collector.getName()))
                .map(GarbageCollectorMXBean::getLastGcInfo)
                .anyMatch(last -> last != null && leftLittle(last));
    }

    private static boolean leftLittle(GcInfo last) {
        long age = ManagementFactory.getRuntimeMXBean().getUptime() - last.getEndTime();
        Map<String, MemoryUsage> left = last.getMemoryUsageAfterGc();
        return age < RECENT.toMillis()
                && shareOfHeap(heapPools().map(pool -> left.get(pool.getName()))) > FULL;
    }

    private static double shareOfHeap(Stream<MemoryUsage> pools) {
        long used = pools.filter(Objects::nonNull).mapToLong(MemoryUsage::getUsed).sum();
        return used / (double) Runtime.getRuntime().maxMemory();
    }

    @Override
    public void close() {
        try {
            memory.removeNotificationListener(listener);
        } catch (ListenerNotFoundException e) {
            // No pool could be watched.
        }
    }
}
