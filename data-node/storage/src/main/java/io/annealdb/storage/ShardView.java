package io.annealdb.storage;

import io.annealdb.points.Page;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import java.io.Closeable;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * A consistent state of a shard: files and cache merged by stamp, deletes applied. For one thread.
 * A block that fails its checksum throws {@link DamagedException}; the shard is then {@link
 * ShardHealth#DAMAGED}.
 */
public interface ShardView extends ShardContent, Closeable {
    /**
     * For a reader who must notice that it goes on: a search may find nothing for minutes.
     *
     * @param checkpoint run every few names, series and blocks by each thread that reads; ends it
     *     by throwing
     */
    void setCheckpoint(Runnable checkpoint);

    /** Measurements of which a point is visible; sorted. */
    default SortedSet<String> measurements() {
        return measurements(new SeriesPredicate.Every());
    }

    /** All of them, sorted by key. */
    default List<SeriesKey> series(SeriesPredicate predicate) {
        return series(predicate, Page.Wanted.all()).names();
    }

    /** All parts of a scan in one, as {@link Part#rows} gives them. */
    Iterator<SeriesColumns> scan(Scan scan);

    /**
     * What a scan has left after a point that it has delivered, from this view or an earlier one;
     * in parts as {@link #parts} gives them.
     */
    List<Part> partsAfter(Scan scan, SeriesKey series, long time, int partsMax);

    /**
     * Heap of rows and keys that have gone into files since the view was made: they stay for its
     * sake. For any thread.
     */
    long outdatedBytes();

    /**
     * The sum of each series with a value in these slices of a cell, or of the subcells of a
     * narrowed one.
     */
    SeriesSums seriesSums(int window, int bucket, SliceSet slices);

    /** What the same series come to together in each slice of the window. */
    List<CellDigest> sliceSums(int window, int bucket);

    /**
     * What the same series come to together under each stamp; empty if the scope holds too much.
     *
     * @param marks the stamps whose series are wanted; asked as late as memory allows, so it may
     *     wait for another node that sums at the same time
     */
    Optional<StampSums> stampSums(StampSums.Scope scope, Predicate<Stamp> marks);

    /** Over all series of some cells, however these are narrowed. */
    SeriesPass pass(SeriesPass.Scope scope);

    /**
     * Sums by subcell; empty if the shard is small, or they are not at hand.
     *
     * @param windows a bit for each whose sums are needed; those of the others mean nothing
     */
    Optional<SubcellSums> subcellSums(long windows);

    /**
     * From here on {@link #seriesSums} gives of a cell the series of these subcells alone. Only a
     * view that has {@link #subcellSums} does so; others go on giving all.
     */
    void narrow(SubcellSet some);

    /**
     * The visible values of one series from a time to another, both included, with their stamps:
     * rows in order of time, then stamp; each value under its own winner's stamp, all types of a
     * field apart.
     *
     * @param rowsMax the answer ends after a point with which it has so many rows, or some thousand
     *     more; with fewer where they have many fields
     * @param textBytesMax or so many bytes of strings, or some MiB more
     */
    Rows versions(SeriesKey series, long first, long last, int rowsMax, long textBytesMax);

    /** What all {@link #versions} of that time come to in a digest. */
    CellDigest versionSum(SeriesKey series, long first, long last);

    @Override
    void close();
}
