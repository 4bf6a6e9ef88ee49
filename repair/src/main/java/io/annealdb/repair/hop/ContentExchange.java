package io.annealdb.repair.hop;

import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.Capability;
import io.annealdb.repair.message.Cell;
import io.annealdb.repair.message.Question;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * From windows and buckets that differ to cells, and to the way in which each is compared. {@link
 * CellBatches} goes on from there.
 */
final class ContentExchange {
    private final ReplicaSnapshot snapshot;
    private final HopTalk talk;
    private final HopMeter meter;
    private final int salt;
    private final Findings findings;
    private final boolean exact;
    private final LeafReader reader;
    private final CellBatches batches;
    private final SumsAhead ahead;

    /**
     * @param exact whether nothing may be found that the successor has, and its stamps are wanted;
     *     else what it would cost more to compare than to send is taken to be missing as a whole
     * @param ownOnly deletes that the successor does not know, in a dry run
     * @param theirsOnly deletes that this node does not know, in a dry run
     */
    ContentExchange(
            ReplicaSnapshot snapshot,
            GridGeometry grid,
            ItemHash hash,
            HopTalk talk,
            HopMeter meter,
            Findings findings,
            boolean exact,
            int salt,
            List<Delete> ownOnly,
            List<Delete> theirsOnly) {
        this.snapshot = snapshot;
        this.talk = talk;
        this.meter = meter;
        this.salt = salt;
        this.findings = findings;
        this.exact = exact;
        this.reader = new LeafReader(snapshot, grid, hash, findings, theirsOnly);
        this.batches = new CellBatches(reader, talk, meter, findings, exact, ownOnly, salt);
        this.ahead = new SumsAhead(talk, batches, salt);
    }

    /**
     * @param orderedPointsMax so many points are sent in the order of cells, as a preview plays
     *     them
     */
    void run(
            Answer.ContentDiffers sums,
            CellSet among,
            SliceExchange.Thresholds slicing,
            long orderedPointsMax)
            throws IOException {
        List<DifferingCell> differing =
                Each.filter(
                        differingCells(sums),
                        each -> among.contains(each.cell().window(), each.cell().bucket()));
        SubcellSet subcells =
                sums.capabilities().contains(Capability.SUBCELLS)
                        ? narrow(differing)
                        : SubcellSet.ALL;
        differing =
                Each.filter(
                        differing,
                        each -> subcells.reaches(each.cell().window(), each.cell().bucket()));
        batches.expectInAll(Each.sum(differing, ContentExchange::expected));
        Gaps gaps = new Gaps(snapshot, meter, differing);
        // What a dry run finds has no order.
        if (exact || gaps.haveMorePointsThan(orderedPointsMax)) {
            gaps.report(reader, findings);
            differing = shared(differing);
            batches.expectInAll(Each.sum(differing, ContentExchange::expected));
        }
        StampExchange byStamp =
                new StampExchange(snapshot, talk, subcells, slicing.seriesForStamps());
        WindowRanges ranges =
                new WindowRanges(
                        snapshot,
                        byStamp,
                        sums.capabilities().contains(Capability.STAMPS_OF_WINDOWS)
                                        && slicing.allowStamps()
                                ? whole(shared(differing), subcells)
                                : List.of());
        for (int window = 0; window < GridGeometry.WINDOWS; window++) {
            ranges.tryFrom(window);
            addWindow(window, differing, byStamp, slicing);
        }
        batches.compare();
        ahead.finish();
    }

    private void addWindow(
            int window,
            List<DifferingCell> differing,
            StampExchange byStamp,
            SliceExchange.Thresholds slicing)
            throws IOException {
        List<DifferingCell> cells = Each.filter(differing, each -> each.cell().window() == window);
        SliceExchange bySlice = new SliceExchange(snapshot, talk, slicing, cells.size(), salt);
        for (int at = 0; at < cells.size(); at++) {
            DifferingCell each = cells.get(at);
            meter.checkCancelled();
            if (each.isMissing()) {
                addMissing(each);
            } else if (!addWrites(each, byStamp)) {
                List<DifferingCell> left = shared(cells.subList(at, cells.size()));
                ahead.beforeReading(left);
                SliceExchange.Narrowed own = bySlice.narrow(each.cell(), each.theirs().values());
                byStamp.tryCells(
                        Each.map(left, DifferingCell::cell),
                        own,
                        each.moreThere(),
                        Each.sum(left, DifferingCell::valuesApart) / left.size());
                if (!addWrites(each, byStamp)) {
                    addSeries(each, own);
                    if (own.slices().isAll()) {
                        ahead.wasReadWhole(each, own.sums().size());
                    }
                }
            }
            batches.expectOfLastCell(expected(each));
        }
    }

    /** Those in which the successor has values too. */
    private static List<DifferingCell> shared(List<DifferingCell> cells) {
        return Each.filter(cells, each -> !each.isMissing());
    }

    /** Those that are not narrowed to subcells. */
    private static List<DifferingCell> whole(List<DifferingCell> cells, SubcellSet subcells) {
        return Each.filter(
                cells, each -> subcells.isWhole(each.cell().window(), each.cell().bucket()));
    }

    /** Whether the cell has been compared by stamp. */
    private boolean addWrites(DifferingCell each, StampExchange byStamp) throws IOException {
        StampExchange.Compared compared = byStamp.take(each.cell()).orElse(null);
        if (compared == null) {
            return false;
        }
        // A question about one of its series has the successor sum all of them.
        StampSums.Bucket own = compared.own();
        batches.beginCell(
                own.series(), own.values() + Math.max(0, each.moreThere()), compared.slices());
        own.marked()
                .apply(each.cell().window())
                .forEach(key -> batches.addWritten(each.cell(), key, compared.writes()));
        return true;
    }

    private void addSeries(DifferingCell each, SliceExchange.Narrowed own) throws IOException {
        SeriesSums sums = own.sums();
        batches.beginCell(sums.size(), sums.values() + Math.max(0, each.moreThere()), own.slices());
        batches.addSums(each.cell(), sums);
    }

    private void addMissing(DifferingCell each) throws IOException {
        Cell cell = each.cell();
        List<SeriesKey> series = new ArrayList<>();
        SeriesPass pass = snapshot.pass(SeriesPass.Scope.ofCell(cell.window(), cell.bucket()));
        while (pass.next()) {
            series.add(pass.series());
        }
        batches.beginCell(series.size(), each.own().values(), SliceSet.ALL);
        series.forEach(key -> batches.addMissing(cell, key));
    }

    /** The subcells in which something differs that this node has. */
    private SubcellSet narrow(List<DifferingCell> differing) throws IOException {
        List<SubcellExchange.Shared> cells = new ArrayList<>();
        long windows = 0;
        for (DifferingCell each : differing) {
            windows |= 1L << each.cell().window();
            if (!each.isMissing()) {
                cells.add(new SubcellExchange.Shared(each.cell(), each.valuesApart()));
            }
        }
        return new SubcellExchange(snapshot, talk, salt).narrow(cells, windows);
    }

    private static long expected(DifferingCell cell) {
        return Math.max(0, -cell.moreThere());
    }

    /** Cells in which this node has something that the successor may be missing. */
    private List<DifferingCell> differingCells(Answer.ContentDiffers sums) throws IOException {
        DigestGrid grid = snapshot.digest();
        long windows = 0;
        for (int window = 0; window < GridGeometry.WINDOWS; window++) {
            CellDigest own = grid.windowSum(window);
            if (own.values() > 0 && Salted.fold(own, salt) != sums.windows()[window]) {
                windows |= 1L << window;
            }
        }
        long buckets = 0;
        for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
            CellDigest own = grid.bucketSum(bucket);
            if (own.values() > 0 && Salted.fold(own, salt) != sums.buckets()[bucket]) {
                buckets |= 1L << bucket;
            }
        }
        List<DifferingCell> cells = new ArrayList<>();
        if (windows == 0 || buckets == 0) {
            return cells;
        }
        List<Answer.Sum> theirs =
                talk.ask(new Question.Cells(salt, windows, buckets), Answer.Cells.class).cells();
        if (theirs.size() != Long.bitCount(windows) * Long.bitCount(buckets)) {
            throw new IOException("the successor answered about " + theirs.size() + " cells");
        }
        int next = 0;
        for (int window = 0; window < GridGeometry.WINDOWS; window++) {
            for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
                if ((windows >>> window & buckets >>> bucket & 1) != 0) {
                    CellDigest own = grid.cell(window, bucket);
                    Answer.Sum sum = theirs.get(next++);
                    if (own.values() > 0 && Salted.fold(own, salt) != sum.folded()) {
                        cells.add(new DifferingCell(new Cell(window, bucket), own, sum));
                    }
                }
            }
        }
        return cells;
    }
}
