package io.annealdb.storage.block;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Builds the {@link SeriesLifetimes} of a file once reads have cost about as much without them, and
 * has them cached. For any thread.
 */
final class LazyLifetimes {
    /** A scan passes over one series in the time in which so many are entered. */
    private static final int BUILD_RATIO = 8;

    /** The same for the union of their bitmaps, at worst. */
    private static final int UNION_RATIO = 512;

    private final BlockFile file;
    private final LazyIndex index;
    private volatile Reference<SeriesLifetimes> cached = new WeakReference<>(null);
    private final Lock building = new ReentrantLock();
    private long askedWithout; // series; guarded by that lock

    LazyLifetimes(BlockFile file, LazyIndex index) {
        this.file = file;
        this.index = index;
    }

    /** Empty unless they pay for a read of so many series. */
    Optional<SeriesLifetimes> forRead(int series) {
        if (series == 0 || series < file.seriesCount() / UNION_RATIO) {
            return Optional.empty();
        }
        return Optional.ofNullable(SectionCache.OF_PROCESS.use(cached))
                .or(() -> buildInTurn(series));
    }

    /** A read that costs less than a build waits for no other's. */
    private Optional<SeriesLifetimes> buildInTurn(int series) {
        if (series >= file.seriesCount() / BUILD_RATIO) {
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

    private Optional<SeriesLifetimes> buildIfDue(int series) {
        SeriesLifetimes lifetimes = cached.get();
        askedWithout += series;
        if (lifetimes == null && askedWithout >= file.seriesCount() / BUILD_RATIO) {
            lifetimes = new SeriesLifetimes(file, index.series());
            cached = SectionCache.OF_PROCESS.add(lifetimes, lifetimes.heapBytes());
            askedWithout = 0;
        }
        return Optional.ofNullable(lifetimes);
    }

    void evict() {
        SectionCache.OF_PROCESS.remove(cached);
    }
}
