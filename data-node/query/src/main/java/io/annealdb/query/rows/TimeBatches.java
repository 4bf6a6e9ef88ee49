package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.annealdb.points.Each;
import io.annealdb.points.TimeRange;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.rows.SeriesGroups.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Rows that are read a few shard groups at a time, in the order of the answer. So a LIMIT ends the
 * work before the other groups are touched, and the scans that are open at once are bounded. Each
 * batch has four times the groups of the one before: a statement that needs them all asks each node
 * only a few times more.
 */
public final class TimeBatches implements OrderedRows {
    /** Up to so many groups are read at once: the exchange that is saved costs more. */
    private static final int GROUPS_AT_ONCE = 2;

    private static final int GROWTH = 4;

    /** Each holds a block's rows, on another node also a stream. One shard group may have more. */
    private static final int SCANS_MAX = 64;

    private final Iterator<Function<QueryContext, OrderedRows>> batches;
    private final QueryContext context;
    private QueryContext ofBatch;
    private OrderedRows rows; // null before the first batch

    /**
     * @param merge reads the rows of a batch, and counts what it holds in the context given
     */
    private <T> TimeBatches(
            List<List<T>> batches,
            BiFunction<List<T>, QueryContext, OrderedRows> merge,
            QueryContext context) {
        this(
                batches.stream()
                        .<Function<QueryContext, OrderedRows>>map(
                                batch -> held -> merge.apply(batch, held))
                        .iterator(),
                context);
    }

    private TimeBatches(
            Iterator<Function<QueryContext, OrderedRows>> batches, QueryContext context) {
        this.batches = batches;
        this.context = context;
        this.ofBatch = context.part();
        context.room().onClose(() -> ofBatch.room().close());
    }

    /** Whether a read spans enough shard groups. */
    public static boolean areWorthIt(MeasurementRead read) {
        return shardGroups(read, true).size() > GROUPS_AT_ONCE;
    }

    /**
     * The rows of a measurement.
     *
     * @param read one for which {@link #areWorthIt} holds
     * @param merge reads the rows of a batch, and counts what it holds in the context given
     */
    public static OrderedRows of(
            MeasurementRead read,
            boolean ascending,
            BiFunction<MeasurementRead, QueryContext, OrderedRows> merge,
            QueryContext context) {
        return new TimeBatches(
                batches(shardGroups(read, ascending), 1, shard -> 0),
                (shards, held) -> merge.apply(read.from(shards), held),
                context);
    }

    /** What is read of a measurement as its first batch. */
    public static MeasurementRead first(MeasurementRead read, boolean ascending) {
        return read.from(Iterables.getFirst(shardGroups(read, ascending), List.of()));
    }

    /** Shard groups, cut into batches that grow. */
    static List<List<List<SeriesSource>>> inBatches(List<List<SeriesSource>> shardGroups) {
        return batches(Each.map(shardGroups, List::of), 1, group -> 0);
    }

    /** The sources of a read by shard group, in order of time. */
    static List<List<SeriesSource>> shardGroups(MeasurementRead read, boolean ascending) {
        return shardGroups(read.sources(), TimeBatches::times, ascending);
    }

    /** The rows of one group of series, as {@link MergedSeries} has them. */
    public static OrderedRows of(
            List<Part> parts, RowOrder order, long rowsMax, QueryContext context) {
        if (Iterables.any(parts, part -> part.read().ofSubquery())) {
            return new MergedSeries(parts, order, rowsMax, context);
        }
        boolean limited = rowsMax < Long.MAX_VALUE;
        if (Each.sum(parts, TimeBatches::scans) <= (limited ? GROUPS_AT_ONCE : SCANS_MAX)) {
            return merged(parts, order, rowsMax, context);
        }
        List<List<Integer>> groups = indexesByShardGroup(parts, order);
        return new TimeBatches(
                batches(groups, limited ? 1 : groups.size(), place -> scans(parts.get(place))),
                (places, held) ->
                        merged(
                                places.stream().sorted().map(parts::get).toList(),
                                order,
                                rowsMax,
                                held),
                context);
    }

    /** Of parts whose scans may all be open at once. */
    private static OrderedRows merged(
            List<Part> parts, RowOrder order, long rowsMax, QueryContext context) {
        if (rowsMax < Long.MAX_VALUE || !GatheredBatches.areWorthIt(parts, context)) {
            return new MergedSeries(parts, order, rowsMax, context);
        }
        return new TimeBatches(
                new GatheredBatches(parts, indexesByShardGroup(parts, order), order, context),
                context);
    }

    /** Rows that are equal in all else stand in the order of the parts, which indexes restore. */
    private static List<List<Integer>> indexesByShardGroup(List<Part> parts, RowOrder order) {
        return shardGroups(
                IntStream.range(0, parts.size()).boxed().toList(),
                place -> times(parts.get(place).source()),
                order.ascending());
    }

    /** How many a merge keeps open for a part. */
    private static int scans(Part part) {
        return part.isFew() && part.source() instanceof ShardSource ? part.size() : 0;
    }

    /** What is no shard may have rows of any time. */
    static TimeRange times(SeriesSource source) {
        if (source instanceof FetchedRows fetched) {
            return times(fetched.shard());
        }
        return source instanceof ShardSource shard
                ? shard.times()
                : new TimeRange(Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** By time; those whose times overlap stay together. */
    private static <T> List<List<T>> shardGroups(
            List<T> shards, Function<T, TimeRange> times, boolean ascending) {
        List<T> sorted = new ArrayList<>(shards);
        sorted.sort(Comparator.comparingLong(shard -> times.apply(shard).start()));
        List<List<T>> groups = new ArrayList<>();
        long end = Long.MIN_VALUE;
        for (T shard : sorted) {
            if (times.apply(shard).start() >= end) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(shard);
            end = Math.max(end, times.apply(shard).end());
        }
        return ascending ? groups : Lists.reverse(groups);
    }

    /**
     * @param first how many groups the first batch has at most
     */
    private static <T> List<List<T>> batches(
            List<List<T>> groups, int first, ToIntFunction<T> scansOf) {
        List<List<T>> batches = new ArrayList<>();
        long groupsMax = first;
        for (int next = 0; next < groups.size(); ) {
            List<T> batch = new ArrayList<>();
            int scans = 0;
            for (int taken = 0; taken < groupsMax && next < groups.size(); taken++) {
                scans += groups.get(next).stream().mapToInt(scansOf).sum();
                if (taken > 0 && scans > SCANS_MAX) {
                    break;
                }
                batch.addAll(groups.get(next++));
            }
            batches.add(batch);
            groupsMax = Math.min(groupsMax * GROWTH, groups.size());
        }
        return batches;
    }

    @Override
    public SeriesCursor head() {
        while ((rows == null || rows.head() == null) && batches.hasNext()) {
            ofBatch.room().close();
            ofBatch = context.part();
            rows = null; // garbage while the next batch is read
            rows = batches.next().apply(ofBatch);
        }
        return rows.head();
    }

    @Override
    public int consecutive(int rowsMax) {
        return rows.consecutive(rowsMax);
    }

    @Override
    public void advance() {
        rows.advance();
    }
}
