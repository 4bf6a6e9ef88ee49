package io.annealdb.storage.block;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Builds something that spares reads of a file a look at each series, once they have cost about as
 * much without it, and has it cached. For any thread.
 */
final class LazySection<T> {
    private final IntSupplier buildCost;
    private final Supplier<T> build;
    private final ToLongFunction<T> heapBytes;
    private volatile Reference<T> cached = new WeakReference<>(null);
    private final Lock building = new ReentrantLock();
    private long askedWithout; // series; guarded by that lock

    /**
     * @param buildCost how many series a scan passes over in the time of a build
     */
    LazySection(IntSupplier buildCost, Supplier<T> build, ToLongFunction<T> heapBytes) {
        this.buildCost = buildCost;
        this.build = build;
        this.heapBytes = heapBytes;
    }

    /** Empty unless it pays for a read of so many series. */
    Optional<T> forRead(int series) {
        if (series == 0) {
            return Optional.empty();
        }
        return Optional.ofNullable(SectionCache.OF_PROCESS.use(cached))
                .or(() -> buildInTurn(series));
    }

    /** A read that costs less than a build waits for no other's. */
    private Optional<T> buildInTurn(int series) {
        if (series >= buildCost.getAsInt()) {
            building.lock();
        } else if (!building.tryLock()) {
            return Optional.empty();
        }
        try {
            return buildIfDue(series);
        } finally {
            building.unlock();
        }
    }

    private Optional<T> buildIfDue(int series) {
        T section = cached.get();
        askedWithout += series;
        if (section == null && askedWithout >= buildCost.getAsInt()) {
            section = build.get();
            cached = SectionCache.OF_PROCESS.add(section, heapBytes.applyAsLong(section));
            askedWithout = 0;
        }
        return Optional.ofNullable(section);
    }

    void evict() {
        SectionCache.OF_PROCESS.remove(cached);
    }
}
