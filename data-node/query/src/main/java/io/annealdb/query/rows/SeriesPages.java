package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Lists the series of a read source by source. A shard may have more than the heap has room for, so
 * it is asked page by page. For one thread.
 */
final class SeriesPages {
    /** What series are listed for. */
    enum Purpose {
        /** Their rows: those without a point in the time of the read may be left out. */
        ROWS,
        /** The same of one group: where a shard has many of them, their number will do. */
        ONE_GROUP,
        /** Limits, which count all series of the shards, as InfluxDB's do. */
        LIMITS,
        /** The same before a short read of some groups, which checks what is assumed. */
        SLICE
    }

    /** Of the names that a shard gives of one group: about a hundred. */
    private static final long ONE_GROUP_BYTES_MAX = 16 << 10;

    private final MeasurementRead read;
    private final Purpose purpose;
    private final SeriesPredicate where;
    private final OpenShards shards;
    private final QueryContext context;
    private final Map<ShardSource, Page<SeriesKey>> firstPages = new HashMap<>();

    /** Of the shards that are not listed beyond their first page: how many series follow it. */
    private final Map<SeriesSource, Long> unlisted = new HashMap<>();

    /** Asks all shards for their first page at once: where series are few, that is all. */
    SeriesPages(MeasurementRead read, Purpose purpose, OpenShards shards, QueryContext context) {
        this.read = read;
        this.purpose = purpose;
        this.where = read.series();
        this.shards = shards;
        this.context = context;
        List<ShardSource> stored =
                Each.map(
                        Each.filter(read.sources(), ShardSource.class::isInstance),
                        ShardSource.class::cast);
        long bytes = Math.max(1, pageBytes(context) / Math.max(1, stored.size()));
        switch (purpose) {
            case SLICE -> shards.firstPages(stored, question(null, bytes), firstPages::put);
            case ONE_GROUP -> {
                askFirstPages(stored, Math.min(bytes, ONE_GROUP_BYTES_MAX));
                count(Each.filter(stored, shard -> firstPages.get(shard).more()));
            }
            case ROWS, LIMITS -> askFirstPages(stored.size() > 1 ? stored : List.of(), bytes);
        }
    }

    private void askFirstPages(List<ShardSource> some, long bytes) {
        shards.ask(some, asked(question(null, bytes), some), firstPages::put);
    }

    private void count(List<ShardSource> some) {
        shards.ask(
                some,
                asked(new NameQuestion.SeriesCount(where, true), some),
                (shard, count) -> {
                    if (count.exact() > SeriesGroups.NAMED_MAX) {
                        int listed = firstPages.get(shard).names().size();
                        unlisted.put(shard, Math.max(0, count.exact() - listed));
                    }
                });
    }

    /** How many series of a source are counted, and not given by {@link #forEach}. */
    long unlisted(SeriesSource source) {
        return unlisted.getOrDefault(source, 0L);
    }

    /** While its names are picked, a page takes twice its size. */
    static long pageBytes(QueryContext context) {
        return Math.max(1, context.room().share() / 2);
    }

    private <A> Question<A> asked(NameQuestion<A> question, List<ShardSource> of) {
        return purpose == Purpose.LIMITS || purpose == Purpose.SLICE
                ? question
                : read.inTime(question, of);
    }

    private Page<SeriesKey> page(ShardSource shard, SeriesKey after) {
        return shards.ask(shard, asked(question(after, pageBytes(context)), List.of(shard)));
    }

    private NameQuestion.Series question(SeriesKey after, long bytes) {
        return new NameQuestion.Series(where, new Page.Wanted<>(after, bytes));
    }

    /**
     * Gives each series of a source once. A subquery buffers its rows, since they are read next.
     */
    void forEach(SeriesSource source, Consumer<SeriesKey> each) {
        if (source instanceof ShardSource shard) {
            forEachPaged(shard, each);
        } else {
            source.series(where, context).forEach(each);
        }
    }

    /** The same without a buffer: a series of a subquery may be given several times. */
    void forEachUnbuffered(SeriesSource source, Consumer<SeriesKey> each) {
        if (source instanceof ShardSource shard) {
            forEachPaged(shard, each);
        } else {
            source.scan(
                            new ShardContent.Scan(
                                    where, List.of(), Long.MIN_VALUE, Long.MAX_VALUE, true))
                    .forEachRemaining(run -> each.accept(run.series()));
        }
    }

    private void forEachPaged(ShardSource shard, Consumer<SeriesKey> each) {
        Page<SeriesKey> page = firstPages.remove(shard);
        if (page == null) {
            page = page(shard, null);
        }
        page.names().forEach(each);
        while (page.more() && !unlisted.containsKey(shard)) {
            page = page(shard, Iterables.getLast(page.names()));
            page.names().forEach(each);
        }
    }
}
