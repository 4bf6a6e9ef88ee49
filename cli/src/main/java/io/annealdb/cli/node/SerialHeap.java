package io.annealdb.cli.node;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.function.LongSupplier;
import javax.management.NotificationEmitter;

/**
 * Keeps the heap of the serial collector near what is in use. By itself that collector grows the
 * old generation to its maximum before it collects there, and has no flag against it.
 */
public final class SerialHeap {
    /** Garbage may take so much, or as much as the live objects if that is more. */
    private static final long GARBAGE_MIN = 96L << 20;

    private final LongSupplier oldBytes;
    private final Runnable fullCollection;
    private long limit = GARBAGE_MIN;

    SerialHeap(LongSupplier oldBytes, Runnable fullCollection) {
        this.oldBytes = oldBytes;
        this.fullCollection = fullCollection;
    }

    /** For the life of the process; does nothing under another collector. */
    public static void keepSmall() {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("Tenured Gen")) {
                new SerialHeap(() -> pool.getUsage().getUsed(), System::gc).listen();
            }
        }
    }

    private void listen() {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector.getName().equals("Copy")
                    && collector instanceof NotificationEmitter young) {
                young.addNotificationListener((_, _) -> afterYoungCollection(), null, null);
            }
        }
    }

    /** Called in the JVM's one thread for notifications. */
    void afterYoungCollection() {
        if (oldBytes.getAsLong() > limit) {
            fullCollection.run();
            long live = oldBytes.getAsLong();
            limit = live + Math.max(live, GARBAGE_MIN);
        }
    }
}
