package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The rows of one group, merged over series and shards in their {@link RowOrder}; of one time,
 * those of a subquery stand in order of its answer. A group of few series is streamed; of many or
 * wide ones, the rows of each source are gathered first: where there are very many, only those that
 * come first, as many as are wanted, or a slice of time after the other. What cannot be sliced, as
 * it is all of one time, of too many series, or cannot be read twice, is sorted on disk.
 */
public final class MergedSeries implements OrderedRows {
    /** What an open scan holds of a field, about: a block, and the copies that are made of it. */
    private static final long STREAMED_FIELD_BYTES = 32 << 10;

    /**
     * Series of so few fields are streamed in any heap: {@link TimeBatches} bounds their number.
     */
    private static final int NARROW_FIELDS = 16;

    /** Rows of each series that make a slice worth its scan. */
    private static final int SLICED_ROWS_MIN = 2;

    private final List<SeriesGroups.Part> parts;
    private final QueryContext context;
    private final FirstRows first;
    private final RowOrder order;
    private final GatheredRuns gathered;
    private final TimeSlices slices;

    /** The scans of one slice end with it; null before the first. */
    private QueryContext ofSlice;

    private List<SeriesCursor> series;
    private ExternalSort sorted; // null unless rows of the slice are on disk
    private OrderedRows slice;
    private SeriesCursor head;
    private int places;

    /** Whether a slice that has too many rows is made shorter. */
    private boolean divisible;

    private boolean overflowed;

    /**
     * @param rowsMax how many rows will be looked at
     * @param context its room is that of rows that are gathered at once
     */
    public MergedSeries(
            List<SeriesGroups.Part> parts, RowOrder order, long rowsMax, QueryContext context) {
        this.parts = parts;
        this.context = context;
        this.first = new FirstRows(order, rowsMax);
        this.order = order;
        this.divisible = Iterables.all(parts, part -> part.read().rereadable());
        this.gathered = new GatheredRuns(context);
        this.slices = new TimeSlices(order.ascending());
        readSlice();
    }

    /** Begins to merge the next slice that has rows, if there is one. */
    private void readSlice() {
        slice = null;
        do {
            while (!open()) {
                // The slice is a shorter one now.
            }
        } while (series.isEmpty() && sorted == null && slices.next(true));
        if (sorted != null) {
            spill();
        }
        if (sorted != null || hasTooFewRowsOfEachSeries()) {
            // Other times will have as many rows, and each slice would go through all series.
            slices.leaveRestWhole();
            divisible = false;
        }
        slice = sorted == null ? new CursorMerge(series, order) : sorted.rows();
        head = slice.head();
    }

    /** Whether the slice fills the room, and yet sorting its rows costs less than finding them. */
    private boolean hasTooFewRowsOfEachSeries() {
        return divisible
                && context.room().spill().hasDisk()
                && !gathered.few()
                && Each.sum(gathered.runs(), SeriesColumns::size)
                        < SLICED_ROWS_MIN
                                * Each.sum(
                                        Each.filter(parts, this::mayBeInSlice),
                                        SeriesGroups.Part::size);
    }

    /** False if the slice has too many rows, and was made shorter. */
    private boolean open() {
        endScansOfSlice();
        series = new ArrayList<>();
        sorted = null;
        gathered.clear();
        List<SeriesGroups.Part> inSlice = Each.filter(parts, this::mayBeInSlice);
        Map<SeriesGroups.Part, List<Iterator<SeriesColumns>>> few = new IdentityHashMap<>();
        boolean tooWide = areTooWideToStream(inSlice);
        long counted = parts.isEmpty() ? 0 : parts.get(0).read().budget().mark();
        for (SeriesGroups.Part part : inSlice) {
            if (part.isFew() && !(tooWide && part.source() instanceof ShardSource)) {
                few.put(part, begin(part)); // all before the first is waited for
            }
        }
        for (int from = 0, to = 0; from < inSlice.size(); from = to) {
            while (to < inSlice.size() && inSlice.get(to).read() == inSlice.get(from).read()) {
                to++;
            }
            if (!open(inSlice.subList(from, to), few)) {
                parts.get(0).read().budget().rewind(counted);
                return false;
            }
        }
        return true;
    }

    /** Those of a slice that was too long are unfinished, and pin files or hold a peer's thread. */
    private void endScansOfSlice() {
        if (ofSlice != null) {
            ofSlice.room().close();
        }
        ofSlice = context.part();
        context.room().onClose(ofSlice.room()::close);
    }

    /** Whether the blocks that open scans of their series would hold find no room together. */
    private boolean areTooWideToStream(List<SeriesGroups.Part> some) {
        long scans = 0;
        long fields = 0;
        for (SeriesGroups.Part part : some) {
            if (part.isFew() && part.source() instanceof ShardSource) {
                scans += part.size();
                fields += (long) part.size() * part.read().scannedFields();
            }
        }
        return scans > 1
                && fields > NARROW_FIELDS * scans
                && fields * STREAMED_FIELD_BYTES > context.room().share();
    }

    /**
     * @param some of one read
     * @param few the scans of the parts that are streamed
     */
    private boolean open(
            List<SeriesGroups.Part> some,
            Map<SeriesGroups.Part, List<Iterator<SeriesColumns>>> few) {
        MeasurementRead read = some.get(0).read();
        List<SeriesSource> many =
                Each.map(
                        Each.filter(some, part -> !few.containsKey(part)),
                        SeriesGroups.Part::source);
        ShardContent.Scan scan = scanOf(read, read.series(some.get(0).group()));
        try (SourceScans scans = read.scans(many, scan, ofSlice)) {
            for (SeriesGroups.Part part : some) {
                if (few.containsKey(part)) {
                    few.get(part).forEach(rows -> add(rows, read.ofSubquery()));
                } else if (!gather(part, scans.next())) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean mayBeInSlice(SeriesGroups.Part part) {
        return !(part.source() instanceof ShardSource shard
                && shard.isOutside(slices.minTime(), slices.maxTime()));
    }

    private ShardContent.Scan scanOf(MeasurementRead read, SeriesPredicate some) {
        return read.scanOf(some, slices.minTime(), slices.maxTime(), first.rowsMax());
    }

    private List<Iterator<SeriesColumns>> begin(SeriesGroups.Part part) {
        return Each.map(
                part.named(),
                one ->
                        part.read()
                                .scanSoon(
                                        part.source(),
                                        scanOf(part.read(), new SeriesPredicate.SeriesIs(one)),
                                        ofSlice));
    }

    private boolean gather(SeriesGroups.Part part, Iterator<SeriesColumns> runs) {
        boolean ordered = part.read().ofSubquery();
        int before = gathered.runs().size();
        SeriesKey last = null;
        long seriesSeen = 0;
        long rowsOfSeries = 0;
        long rows = 0;
        Predicate<SeriesKey> inGroup = part.group().members();
        while (runs.hasNext()) {
            SeriesColumns run = runs.next();
            if (!run.series().equals(last)) {
                last = run.series();
                seriesSeen++;
                rowsOfSeries = inGroup.test(last) ? 0 : Long.MAX_VALUE;
            }
            if (rowsOfSeries >= first.rowsMax()) {
                continue;
            }
            rowsOfSeries += run.size();
            rows += run.size();
            gathered.add(run);
            if (first.leavesMostOf(rows) && gathered.tooMany()) {
                gathered.replace(before, all -> first.of(all, ordered));
                rows = first.rowsMax();
            }
            if (isTooMuch() && shorten((double) seriesSeen / part.size())) {
                return false;
            }
            if (gathered.isHeld() && gathered.isToBeSpilled()) {
                addGathered(before, ordered);
                spill();
                before = 0;
                rows = 0;
            }
        }
        addGathered(before, ordered);
        return true;
    }

    /** Whether more is gathered than may be without being counted as held. */
    private boolean isTooMuch() {
        return !gathered.isHeld() && (!divisible || gathered.tooMany());
    }

    /**
     * Lets the slice end earlier; where it cannot, its rows count as held.
     *
     * @param read the part of all series that the gathered rows are of
     */
    private boolean shorten(double read) {
        if (divisible && slices.narrow(gathered.runs(), gathered.share(Math.min(1, read)))) {
            overflowed = true;
            return true;
        }
        gathered.hold();
        return false;
    }

    private void addGathered(int from, boolean ordered) {
        Map<SeriesKey, List<SeriesColumns>> bySeries = new LinkedHashMap<>();
        for (SeriesColumns run : gathered.runs().subList(from, gathered.runs().size())) {
            bySeries.computeIfAbsent(run.series(), k -> new ArrayList<>(1)).add(run);
        }
        bySeries.values().forEach(each -> add(each.iterator(), ordered));
    }

    /**
     * @param ordered whether rows of one time stand in order of the runs: an answer's
     */
    private void add(Iterator<SeriesColumns> runs, boolean ordered) {
        CursorMerge.add(runs, ordered ? ++places : 0, series);
    }

    /** Moves the rows of all series that were added to disk. */
    private void spill() {
        if (sorted == null) {
            sorted = new ExternalSort(order, first.rowsMax(), context);
        }
        sorted.add(new CursorMerge(series, order));
        series = new ArrayList<>();
        gathered.replace(0, all -> List.of());
    }

    /** Whether rows were dropped, to be read again in a shorter slice. */
    boolean hasOverflowed() {
        return overflowed;
    }

    /** Whether memory has room for several times the rows of this slice. */
    boolean holdsFew() {
        return sorted == null && gathered.few();
    }

    @Override
    public SeriesCursor head() {
        return head;
    }

    @Override
    public int consecutive(int rowsMax) {
        return slice.consecutive(rowsMax);
    }

    @Override
    public void advance() {
        slice.advance();
        head = slice.head();
        if (head == null && slices.next(gathered.few())) {
            readSlice();
        }
    }
}
