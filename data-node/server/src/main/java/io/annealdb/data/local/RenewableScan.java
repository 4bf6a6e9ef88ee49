package io.annealdb.data.local;

import io.annealdb.data.peer.ColumnStream;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardContent;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.ShardView;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A scan of this node's copy whose view may be taken from it. It goes on in a new one, after the
 * last point that it has read: no row comes twice or is skipped, and what was written or deleted
 * meanwhile shows in the rest. One thread reads it, any may release it.
 */
final class RenewableScan implements ColumnStream {
    /** The copy, and the means to read it. */
    interface Source {
        /** As it is at the moment; throws if it cannot be read any more. */
        ShardView view();

        /** Into how many parts a scan is cut, at most. */
        int partsMax();

        ScanAhead rows(List<ShardContent.Part> parts, boolean search);

        RuntimeException damaged(DamagedException cause);
    }

    private final Source source;
    private final ShardContent.Scan scan;
    private final OpenScans all;

    /** Held while rows are read, and while the view changes. */
    private final Lock lock = new ReentrantLock();

    private volatile ShardView view; // null while it has none
    private volatile boolean toBeReleased;
    private volatile Runnable checkpoint = () -> {};
    private ScanAhead runs; // of the view; null until it is read
    private SeriesColumns next;
    private boolean closed;

    /** The last point that was read; null before the first. */
    private SeriesKey lastSeries;

    private long lastTime;

    /**
     * @param first closed at the end of the scan, or when it is released
     */
    static RenewableScan begin(
            ShardView first, ShardContent.Scan scan, Source source, OpenScans all) {
        RenewableScan begun = new RenewableScan(source, scan, all);
        begun.view = first;
        all.add(begun);
        return begun;
    }

    private RenewableScan(Source source, ShardContent.Scan scan, OpenScans all) {
        this.source = source;
        this.scan = scan;
        this.all = all;
    }

    /** Finding the series may take long, so it waits for the reader's checkpoint. */
    private void read(ShardContent.Scan what) {
        view.setCheckpoint(() -> checkpoint.run());
        try {
            List<ShardContent.Part> parts =
                    lastSeries == null
                            ? view.parts(what, source.partsMax())
                            : view.partsAfter(what, lastSeries, lastTime, source.partsMax());
            runs = source.rows(parts, what.filter().isPresent() && what.ranksMeasurements());
        } catch (RuntimeException e) {
            closeView();
            throw e;
        }
    }

    @Override
    public void setCheckpoint(Runnable checkpoint) {
        this.checkpoint = checkpoint;
    }

    @Override
    public boolean hasNext() {
        if (next != null) {
            return true;
        }
        lock.lock();
        try {
            advance();
            return next != null;
        } catch (DamagedException e) {
            close();
            throw source.damaged(e);
        } finally {
            lock.unlock();
        }
    }

    private void advance() {
        if (closed) {
            return;
        }
        if (toBeReleased) {
            closeView();
        }
        if (view == null) {
            view = source.view();
            // Without its progress: by that, series which were read ahead are answered already.
            read(scan.between(scan.minTime(), scan.maxTime()));
        } else if (runs == null) {
            read(scan);
        }
        if (!runs.hasNext()) {
            close();
            return;
        }
        next = runs.next();
        if (next.size() > 0) {
            lastSeries = next.series();
            lastTime = next.times()[next.size() - 1];
        }
    }

    @Override
    public SeriesColumns next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the scan is at its end");
        }
        SeriesColumns run = next;
        next = null;
        return run;
    }

    /** As {@link ShardView#outdatedBytes}. */
    long outdatedBytes() {
        ShardView current = view;
        return current == null ? 0 : current.outdatedBytes();
    }

    /**
     * Gives up the view: at once, or, while a run is being read, before the next one.
     *
     * @return false if that was pending already
     */
    boolean release() {
        boolean first = !toBeReleased;
        toBeReleased = true;
        if (lock.tryLock()) {
            try {
                closeView();
            } finally {
                lock.unlock();
            }
        }
        return first;
    }

    private void closeView() {
        toBeReleased = false;
        ShardView current = view;
        if (current != null) {
            view = null;
            if (runs != null) {
                runs.close();
            }
            runs = null;
            current.close();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            all.remove(this);
            closeView();
        } finally {
            lock.unlock();
        }
    }
}
