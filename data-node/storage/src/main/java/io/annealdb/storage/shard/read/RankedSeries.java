package io.annealdb.storage.shard.read;

import io.annealdb.points.TagSortKeys;
import io.annealdb.storage.ShardView;
import java.util.List;
import java.util.Optional;

/** A series while a {@link RankedScan} counts its rows. For one thread. */
final class RankedSeries {
    private static final int BYTES = 80;

    /**
     * Of the rows of one time.
     *
     * @param keepsTies whether it is left open
     * @param sortKeys null where no tag decides
     */
    record Order(boolean ascending, boolean keepsTies, TagSortKeys sortKeys) {
        static Order of(ShardView.Scan scan) {
            Optional<List<String>> tags = scan.filteredRanking().orElseThrow().tieTags();
            return new Order(
                    scan.ascending(),
                    tags.isEmpty(),
                    tags.filter(some -> !some.isEmpty()).map(TagSortKeys::new).orElse(null));
        }
    }

    private final int ordinal;
    private final int id;
    private final Order order;
    private Candidate unread; // null once it is read: its key is not held
    private String sortKey; // null until it is needed
    private long rows;

    /**
     * @param ordinal how many series of the scan come before it, in the order of their keys
     */
    RankedSeries(Candidate series, int ordinal, Order order) {
        this.ordinal = ordinal;
        this.id = series.id();
        this.order = order;
        this.unread = series;
    }

    /** For the one who reads it; once. */
    Candidate takeCandidate() {
        sortKey();
        Candidate taken = unread;
        unread = null;
        return taken;
    }

    private String sortKey() {
        if (sortKey == null) {
            sortKey = order.sortKeys == null ? "" : order.sortKeys.of(unread.key());
        }
        return sortKey;
    }

    /** By tags, then by keys; 0 where the order is left open. */
    int compareAtOneTime(RankedSeries other) {
        if (order.keepsTies) {
            return 0;
        }
        int byTags = sortKey().compareTo(other.sortKey());
        int ascending = byTags != 0 ? byTags : Integer.compare(ordinal, other.ordinal);
        return order.ascending ? ascending : -ascending;
    }

    /** As {@link NeededRows.Builder#add} takes it. */
    long entry() {
        return NeededRows.entry(ordinal, id);
    }

    /** How many of its first rows are counted. */
    long rows() {
        return rows;
    }

    /**
     * @param more negative for rows that stop counting
     * @return the heap that it takes in addition: it is held while any of its rows count
     */
    long count(long more) {
        boolean held = rows > 0;
        rows += more;
        return held == rows > 0 ? 0 : Long.signum(more) * (BYTES + (long) sortKey.length());
    }
}
