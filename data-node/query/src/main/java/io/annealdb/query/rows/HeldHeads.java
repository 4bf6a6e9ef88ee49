package io.annealdb.query.rows;

import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.KeySort;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.SpilledBlocks;
import io.annealdb.query.StoredRun;
import io.annealdb.query.exec.GroupKey;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/** Runs of many groups in memory; once sorted, they are read group by group. For one thread. */
final class HeldHeads implements SortedGroups {
    /** What a run takes beside itself and the text of its group. */
    private static final int HEAD_BYTES = 100;

    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INTS =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    /** Of a head, after its group. */
    private static final int TAIL_BYTES = Long.BYTES + Integer.BYTES;

    private final List<String> tags;
    private final HeadForm form;
    private final PackedRuns held;

    /** Inverts places where groups descend: a reversed sort then has a group's runs in order. */
    private final long placeMask;

    /**
     * One for the rows of each series and source: the group, where the rows are held, the index of
     * their types. As one array it is its own sort key, and one object for the collector to copy.
     */
    private List<byte[]> heads = new ArrayList<>();

    /** Of the columns, each time they change: a run mostly has those of the one before. */
    private final List<FieldType[]> types = new ArrayList<>();

    private long bytes;

    // The heads of the group that was given last.
    private int from;
    private int to;

    /**
     * @param tags of the groups
     */
    HeldHeads(List<String> tags, HeadForm form) {
        this.tags = tags;
        this.form = form;
        this.held = new PackedRuns(form.columns());
        this.placeMask = form.groupsAscend() ? 0 : -1;
        types.add(form.types());
    }

    /** Takes the first rows of a run. */
    void add(GroupKey group, SeriesColumns run, int rows) {
        long place = held.add(Runs.rowByRow(0, run, rows, form.columns()));
        add(group, place, typesOf(run.columns()));
    }

    private void add(GroupKey group, long place, FieldType[] ofRun) {
        if (ofRun != types.getLast()) {
            types.add(ofRun);
        }
        int length = group.bytes().length;
        byte[] head = Arrays.copyOf(group.bytes(), length + TAIL_BYTES);
        LONGS.set(head, length, place ^ placeMask);
        INTS.set(head, length + Long.BYTES, types.size() - 1);
        heads.add(head);
        bytes += HEAD_BYTES + length + held.bytes(place);
    }

    private long place(byte[] head) {
        return (long) LONGS.get(head, head.length - TAIL_BYTES) ^ placeMask;
    }

    private FieldType[] types(byte[] head) {
        return types.get((int) INTS.get(head, head.length - Integer.BYTES));
    }

    /** A field that has several types is read in that of each source. */
    private FieldType[] typesOf(Column[] columns) {
        FieldType[] last = types.getLast();
        FieldType[] own = last;
        for (int field = 0; field < own.length; field++) {
            FieldType type = columns[field].type();
            if (type != null && type != own[field]) {
                own = own == last ? own.clone() : own;
                own[field] = type;
            }
        }
        return own;
    }

    long heapBytes() {
        return bytes;
    }

    /** By group; runs of one group stay in the order in which they were read. */
    HeldHeads sort() {
        byte[][] sorted = heads.toArray(byte[][]::new);
        KeySort.sort(sorted, head -> head);
        List<byte[]> ascending = Arrays.asList(sorted);
        heads = new ArrayList<>(form.groupsAscend() ? ascending : ascending.reversed());
        from = 0;
        to = 0;
        return this;
    }

    /** Without most of the rows that no limit shows; these themselves where those are few. */
    HeldHeads trimmed() {
        FirstRows first = new FirstRows(form.order(), form.rowsMax());
        long surplus = 0;
        for (sort(); hasNext(); ) {
            next();
            surplus += first.leavesMostOf(rowCount()) ? to - from : 0;
        }
        from = 0;
        to = 0;
        if (surplus < heads.size() / 4) {
            return this;
        }
        HeldHeads kept = new HeldHeads(tags, form);
        while (hasNext()) {
            GroupKey group = next();
            if (first.leavesMostOf(rowCount())) {
                keepFirstRows(group, first, kept);
            } else {
                for (byte[] head : ofGroup()) {
                    kept.add(group, kept.held.add(held, place(head)), types(head));
                }
            }
        }
        return kept;
    }

    private void keepFirstRows(GroupKey group, FirstRows first, HeldHeads kept) {
        int[] counts = first.counts(Each.map(ofGroup(), this::byColumn), form.ordered());
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                byte[] head = heads.get(from + i);
                StoredRun rows = Runs.first(held.get(place(head)), counts[i]);
                kept.add(group, kept.held.add(rows), types(head));
            }
        }
    }

    /** The heads of the group that was given last. */
    private List<byte[]> ofGroup() {
        return heads.subList(from, to);
    }

    private SeriesColumns byColumn(byte[] head) {
        return Runs.byColumn(held.get(place(head)), types(head));
    }

    /** Writes all runs in their present order. */
    SpilledBlocks writeTo(SpilledRuns.Writer out) {
        for (byte[] head : heads) {
            SeriesColumns run = byColumn(head);
            out.add(run, 0, run.size(), 0);
        }
        return out.end();
    }

    @Override
    public boolean hasNext() {
        return to < heads.size();
    }

    @Override
    public GroupKey next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more groups");
        }
        from = to;
        GroupKey group = GroupKey.atStartOf(heads.get(to++), tags);
        while (to < heads.size() && group.isAtStartOf(heads.get(to))) {
            to++;
        }
        return group;
    }

    private long rowCount() {
        long rows = 0;
        for (int head = from; head < to; head++) {
            rows += held.rows(place(heads.get(head)));
        }
        return rows;
    }

    @Override
    public OrderedRows rows() {
        return form.merge(Each.map(ofGroup(), this::byColumn), 0);
    }

    @Override
    public Optional<List<StoredRun>> runs(long rowsMax) {
        return rowCount() > rowsMax ? Optional.empty() : Optional.of(runs());
    }

    private List<StoredRun> runs() {
        List<StoredRun> runs = new ArrayList<>(to - from);
        for (int head = from; head < to; head++) {
            runs.add(held.get(place(heads.get(head))));
        }
        return runs;
    }
}
