package io.annealdb.storage.shard.read;

import com.google.common.collect.Range;
import io.annealdb.points.Delete;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockReader;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.merge.Feed;
import io.annealdb.storage.merge.LaneColumns;
import io.annealdb.storage.merge.LaneUnions;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.merge.SeriesMerge;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Merges one series after the other out of a snapshot. For one thread. */
public final class SeriesReader {
    private static final int STEPS_PER_CHECKPOINT = 32;

    private final Snapshot snapshot;
    private final ColumnArrays arrays;
    private final BlockReader[] files;
    private final CachedRows caches;
    private final SeriesPlaces places;
    private final MergedRows rows = new MergedRows();
    private final SeriesMerge merge = new SeriesMerge(rows);
    private final LaneColumns columns;
    private final LaneUnions unions;
    private BitSet leftOut = new BitSet(0);
    private int steps;

    /** For a view or a digest. */
    public SeriesReader(Snapshot snapshot) {
        this(snapshot, true);
    }

    /**
     * @param counted whether blocks count as read: not in a compaction, which runs when it likes
     */
    public SeriesReader(Snapshot snapshot, boolean counted) {
        this(snapshot, counted, ColumnArrays.usedAgain(), new SeriesPlaces(snapshot));
    }

    /**
     * @param arrays in which {@link #nextAlone} gives rows
     * @param places where the series are that are read
     */
    SeriesReader(Snapshot snapshot, boolean counted, ColumnArrays arrays, SeriesPlaces places) {
        this(snapshot, counted, arrays, places, new LaneUnions());
    }

    /**
     * For a view or a digest.
     *
     * @param unions of the thread's earlier readers, which know the fields of the same series
     */
    SeriesReader(Snapshot snapshot, LaneUnions unions) {
        this(snapshot, true, ColumnArrays.usedAgain(), new SeriesPlaces(snapshot), unions);
    }

    private SeriesReader(
            Snapshot snapshot,
            boolean counted,
            ColumnArrays arrays,
            SeriesPlaces places,
            LaneUnions unions) {
        this.unions = unions;
        this.columns = unions.columns();
        this.snapshot = snapshot;
        this.arrays = arrays;
        this.caches = new CachedRows(snapshot);
        this.places = places;
        this.files = new BlockReader[snapshot.files().size()];
        for (int file = 0; file < files.length; file++) {
            files[file] = new BlockReader(snapshot.files().get(file).file(), counted, arrays);
        }
    }

    /** Of a file of the snapshot, by its number there. */
    BlockReader blocksOf(int file) {
        return files[file];
    }

    /** What to read of a series. */
    public record Wanted(long from, long to, boolean ascending, boolean withStamps) {
        static final Wanted ALL_VALUES = new Wanted(Long.MIN_VALUE, Long.MAX_VALUE, true, false);

        static Wanted of(ShardView.Scan scan) {
            return new Wanted(scan.minTime(), scan.maxTime(), scan.ascending(), false);
        }

        static Wanted versions(Range<Long> closed) {
            return versions(closed.lowerEndpoint(), closed.upperEndpoint());
        }

        public static Wanted versions(long from, long to) {
            return new Wanted(from, to, true, true);
        }
    }

    /** For a snapshot of one file: as if it did not have these blocks. */
    public void leaveOut(BitSet blocks) {
        leftOut = blocks;
    }

    /** As {@link SeriesMerge#skipValues}. */
    void skipValues(FieldType[] types) {
        merge.skipValues(types);
    }

    public MergedRows rows() {
        return rows;
    }

    public boolean next() {
        return merge.next();
    }

    /** As {@link SeriesMerge#next(long)}. */
    public boolean next(long rowsMax) {
        return merge.next(rowsMax);
    }

    /** As {@link SeriesMerge#nextAlone}. */
    Run nextAlone(boolean withTexts) {
        return merge.nextAlone(withTexts);
    }

    /** Begins a series with all its fields, without what deletes hide. */
    public void startAll(SeriesKey key, int id, Wanted wanted) {
        startAll(key, id, wanted, SeriesMerge.Shortcut.NONE);
    }

    void startAll(SeriesKey key, int id, Wanted wanted, SeriesMerge.Shortcut shortcut) {
        List<Delete> deletes = snapshot.deletesFor(key, id, wanted.from(), wanted.to());
        startAll(id, caches.of(id, wanted), wanted, deletes, shortcut);
    }

    public void startAll(SeriesKey key, int id, Wanted wanted, List<Delete> deletes) {
        startAll(id, caches.of(id, wanted), wanted, deletes);
    }

    /** The same with some rows of caches in place of all. */
    void startAll(int id, List<CacheRuns> cached, Wanted wanted, List<Delete> deletes) {
        startAll(id, cached, wanted, deletes, SeriesMerge.Shortcut.NONE);
    }

    private void startAll(
            int id,
            List<CacheRuns> cached,
            Wanted wanted,
            List<Delete> deletes,
            SeriesMerge.Shortcut shortcut) {
        Set<Shape> shapes = new LinkedHashSet<>();
        places.find(id);
        for (int file = 0; file < files.length; file++) {
            BlockCursor blocks = places.blocks(file, wanted.from(), wanted.to());
            for (int block = blocks.first(); block < blocks.end(); block++) {
                if (within(blocks, block, wanted)) {
                    shapes.add(blocks.shape(block));
                }
            }
        }
        cached.forEach(runs -> shapes.addAll(runs.shapes()));
        start(unions.of(shapes), id, cached, deletes, wanted, shortcut);
    }

    /** Counts a series or a run that is looked at, whether it gives a row or not. */
    void step() {
        if (steps++ % STEPS_PER_CHECKPOINT == 0) {
            snapshot.checkpoint().run();
        }
    }

    /** Begins a series with some lanes alone. */
    void start(Shape.Column[] lanes, SeriesKey key, int id, Wanted wanted) {
        start(lanes, key, id, wanted, SeriesMerge.Shortcut.NONE);
    }

    void start(
            Shape.Column[] lanes,
            SeriesKey key,
            int id,
            Wanted wanted,
            SeriesMerge.Shortcut shortcut) {
        List<Delete> deletes = snapshot.deletesFor(key, id, wanted.from(), wanted.to());
        start(lanes, id, caches.of(id, wanted), deletes, wanted, shortcut);
    }

    /**
     * The only run that a series has in a range, if nothing else is near it; null if it takes a
     * merge to know.
     */
    Run only(Shape.Column[] lanes, SeriesKey key, int id, Wanted wanted) {
        BlockReader holder = null;
        int only = -1;
        places.find(id);
        for (int file = 0; file < files.length; file++) {
            BlockCursor blocks = places.blocks(file, wanted.from(), wanted.to());
            for (int block = blocks.first(); block < blocks.end(); block++) {
                if (within(blocks, block, wanted)) {
                    if (holder != null) {
                        return null;
                    }
                    holder = files[file];
                    only = block;
                }
            }
        }
        if (holder == null
                || holder.index().minTime(only) < wanted.from()
                || holder.index().maxTime(only) > wanted.to()
                || caches.mayHave(id, wanted)
                || !snapshot.deletesFor(key, id, wanted.from(), wanted.to()).isEmpty()) {
            return null;
        }
        Feed fed = columns.of(lanes, holder.index().shape(only));
        return fed.isEmpty() ? null : holder.run(only, fed);
    }

    private void start(
            Shape.Column[] lanes,
            int id,
            List<CacheRuns> cached,
            List<Delete> deletes,
            Wanted wanted,
            SeriesMerge.Shortcut shortcut) {
        start(lanes, runs(lanes, id, cached, wanted), deletes, wanted, shortcut);
    }

    /** All that a series has in some lanes, not loaded. */
    List<Run> runs(Shape.Column[] lanes, int id, Wanted wanted) {
        return runs(lanes, id, caches.of(id, wanted), wanted);
    }

    private List<Run> runs(Shape.Column[] lanes, int id, List<CacheRuns> cached, Wanted wanted) {
        List<Run> runs = new ArrayList<>();
        places.find(id);
        for (int file = 0; file < files.length; file++) {
            addBlocks(file, lanes, wanted, runs);
        }
        for (int i = 0; i < cached.size(); i++) {
            cached.get(i).addRuns(lanes, columns, runs);
        }
        return runs;
    }

    /** Begins to merge some of the {@link #runs} of a series. */
    void start(
            Shape.Column[] lanes,
            List<Run> runs,
            List<Delete> deletes,
            Wanted wanted,
            SeriesMerge.Shortcut shortcut) {
        arrays.takeBack();
        merge.start(
                lanes,
                runs,
                deletes,
                wanted.ascending(),
                wanted.withStamps(),
                wanted.from(),
                wanted.to(),
                shortcut);
    }

    private void addBlocks(int file, Shape.Column[] lanes, Wanted wanted, List<Run> runs) {
        BlockReader reader = files[file];
        BlockCursor blocks = places.blocks(file, wanted.from(), wanted.to());
        int before = runs.size();
        int first = -1;
        int last = -1;
        boolean inOrder = true;
        for (int block = blocks.first(); block < blocks.end(); block++) {
            if (within(blocks, block, wanted)) {
                Feed fed = columns.of(lanes, blocks.shape(block));
                if (!fed.isEmpty()) {
                    Run run = reader.run(block, fed);
                    inOrder &= first < 0 || runs.getLast().minTime() <= run.minTime();
                    runs.add(run);
                    first = first < 0 ? block : first;
                    last = block;
                }
            }
        }
        if (!inOrder) {
            reader.expectAmong(first, last, runs.size() - before);
        }
    }

    private boolean within(BlockCursor blocks, int block, Wanted wanted) {
        return blocks.overlaps(block, wanted.from(), wanted.to()) && !leftOut.get(block);
    }

    /** As {@link CachedRows#readingAhead}. */
    Iterator<Candidate> readingAhead(Candidates series, Wanted wanted) {
        return caches.readingAhead(series, wanted);
    }
}
