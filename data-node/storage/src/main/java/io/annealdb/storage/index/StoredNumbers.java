package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.block.SeriesNumbering;
import java.io.IOException;
import org.roaringbitmap.RoaringBitmap;

/**
 * The numbers of a database's series, for block files that note which are theirs: a number outlives
 * the process once its series is in a file, since the newest may get others after a crash.
 */
final class StoredNumbers implements SeriesNumbering {
    private final SeriesIndex index;
    private final SeriesFolder folder;

    StoredNumbers(SeriesIndex index, SeriesFolder folder) {
        this.index = index;
        this.folder = folder;
    }

    @Override
    public int[] of(int count, Iterable<SeriesKey> keys) {
        return index.numbersOf(count, keys);
    }

    @Override
    public boolean holds(long meaning, RoaringBitmap numbers) {
        return meaning != 0 && meaning == folder.meaning() && index.areStored(numbers);
    }

    @Override
    public int storedEnd() {
        return index.storedEnd();
    }

    @Override
    public long store(RoaringBitmap numbers) throws IOException {
        if (!index.areStored(numbers)) {
            index.pack();
        }
        // The packer is asked only the first time: it may be in a long merge.
        long known = folder.meaning();
        long meaning = known != 0 ? known : index.meaning();
        return index.areStored(numbers) ? meaning : 0;
    }
}
