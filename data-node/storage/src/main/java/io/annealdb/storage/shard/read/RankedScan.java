package io.annealdb.storage.shard.read;

import com.google.common.collect.Iterators;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.TagFinder;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * The first rows of many series of a measurement together, as {@link ShardView.Scan#ranking} has
 * them. The times of blocks and caches bound what a series can contribute, so few series are
 * decoded. For one thread.
 *
 * <pre>
 *   series ── bound beats the last row kept? ─▶ batch ── best bound first ─▶ times of its rows
 *   at the end: a plain scan of the series that have rows kept, up to the time of the last one
 * </pre>
 */
final class RankedScan {
    /** Series that are ranked by their bounds before any of them is read. */
    private static final int BATCH = 4_096;

    /** Bounds the heap of a scan: a few hundred bytes a row that is kept. */
    private static final int ROWS_MAX = 10_000;

    /**
     * After so many rows that a filter has left out, ranking is given up: few rows meet such a
     * filter, and a plain scan finds them in one pass.
     */
    private static final int LEFT_OUT_MAX = 131_072;

    /** Each series that is searched under a filter counts as so many of those rows. */
    private static final int SERIES_COST = 32;

    private final Snapshot snapshot;
    private final LanesByMeasurement lanesOf;
    private final ShardView.Scan scan;
    private final TagFinder tags;
    private final List<Snapshot.Part> caches;
    private final SeriesReader reader;

    /** The best rows so far; the last of them is at the head. */
    private final PriorityQueue<Rank> kept = new PriorityQueue<>(Comparator.reverseOrder());

    private long leftOut;

    RankedScan(Snapshot snapshot, LanesByMeasurement lanesOf, ShardView.Scan scan) {
        this.snapshot = snapshot;
        this.lanesOf = lanesOf;
        this.scan = scan;
        this.tags = new TagFinder(scan.filteredRanking().orElseThrow().toArray(String[]::new));
        this.caches = snapshot.caches();
        this.reader = new SeriesReader(snapshot);
    }

    static boolean isWorthIt(ShardView.Scan scan, Candidates series) {
        return scan.filteredRanking().isPresent()
                && scan.filteredRowsMax() <= ROWS_MAX
                && series.size() > 1;
    }

    static Iterator<SeriesColumns> rows(
            Snapshot snapshot, Candidates series, LanesByMeasurement lanesOf, ShardView.Scan scan) {
        if (!lanesOf.isOfOne()) {
            return Iterators.concat(new RankedMeasurements(snapshot, series, lanesOf, scan));
        }
        RankedScan ranked = new RankedScan(snapshot, lanesOf, scan);
        return ranked.firstRows(series.iterator(), SeriesPlaces.of(snapshot, series))
                .orElseGet(() -> new SnapshotScan(snapshot, series, lanesOf, ranked.narrowed()));
    }

    /**
     * Ranks the series of one measurement; those of the call before are forgotten.
     *
     * @param places none of these series was looked for in them yet
     * @return empty if it was given up, and a plain scan is to be read
     */
    Optional<Iterator<SeriesColumns>> firstRows(Iterator<Candidate> series, SeriesPlaces places) {
        kept.clear();
        rank(series, places);
        return isGivenUp() ? Optional.empty() : Optional.of(rowsKept());
    }

    /** Where a row stands in the order of the scan. */
    private final class Rank implements Comparable<Rank> {
        private final Candidate series;
        private final long time;
        private String[] values; // of the tags; null until times are equal

        Rank(Candidate series, long time) {
            this.series = series;
            this.time = time;
        }

        private String[] values() {
            if (values == null) {
                values = tags.values(series.key());
            }
            return values;
        }

        @Override
        public int compareTo(Rank other) {
            int order = Long.compare(time, other.time);
            if (order == 0 && !tags.isEmpty()) {
                order = Arrays.compare(values(), other.values());
            }
            if (order == 0) {
                order = series.key().compareTo(other.series.key());
            }
            return scan.ascending() ? order : -order;
        }
    }

    private void rank(Iterator<Candidate> series, SeriesPlaces places) {
        List<Rank> batch = new ArrayList<>();
        while (series.hasNext()) {
            reader.step();
            Rank bound = bound(series.next(), places);
            if (bound != null && isAmongFirst(bound)) {
                batch.add(bound);
            }
            if (batch.size() == BATCH) {
                read(batch);
                if (isGivenUp()) {
                    return;
                }
            }
        }
        read(batch);
    }

    private boolean isGivenUp() {
        return leftOut > LEFT_OUT_MAX;
    }

    /** No row of the series ranks before it; null if it has none in the scan's time. */
    private Rank bound(Candidate series, SeriesPlaces places) {
        long min = Long.MAX_VALUE;
        long max = Long.MIN_VALUE;
        places.find(series.id());
        for (int file = 0; file < snapshot.files().size(); file++) {
            BlockCursor blocks =
                    places.blocks(file, scan.minTime(), scan.maxTime()).keepEdge(scan.ascending());
            for (int block = blocks.first(); block < blocks.end(); block++) {
                if (overlaps(blocks.minTime(block), blocks.maxTime(block))) {
                    min = Math.min(min, blocks.minTime(block));
                    max = Math.max(max, blocks.maxTime(block));
                }
            }
        }
        for (Snapshot.Part cache : caches) {
            CachedSeries held = cache.held(series.id());
            if (held != null && overlaps(held.minTime(), held.maxTime())) {
                min = Math.min(min, held.minTime());
                max = Math.max(max, held.maxTime());
            }
        }
        long time =
                scan.ascending() ? Math.max(min, scan.minTime()) : Math.min(max, scan.maxTime());
        return min > max ? null : new Rank(series, time);
    }

    private boolean overlaps(long minTime, long maxTime) {
        return minTime <= scan.maxTime() && scan.minTime() <= maxTime;
    }

    private boolean isAmongFirst(Rank row) {
        return kept.size() < scan.filteredRowsMax() || row.compareTo(kept.peek()) < 0;
    }

    /** Empties the batch. */
    private void read(List<Rank> batch) {
        PriorityQueue<Rank> bounds = new PriorityQueue<>(batch);
        batch.clear();
        while (!bounds.isEmpty() && isAmongFirst(bounds.peek()) && !isGivenUp()) {
            read(bounds.poll().series);
        }
    }

    private void read(Candidate series) {
        ScanLanes lanes = lanesOf.of(series.key());
        if (lanes.isEmpty()) {
            return;
        }
        leftOut += scan.filter().isPresent() ? SERIES_COST : 0;
        reader.start(
                lanes.lanes,
                series.key(),
                series.id(),
                SeriesReader.Wanted.of(narrowed()),
                lanes.ranges.leavingOut());
        SeriesColumns run = lanes.next(series.key(), reader, scan.ascending(), scan.rowsMax());
        while (run != null && keepsAll(series, picked(run).times()) && goesOnAfter(series, run)) {
            run = lanes.next(series.key(), reader, scan.ascending(), scan.rowsMax());
        }
    }

    private SeriesColumns picked(SeriesColumns run) {
        SeriesColumns picked =
                scan.filter().isEmpty() ? run : scan.filter().get().picker().pick(run);
        leftOut += run.size() - picked.size();
        return picked;
    }

    private boolean goesOnAfter(Candidate series, SeriesColumns run) {
        return !isGivenUp() && isAmongFirst(new Rank(series, run.times()[run.size() - 1]));
    }

    private boolean keepsAll(Candidate series, long[] times) {
        for (long time : times) {
            Rank row = new Rank(series, time);
            if (!isAmongFirst(row)) {
                return false;
            }
            kept.add(row);
            if (kept.size() > scan.filteredRowsMax()) {
                kept.poll();
            }
        }
        return true;
    }

    /** The scan without the times after the last row that is needed. */
    private ShardView.Scan narrowed() {
        if (kept.size() < scan.filteredRowsMax()) {
            return scan;
        }
        long last = kept.peek().time;
        return scan.ascending()
                ? scan.between(scan.minTime(), last)
                : scan.between(last, scan.maxTime());
    }

    private Iterator<SeriesColumns> rowsKept() {
        Candidates series = ListedCandidates.of(Each.map(kept, row -> row.series));
        return new SnapshotScan(snapshot, series, lanesOf, narrowed());
    }
}
