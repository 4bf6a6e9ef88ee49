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
 * those of a subquery stand in order of its answer. A group of few series is streamed; of many, the
 * rows of each source are gathered first: where there are very many, only those that come first, as
 * many as are wanted, or a slice of time after the other.
 */
public final class MergedSeries implements OrderedRows {
    private final List<SeriesGroups.Part> parts;
    private final QueryContext context;
    private final FirstRows first;
    private final List<SeriesCursor> series = new ArrayList<>();
    private final RowOrder order;
    private final boolean rereadable;
    private final GatheredRuns gathered;
    private final TimeSlices slices;
    private LoserTree next;
    private SeriesCursor head;
    private int places;

    /**
     * @param rowsMax how many rows will be looked at
     * @param context its room is that of rows that are gathered at once; there are more where all
     *     are of one time, or where they cannot be read twice
     */
    public MergedSeries(
            List<SeriesGroups.Part> parts, RowOrder order, long rowsMax, QueryContext context) {
        this(
                parts,
                order,
                rowsMax,
                Iterables.all(parts, part -> part.read().rereadable()),
                context);
        readSlice();
    }

    /** Of rows that are read already, each run for itself. */
    public MergedSeries(List<SeriesColumns> runs, RowOrder order, QueryContext context) {
        this(List.of(), order, Long.MAX_VALUE, false, context);
        runs.forEach(run -> add(List.of(run).iterator(), false));
        start();
    }

    private MergedSeries(
            List<SeriesGroups.Part> parts,
            RowOrder order,
            long rowsMax,
            boolean rereadable,
            QueryContext context) {
        this.parts = parts;
        this.context = context;
        this.first = new FirstRows(order, rowsMax, context);
        this.order = order;
        this.rereadable = rereadable;
        this.gathered =
                new GatheredRuns(
                        rereadable ? context.room()::share : () -> Long.MAX_VALUE, context::hold);
        this.slices = new TimeSlices(order.ascending());
    }

    /** Begins to merge the next slice that has rows, if there is one. */
    private void readSlice() {
        do {
            while (!open()) {
                // The slice is a shorter one now.
            }
        } while (series.isEmpty() && slices.next(true));
        start();
    }

    /** False if the slice has too many rows, and was made shorter. */
    private boolean open() {
        series.clear();
        gathered.clear();
        List<SeriesGroups.Part> inSlice = Each.filter(parts, this::mayBeInSlice);
        Map<SeriesGroups.Part, List<Iterator<SeriesColumns>>> few = new IdentityHashMap<>();
        for (SeriesGroups.Part part : inSlice) {
            if (part.isFew()) {
                few.put(part, begin(part)); // all before the first is waited for
            }
        }
        for (int from = 0, to = 0; from < inSlice.size(); from = to) {
            while (to < inSlice.size() && inSlice.get(to).read() == inSlice.get(from).read()) {
                to++;
            }
            if (!open(inSlice.subList(from, to), few)) {
                return false;
            }
        }
        return true;
    }

    /**
     * @param some of one read
     * @param few the scans of the parts that have few series
     */
    private boolean open(
            List<SeriesGroups.Part> some,
            Map<SeriesGroups.Part, List<Iterator<SeriesColumns>>> few) {
        MeasurementRead read = some.get(0).read();
        List<SeriesSource> many =
                Each.map(Each.filter(some, part -> !part.isFew()), SeriesGroups.Part::source);
        ShardContent.Scan scan = scanOf(read, read.series(some.get(0).group()));
        try (SourceScans scans = read.scans(many, scan, context)) {
            for (SeriesGroups.Part part : some) {
                if (part.isFew()) {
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
                                        context));
    }

    private boolean gather(SeriesGroups.Part part, Iterator<SeriesColumns> runs) {
        boolean divisible = rereadable;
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
            if (rereadable && gathered.tooMany() && first.leavesMostOf(rows)) {
                gathered.replace(before, first::of);
                rows = first.rowsMax();
            }
            if (divisible && gathered.tooMany()) {
                double read = Math.min(1, (double) seriesSeen / part.size());
                divisible = slices.narrow(gathered.runs(), gathered.share(read));
                if (divisible) {
                    return false;
                }
            }
            if (!divisible) {
                gathered.hold();
            }
        }
        Map<SeriesKey, List<SeriesColumns>> bySeries = new LinkedHashMap<>();
        for (SeriesColumns run : gathered.runs().subList(before, gathered.runs().size())) {
            bySeries.computeIfAbsent(run.series(), k -> new ArrayList<>(1)).add(run);
        }
        bySeries.values().forEach(each -> add(each.iterator(), part.read().ofSubquery()));
        return true;
    }

    /**
     * @param ordered whether rows of one time stand in order of the runs: an answer's
     */
    private void add(Iterator<SeriesColumns> runs, boolean ordered) {
        SeriesCursor cursor = new SeriesCursor(runs, ordered ? ++places : 0);
        if (cursor.advance()) {
            series.add(cursor);
        }
    }

    /** Begins to merge what was added. Numbers stand for keys: these are long, and much alike. */
    private void start() {
        if (series.size() > 1) {
            order.sort(series);
        }
        long[] first = new long[series.size()];
        for (int number = 0; number < first.length; number++) {
            series.get(number).number(number);
            first[number] = order.key(series.get(number).time());
        }
        next = LoserTree.of(first, order.ties(series));
        findHead();
    }

    private void findHead() {
        int winner = next.winner();
        head = winner < 0 ? null : series.get(winner);
    }

    @Override
    public SeriesCursor head() {
        return head;
    }

    @Override
    public void advance() {
        next.advance(head.advance() ? order.key(head.time()) : LoserTree.END);
        findHead();
        if (head == null && slices.next(gathered.few())) {
            readSlice();
        }
    }
}
