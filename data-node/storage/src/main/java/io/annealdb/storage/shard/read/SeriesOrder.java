package io.annealdb.storage.shard.read;

import io.annealdb.points.Each;
import io.annealdb.points.KeySort;
import io.annealdb.points.SeriesKey;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.index.OrderedSeries;
import io.annealdb.storage.index.SeriesListing;
import io.annealdb.storage.shard.state.ShardFile;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.roaringbitmap.RoaringBitmap;

/**
 * Puts series whose keys are in memory in the order of these. A file has its own in that order, so
 * where many are asked for, most are put where the file with the most series has them, and no key
 * is looked at.
 */
public final class SeriesOrder {
    /** Of so many series of a file one must be asked for, or all places cost more than sorting. */
    private static final int SHARE_MIN = 8;

    private static final int NONE = -1;

    private final IntFunction<SeriesKey> keys;

    /**
     * @param keys by the numbers of the series
     */
    SeriesOrder(IntFunction<SeriesKey> keys) {
        this.keys = keys;
    }

    /**
     * Some series of a database, wherever their keys are.
     *
     * @param files in which they may be
     */
    public static OrderedSeries of(SeriesListing all, RoaringBitmap some, List<ShardFile> files) {
        return all.inOrder(some, inMemory -> new SeriesOrder(all::key).of(inMemory, files));
    }

    /**
     * @param series their numbers
     * @param files in which they may be
     * @return the same numbers in order
     */
    int[] of(int[] series, List<ShardFile> files) {
        if (series.length < 2) {
            return series;
        }
        BlockFile widest = null;
        for (ShardFile each : files) {
            if (widest == null || each.file().seriesCount() > widest.seriesCount()) {
                widest = each.file();
            }
        }
        if (widest == null || series.length < widest.seriesCount() / SHARE_MIN) {
            return sorted(series);
        }
        int[] placed = new int[widest.seriesCount()];
        Arrays.fill(placed, NONE);
        int[] others = new int[series.length];
        int count = 0;
        for (int id : series) {
            int place = widest.place(id);
            if (place < 0) {
                others[count++] = id;
            } else {
                placed[place] = id;
            }
        }
        return merged(placed, sorted(Arrays.copyOf(others, count)), series.length);
    }

    private int[] sorted(int[] series) {
        Candidate[] sorted = new Candidate[series.length];
        Arrays.setAll(sorted, i -> new Candidate(keys.apply(series[i]), series[i]));
        KeySort.sort(sorted, each -> each.key().bytes());
        return Each.toInts(Arrays.asList(sorted), Candidate::id);
    }

    /**
     * @param placed in order, with gaps
     */
    private int[] merged(int[] placed, int[] others, int size) {
        int[] all = new int[size];
        int count = 0;
        int other = 0;
        SeriesKey next = others.length > 0 ? keys.apply(others[0]) : null;
        for (int id : placed) {
            if (id != NONE) {
                while (next != null && next.compareTo(keys.apply(id)) < 0) {
                    all[count++] = others[other++];
                    next = other < others.length ? keys.apply(others[other]) : null;
                }
                all[count++] = id;
            }
        }
        System.arraycopy(others, other, all, count, others.length - other);
        return all;
    }
}
