package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.block.SeriesNumbering;
import java.io.IOException;
import org.roaringbitmap.RoaringBitmap;

/**
 * The numbers of a database's series, for block files that note which are theirs. A number is
 * durable once its series is in a file. The newest may get others after a crash, so what their
 * numbers mean includes a fingerprint of their keys.
 */
final class StoredNumbers implements SeriesNumbering {
    private final SeriesIndex index;
    private final SeriesFolder folder;
    private final SeriesNumbers all; // guarded by the index

    StoredNumbers(SeriesIndex index, SeriesFolder folder, SeriesNumbers all) {
        this.index = index;
        this.folder = folder;
        this.all = all;
    }

    @Override
    public int[] of(int count, Iterable<SeriesKey> keys) {
        return index.numbersOf(count, keys);
    }

    @Override
    public boolean holds(long meaning, RoaringBitmap numbers) {
        return meaning != 0 && meaning == currentMeaning(numbers) && index.keep(numbers);
    }

    private RoaringBitmap notInFiles(RoaringBitmap numbers) {
        RoaringBitmap others = numbers.clone();
        synchronized (index) {
            all.files().forEach(file -> others.andNot(file.numbers()));
        }
        return others;
    }

    /** 0 if they have none that could outlive the process. */
    private long currentMeaning(RoaringBitmap numbers) {
        RoaringBitmap newest;
        long ofFiles;
        SeriesHead head;
        KeysInMemory keys;
        synchronized (index) {
            newest = notInFiles(numbers);
            ofFiles = folder.meaning();
            head = all.leaving() != null ? all.leaving() : all.newest();
            keys = head.keys();
        }
        if (newest.isEmpty()) {
            return ofFiles;
        }
        if (!keys.hasAll(newest) || ofFiles == 0 && !keys.hasAll(numbers)) {
            return 0;
        }
        long ofNewest = head.fingerprints().upTo(keys, newest.last());
        return KeyFingerprints.meaning(ofFiles, keys.first(), ofNewest);
    }

    @Override
    public int storedEnd() {
        return index.storedEnd();
    }

    @Override
    public long store(RoaringBitmap numbers) throws IOException {
        if (!notInFiles(numbers).isEmpty()) {
            index.pack();
        }
        long meaning = meaningOfFiles();
        return notInFiles(numbers).isEmpty() ? meaning : 0;
    }

    @Override
    public long storeProvisionally(RoaringBitmap numbers) throws IOException {
        index.writeLog();
        if (!notInFiles(numbers).equals(numbers)) {
            meaningOfFiles();
        }
        return currentMeaning(numbers);
    }

    /** Gives them one if they have none. */
    private long meaningOfFiles() throws IOException {
        // The packer is asked only the first time: it may be in a long merge.
        long known = folder.meaning();
        return known != 0 ? known : index.meaning();
    }
}
