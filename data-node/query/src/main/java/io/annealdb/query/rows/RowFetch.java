package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardContent;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.exec.ShortRead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks each node once for the rows of all its shards that have few, in place of a scan for each
 * shard and series. For one statement and one thread.
 */
public final class RowFetch {
    /** Fetched rows take at most this part of what a statement may read piece by piece. */
    private static final int SHARE = 4;

    private final OpenShards shards;
    private long bytesLeft;

    public RowFetch(OpenShards shards, QueryContext context) {
        this.shards = shards;
        this.bytesLeft = context.room().share() / SHARE;
    }

    /**
     * The same reads, from memory where shards have few rows.
     *
     * @param rowsMax as {@link MeasurementRead#scans} has it
     */
    public List<MeasurementRead> of(List<MeasurementRead> reads, long rowsMax) {
        List<MeasurementRead> out = new ArrayList<>();
        for (MeasurementRead read : reads) {
            boolean saves = read.sources().size() > 1 || shards.prefersShortReads();
            out.add(saves && !read.ofSubquery() && bytesLeft > 0 ? fetch(read, rowsMax) : read);
        }
        return out;
    }

    /** Announces a call of {@link #of}. */
    public void expect(List<MeasurementRead> reads, long rowsMax) {
        for (MeasurementRead read : reads) {
            ShortRead.OfRows form = formOf(read, rowsMax);
            shards.expect(stored(read, form), form);
        }
    }

    /** Under a limit in the order of the scan: a shard leaves out what earlier ones have given. */
    private static List<ShardSource> stored(MeasurementRead read, ShortRead.OfRows form) {
        Iterable<SeriesSource> sources =
                form.acrossShards()
                        ? Iterables.concat(TimeBatches.shardGroups(read, form.scan().ascending()))
                        : read.sources();
        return Lists.newArrayList(Iterables.filter(sources, ShardSource.class));
    }

    private static ShortRead.OfRows formOf(MeasurementRead read, long rowsMax) {
        ShardContent.Scan scan =
                read.scanOf(read.series(), Long.MIN_VALUE, Long.MAX_VALUE, rowsMax);
        return new ShortRead.OfRows(
                scan, read.sources().size() > 1 && scan.filteredRowsMax() < Long.MAX_VALUE);
    }

    private MeasurementRead fetch(MeasurementRead read, long rowsMax) {
        ShortRead.OfRows form = formOf(read, rowsMax);
        ShardContent.Scan scan = form.scan();
        Map<SeriesSource, SeriesSource> fetched = new HashMap<>();
        shards.readLittle(
                stored(read, form),
                form,
                (shard, answer) -> {
                    answer.rows()
                            .filter(this::hasRoomFor)
                            .ifPresent(
                                    runs -> fetched.put(shard, new FetchedRows(shard, scan, runs)));
                });
        return read.from(Each.map(read.sources(), each -> fetched.getOrDefault(each, each)));
    }

    private boolean hasRoomFor(List<SeriesColumns> runs) {
        for (SeriesColumns run : runs) {
            bytesLeft -= run.heapBytes();
        }
        return runs.isEmpty() || bytesLeft >= 0;
    }
}
