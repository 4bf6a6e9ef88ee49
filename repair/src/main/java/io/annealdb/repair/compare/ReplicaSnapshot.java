package io.annealdb.repair.compare;

import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One state of a shard's copy for the length of one comparison; for one thread. Sums over an
 * unchanged shard cost no read.
 */
public interface ReplicaSnapshot extends Closeable {
    /** Sums of the cells, of the very values that are read here; shared, not to be changed. */
    DigestGrid digest() throws IOException;

    /** How far this copy has settled with other owners. */
    SettledCells settled();

    /**
     * The root for a comparison with a copy that has settled so far: its sum of deletes is over
     * {@link #deletes}.
     */
    ShardRoot root(SettledCells others) throws IOException;

    /**
     * The deletes above the higher settled values of the two: one of them may have purged the rest.
     */
    List<Delete> deletes(SettledCells others) throws IOException;

    /** The sum of each series with a value in these slices of a cell; reads their blocks. */
    SeriesSums seriesSums(int window, int bucket, SliceSet slices) throws IOException;

    /** What the same series come to together in each slice of the window. */
    List<CellDigest> sliceSums(int window, int bucket) throws IOException;

    /**
     * What the same series come to together under each stamp; empty if the scope holds too much.
     *
     * @param marks the stamps whose series are wanted; asked as late as memory allows, so it may
     *     wait for another node that sums at the same time
     */
    Optional<StampSums> stampSums(StampSums.Scope scope, Predicate<Stamp> marks) throws IOException;

    /** Over all series of some cells, however these are narrowed. */
    SeriesPass pass(SeriesPass.Scope scope) throws IOException;

    /**
     * Sums by subcell, of a shard with very many series; empty if they are not at hand.
     *
     * @param windows a bit for each whose sums are needed; those of the others mean nothing
     */
    Optional<SubcellSums> subcellSums(long windows) throws IOException;

    /**
     * From here on {@link #seriesSums} may leave out series that are in none of these subcells.
     * Cuts cells no finer than {@link #subcellSums}.
     */
    void narrow(SubcellSet subcells);

    /**
     * The visible values of one series from a time to another, both included, each under its
     * winner's stamp, all types of a field apart; rows in order of time, then stamp. Empty if there
     * is none.
     *
     * @param rowsMax the answer may end after a point with which it has so many rows, or some
     *     thousand more; with fewer where they have many fields
     * @param textBytesMax or so many bytes of strings, or some MiB more
     */
    Rows versions(SeriesKey series, long first, long last, int rowsMax, long textBytesMax)
            throws IOException;

    /** What all {@link #versions} of that time come to in a digest. */
    CellDigest versionSum(SeriesKey series, long first, long last) throws IOException;

    @Override
    void close();
}
