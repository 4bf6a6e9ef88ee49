package io.annealdb.storage.shard.state;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import com.google.common.collect.MapMaker;
import io.annealdb.points.Delete;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.storage.block.BlockFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.roaringbitmap.RoaringBitmap;

/** The deletes that a log holds at one moment, in its order. Immutable. */
public final class KeptDeletes {
    public static final KeptDeletes NONE = new KeptDeletes(List.of());

    private final List<Kept> kept;
    private final List<Delete> all;

    /** Made when a series is first asked for: a repair adds deletes one by one. */
    private final Supplier<SharedDeleteIndex> index;

    private final Map<BlockFile, RoaringBitmap> shown =
            new MapMaker().concurrencyLevel(1).weakKeys().makeMap();

    /**
     * A delete.
     *
     * @param cells where it may hide something
     * @param hash its item of the sum T
     */
    public record Kept(SharedDelete shared, CellSet cells, long hash) {
        public Delete delete() {
            return shared.delete();
        }

        public boolean hasSettled(SettledCells settled) {
            return Long.compareUnsigned(delete().stamp().hlc(), settled.highest()) <= 0
                    && settled.reach(delete().stamp().hlc(), cells);
        }
    }

    private KeptDeletes(List<Kept> kept) {
        this.kept = List.copyOf(kept);
        this.all = Lists.transform(this.kept, Kept::delete);
        this.index =
                Suppliers.memoize(
                        () -> SharedDeleteIndex.of(Lists.transform(this.kept, Kept::shared)));
    }

    /** The deletes alone. */
    public List<Delete> all() {
        return all;
    }

    /** Each with what settling asks of it. */
    public List<Kept> kept() {
        return kept;
    }

    public int size() {
        return kept.size();
    }

    /** Those that may hide something of a series in a stretch of time. */
    public List<Delete> reaching(SeriesKey key, long from, long to) {
        return kept.isEmpty() ? List.of() : index.get().index().of(key, from, to);
    }

    /**
     * The series of a file of which they leave a row; not to be changed.
     *
     * @param search finds them, if nobody has
     */
    public RoaringBitmap shownBy(BlockFile file, Supplier<RoaringBitmap> search) {
        RoaringBitmap known = shown.get(file);
        if (known == null) {
            known = search.get();
            shown.put(file, known);
        }
        return known;
    }

    /** Whether {@link #shownBy} needs no search. */
    public boolean knowsShownBy(BlockFile file) {
        return shown.containsKey(file);
    }

    /** All series of which they may hide something in a stretch of time. */
    public SeriesPredicate series(long from, long to) {
        return new SeriesPredicate.Any(
                all.stream()
                        .filter(delete -> delete.minTime() <= to && from <= delete.maxTime())
                        .map(Delete::series)
                        .toList());
    }

    KeptDeletes with(List<Kept> later) {
        List<Kept> more = new ArrayList<>(kept);
        more.addAll(later);
        return new KeptDeletes(more);
    }

    /** Those that the log had when it had so many. */
    public KeptDeletes first(int count) {
        return count == 0 ? NONE : new KeptDeletes(kept.subList(0, count));
    }

    public KeptDeletes without(Predicate<Kept> gone) {
        return new KeptDeletes(kept.stream().filter(gone.negate()).toList());
    }

    /** Those that have not settled. */
    public List<Delete> above(SettledCells settled) {
        return without(delete -> delete.hasSettled(settled)).all();
    }

    public int settledCount(SettledCells settled) {
        return (int) kept.stream().filter(delete -> delete.hasSettled(settled)).count();
    }

    /** The sum T over those that have not settled and reach beyond some cells. */
    public long sum(SettledCells settled, CellSet leftOut) {
        long sum = 0;
        for (Kept delete : kept) {
            if (!delete.hasSettled(settled) && !leftOut.containsAll(delete.cells())) {
                sum += delete.hash();
            }
        }
        return sum;
    }

    /** The cells where a delete above a clock value may hide something. */
    public CellSet cellsAbove(long hlc) {
        CellSet.Builder cells = CellSet.builder();
        for (Kept delete : kept) {
            if (Long.compareUnsigned(delete.delete().stamp().hlc(), hlc) > 0) {
                cells.add(delete.cells());
            }
        }
        return cells.build();
    }

    Stamp highest() {
        return all.stream().map(Delete::stamp).max(Stamp::compareTo).orElse(Stamp.NONE);
    }
}
