package io.annealdb.storage.shard.write;

import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.storage.block.BlockFileWriter;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.cache.RowWalk;
import io.annealdb.storage.merge.LaneUnions;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.merge.SeriesMerge;
import io.annealdb.storage.shard.state.KeptDeletes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Writes what a cache holds into a block file, series by series, without what deletes hide. */
final class CacheOutput {
    /** So many series at once have their rows fetched: they must fit into the processor's cache. */
    private static final int FETCHED = 8;

    private final KeptDeletes kept;
    private final BlockFileWriter writer;
    private final MergedRows rows = new MergedRows();
    private final SeriesMerge merge = new SeriesMerge(rows);
    private final LaneUnions unions = new LaneUnions();

    private CacheOutput(KeptDeletes kept, BlockFileWriter writer) {
        this.kept = kept;
        this.writer = writer;
    }

    /** The series of a cache in the order of their keys, in parts with so many bytes of these. */
    static List<List<CachedSeries>> parts(RowCache cache, long keyBytesMax) {
        List<CachedSeries> sorted = Arrays.asList(cache.seriesByKey());
        List<List<CachedSeries>> parts = new ArrayList<>();
        int from = 0;
        long bytes = 0;
        for (int at = 0; cache.keyBytes() > keyBytesMax && at < sorted.size(); at++) {
            if (bytes >= keyBytesMax) {
                parts.add(sorted.subList(from, at));
                from = at;
                bytes = 0;
            }
            bytes += sorted.get(at).key().bytes().length;
        }
        parts.add(sorted.subList(from, sorted.size()));
        return parts;
    }

    /**
     * @param sorted some of its series, in the order of their keys
     * @param mark up to which the cache is read
     * @param statisticsBytesMax no further series is begun once the file has so many
     * @return how many of the series were written: at least one, if there is any
     */
    static int write(
            RowCache cache,
            List<CachedSeries> sorted,
            long mark,
            KeptDeletes kept,
            long statisticsBytesMax,
            BlockFileWriter writer)
            throws IOException {
        CacheOutput output = new CacheOutput(kept, writer);
        writer.expect(sorted.size());
        int written = 0;
        while (written < sorted.size() && writer.statisticsBytes() < statisticsBytesMax) {
            List<CachedSeries> some =
                    sorted.subList(written, Math.min(written + FETCHED, sorted.size()));
            List<RowWalk> walks =
                    Each.map(
                            some,
                            series ->
                                    new RowWalk(
                                            cache, series, mark, Long.MIN_VALUE, Long.MAX_VALUE));
            RowWalk.advance(walks);
            for (RowWalk walk : walks) {
                output.write(walk.series(), walk.finish());
            }
            written += some.size();
        }
        return written;
    }

    private void write(CachedSeries series, CacheRuns held) throws IOException {
        if (held.isEmpty()) {
            return;
        }
        SeriesKey key = series.key();
        Shape.Column[] lanes = unions.of(held.shapes());
        List<Run> runs = new ArrayList<>(1);
        held.addRuns(lanes, unions.columns(), runs);
        List<Delete> deletes = kept.reaching(key, held.minTime(), held.maxTime());
        merge.start(lanes, runs, deletes, true, true, Long.MIN_VALUE, Long.MAX_VALUE);
        writer.startSeries(key, series.id());
        while (merge.next()) {
            writer.add(rows);
        }
        writer.endSeries();
    }
}
