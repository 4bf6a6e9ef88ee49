package io.annealdb.storage.shard.read;

import io.annealdb.storage.index.SeriesCatalog;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * Extends what a series has answered to the others of its group: where pods come and go, older
 * shards have the same groups in other series. A group is looked up by its postings; if it is
 * answered, then for all shards. That costs as much as reading some dozens of series, so it ends
 * where groups are small.
 */
final class AnsweredGroups {
    /** A shard looks up at most one group for so many series that it would read. */
    private static final int SERIES_A_LOOKUP = 64;

    /** Lookups go on while each has spared the shard so many series, on average. */
    private static final int SPARED_MIN = 4;

    /** So many need not spare any: their groups may be the few that have no answer yet. */
    private static final int FREE_LOOKUPS = 4;

    private final SeriesCatalog catalog;
    private final List<String> tags;
    private final long rowsMax;
    private final Runnable checkpoint;

    /**
     * @param rowsMax the limit of a group: so many series with a row answer it together
     * @param checkpoint run before each lookup; ends the work by throwing
     */
    AnsweredGroups(SeriesCatalog catalog, List<String> tags, long rowsMax, Runnable checkpoint) {
        this.catalog = catalog;
        this.tags = tags;
        this.rowsMax = rowsMax;
        this.checkpoint = checkpoint;
    }

    /**
     * @param answer gets all series of the groups that it is found to cover
     * @param toRead of a shard; loses the series of these groups
     */
    void extend(AnsweredSeries.Answer answer, RoaringBitmap toRead) {
        int before = toRead.getCardinality();
        int lookupsMax = before / SERIES_A_LOOKUP;
        if (lookupsMax == 0) {
            return;
        }
        RoaringBitmap untried = toRead.clone();
        for (int lookups = 0; lookups < lookupsMax && !untried.isEmpty(); lookups++) {
            if (lookups >= FREE_LOOKUPS + (before - toRead.getCardinality()) / SPARED_MIN) {
                return;
            }
            checkpoint.run();
            // Not the first: that is the same lasting series in each shard, answered or not.
            RoaringBitmap group = groupOf(untried.select(untried.getCardinality() / 2));
            untried.andNot(group);
            if (RoaringBitmap.intersects(group, answer.series())
                    || RoaringBitmap.andCardinality(group, answer.withRows()) >= rowsMax) {
                answer.series().or(group);
                toRead.andNot(group);
            }
        }
    }

    /** In all shards of the database. */
    private RoaringBitmap groupOf(int series) {
        RoaringBitmap group = RoaringBitmap.bitmapOf(series);
        catalog.forEachKey(
                group.clone(),
                (key, number) -> {
                    group.or(GroupPostings.of(catalog, key, tags));
                });
        return group;
    }
}
