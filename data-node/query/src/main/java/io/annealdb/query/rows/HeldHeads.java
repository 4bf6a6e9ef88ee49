package io.annealdb.query.rows;

import io.annealdb.points.KeySort;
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
     */
    private record Head(GroupKey group, long place) {}

    private final HeadForm form;
    private final PackedRuns held;
    private List<Head> heads = new ArrayList<>();
    private long bytes;

    // The heads of the group that was given last.
    private int from;
    private int to;

    HeldHeads(HeadForm form) {
        this.form = form;
        this.held = new PackedRuns(form.columns());
    }

    void add(GroupKey group, StoredRun run) {
        add(group, held.add(run));
    }

    private void add(GroupKey group, long place) {
        heads.add(new Head(group, place));
        bytes += HEAD_BYTES + group.bytes().length + held.bytes(place);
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
            GroupKey group = next();
            if (first.leavesMostOf(rowCount())) {
                kept.addFirstRows(group, runs(), first);
            } else {
                heads.subList(from, to)
                        .forEach(head -> kept.add(group, kept.held.add(held, head.place)));
            }
        }
        return kept;
    }

    private void addFirstRows(GroupKey group, List<StoredRun> runs, FirstRows first) {
        int[] counts = first.counts(Runs.byColumn(runs, form.types()), form.ordered());
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                add(group, Runs.first(runs.get(i), counts[i]));
            }
        }
    }

    /** Writes all runs in their present order. */
    SpilledBlocks writeTo(SpilledRuns.Writer out) {
        for (Head head : heads) {
            StoredRun run = held.get(head.place);
            out.add(Runs.byColumn(run, form.types()), 0, run.times().length, 0);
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
        return form.merge(runs());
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
