package io.annealdb.repair.hop;

import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SeriesCount;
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
 * From windows and buckets that differ, to cells, and with these to series and values. Works
 * through cells in batches and through leaves in smaller ones, so that memory does not grow with
 * the shard.
 *
 * <p>What it finds, it reports in order of cells, in each by series: equal differences make equal
 * chunks, however they were found, which a preview relies on.
 */
final class ContentExchange {
    /**
     * Of a batch, unless one cell has more: the successor reads them within the deadline of one
     * call.
     */
    private static final long BATCH_VALUES = 1 << 24;

    private record Differing(Cell cell, CellDigest own, Answer.Sum theirs) {
        /** How many more values the successor has; negative for fewer. */
        long moreThere() {
            return theirs.values() - own.values();
        }

        long valuesApart() {
            return Math.abs(moreThere());
        }
    }

    private final ReplicaSnapshot snapshot;
    private final HopTalk talk;
    private final HopMeter meter;
    private final int salt;
    private final LeafReader reader;
    private final Findings findings;
    private final boolean exact;
    private final List<Delete> ownOnly;
    private final FoundSeries inOrder = new FoundSeries();

    // The batch: cells that are compared together, all in the same slices.
    private final List<SeriesExchange.CellSeries> batch = new ArrayList<>();
    private SliceSet slices = SliceSet.ALL;
    private SeriesExchange bySeries;
    private long batchSeries;
    private long batchValues;
    private long batchExpected;

    /** Values still to be sent, about, those of the batch included. */
    private long expected;

    /**
     * @param exact whether nothing may be found that the successor has, and its stamps are wanted;
     *     else what it would cost more to compare than to send is taken to be lacking as a whole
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
        this.reader = new LeafReader(snapshot, grid, hash, findings, theirsOnly);
        this.findings = findings;
        this.exact = exact;
        this.ownOnly = ownOnly;
        this.bySeries = new SeriesExchange(talk, meter, inOrder, exact, salt);
    }

    void run(Answer.ContentDiffers sums, CellSet among, SliceExchange.Thresholds slicing)
            throws IOException {
        List<Differing> differing =
                Each.filter(
                        differingCells(sums),
                        each -> among.contains(each.cell.window(), each.cell.bucket()));
        SubcellSet subcells =
                sums.capabilities().contains(Capability.SUBCELLS)
                        ? narrow(differing)
                        : SubcellSet.ALL;
        differing =
                Each.filter(
                        differing,
                        each -> subcells.reaches(each.cell.window(), each.cell.bucket()));
        expected = differing.stream().mapToLong(ContentExchange::expected).sum();
        for (int window = 0; window < GridGeometry.WINDOWS; window++) {
            addWindow(window, differing, subcells, slicing);
        }
        compareBatch();
    }

    private void addWindow(
            int window,
            List<Differing> differing,
            SubcellSet subcells,
            SliceExchange.Thresholds slicing)
            throws IOException {
        List<Differing> cells = Each.filter(differing, each -> each.cell.window() == window);
        SliceExchange bySlice = new SliceExchange(snapshot, talk, slicing, cells.size(), salt);
        StampExchange byStamp =
                new StampExchange(snapshot, talk, subcells, slicing.seriesForStamps());
        for (int at = 0; at < cells.size(); at++) {
            Differing each = cells.get(at);
            meter.expectValues(expected);
            meter.checkCancelled();
            if (each.theirs.values() == 0) {
                addMissing(each.cell);
            } else if (!addWrites(each, byStamp)) {
                SliceExchange.Narrowed own = bySlice.narrow(each.cell, each.theirs.values());
                List<Differing> left = shared(cells.subList(at, cells.size()));
                byStamp.tryCells(
                        Each.map(left, Differing::cell),
                        own,
                        each.moreThere(),
                        Each.sum(left, Differing::valuesApart) / left.size());
                if (!addWrites(each, byStamp)) {
                    addSeries(each, own);
                }
            }
            batchExpected += expected(each);
        }
    }

    /** Those in which the successor has values too. */
    private static List<Differing> shared(List<Differing> cells) {
        return Each.filter(cells, each -> each.theirs.values() > 0);
    }

    /** Whether the cell has been compared by stamp. */
    private boolean addWrites(Differing each, StampExchange byStamp) throws IOException {
        StampExchange.Compared compared = byStamp.take(each.cell).orElse(null);
        if (compared == null) {
            return false;
        }
        // A question about one of its series has the successor sum all of them.
        StampSums.Bucket own = compared.own();
        makeRoom(own.series(), own.values() + Math.max(0, each.moreThere()), compared.slices());
        own.marked().get().forEach(key -> inOrder.written(each.cell, key, compared.writes()));
        return true;
    }

    private void addSeries(Differing each, SliceExchange.Narrowed own) throws IOException {
        SeriesSums sums = own.sums();
        makeRoom(sums.size(), sums.values() + Math.max(0, each.moreThere()), own.slices());
        batch.add(new SeriesExchange.CellSeries(each.cell, sums));
    }

    private void addMissing(Cell cell) throws IOException {
        List<SeriesCount> all = snapshot.seriesCounts(cell.window(), cell.bucket());
        makeRoom(
                all.size(),
                findings.takesCounts() ? 0 : Each.sum(all, SeriesCount::values),
                SliceSet.ALL);
        if (findings.takesCounts()) {
            all.forEach(findings::missing);
        } else {
            all.forEach(each -> inOrder.missing(cell, each.series()));
        }
    }

    /**
     * Ends the batch unless it can take a cell of so many series and values to be read, in these
     * slices.
     */
    private void makeRoom(int series, long values, SliceSet next) throws IOException {
        if (!next.equals(slices)) {
            compareBatch();
            slices = next;
            // Slices have so few values that it would rather send all than compare them.
            bySeries =
                    new SeriesExchange(
                            talk.within(next), meter, inOrder, exact || !next.isAll(), salt);
        } else if (batchSeries > 0
                && (batchSeries + series > SeriesExchange.BATCH_SERIES
                        || batchValues + values > BATCH_VALUES)) {
            compareBatch();
        }
        batchSeries += series;
        batchValues += values;
    }

    private void compareBatch() throws IOException {
        batch.removeIf(cell -> cell.sums().size() == 0);
        if (!batch.isEmpty()) {
            bySeries.compare(batch);
            batch.clear();
        }
        LeafExchange leaves =
                new LeafExchange(
                        reader.within(slices), talk.within(slices), findings, exact, ownOnly, salt);
        inOrder.handTo(leaves);
        leaves.finish();
        expected -= batchExpected;
        batchExpected = 0;
        batchSeries = 0;
        batchValues = 0;
        meter.expectValues(expected);
    }

    /** The subcells in which something differs that this node has. */
    private SubcellSet narrow(List<Differing> differing) throws IOException {
        List<SubcellExchange.Shared> cells = new ArrayList<>();
        long windows = 0;
        for (Differing each : differing) {
            windows |= 1L << each.cell.window();
            if (each.theirs.values() > 0) {
                cells.add(new SubcellExchange.Shared(each.cell, each.valuesApart()));
            }
        }
        return new SubcellExchange(snapshot, talk, salt).narrow(cells, windows);
    }

    private static long expected(Differing cell) {
        return Math.max(0, -cell.moreThere());
    }

    /** Cells in which this node has something that the successor may lack. */
    private List<Differing> differingCells(Answer.ContentDiffers sums) throws IOException {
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
        List<Differing> cells = new ArrayList<>();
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
                        cells.add(new Differing(new Cell(window, bucket), own, sum));
                    }
                }
            }
        }
        return cells;
    }
}
