package io.annealdb.query.partial;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import io.annealdb.query.SpilledBlocks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * A call that picks the best points of a bucket, up to a number. A subclass holds the candidates
 * that are in memory. Where more than {@link #HELD_POINTS_MAX} are wanted, candidates may also be
 * on disk, in the order in which they came, and are picked from by sorting there.
 */
abstract class PickingPartial<P extends PickingPartial.Candidate> implements PartialAggregate {
    /** A slot is worth a write of its own from this part of what the statement may hold. */
    private static final int LONG_SHARE = 256;

    private final int wanted;
    private final Map<Integer, Spilled> spilled = new HashMap<>();

    /** By slot: a candidate that is worse than this is not picked. */
    private final Map<Integer, P> floors = new HashMap<>();

    /** A point that may be picked. */
    interface Candidate {
        Object value();

        long time();

        Object[] beside();
    }

    /** The candidates of a slot that are on disk. */
    private static final class Spilled {
        final Spill spill;
        final List<SpilledBlocks> runs = new ArrayList<>();
        long count;

        Spilled(Spill spill) {
            this.spill = spill;
        }
    }

    PickingPartial(int wanted) {
        this.wanted = wanted;
    }

    abstract RecordForm<P> form();

    /** How many slots there are, at most. */
    abstract int slots();

    /** The candidates in memory; equal ones in the order in which they came. */
    abstract List<P> held(int slot);

    abstract long heldBytes(int slot);

    abstract void forgetHeld(int slot);

    /** Drops those in memory that cannot be picked; the others, the best first. */
    abstract List<P> bestHeld(int slot);

    /** The candidates that can be picked together, the best first. */
    abstract Iterator<P> ranked(Iterator<P> candidates, RecordSort<P> sort);

    abstract void saveHeld(int slot, ByteWriter out);

    abstract void loadHeld(int slot, ByteReader in);

    abstract void mergeHeld(int slot, PartialAggregate other, int otherSlot);

    /** About what the candidates of all slots take that would be picked. */
    abstract long bestHeldBytes();

    /** Null until enough candidates are known. */
    final P floor(int slot) {
        return floors.isEmpty() ? null : floors.get(slot);
    }

    final void floor(int slot, P worstPicked) {
        floors.put(slot, worstPicked);
    }

    private boolean maySpill() {
        return wanted > HELD_POINTS_MAX;
    }

    @Override
    public final long pickedBytes() {
        return maySpill() ? 0 : bestHeldBytes();
    }

    @Override
    public final long pickedBytes(int slot) {
        if (maySpill()) {
            return 0;
        }
        bestHeld(slot); // drops the others
        return heldBytes(slot);
    }

    @Override
    public final long spillable(int slot) {
        return maySpill() ? heldBytes(slot) : 0;
    }

    @Override
    public final void spill(int slot, Spill spill) {
        List<P> held = held(slot);
        if (!held.isEmpty()) {
            Spilled here = spilled.computeIfAbsent(slot, any -> new Spilled(spill));
            here.runs.add(new RecordSort<>(form(), here.spill).write(held.iterator()));
            here.count += held.size();
        }
        forgetHeld(slot);
    }

    @Override
    public final void streamLongLists(Spill spill) {
        for (int slot = 0; maySpill() && slot < slots(); slot++) {
            if (heldBytes(slot) > spill.bytesInMemory() / LONG_SHARE) {
                spill(slot, spill);
                Spilled here = spilled.get(slot);
                if (here != null && here.count > 2L * wanted) {
                    keepBest(slot, here);
                }
            }
        }
    }

    /** Finds the floor of a slot, so that most points to come are not written. */
    private void keepBest(int slot, Spilled here) {
        SpilledBlocks.Writer run = new SpilledBlocks.Writer(here.spill, SpilledBlocks.BLOCK_BYTES);
        RecordForm<P> form = form();
        Iterator<P> best = best(slot, here);
        for (here.count = 0; best.hasNext(); ) {
            P next = best.next();
            form.write(next, run.record());
            if (++here.count == wanted) {
                floor(slot, next);
            }
        }
        here.runs.clear();
        here.runs.add(run.end());
    }

    private Iterator<P> best(int slot, Spilled here) {
        Iterator<P> onDisk =
                Iterators.concat(
                        Iterators.transform(
                                here.runs.iterator(), run -> run.records(form()::read)));
        Iterator<P> all = Iterators.concat(onDisk, held(slot).iterator());
        return Iterators.limit(ranked(all, new RecordSort<>(form(), here.spill)), wanted);
    }

    @Override
    public final void save(int slot, ByteWriter out) {
        Spilled here = spilled.get(slot);
        out.writeUnsigned(here == null ? 0 : here.runs.size());
        if (here != null) {
            here.runs.forEach(run -> run.save(out));
            out.writeUnsigned(here.count);
        }
        saveHeld(slot, out);
    }

    @Override
    public final void load(int slot, ByteReader in, Spill spill) {
        int runs = in.readCount(in.remaining(), "runs");
        if (runs > 0) {
            Spilled here = new Spilled(spill);
            while (here.runs.size() < runs) {
                here.runs.add(SpilledBlocks.load(in, spill));
            }
            here.count = in.readUnsigned();
            spilled.put(slot, here);
        }
        loadHeld(slot, in);
    }

    @Override
    public final void merge(int slot, PartialAggregate other, int otherSlot) {
        Spilled theirs = ((PickingPartial<?>) other).spilled.get(otherSlot);
        if (theirs != null) {
            spill(slot, theirs.spill); // of equal points the one that came first is picked
            Spilled here = spilled.computeIfAbsent(slot, any -> new Spilled(theirs.spill));
            here.runs.addAll(theirs.runs);
            here.count += theirs.count;
        }
        mergeHeld(slot, other, otherSlot);
    }

    @Override
    public final List<Result> results(int slot) {
        return ImmutableList.copyOf(each(slot));
    }

    /** By time; as in InfluxDB also where buckets go back in time. */
    @Override
    public final Iterator<Result> each(int slot) {
        Comparator<P> byTime = Comparator.comparingLong(Candidate::time);
        Spilled here = spilled.get(slot);
        Iterator<P> picked =
                here == null
                        ? ImmutableList.sortedCopyOf(byTime, bestHeld(slot)).iterator()
                        : new RecordSort<>(form(), here.spill).sorted(best(slot, here), byTime);
        return Iterators.transform(
                picked, point -> new Result(point.value(), point.time(), point.beside()));
    }
}
