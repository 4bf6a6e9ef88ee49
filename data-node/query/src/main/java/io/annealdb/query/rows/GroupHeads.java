package io.annealdb.query.rows;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import io.annealdb.points.FieldType;
import io.annealdb.points.KeySort;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.plan.BoundSelect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The groups of a statement in the order of the answer, and the rows of each, or the first ones:
 * read by one scan of each source, since a scan costs more than some rows. Where series have few,
 * and memory has no room for all groups, the first are kept, and those behind them read by another
 * scan; of a group that alone finds no room, those that come first. For one thread.
 */
public final class GroupHeads implements Iterator<GroupKey> {
    /** So many rows of a series are worth a scan of their own. */
    private static final long ROWS_MANY = 256;

    /** Series that are read before it is said that they have many. */
    private static final int LOOKED_AT = 16;

    /** So few may be read in vain, for groups whose turn comes with a later scan. */
    private static final long ROWS_IN_VAIN_MAX = 16;

    /** What a run takes beside itself and the text of its group. */
    private static final int HEAD_BYTES = 100;

    private final List<MeasurementRead> reads;
    private final List<String> tags;
    private final Function<SeriesKey, GroupKey> groupOf;
    private final boolean ascending;
    private final Set<GroupKey> wanted;
    private final StoredColumns columns;
    private final FieldType[] types;
    private final FirstRows first;
    private final QueryContext context;

    /** Null unless a measurement is read only until it has its rows. */
    private RowFetch inBatches;

    private long bytesMax;

    /** Whether this scan ends at a group that alone finds no room. */
    private boolean givesUp;

    private List<Head> heads = new ArrayList<>();
    private PackedRuns held;
    private long bytes;
    private int next;
    private List<StoredRun> runs;

    /** The first group that the last scan has left out; null if none. */
    private GroupKey rest;

    private SeriesKey series; // whose rows came last
    private GroupKey group; // of that series; null if it is not wanted
    private long rows; // of that series
    private FilledGroups filled; // while a read is taken
    private long runsSeen; // in this pass over the sources
    private long rowsSeen;

    /**
     * Rows of one series and source.
     *
     * @param place where they are held
     */
    private record Head(GroupKey group, long place) {}

    /**
     * @param wanted the groups to read; null for all that have rows
     * @param columns what the answer shows of the rows; null where it computes something
     * @param types of the columns that are read
     * @param order of the rows of a group
     * @param rowsMax rows wanted of each group
     * @param context its room is that of all rows that are held, but for those of a single group
     */
    public GroupHeads(
            List<MeasurementRead> reads,
            BoundSelect bound,
            Set<GroupKey> wanted,
            StoredColumns columns,
            FieldType[] types,
            RowOrder order,
            long rowsMax,
            QueryContext context) {
        this.reads = reads;
        this.tags = SeriesGroups.sortedDimensions(bound);
        this.groupOf = GroupKey.by(tags);
        this.ascending = bound.select().ascending();
        this.wanted = wanted;
        this.columns = columns;
        this.bytesMax = context.room().share();
        this.context = context.part();
        this.types = types;
        this.held = new PackedRuns(columns);
        this.first = new FirstRows(order, rowsMax);
    }

    /**
     * Has a few shard groups read at a time, each time of those measurements alone that need more
     * rows. For a limit on groups that are whole measurements.
     *
     * @param fetch asks for the rows of a batch, where these are few
     */
    public void readInBatches(RowFetch fetch) {
        inBatches = fetch;
    }

    /** How many rows the largest of the groups has that are held. */
    public long longest() {
        long longest = 0;
        long here = 0;
        GroupKey last = null;
        for (Head head : heads) {
            int size = held.rows(head.place);
            here = head.group.equals(last) ? here + size : size;
            longest = Math.max(longest, here);
            last = head.group;
        }
        return longest;
    }

    @Override
    public boolean hasNext() {
        if (isScanDue()) {
            read(false);
        }
        return next < heads.size();
    }

    private boolean isScanDue() {
        return next == heads.size() && rest != null;
    }

    /**
     * These groups, until a later scan meets one that memory has no room for.
     *
     * @param oneByOne all groups of the statement, each read for itself: they take over there
     */
    public Iterator<GroupKey> orElse(Supplier<Iterator<GroupKey>> oneByOne) {
        return new AbstractIterator<>() {
            private Iterator<GroupKey> keys = GroupHeads.this;

            @Override
            protected GroupKey computeNext() {
                GroupKey from = rest;
                if (isScanDue() && !read(true)) {
                    keys = Iterators.filter(oneByOne.get(), key -> !isBefore(key, from));
                }
                return keys.hasNext() ? keys.next() : endOfData();
            }
        };
    }

    @Override
    public GroupKey next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more groups");
        }
        GroupKey key = heads.get(next).group;
        runs = new ArrayList<>(1);
        do {
            runs.add(held.get(heads.get(next++).place));
        } while (next < heads.size() && heads.get(next).group.equals(key));
        return key;
    }

    /** The rows of the group given last, run by run. */
    public List<StoredRun> runs() {
        return runs;
    }

    /**
     * Reads the first groups. To be called before the first is asked for.
     *
     * @return false if the groups are to be read one by one: their rows are many, or take more
     *     memory than there is.
     */
    public boolean read() {
        return read(true);
    }

    /**
     * Reads the first groups, or those after the ones that were held.
     *
     * @param replaceable whether they can be read one by one instead; else none is too large
     */
    private boolean read(boolean replaceable) {
        GroupKey from = rest;
        givesUp = replaceable && context.room().spill().hasDisk();
        heads = new ArrayList<>();
        held = new PackedRuns(columns);
        next = 0;
        bytes = 0;
        rest = null;
        runsSeen = 0;
        rowsSeen = 0;
        for (MeasurementRead read : reads) {
            if (!takeAll(read, from)) {
                heads = List.of();
                rest = null;
                held = new PackedRuns(columns);
                context.room().close();
                return false;
            }
        }
        sort();
        return true;
    }

    /** False if the groups turn out to be better read one by one. */
    private boolean takeAll(MeasurementRead read, GroupKey from) {
        List<List<SeriesSource>> shardGroups =
                first.rowsMax() == Long.MAX_VALUE
                        ? List.of(read.sources())
                        : TimeBatches.shardGroups(read, ascending);
        filled = new FilledGroups(first.rowsMax(), shardGroups.size());
        try {
            return inBatches == null
                    ? takeAll(read.from(sources(shardGroups)), shardGroups, from)
                    : takeInBatches(read, shardGroups, from);
        } finally {
            filled = null;
        }
    }

    private static List<SeriesSource> sources(List<List<SeriesSource>> shardGroups) {
        List<SeriesSource> inOrder = new ArrayList<>();
        shardGroups.forEach(inOrder::addAll);
        return inOrder;
    }

    private boolean takeInBatches(
            MeasurementRead read, List<List<SeriesSource>> shardGroups, GroupKey from) {
        Set<String> open = new HashSet<>(read.measurements());
        for (List<List<SeriesSource>> batch : TimeBatches.inBatches(shardGroups)) {
            open.removeIf(name -> !isNeeded(GroupKey.of(name, tags, List.of()), from));
            if (open.isEmpty()) {
                break;
            }
            MeasurementRead some = read.of(Set.copyOf(open)).from(sources(batch));
            if (!takeAll(inBatches.of(List.of(some), first.rowsMax()).get(0), batch, from)) {
                return false;
            }
        }
        return true;
    }

    /**
     * @param read has the sources of these shard groups, in their order
     */
    private boolean takeAll(
            MeasurementRead read, List<List<SeriesSource>> shardGroups, GroupKey from) {
        try (SourceScans scans = read.scans(read.sources(), first.rowsMax(), context)) {
            for (List<SeriesSource> shards : shardGroups) {
                for (int shard = 0; shard < shards.size(); shard++) {
                    if (!takeAll(scans.next(), from)) {
                        return false;
                    }
                }
                filled.nextShardGroup();
            }
            return true;
        }
    }

    private boolean takeAll(Iterator<SeriesColumns> scan, GroupKey from) {
        series = null;
        while (scan.hasNext()) {
            SeriesColumns run = scan.next();
            take(run, from);
            runsSeen++;
            rowsSeen += Math.min(first.rowsMax(), run.size());
            if (from == null && hasTooManyRows()) {
                return false;
            }
            if (isFull() && !makeRoom()) {
                return false;
            }
        }
        return true;
    }

    private boolean isFull() {
        return bytes + filled.heapBytes() > bytesMax;
    }

    private boolean hasTooManyRows() {
        boolean inVain = rest != null || isFull();
        return rowsSeen > ROWS_MANY * (runsSeen + LOOKED_AT)
                || inVain && (isWhole() || rowsSeen > ROWS_IN_VAIN_MAX * runsSeen);
    }

    /** Whether each group is all of a measurement: a large one is better read in time slices. */
    private boolean isWhole() {
        return tags.isEmpty() && first.rowsMax() == Long.MAX_VALUE;
    }

    private void take(SeriesColumns run, GroupKey from) {
        if (!run.series().equals(series)) {
            series = run.series();
            rows = 0;
            GroupKey key = groupOf.apply(series);
            group = isNeeded(key, from) ? key : null;
        }
        if (group != null && rows < first.rowsMax()) {
            int size = (int) Math.min(run.size(), first.rowsMax() - rows);
            hold(group, Runs.rowByRow(0, run, size, columns));
            filled.add(group, size);
            rows += size;
        }
    }

    /** Whether this pass takes further rows of a group. */
    private boolean isNeeded(GroupKey key, GroupKey from) {
        boolean inTurn =
                (from == null || !isBefore(key, from)) && (rest == null || isBefore(key, rest));
        return inTurn && (wanted == null || wanted.contains(key)) && !filled.isFilled(key);
    }

    private void hold(GroupKey key, StoredRun run) {
        Head head = new Head(key, held.add(run));
        heads.add(head);
        bytes += bytes(head);
    }

    private long bytes(Head head) {
        return HEAD_BYTES + head.group.bytes().length + held.bytes(head.place);
    }

    /** Holds some of the runs that there are, and nothing else. */
    private void keep(List<Head> some) {
        PackedRuns before = held;
        held = new PackedRuns(columns);
        heads = new ArrayList<>(some.size());
        bytes = 0;
        for (Head head : some) {
            Head kept = new Head(head.group, held.add(before, head.place));
            heads.add(kept);
            bytes += bytes(kept);
        }
    }

    private boolean isBefore(GroupKey one, GroupKey other) {
        return one.compareTo(other) < 0 == ascending && !one.equals(other);
    }

    /**
     * Leaves the last groups to the next scan. The first rows of a single one may take more room
     * than there is.
     *
     * @return false if that one is better sorted on disk
     */
    private boolean makeRoom() {
        sort();
        int kept = heads.size() / 2;
        while (kept < heads.size()
                && (kept == 0 || heads.get(kept).group.equals(heads.get(kept - 1).group))) {
            kept++;
        }
        if (kept == heads.size()) {
            keepFirstRows();
            if (bytes > bytesMax / 2) {
                if (givesUp) {
                    return false;
                }
                context.hold(bytesMax);
                bytesMax *= 2;
            }
            return true;
        }
        rest = heads.get(kept).group;
        keep(heads.subList(0, kept));
        filled.retain(key -> isBefore(key, rest));
        series = null; // its group may be among those left out
        return true;
    }

    /** Of the last group, which has most of what is held. */
    private void keepFirstRows() {
        GroupKey key = heads.get(heads.size() - 1).group;
        int from = heads.size();
        long rowsHeld = 0;
        while (from > 0 && heads.get(from - 1).group.equals(key)) {
            rowsHeld += held.rows(heads.get(--from).place);
        }
        if (!first.leavesMostOf(rowsHeld)) {
            return;
        }
        List<StoredRun> behind =
                heads.subList(from, heads.size()).stream()
                        .map(head -> held.get(head.place))
                        .toList();
        int[] counts = first.counts(Runs.byColumn(behind, types), false);
        keep(heads.subList(0, from));
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                hold(key, Runs.first(behind.get(i), counts[i]));
            }
        }
    }

    /** By group; those of one group stay in the order in which they were read. */
    private void sort() {
        if (!ascending) {
            Collections.reverse(heads);
        }
        Head[] sorted = heads.toArray(Head[]::new);
        KeySort.sort(sorted, head -> head.group.bytes());
        heads = new ArrayList<>(Arrays.asList(sorted));
        if (!ascending) {
            Collections.reverse(heads);
        }
    }
}
