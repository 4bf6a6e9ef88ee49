package io.annealdb.storage.shard.read;

import io.annealdb.points.Delete;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.merge.GridSum;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.List;
import java.util.Optional;

/**
 * What of a snapshot is stamped above a clock value: the sums of all less these are the sums of the
 * moment when the clock stood there. That is known as long as such rows are in caches alone, and
 * have overwritten nothing that a file holds; so it is where collectors write.
 *
 * <pre>
 *   files ─── none may hold anything above
 *   caches ─┬─ the rest
 *           └─ rows above ─┬─ of times that no other row has ─▶ summed
 *                          └─ that overwrite others ──────────▶ all of these times summed, less those others
 * </pre>
 */
final class NewerRows {
    private final Snapshot snapshot;
    private final long hlc;
    private final GridSum sum;
    private final CachedSum cached;
    private final TimeCollisions collisions;
    private final DigestGrid with = new DigestGrid();
    private final DigestGrid without = new DigestGrid();
    private boolean known = true; // as far as was looked

    NewerRows(Snapshot snapshot, GridGeometry geometry, long hlc) {
        this.snapshot = snapshot;
        this.hlc = hlc;
        this.collisions = new TimeCollisions(snapshot);
        this.sum = new GridSum(geometry);
        this.cached = new CachedSum(sum);
    }

    /** Whether files or deletes hold something above, so that nothing is known. */
    boolean areElsewhere() {
        for (ShardFile file : snapshot.files()) {
            if (Long.compareUnsigned(file.file().summary().maxStamp().hlc(), hlc) > 0) {
                return true;
            }
        }
        return snapshot.deletes().stream()
                .anyMatch(delete -> Long.compareUnsigned(delete.stamp().hlc(), hlc) > 0);
    }

    /**
     * What they come to; empty if that is not known.
     *
     * @param firstAbove of each cache, as {@link RowCache#firstAbove} has it
     */
    Optional<CellDigest> total(long[] firstAbove) {
        int number = 0;
        for (Snapshot.Part part : snapshot.caches()) {
            long first = firstAbove[number++];
            cached.beginWalk();
            part.cache().forEachSeries(series -> add(part, series, first));
        }
        return known ? Optional.of(with.total().minus(without.total())) : Optional.empty();
    }

    private void add(Snapshot.Part part, CachedSeries series, long first) {
        if (!known) {
            return;
        }
        CacheRuns newer = CacheRuns.above(part.cache(), series, part.mark(), first, hlc);
        if (newer.isEmpty()) {
            return;
        }
        SeriesHash hash = sum.hash().series(series.key());
        CacheRuns all =
                CacheRuns.gather(
                        part.cache(), series, part.mark(), newer.minTime(), newer.maxTime());
        if (meetsOthers(part, series, all)) {
            known = false;
        } else if (all.unique() || all.rows() == newer.rows()) {
            cached.add(newer, hash, with);
        } else {
            List<Delete> deletes =
                    snapshot.deletesFor(series.key(), newer.minTime(), newer.maxTime());
            cached.add(all, deletes, hash, with);
            cached.add(all.upTo(hlc), deletes, hash, without);
        }
    }

    /** Whether another cache or a file may have rows of these times. */
    private boolean meetsOthers(Snapshot.Part of, CachedSeries series, CacheRuns rows) {
        for (Snapshot.Part part : snapshot.caches()) {
            CachedSeries held = part.cache() == of.cache() ? null : part.held(series.key());
            if (held != null && held.maxTime() >= rows.minTime()) {
                CacheRuns theirs =
                        CacheRuns.gather(
                                part.cache(), held, part.mark(), rows.minTime(), rows.maxTime());
                if (rows.sharesTime(theirs)) {
                    return true;
                }
            }
        }
        return collisions.meet(series.id(), rows);
    }
}
