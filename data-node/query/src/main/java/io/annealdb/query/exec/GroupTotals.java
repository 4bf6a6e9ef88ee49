package io.annealdb.query.exec;

import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import io.annealdb.points.RowSink;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.HeldBytes;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.HeldGroups.Stretch;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.partial.ValueRank;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * What rows come to, group by group. Computed where the rows lie, by one thread or by several that
 * each take some of the series, and merged where the statement is answered. There may be more
 * groups than the heap has room for: so whoever wants them is notified how much they take, as they
 * come, and those that are too many go to disk. Then groups are to be asked for in the order of the
 * answer.
 */
public final class GroupTotals implements RowSink, AutoCloseable {
    private static final long WAITING_BYTES_MAX = 4 << 20;

    private final Aggregation what;
    private final PickedRow beside;
    private final boolean needsOneRow; // of a series
    private final boolean closed;
    private final boolean ascending;
    private final Holding holding;
    private final HeldBytes held;
    private final KnownGroups known = new KnownGroups();
    private Runnable release = () -> {};
    private HeldGroups groups; // all, or those that came last; null until there is one
    private GroupRuns runs; // on disk; null as long as memory has room for all
    private ReadGroups read; // null until somebody asks for groups: no rows may come in after that
    private Map<Aggregate, Integer> indexes; // of the calls; null until results are asked for
    private ColumnReader reader; // null until rows come, as the next
    private GroupText text;
    private SeriesKey series; // whose rows came last, and its group
    private int ofSeries;
    private boolean noticeWaits; // for the end of that series
    private long rows;
    private List<QuantileThinning> thinning = List.of();
    private boolean thinnedOnDisk;

    /** Of all groups that have rows. */
    public GroupTotals(Aggregation what, Holding holding) {
        this(what, what.pickedRow(), null, true, holding);
    }

    /**
     * @param beside reads the columns wanted at the points that selectors pick
     * @param wanted the groups of which rows count; null for all
     * @param ascending the order of keys in which groups will be asked for
     */
    public GroupTotals(
            Aggregation what,
            PickedRow beside,
            Collection<GroupKey> wanted,
            boolean ascending,
            Holding holding) {
        this.holding = holding;
        this.held = new HeldBytes(holding);
        this.what = what;
        this.beside = beside;
        this.needsOneRow = what.edge() != Edge.NONE;
        this.closed = wanted != null;
        this.ascending = ascending;
        if (closed) {
            wanted.forEach(groups().numbers()::of);
        }
    }

    /** Made when it is needed: of a short query most shards have no rows. */
    private HeldGroups groups() {
        if (groups == null) {
            groups = new HeldGroups(what, beside);
        }
        return groups;
    }

    private ColumnReader reader() {
        if (reader == null) {
            reader = what.reader();
        }
        return reader;
    }

    /** Before a shard's rows come. */
    GroupTotals thinnedBy(List<QuantileThinning> steps) {
        thinning = steps;
        return this;
    }

    /** Whether a {@link QuantilePass} has left out values. */
    public boolean isThinned() {
        return thinnedOnDisk || groups != null && groups.shared().calls().isThinned();
    }

    /** Whether it has no group at all. */
    public boolean isEmpty() {
        return runs == null && (groups == null || groups.size() == 0);
    }

    /**
     * How many stored rows a shard has put into these; of another node only under a {@link
     * Aggregation#rowsMax}. A run counts as one row where only its first or last matters.
     */
    public long rows() {
        return rows;
    }

    /** In place of those that were taken: these were the results of a subquery. */
    void setRows(long stored) {
        rows = stored;
    }

    /** All its rows count: a condition is the caller's to test. */
    @Override
    public boolean takes(SeriesSummary run) {
        if (!what.takesSummaries()) {
            return false;
        }
        int group = group(run.series());
        boolean taken = groups().takes(group, run, reader());
        if (taken) {
            rows += needsOneRow ? 1 : run.rows();
        }
        noticeFilled(group, false);
        return taken;
    }

    @Override
    public boolean mayTake(long minTime, long maxTime) {
        return what.takesSummaries() && groups().isOneBucket(minTime, maxTime);
    }

    @Override
    public void take(SeriesColumns run) {
        SeriesColumns columns = reader().read(run);
        SeriesColumns counted =
                what.filtersRows() ? what.filter().counted(columns, false) : columns;
        if (!thinning.isEmpty()) {
            thinBefore(run);
        }
        if (counted.size() > 0) {
            rows += needsOneRow ? 1 : counted.size();
            for (SeriesColumns step : RunSteps.of(counted, what, holding)) {
                int group = group(step.series());
                if (thinning.isEmpty()) {
                    groups().add(group, step);
                } else {
                    addThinned(group, step);
                }
                noticeFilled(group, false);
            }
        }
    }

    private void thinBefore(SeriesColumns run) {
        for (QuantileThinning step : thinning) {
            if (step.before(groups(), run)) {
                long bytes = groups().heapBytes();
                held.shrinkTo(bytes);
                if (holding.spill().wants(0, bytes)) {
                    writeDown();
                }
            }
        }
    }

    private void addThinned(int group, SeriesColumns run) {
        groups().add(group, run, () -> thinning.forEach(step -> step.cut(groups(), group, run)));
        held.shrinkTo(groups().heapBytes());
    }

    @Override
    public Edge edge() {
        return what.filtersRows() ? Edge.NONE : what.edge();
    }

    @Override
    public boolean hasNearerRows(SeriesKey of, long time) {
        if (groups == null) {
            return false;
        }
        text = text == null ? new GroupText(what.tags()) : text;
        text.read(of);
        int group = groups.numbers().find(text);
        boolean last = edge() == Edge.LAST;
        for (int call = 0; group >= 0 && call < what.calls().size(); call++) {
            OptionalLong picked = groups.shared().results().pickedTime(group, call);
            if (picked.isEmpty()
                    || (last ? picked.getAsLong() <= time : picked.getAsLong() >= time)) {
                return false;
            }
        }
        return group >= 0;
    }

    @Override
    public boolean takesEdge(SeriesColumns row) {
        SeriesColumns read = reader().read(row);
        if (!what.hasValueForEachCall(read, 0)) {
            return false;
        }
        add(read);
        rows++;
        return true;
    }

    /** Takes in a run whose first columns are the arguments of the aggregates, in order. */
    public void add(SeriesColumns run) {
        for (SeriesColumns step : RunSteps.of(run, what, holding)) {
            int group = group(step.series());
            if (group >= 0) {
                groups().add(group, step);
                notice();
            }
        }
    }

    /**
     * A shard may give the fields of a series one by one: if calls without values counted, each
     * field would spill all. The merge that follows a scan counts them, since an answer takes room
     * for them.
     */
    private void noticeFilled(int group, boolean seriesEnded) {
        long all = groups().heapBytes();
        if (!held.isDue(all)) {
            return;
        }
        long bytes = all - (what.portable() ? groups().unfilledBytes(group) : 0);
        noticeWaits = what.roundsByOrder() && !seriesEnded && mayWait(bytes - held.notified());
        if (!noticeWaits) {
            notice(bytes);
        }
    }

    /**
     * Whether so much may go uncounted until the series ends. Written down in two parts, its sum of
     * floats would have other last digits.
     */
    private boolean mayWait(long bytes) {
        return bytes <= Math.min(WAITING_BYTES_MAX, holding.spill().bytesInMemory() / 2);
    }

    private void notice() {
        notice(groups().heapBytes());
    }

    /** Rows of groups that are known add nothing, and cost no notice. */
    private void notice(long taken) {
        long bytes = taken;
        if (held.isDue(bytes)) {
            long ofRows = closed ? groups().stateBytes() : bytes;
            if (holding.spill().wants(bytes - held.notified(), ofRows)
                    && !hasFewLarge()
                    && !Iterables.any(thinning, step -> step.delaysSpill(groups()))) {
                makeRoom(bytes);
                bytes = groups().heapBytes();
            }
            held.are(bytes);
        }
    }

    /** Moves long lists of values to disk; if that frees too little, all groups. */
    private void makeRoom(long bytes) {
        groups().shared().streamLongLists(holding.spill());
        if (groups().heapBytes() > bytes / 2) {
            writeDown();
        } else {
            held.release();
        }
    }

    /**
     * Whether buckets would be as large again when they are read: then writing them gains nothing.
     */
    private boolean hasFewLarge() {
        return groups().shared().pickedBytesOfBucket()
                > holding.spill().bytesInMemory() / BucketStore.LARGEST;
    }

    private void writeDown() {
        if (runs == null) {
            runs = new GroupRuns(what, beside, holding.spill());
        }
        thinnedOnDisk = isThinned();
        runs.add(groups());
        groups = closed ? groups().withoutRows() : new HeldGroups(what, beside);
        series = null;
        known.clear();
        thinning.forEach(QuantileThinning::spilled);
        held.release();
    }

    private int group(SeriesKey of) {
        if (of != series) {
            if (noticeWaits) {
                noticeWaits = false;
                noticeFilled(ofSeries, true);
            }
            series = of;
            ofSeries = known.find(of);
            if (ofSeries < 0) {
                ofSeries = groupByText(of);
                known.put(of, ofSeries);
            }
        }
        return ofSeries;
    }

    private int groupByText(SeriesKey of) {
        text = text == null ? new GroupText(what.tags()) : text;
        text.read(of);
        int group = groups().numbers().find(text);
        return group < 0 && !closed ? groups().numbers().of(text.key()) : group;
    }

    /** Whether they have more rows than their statement may read. */
    public boolean exceedLimit() {
        return what.rowsMax() > 0 && rows > what.rowsMax();
    }

    /** Whether others can be merged into these without anything going through the disk. */
    public boolean hasRoomFor(GroupTotals others) {
        return runs == null
                && others.runs == null
                && heapBytes() + others.heapBytes() <= holding.spill().bytesInMemory();
    }

    /** Takes in what other rows come to, and closes that. */
    public void merge(GroupTotals others) {
        try (others) {
            rows += others.rows;
            if (others.isEmpty()) {
                return;
            }
            if (others.runs != null) {
                mergeRuns(others);
            }
            if (groups != null && groups.size() > 0 || closed || beside.ofSubquery()) {
                merge(others.groups());
                return;
            }
            groups = others.groups();
        }
        notice(); // after they have stopped counting there
    }

    private void mergeRuns(GroupTotals others) {
        if (holding.spill() == others.holding.spill()) {
            writeDown(); // rows that came before theirs
            runs.addAll(others.runs);
            thinnedOnDisk |= others.thinnedOnDisk;
        } else {
            others.runs.merged(true).forEachRemaining(this::merge);
        }
    }

    private void merge(HeldGroups others) {
        for (int other = 0; other < others.size(); other++) {
            GroupKey key = others.numbers().key(other);
            if (closed && groups().numbers().find(key) < 0) {
                continue;
            }
            if (others.pieces(other).isEmpty()) {
                groups().take(groups().numbers().of(key), others, other);
                notice();
            } else {
                for (Stretch stretch : others.stretches(other)) {
                    groups().merge(groups().numbers().of(key), stretch);
                    notice();
                }
            }
        }
    }

    boolean isOnDisk() {
        return runs != null;
    }

    /** Of all groups together. */
    int bucketsInMemory() {
        return groups().shared().bucketCount();
    }

    /** What the groups in memory take, about. */
    long heapBytes() {
        return groups().heapBytes();
    }

    /**
     * Goes to disk if memory has no room for the results of more calls than there are states: those
     * of a group's buckets in memory are all held at once.
     */
    public void makeRoomForResults(int calls) {
        int more = calls - what.calls().size();
        if (more > 0 && groups != null && runs == null) {
            double buckets = Math.min(what.buckets(), groups.shared().bucketCount());
            if (buckets * more * GroupStates.RESULT_BYTES > holding.spill().bytesInMemory()) {
                writeDown();
            }
        }
    }

    /** Has something done when these are closed. */
    public GroupTotals whenClosed(Runnable last) {
        release = last;
        return this;
    }

    /** They are needed no more, and may be garbage from here on. */
    @Override
    public void close() {
        groups = null;
        runs = null;
        read = null;
        held.release();
        release.run();
    }

    private ReadGroups read() {
        if (read == null && runs == null) {
            read = new ReadGroups(groups(), Collections.emptyIterator(), ascending, held);
        } else if (read == null) {
            writeDown();
            Iterator<HeldGroups> merged = runs.merged(ascending);
            read = new ReadGroups(merged.next(), merged, ascending, held);
        }
        return read;
    }

    /** All groups, some at a time and in any order; they can be read afterwards. */
    Iterator<HeldGroups> preview() {
        if (runs == null) {
            return Iterators.singletonIterator(groups());
        }
        writeDown();
        return runs.merged(ascending);
    }

    /** The groups that were met, in order; not all of them need have a result. */
    public Iterator<GroupKey> keys() {
        return read().keys();
    }

    /**
     * The results of an aggregate in a group, in the order of the answer, before filling: in parts,
     * each computed when it is asked for.
     */
    public List<CallRun> points(GroupKey group, Aggregate call, boolean alone) {
        int index = indexOf(call);
        return Lists.transform(
                stretches(group),
                stretch -> stretch.states().results().points(stretch.group(), index, call, alone));
    }

    /** As {@link GroupResults#quantiles}, in the same parts. */
    public List<CallRun> quantiles(GroupKey group, Aggregate call, List<Aggregate> together) {
        int index = indexOf(call);
        return Lists.transform(
                stretches(group),
                stretch ->
                        stretch.states()
                                .results()
                                .quantiles(stretch.group(), index, call, together));
    }

    /** A percentile without a state of its own has that of the median. */
    int indexOf(Aggregate call) {
        if (indexes == null) {
            indexes = new HashMap<>();
            for (int i = 0; i < what.calls().size(); i++) {
                indexes.putIfAbsent(what.calls().get(i), i);
            }
        }
        Integer own = indexes.get(call);
        return own != null ? own : indexes.get(call.asMedian());
    }

    private List<Stretch> stretches(GroupKey group) {
        HeldGroups holder = read().holderOf(group);
        int number = holder.numbers().find(group);
        return number < 0 ? List.of() : holder.stretches(number);
    }

    /** As {@link GroupResults#eachPoint}. */
    public Iterator<CallRun> eachPoint(GroupKey group, Aggregate call) {
        int index = indexOf(call);
        return Iterators.concat(
                Iterators.transform(
                        stretches(group).iterator(),
                        stretch ->
                                stretch.states()
                                        .results()
                                        .eachPoint(stretch.group(), index, call)));
    }

    /** As {@link GroupResults#valueRank}. */
    public Optional<ValueRank> valueRank(GroupKey group, Aggregate call) {
        return stretches(group).stream()
                .findFirst()
                .flatMap(stretch ->
                        stretch.states().results().valueRank(stretch.group(), indexOf(call)));
    }

    /** As {@link GroupResults#rows}; empty for a group with too many buckets for memory. */
    public Optional<GroupRows> rows(GroupKey group) {
        return inMemory(group).map(all -> all.states().results().rows(all.group()));
    }

    /** As {@link GroupResults#fewFields}. */
    public Optional<List<String>> fewFields(GroupKey group) {
        return inMemory(group).flatMap(all -> all.states().results().fewFields(all.group()));
    }

    /** All buckets of a group; empty if they are too many for memory. */
    private Optional<Stretch> inMemory(GroupKey group) {
        HeldGroups holder = read().holderOf(group);
        int number = holder.numbers().find(group);
        if (number < 0) {
            return Optional.of(holder.inMemory(holder.size())); // a number without buckets
        }
        return holder.pieces(number).isEmpty()
                ? Optional.of(holder.inMemory(number))
                : Optional.empty();
    }

    /** Whether each call has a result in the only group. */
    public boolean hasAllResults() {
        HeldGroups all = read().groups();
        return all.size() > 0
                && IntStream.range(0, what.calls().size()).allMatch(call -> hasResult(all, call));
    }

    private static boolean hasResult(HeldGroups all, int call) {
        return Iterables.any(
                all.stretches(0),
                stretch -> stretch.states().results().hasResult(stretch.group(), call));
    }

    /** When the point came that a call has picked in a group, as far as memory has it. */
    public OptionalLong pickedSoFar(GroupKey group, Aggregate call) {
        int number = groups().numbers().find(group);
        return number < 0
                ? OptionalLong.empty()
                : groups().shared().results().pickedTime(number, indexOf(call));
    }

    /** When the one point came that a call has picked over the whole range and the only group. */
    public OptionalLong pickedTime(Aggregate call) {
        HeldGroups all = read().groups();
        return all.size() == 0
                ? OptionalLong.empty()
                : all.shared().results().pickedTime(0, indexOf(call));
    }

    /** As {@link TotalsParts}. */
    public Iterator<byte[]> encode(int partBytes) {
        return new TotalsParts(what, read(), rows, partBytes, holding);
    }

    /**
     * Some of the groups, as {@link #encode} has put them into a part.
     *
     * @throws MalformedException if these are no totals of that aggregation
     */
    public static GroupTotals decode(Aggregation what, byte[] bytes) {
        GroupTotals totals = new GroupTotals(what, Holding.UNBOUNDED);
        totals.rows = TotalsParts.read(what, bytes, totals::groups);
        return totals;
    }
}
