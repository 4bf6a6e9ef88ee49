package io.annealdb.query.rows;

import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.KeySort;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.SpilledBlocks;
import io.annealdb.query.StoredRun;
import io.annealdb.query.exec.GroupKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/** Runs of many groups in memory; once sorted, they are read group by group. For one thread. */
final class HeldHeads implements SortedGroups {
    /** What a run takes beside itself and the text of its group. */
    private static final int HEAD_BYTES = 100;

    /**
     * Rows of one series and source.
     *
     * @param place where they are held
     * @param types of their columns
     */
    private record Head(GroupKey group, long place, FieldType[] types) {
        Head at(long other) {
            return new Head(group, other, types);
        }
    }

    private final HeadForm form;
    private final PackedRuns held;
    private List<Head> heads = new ArrayList<>();
    private long bytes;
    private FieldType[] types; // of the run that came last, which the next one mostly shares

    // The heads of the group that was given last.
    private int from;
    private int to;

    HeldHeads(HeadForm form) {
        this.form = form;
        this.held = new PackedRuns(form.columns());
        this.types = form.types();
    }

    /** Takes the first rows of a run. */
    void add(GroupKey group, SeriesColumns run, int rows) {
        long place = held.add(Runs.rowByRow(0, run, rows, form.columns()));
        add(new Head(group, place, typesOf(run.columns())));
    }

    private void add(Head head) {
        heads.add(head);
        bytes += HEAD_BYTES + head.group.bytes().length + held.bytes(head.place);
    }

    /** A field that has several types is read in that of each source. */
    private FieldType[] typesOf(Column[] columns) {
        FieldType[] own = types;
        for (int field = 0; field < own.length; field++) {
            FieldType type = columns[field].type();
            if (type != null && type != own[field]) {
                own = own == types ? own.clone() : own;
                own[field] = type;
            }
        }
        types = own;
        return own;
    }

    long heapBytes() {
        return bytes;
    }

    /** By group; runs of one group stay in the order in which they were read. */
    HeldHeads sort() {
        boolean ascending = form.groupsAscend();
        if (!ascending) {
            Collections.reverse(heads);
        }
        Head[] sorted = heads.toArray(Head[]::new);
        KeySort.sort(sorted, head -> head.group.bytes());
        heads = new ArrayList<>(Arrays.asList(sorted));
        if (!ascending) {
            Collections.reverse(heads);
        }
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
        HeldHeads kept = new HeldHeads(form);
        while (hasNext()) {
            next();
            if (first.leavesMostOf(rowCount())) {
                keepFirstRows(first, kept);
            } else {
                ofGroup().forEach(head -> kept.add(head.at(kept.held.add(held, head.place))));
            }
        }
        return kept;
    }

    private void keepFirstRows(FirstRows first, HeldHeads kept) {
        int[] counts = first.counts(Each.map(ofGroup(), this::byColumn), form.ordered());
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                Head head = heads.get(from + i);
                kept.add(head.at(kept.held.add(Runs.first(held.get(head.place), counts[i]))));
            }
        }
    }

    /** The heads of the group that was given last. */
    private List<Head> ofGroup() {
        return heads.subList(from, to);
    }

    private SeriesColumns byColumn(Head head) {
        return Runs.byColumn(held.get(head.place), head.types);
    }

    /** Writes all runs in their present order. */
    SpilledBlocks writeTo(SpilledRuns.Writer out) {
        for (Head head : heads) {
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
        GroupKey group = heads.get(to++).group;
        while (to < heads.size() && heads.get(to).group.equals(group)) {
            to++;
        }
        return group;
    }

    private long rowCount() {
        long rows = 0;
        for (int head = from; head < to; head++) {
            rows += held.rows(heads.get(head).place);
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
            runs.add(held.get(heads.get(head).place));
        }
        return runs;
    }
}
