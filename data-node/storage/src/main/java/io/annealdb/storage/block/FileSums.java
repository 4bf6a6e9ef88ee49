package io.annealdb.storage.block;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.storage.merge.GridSum;
import io.annealdb.storage.merge.MergedRows;
import java.util.Optional;

/**
 * The sums of a block file that is being written: by cell, and by subcell if it has very many
 * series. Sums are additive, so a merge can begin with those of its inputs and hash only the rows
 * that it changes. For one thread.
 */
final class FileSums {
    private final GridSum adding;
    private final GridSum subtracting;
    private final long geometry;
    private final DigestGrid added = new DigestGrid();
    private final DigestGrid subtracted = new DigestGrid();
    private FileSubcells.Builder subcells; // null unless there will be very many series
    private SeriesHash series;

    FileSums(GridGeometry geometry) {
        this.adding = new GridSum(geometry);
        this.subtracting = new GridSum(geometry);
        this.geometry = FileSummary.geometryCheck(geometry);
    }

    /** As {@link FileSummary#geometry}. */
    long geometry() {
        return geometry;
    }

    /** To be called before anything is summed. */
    void keepSubcells(int seriesCount) {
        subcells = new FileSubcells.Builder(seriesCount);
        adding.alsoInto(subcells.sums()::add);
        subtracting.alsoInto(subcells.sums()::subtract);
    }

    /** Adds the stored sums of a file; false, and nothing is added, if they cannot be used. */
    boolean inherit(BlockFile file) {
        DigestGrid own = file.digest();
        if (file.summary().geometry() != geometry
                || own.total().values() != file.summary().values()) {
            return false;
        }
        if (subcells != null) {
            Optional<FileSubcells> stored = file.subcells();
            if (stored.isEmpty() || !subcells.sums().addUnlessCoarser(stored.get().sums())) {
                return false;
            }
        }
        added.add(own);
        return true;
    }

    void startSeries(SeriesKey key) {
        series = adding.hash().series(key);
    }

    /** The current series has a block in the file. */
    void keepSeries() {
        if (subcells != null) {
            subcells.series(series);
        }
    }

    void add(MergedRows rows) {
        adding.add(added, series, rows);
    }

    void subtract(MergedRows rows) {
        subtracting.add(subtracted, series, rows);
    }

    DigestGrid grid() {
        DigestGrid grid = new DigestGrid();
        grid.add(added);
        grid.subtract(subtracted);
        return grid;
    }

    Optional<FileSubcells> subcells() {
        return Optional.ofNullable(subcells).map(FileSubcells.Builder::build);
    }
}
