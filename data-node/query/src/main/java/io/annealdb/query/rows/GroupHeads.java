package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.SpilledBlocks;
import io.annealdb.query.exec.GroupKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads the rows of all groups of a statement, or the first ones of each, by one scan of each
 * source, since a scan costs more than some rows. What memory has no room for is sorted on disk.
 * For one thread.
 */
public final class GroupHeads {
    /** So many rows of a series are worth a scan of their own. */
    private static final long ROWS_MANY = 256;

    /** Series that are read before it is said that they have many. */
    private static final int LOOKED_AT = 16;

    /** So many are worth it where they would go through the disk. */
    private static final long SPILLED_ROWS_MANY = 16;

    /** The rows of a higher limit are read in slices of time rather than through the disk. */
    private static final long SPILLED_LIMIT_MAX = 1 << 17;

    /** Shards that have given so many times the limit are many, or do not apply it together. */
    private static final int LIMITS_READ_MAX = 4;

    /** Part of the statement's share for the rows of a subquery, which holds its own meanwhile. */
    private static final int SUBQUERY_SHARE = 4;

    private final List<MeasurementRead> reads;
    private final List<String> tags;
    private final Function<SeriesKey, GroupKey> groupOf;
    private final Predicate<GroupKey> wanted;
    private final HeadForm form;
    private final QueryContext context;
    private final List<SpilledBlocks> spilled = new ArrayList<>();

    /** Null unless a measurement is read only until it has its rows. */
    private RowFetch inBatches;

    /** Whether it ends where series have many rows. */
    private boolean givesUp;

    private long bytesMax;
    private HeldHeads held;

    private SeriesKey series; // whose rows came last
    private GroupKey group; // of that series; null if it is not wanted
    private long rows; // of that series
    private FilledGroups filled; // of the read that is taken
    private long runsSeen;
    private long rowsSeen;

    /**
     * @param tags that groups are told apart by, sorted
     * @param wanted the groups to read
     * @param context its room is that of the rows in memory
     */
    public GroupHeads(
            List<MeasurementRead> reads,
            List<String> tags,
            Predicate<GroupKey> wanted,
            HeadForm form,
            QueryContext context) {
        this.reads = reads;
        this.tags = tags;
        this.groupOf = GroupKey.by(tags);
        this.wanted = wanted;
        this.form = form;
        this.bytesMax = context.room().share() / (form.ordered() ? SUBQUERY_SHARE : 1);
        this.context = context.part();
        this.held = new HeldHeads(tags, form);
    }

    /**
     * Has a few shard groups read at a time, each time of those measurements alone that need more
     * rows. For a limit on groups that are whole measurements.
     *
     * @param fetch asks for the rows of a batch, where these are few
     */
    public GroupHeads inBatches(RowFetch fetch) {
        inBatches = fetch;
        return this;
    }

    /**
     * Reads all groups; once.
     *
     * @return empty if they have many rows, and are better read one by one
     */
    public Optional<SortedGroups> read() {
        givesUp = Iterables.all(reads, MeasurementRead::rereadable);
        return readGroups();
    }

    /** The same however many rows they have: for groups that are too many to be listed. */
    public SortedGroups readAll() {
        return readGroups().orElseThrow();
    }

    private Optional<SortedGroups> readGroups() {
        long counted = reads.isEmpty() ? 0 : reads.get(0).budget().mark();
        for (MeasurementRead read : reads) {
            if (!takeAll(read)) {
                read.budget().rewind(counted);
                held = null; // its memory is needed to list the groups
                context.room().close();
                return Optional.empty();
            }
        }
        held.sort();
        if (spilled.isEmpty()) {
            return Optional.of(held);
        }
        spill();
        return Optional.of(new SpilledHeads(spilled, form, groupOf, bytesMax, context));
    }

    /** False if the groups turn out to be better read one by one. */
    private boolean takeAll(MeasurementRead read) {
        List<List<SeriesSource>> shardGroups =
                isLimited() || read.limitsEachSeries()
                        ? TimeBatches.shardGroups(read, form.order().ascending())
                        : List.of(read.sources());
        filled = new FilledGroups(form.rowsMax(), shardGroups.size());
        return inBatches == null
                ? takeAll(read.from(sources(shardGroups)), shardGroups)
                : takeInBatches(read, shardGroups);
    }

    private boolean isLimited() {
        return form.rowsMax() < Long.MAX_VALUE;
    }

    private static List<SeriesSource> sources(List<List<SeriesSource>> shardGroups) {
        List<SeriesSource> inOrder = new ArrayList<>();
        shardGroups.forEach(inOrder::addAll);
        return inOrder;
    }

    private boolean takeInBatches(MeasurementRead read, List<List<SeriesSource>> shardGroups) {
        Set<String> open = new HashSet<>(read.measurements());
        for (List<List<SeriesSource>> batch : TimeBatches.inBatches(shardGroups)) {
            open.removeIf(name -> !isNeeded(GroupKey.of(name, tags, List.of())));
            if (open.isEmpty()) {
                break;
            }
            boolean all = open.size() == read.measurements().size();
            MeasurementRead some = (all ? read : read.of(Set.copyOf(open))).from(sources(batch));
            if (!takeAll(inBatches.of(List.of(some), form.rowsMax()).get(0), batch)) {
                return false;
            }
        }
        return true;
    }

    /**
     * @param read has the sources of these shard groups, in their order
     */
    private boolean takeAll(MeasurementRead read, List<List<SeriesSource>> shardGroups) {
        try (SourceScans scans = read.scansOfGroups(tags, form.rowsMax(), context)) {
            for (List<SeriesSource> shards : shardGroups) {
                for (int shard = 0; shard < shards.size(); shard++) {
                    if (!takeAll(scans.next())) {
                        return false;
                    }
                }
                filled.nextShardGroup();
            }
            return true;
        }
    }

    private boolean takeAll(Iterator<SeriesColumns> scan) {
        series = null;
        while (scan.hasNext()) {
            SeriesColumns run = scan.next();
            take(run);
            runsSeen++;
            rowsSeen += Math.min(form.rowsMax(), run.size());
            if (givesUp && hasTooManyRows()) {
                return false;
            }
            if (isFull()) {
                makeRoom();
            }
        }
        return true;
    }

    private boolean isFull() {
        return held.heapBytes() + filled.heapBytes() > bytesMax;
    }

    private boolean hasTooManyRows() {
        boolean spills = !spilled.isEmpty() || isFull();
        return rowsSeen > ROWS_MANY * (runsSeen + LOOKED_AT)
                || spills && (isWhole() || rowsSeen > SPILLED_ROWS_MANY * runsSeen && !endsSoon());
    }

    /**
     * Whether shards give little more than the limit's rows: their blocks are best decoded once.
     */
    private boolean endsSoon() {
        return tags.isEmpty()
                && form.rowsMax() <= SPILLED_LIMIT_MAX
                && rowsSeen <= LIMITS_READ_MAX * form.rowsMax();
    }

    /** Whether each group is all of a measurement: a large one is better read in time slices. */
    private boolean isWhole() {
        return tags.isEmpty() && !isLimited();
    }

    private void take(SeriesColumns run) {
        if (!run.series().equals(series)) {
            series = run.series();
            rows = 0;
            GroupKey key = groupOf.apply(series);
            group = isNeeded(key) ? key : null;
        }
        if (group != null && rows < form.rowsMax()) {
            int size = (int) Math.min(run.size(), form.rowsMax() - rows);
            held.add(group, run, size);
            filled.add(group, size);
            rows += size;
        }
    }

    /** Whether further rows of a group are taken. */
    private boolean isNeeded(GroupKey key) {
        return wanted.test(key) && !filled.isFilled(key);
    }

    /** Drops rows that no limit shows; if that is not enough, moves all to disk. */
    private void makeRoom() {
        held = isLimited() ? held.trimmed() : held.sort();
        if (held.heapBytes() + filled.heapBytes() <= bytesMax / 2) {
            return;
        }
        if (context.room().spill().hasDisk()) {
            spill();
            filled.clear();
        } else {
            context.hold(bytesMax);
            bytesMax = Math.max(1, 2 * bytesMax);
        }
    }

    private void spill() {
        spilled.add(held.writeTo(new SpilledRuns.Writer(context)));
        held = new HeldHeads(tags, form);
    }
}
