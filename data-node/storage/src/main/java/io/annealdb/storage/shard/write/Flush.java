package io.annealdb.storage.shard.write;

import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.shard.read.ShardDigest;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.state.Snapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the cache of a shard into a block file, or several if their footer would be too long for
 * one.
 *
 * <pre>
 *   lock: log begins a segment, the cache steps back, an empty one takes its place
 *   cache ─▶ file (forced, renamed) ─▶ manifest (renamed: now it counts) ─▶ old segments go
 * </pre>
 *
 * If the disk refuses, the cache that stepped back stays readable, and the next flush begins with
 * it. Runs under the shard's maintenance lock.
 */
final class Flush {
    private final ShardState shard;
    private final ShardDigest digest;

    Flush(ShardState shard, ShardDigest digest) {
        this.shard = shard;
        this.digest = digest;
    }

    /**
     * Writes all that the shard held when this was called, and not what comes meanwhile: under load
     * that would be a second file each time, of few rows.
     *
     * @param evenIfEmpty whether the manifest moves on to the end of the logs also without a row
     */
    void all(boolean evenIfEmpty) throws IOException {
        boolean leftOver = shard.flushing() != null;
        if (shard.stepBack(evenIfEmpty)) {
            write();
        }
        if (leftOver && shard.stepBack(evenIfEmpty)) {
            write();
        }
    }

    private void write() throws IOException {
        List<ShardFile> added = new ArrayList<>();
        boolean sweeps;
        try {
            try (Snapshot snapshot = shard.snapshot()) {
                for (List<CachedSeries> part :
                        CacheOutput.parts(snapshot.flushing(), sectionBytesMax())) {
                    for (int from = 0; from < part.size(); ) {
                        from += writeFile(snapshot, part.subList(from, part.size()), added);
                    }
                }
                sweeps =
                        snapshot.kept().size() > 0
                                && DroppedSeries.wereLeftOut(
                                        snapshot.flushing().ids().getCardinality(), added);
                digest.flushed(snapshot, added);
            }
            shard.files()
                    .flushed(
                            added,
                            shard.flushingBelow(),
                            shard.journaled().flushedBelow(),
                            shard::publishFlushed);
        } catch (IOException | RuntimeException e) {
            shard.files().abandon(added);
            throw e;
        }
        shard.services().metrics().flushes.inc();
        if (sweeps) {
            shard.services().sweepSoon().run();
        }
        dropSegments();
    }

    /**
     * Only the cache that stepped back is read; files and the active cache are left out.
     *
     * @return how many of the series the file has taken
     */
    private int writeFile(Snapshot snapshot, List<CachedSeries> series, List<ShardFile> added)
            throws IOException {
        try (FileOutput output = new FileOutput(shard)) {
            int written =
                    CacheOutput.write(
                            snapshot.flushing(),
                            series,
                            snapshot.flushingMark(),
                            snapshot.kept(),
                            sectionBytesMax(),
                            output.writer());
            added.addAll(output.finish(snapshot.kept().size()));
            return written;
        }
    }

    private long sectionBytesMax() {
        return shard.services().options().flushKeyBytesMax();
    }

    private void dropSegments() throws IOException {
        shard.lock().lock();
        try {
            shard.journaled().flushed();
            shard.log().dropBelow(shard.flushingBelow());
        } finally {
            shard.lock().unlock();
        }
    }
}
