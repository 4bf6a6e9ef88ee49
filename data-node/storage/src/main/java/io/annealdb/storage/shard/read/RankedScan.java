package io.annealdb.storage.shard.read;

import io.annealdb.storage.ShardView;
import io.annealdb.storage.shard.read.RankedGroups.Group;
import io.annealdb.storage.shard.read.RowCutoff.Piece;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;

/**
 * Finds which series of a measurement have the first rows of their group, as {@link
 * ShardView.Ranking} has them. The times of blocks and caches bound what a series can contribute,
 * so few series are read, and of these only times. For one thread.
 *
 * <pre>
 *   series ── bound before its group's cutoff? ─▶ batch ── best bound first ─▶ RowTimes ─▶ RowCutoff
 *   at the end: the series that have rows before a cutoff, for a plain scan
 * </pre>
 */
final class RankedScan {
    /** Series that are ranked by their bounds before any of them is read. */
    private static final int BATCH = 4_096;

    /** The same in bytes of their keys. */
    private static final int BATCH_BYTES = 512 << 10;

    /**
     * After so many rows that a filter has left out, ranking is given up: few rows meet such a
     * filter, and a plain scan finds them in one pass.
     */
    private static final int LEFT_OUT_MAX = 131_072;

    /** Each series that is searched under a filter counts as so many of those rows. */
    private static final int SERIES_COST = 32;

    /**
     * @param narrowed the scan without times that are not needed
     * @param needed empty if ranking was given up: few rows meet the filter, most series are
     *     needed, or the heap has no room
     */
    record Result(ShardView.Scan narrowed, Optional<NeededRows> needed, RankedGroups groups) {}

    private final RankedPart part;
    private final ShardView.Scan scan;
    private final RowTimes times;
    private final RankedSeries.Order order;
    private final List<Group> inBatch = new ArrayList<>();
    private RankingHeap heap; // of the call that runs
    private long searched; // series, under a filter

    /** Whether most series have a row at the cutoff, as those of one scrape: all are needed. */
    private boolean allTie;

    RankedScan(RankedPart part) {
        this.part = part;
        this.scan = part.scan();
        this.times = new RowTimes(part.snapshot(), scan);
        this.order = RankedSeries.Order.of(scan);
    }

    /**
     * Ranks the series of one measurement.
     *
     * @param places none of these series was looked for in them yet
     */
    Result rank(Iterator<Candidate> series, SeriesPlaces places) {
        try (RankingHeap ofCall = new RankingHeap(part.heapLeft())) {
            heap = ofCall;
            RankedGroups groups = new RankedGroups(scan, heap);
            rank(
                    series,
                    new SeriesBounds(part.snapshot(), places, SeriesReader.Wanted.of(scan)),
                    groups);
            boolean complete = !isGivenUp();
            return new Result(
                    narrowed(groups.distance(complete)),
                    complete ? Optional.of(groups.neededRows()) : Optional.empty(),
                    groups);
        }
    }

    private void rank(Iterator<Candidate> series, SeriesBounds bounds, RankedGroups groups) {
        int batched = 0;
        long keyBytes = 0;
        for (int ordinal = 0; series.hasNext() && !isGivenUp(); ordinal++) {
            times.step();
            allTie = ordinal == 2 * BATCH && part.lanesOf().isOfOne() && groups.ties() > BATCH;
            Candidate next = series.next();
            Group group = groups.of(next);
            if (!bounds.find(next.id())) {
                continue;
            }
            Piece bound =
                    new Piece(new RankedSeries(next, ordinal, order), distance(bounds.time()), 0);
            if (group.cutoff().admits(bound)) {
                if (group.unread().isEmpty()) {
                    inBatch.add(group);
                }
                group.unread().add(bound);
                keyBytes += next.key().bytes().length;
                if (++batched == BATCH || keyBytes > BATCH_BYTES) {
                    readBatch();
                    batched = 0;
                    keyBytes = 0;
                }
            }
        }
        readBatch();
    }

    private boolean isGivenUp() {
        return allTie
                || times.leftOut() + SERIES_COST * searched > LEFT_OUT_MAX
                || heap.isExhausted();
    }

    private long distance(long time) {
        return scan.ascending() ? time : ~time;
    }

    private void readBatch() {
        for (Group group : inBatch) {
            RowCutoff cutoff = group.cutoff();
            PriorityQueue<Piece> bounds = new PriorityQueue<>(group.unread());
            group.unread().clear();
            while (!bounds.isEmpty() && !isGivenUp() && cutoff.admits(bounds.peek())) {
                count(bounds.poll().series(), cutoff);
            }
            if (order.keepsTies()) {
                bounds.forEach(cutoff::admits);
            }
        }
        inBatch.clear();
    }

    private void count(RankedSeries series, RowCutoff cutoff) {
        Candidate candidate = series.takeCandidate();
        ScanLanes lanes = part.lanesOf().of(candidate.key());
        if (lanes.isEmpty()) {
            return;
        }
        searched += scan.filter().isPresent() ? 1 : 0;
        times.start(candidate, lanes, SeriesReader.Wanted.of(narrowed(cutoff.distance())));
        long[] some = times.next();
        while (some != null && countsAll(series, some, cutoff) && !isGivenUp()) {
            some = times.next();
        }
    }

    /** False if no later row of the series is needed. */
    private boolean countsAll(RankedSeries series, long[] some, RowCutoff cutoff) {
        for (int offset = 0; offset < some.length; ) {
            int rows = (int) Math.min(some.length - offset, RowCutoff.pieceRows(series.rows()));
            offset += rows;
            Piece piece = new Piece(series, distance(some[offset - 1]), rows);
            if (!cutoff.admits(piece)) {
                return false;
            }
            cutoff.add(piece);
            if (cutoff.distance().orElse(Long.MAX_VALUE) <= piece.distance()) {
                return false;
            }
        }
        return true;
    }

    private ShardView.Scan narrowed(OptionalLong distance) {
        if (distance.isEmpty()) {
            return scan;
        }
        return scan.ascending()
                ? scan.between(scan.minTime(), distance.getAsLong())
                : scan.between(~distance.getAsLong(), scan.maxTime());
    }
}
