package io.annealdb.query.exec;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardContent;
import io.annealdb.points.parallel.SharedWork;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads all rows of a scan into the heap, unless they take more than so many bytes. The parts that
 * are begun have their share of these, so a scan that gives too much is given up early.
 */
final class BoundedScan {
    /** Shares that may be taken in advance: some series have more rows than others. */
    private static final int ADVANCE = 2;

    private final List<ShardContent.Part> parts;
    private final long bytesMax;
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private volatile boolean givenUp;

    BoundedScan(List<ShardContent.Part> parts, long bytesMax) {
        this.parts = parts;
        this.bytesMax = bytesMax;
    }

    /**
     * Once.
     *
     * @param allowance is charged also for rows that are dropped: that bounds the wasted work
     * @return empty if they are too many
     */
    Optional<List<SeriesColumns>> read(Allowance allowance, Question.Means means) {
        List<Callable<List<SeriesColumns>>> work = Each.map(parts, part -> () -> read(part, means));
        List<SeriesColumns> rows = new ArrayList<>();
        new SharedWork<>(work).finish(means.helpers(), means.threads()).forEach(rows::addAll);
        allowance.take(bytes.get());
        if (givenUp) {
            allowance.admitNoMore();
            return Optional.empty();
        }
        return Optional.of(rows);
    }

    private List<SeriesColumns> read(ShardContent.Part part, Question.Means means) {
        List<SeriesColumns> rows = new ArrayList<>();
        if (givenUp) {
            return rows;
        }
        means.holding().accept(0);
        begun.incrementAndGet();
        for (Iterator<SeriesColumns> runs = part.rows(); !givenUp && runs.hasNext(); ) {
            SeriesColumns run = runs.next();
            rows.add(run);
            long allowed = bytesMax * (begun.get() + ADVANCE) / (parts.size() + ADVANCE);
            if (bytes.addAndGet(run.heapBytes()) > allowed) {
                givenUp = true;
            }
        }
        return rows;
    }
}
