package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.index.SeriesCatalog;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/** Says whether a {@link RankedScan} spares more than its first pass costs. */
final class RankingGain {
    /** More rows do not fit into a statement's memory, which reads them in slices of time. */
    private static final int ROWS_MAX = 1 << 20;

    /** A lower limit is assumed to leave out most rows. */
    private static final int ESTIMATED_FROM = 256;

    /** Fewer series are not worth looking up their groups. */
    private static final int GROUPED_MIN = 64;

    /** Series of a group in each part of the scan. */
    private static final int GROUP_SERIES_MIN = 8;

    /** Under a filter, groups of series with fewer rows cost as much to rank as to read. */
    private static final int SEARCHED_ROWS_MIN = 8;

    private RankingGain() {}

    /**
     * @param parts of the ranked scan: each gives the limit's rows
     */
    static boolean pays(
            ShardView.Scan scan,
            Snapshot snapshot,
            KeyedCandidates series,
            int parts,
            SeriesCatalog catalog) {
        long limit = scan.filteredRowsMax();
        if (scan.filteredRanking().isEmpty() || limit > ROWS_MAX || series.size() < 2) {
            return false;
        }
        ShardView.Ranking ranking = scan.filteredRanking().get();
        int together = series.size();
        if (ranking.isByGroup()) {
            if (together < GROUPED_MIN || scan.series().onlyMeasurement().isEmpty()) {
                return false;
            }
            together = groupSize(series, ranking.groupTags(), catalog);
            if (together < (long) GROUP_SERIES_MIN * parts) {
                return false;
            }
        }
        boolean searchesGroups = ranking.isByGroup() && scan.filter().isPresent();
        if (limit < ESTIMATED_FROM && !searchesGroups) {
            return true;
        }
        double rows = CostTally.estimate(snapshot, series.numbers(), scan).rows();
        double ofSeries = rows / series.size();
        return ofSeries * together > 2.0 * limit * parts
                && (!searchesGroups || ofSeries >= SEARCHED_ROWS_MIN);
    }

    /** Of the group of one series: most likely one of those that have most series. */
    private static int groupSize(KeyedCandidates series, List<String> tags, SeriesCatalog catalog) {
        RoaringBitmap numbers = series.numbers();
        SeriesKey key = series.key(numbers.select(numbers.getCardinality() / 2));
        return tags.containsAll(key.tags().keySet())
                ? 1
                : RoaringBitmap.andCardinality(GroupPostings.of(catalog, key, tags), numbers);
    }
}
