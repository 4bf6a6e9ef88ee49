package io.annealdb.storage.shard.write;

import com.google.common.primitives.UnsignedLongs;
import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.storage.FreshOutcome;
import io.annealdb.storage.FreshWrite;
import io.annealdb.storage.LateOutcome;
import io.annealdb.storage.StorageLimits;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.log.ShardLog;
import io.annealdb.storage.shard.read.CachedColumns;
import io.annealdb.storage.shard.read.ShadowCheck;
import io.annealdb.storage.shard.state.FieldTypes;
import io.annealdb.storage.shard.state.SettlingState;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.state.Snapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * How rows and deletes come into a shard.
 *
 * <pre>
 *   lock: may it be stored? ─▶ log ─▶ cache, types          then, without the lock: log forced
 * </pre>
 *
 * What bars a batch, fence, settled cells, a higher stamp, is looked at under the lock under which
 * it is taken: a fence that is set waits for that lock, and finds the batch in, or it is out.
 */
public final class ShardWrites {
    private final ShardState shard;

    public ShardWrites(ShardState shard) {
        this.shard = shard;
    }

    private SettlingState settling() {
        return shard.keeper().state();
    }

    public List<FreshOutcome> fresh(List<FreshWrite> writes) throws IOException {
        Stamp highestAtArrival = shard.highestStamp();
        List<IncomingRows> incoming = new ArrayList<>(writes.size());
        for (FreshWrite write : writes) {
            incoming.add(admitted(write.rows()));
        }
        List<FreshOutcome> outcomes = new ArrayList<>(writes.size());
        List<ShardLog.Position> positions = new ArrayList<>(writes.size());
        shard.lock().lock();
        try {
            for (int i = 0; i < writes.size(); i++) {
                Stamp earlier = writes.get(i).retry() ? Stamp.NONE : highestAtArrival;
                outcomes.add(fresh(incoming.get(i), earlier, positions));
            }
        } finally {
            shard.lock().unlock();
        }
        for (int last = positions.size() - 1; last >= 0; last--) { // it covers those before it
            ShardLog.force(positions.get(last));
        }
        if (!positions.isEmpty()) {
            shard.services().owner().grown(shard);
        }
        return outcomes;
    }

    /**
     * Under the shard's lock.
     *
     * @param earlier the highest stamp here that may have been acknowledged before the write began
     * @param positions gets the one up to which the log is to be forced, if anything is stored
     */
    private FreshOutcome fresh(
            IncomingRows incoming, Stamp earlier, List<ShardLog.Position> positions)
            throws IOException {
        Rows rows = incoming.rows();
        if (rows.isEmpty()) {
            return new FreshOutcome.Stored(List.of());
        }
        if (settling().bars(rows.stampAt(0))) {
            return shadowed();
        }
        List<FreshOutcome.RefusedRow> refused =
                shard.types().conflicts(rows, incoming.measurements());
        refused.addAll(beyondLimits(incoming, refused));
        Rows accepted = FieldTypes.without(rows, refused);
        if (accepted.isEmpty()) {
            return new FreshOutcome.Stored(refused);
        }
        if (rows.stampAt(0).compareTo(earlier) < 0 && isShadowed(accepted)) {
            return shadowed();
        }
        IncomingRows taken = accepted == rows ? incoming : new IncomingRows(shard, accepted);
        positions.add(taken.append());
        return new FreshOutcome.Stored(refused);
    }

    /** Rows of series that would be too many, but for those refused already. */
    private List<FreshOutcome.RefusedRow> beyondLimits(
            IncomingRows incoming, List<FreshOutcome.RefusedRow> before) {
        StorageLimits limits = shard.services().options().limits();
        SeriesIndex index = shard.services().index();
        if (!index.limits(limits)) {
            return List.of();
        }
        Rows rows = incoming.rows();
        BitSet refused = new BitSet();
        before.forEach(row -> refused.set(row.row()));
        BitSet wanted = new BitSet();
        for (int row = refused.nextClearBit(0); row < rows.size(); ) {
            wanted.set(rows.seriesIndex(row), !incoming.isCached(rows.seriesIndex(row)));
            row = refused.nextClearBit(row + 1);
        }
        String[] reasons = new String[rows.seriesCount()];
        wanted.stream()
                .forEach(series ->
                        reasons[series] = index.admit(rows.seriesAt(series), limits).orElse(null));
        List<FreshOutcome.RefusedRow> beyond = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            String reason = reasons[rows.seriesIndex(row)];
            if (reason != null && !refused.get(row)) {
                beyond.add(new FreshOutcome.RefusedRow(row, reason));
            }
        }
        return beyond;
    }

    /** A retry is not checked again, so its stamp has to be above all that is here. */
    private FreshOutcome shadowed() {
        return new FreshOutcome.Shadowed(
                UnsignedLongs.max(settling().floor(), shard.highestStamp().hlc()));
    }

    private boolean isShadowed(Rows rows) {
        try (Snapshot snapshot = shard.snapshot()) {
            return new ShadowCheck(snapshot, shard.services().index(), rows).shadowed();
        }
    }

    public void store(Rows rows) throws IOException {
        if (rows.isEmpty()) {
            return;
        }
        IncomingRows incoming = admitted(rows);
        ShardLog.Position position;
        shard.lock().lock();
        try {
            position = incoming.append();
        } finally {
            shard.lock().unlock();
        }
        forced(position);
    }

    public Rows storeUnsettled(Rows rows) throws IOException {
        while (true) {
            SettledCells settled = settling().settled();
            Rows left = new UnsettledRows(shard.spec().grid(), settled).of(rows);
            if (left.isEmpty() || storeIfStill(settled, left)) {
                return left;
            }
        }
    }

    /** False if more has settled since: then some of the rows may be out by now. */
    private boolean storeIfStill(SettledCells settled, Rows rows) throws IOException {
        IncomingRows incoming = admitted(rows);
        ShardLog.Position position;
        shard.lock().lock();
        try {
            if (!settling().settled().equals(settled)) {
                return false;
            }
            position = incoming.append();
        } finally {
            shard.lock().unlock();
        }
        forced(position);
        return true;
    }

    public LateOutcome late(Rows rows) throws IOException {
        if (rows.isEmpty()) {
            return new LateOutcome.Stored();
        }
        IncomingRows incoming = admitted(rows);
        long leastHlc = rows.leastHlc();
        ShardLog.Position position;
        shard.lock().lock();
        try {
            Optional<LateOutcome> barred = settling().barsLate(leastHlc);
            if (barred.isPresent()) {
                return barred.get();
            }
            position = incoming.append();
        } finally {
            shard.lock().unlock();
        }
        forced(position);
        return new LateOutcome.Stored();
    }

    private IncomingRows admitted(Rows rows) throws IOException {
        IncomingRows incoming = new IncomingRows(shard, rows);
        shard.services().owner().admit(incoming.prepare());
        return incoming;
    }

    private void forced(ShardLog.Position position) throws IOException {
        ShardLog.force(position);
        shard.services().owner().grown(shard);
    }

    public FreshOutcome fresh(Delete delete) throws IOException {
        shard.recoverFromFailedPurge();
        shard.lock().lock();
        try {
            if (settling().bars(delete.stamp())
                    || delete.stamp().compareTo(shard.highestStamp()) <= 0) {
                return shadowed();
            }
            take(delete);
        } finally {
            shard.lock().unlock();
        }
        shard.deleteLog().force();
        return new FreshOutcome.Stored(List.of());
    }

    public void store(Delete delete) throws IOException {
        shard.recoverFromFailedPurge();
        shard.lock().lock();
        try {
            take(delete);
        } finally {
            shard.lock().unlock();
        }
        shard.deleteLog().force();
    }

    public LateOutcome late(Delete delete) throws IOException {
        shard.recoverFromFailedPurge();
        shard.lock().lock();
        try {
            Optional<LateOutcome> barred = settling().barsLate(delete.stamp().hlc());
            if (barred.isPresent()) {
                return barred.get();
            }
            take(delete);
        } finally {
            shard.lock().unlock();
        }
        shard.deleteLog().force();
        return new LateOutcome.Stored();
    }

    private void take(Delete delete) throws IOException {
        shard.checkOpen();
        shard.makeFolders();
        shard.deleteLog().add(delete);
        shard.types()
                .take(delete)
                .filter(shard.types()::has)
                .ifPresent(name -> forgetTypes(name, delete));
        shard.raise(delete.stamp());
    }

    private void forgetTypes(String measurement, Delete drop) {
        try (Snapshot now = shard.snapshot()) {
            shard.types().forget(measurement, now.files(), CachedColumns.after(drop, now));
        }
    }

    /** Tells rows that have settled, each in its cell, from those that have not. */
    private static final class UnsettledRows {
        private static final int UNKNOWN = -1;

        private final GridGeometry grid;
        private final SettledCells settled;

        UnsettledRows(GridGeometry grid, SettledCells settled) {
            this.grid = grid;
            this.settled = settled;
        }

        /** The rows stamped above what has settled where they lie. */
        Rows of(Rows rows) {
            if (rows.isEmpty() || Long.compareUnsigned(rows.leastHlc(), settled.highest()) > 0) {
                return rows;
            }
            ItemHash hash = new ItemHash(grid.key());
            int[] buckets = new int[rows.seriesCount()];
            Arrays.fill(buckets, UNKNOWN);
            return rows.where(row -> {
                int series = rows.seriesIndex(row);
                if (buckets[series] == UNKNOWN) {
                    buckets[series] = GridGeometry.bucket(hash.series(rows.seriesAt(series)));
                }
                long reached = settled.at(grid.window(rows.time(row)), buckets[series]);
                return Long.compareUnsigned(rows.stamp(row).hlc(), reached) > 0;
            });
        }
    }
}
