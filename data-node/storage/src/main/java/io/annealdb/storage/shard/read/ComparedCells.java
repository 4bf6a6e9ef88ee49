package io.annealdb.storage.shard.read;

import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Optional;

/**
 * The cells and subcells of a snapshot for one comparison. Subcells are summed of the files that
 * reach into the windows which differ: the rest of the week costs nothing. For one thread.
 */
final class ComparedCells {
    private static final long ALL_WINDOWS = -1;

    private final Snapshot snapshot;
    private final GridGeometry geometry;
    private final SeriesIndex index;
    private final SubcellReader subcellReader;

    private long windows; // a bit for each that the subcells are valid in
    private Optional<SnapshotSubcells> subcells = Optional.empty();
    private SubcellSet narrowed = SubcellSet.ALL;
    private CellSeries cells; // null until asked for, as the next two
    private CellSeries whole; // without subcells
    private SurvivingSeries surviving;

    ComparedCells(
            Snapshot snapshot,
            GridGeometry geometry,
            SeriesIndex index,
            SubcellReader subcellReader) {
        this.snapshot = snapshot;
        this.geometry = geometry;
        this.index = index;
        this.subcellReader = subcellReader;
    }

    Optional<SubcellSums> subcellSums(long wanted) {
        cover(wanted);
        return subcells.map(SnapshotSubcells::sums);
    }

    void narrow(SubcellSet some) {
        narrowed = some;
        cells = null;
    }

    /** For the cells of that window. */
    CellSeries in(int window) {
        return in(window, window);
    }

    /** For those of several; the last is included. */
    CellSeries in(int firstWindow, int lastWindow) {
        if ((bitsOf(firstWindow, lastWindow) & ~windows) != 0) {
            if (narrowed != SubcellSet.ALL) {
                // The sums of further files may be coarser than the subcells that both sides have
                // agreed on, or missing.
                return whole();
            }
            cover(ALL_WINDOWS);
        }
        if (cells == null) {
            cells =
                    subcells.map(known ->
                                    of(CellMembers.of(surviving(), geometry, known, narrowed)))
                            .orElseGet(this::whole);
        }
        return cells;
    }

    private CellSeries whole() {
        if (whole == null) {
            whole = of(CellMembers.of(surviving(), geometry, index));
        }
        return whole;
    }

    private CellSeries of(CellMembers members) {
        return new CellSeries(surviving().snapshot(), index, geometry, members);
    }

    private SurvivingSeries surviving() {
        if (surviving == null) {
            surviving = SurvivingSeries.of(snapshot, index, snapshot.ids());
        }
        return surviving;
    }

    private void cover(long wanted) {
        long all = windows | wanted;
        if (all != windows) {
            subcells =
                    subcellReader.of(
                            snapshot.reaching((first, last) -> (all & windowsOf(first, last)) != 0),
                            snapshot.ids().getLongCardinality());
            windows = all;
            cells = null;
        }
    }

    private long windowsOf(long first, long last) {
        return bitsOf(geometry.window(first), geometry.window(last));
    }

    private static long bitsOf(int firstWindow, int lastWindow) {
        return ALL_WINDOWS << firstWindow & ALL_WINDOWS >>> GridGeometry.WINDOWS - 1 - lastWindow;
    }
}
