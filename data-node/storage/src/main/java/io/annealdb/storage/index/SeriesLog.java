package io.annealdb.storage.index;

import com.google.common.primitives.Ints;
import io.annealdb.points.SeriesKey;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.log.RecordScan;
import io.annealdb.storage.log.SeriesRecord;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The keys of the newest series on disk. Some are in memory alone until they make a pack: a crash
 * loses no more than block files and write-ahead logs tell again. Guarded by the index that it
 * belongs to.
 */
final class SeriesLog implements Closeable {
    /** So many pack to a quarter. */
    private static final int PACK_KEYS_MIN = 16;

    /** Packs grow with the log: each costs the start of a compressor and a system call. */
    private static final int PACK_KEYS_MAX = 256;

    private final Directory directory;
    private final String path;
    private RecordFile file;

    /** How many keys the records hold. */
    private int packed;

    private final List<SeriesKey> newest = new ArrayList<>(PACK_KEYS_MIN);

    private SeriesLog(Directory directory, String path, RecordFile file, int packed) {
        this.directory = directory;
        this.path = path;
        this.file = file;
        this.packed = packed;
    }

    static SeriesLog create(Directory directory, String path) throws IOException {
        RecordFile file =
                RecordFile.create(
                        directory, path, LogFormat.SERIES_LOG, 0, RecordFile.SyncObserver.PLAIN);
        return new SeriesLog(directory, path, file, 0);
    }

    /** Goes on with a log that was {@link #read} without damage. */
    static SeriesLog resume(Directory directory, String path, RecordScan read, int keys)
            throws IOException {
        return new SeriesLog(directory, path, resumed(directory, path, read.goodEnd()), keys);
    }

    private static RecordFile resumed(Directory directory, String path, long end)
            throws IOException {
        return RecordFile.resume(directory, path, end, RecordFile.SyncObserver.PLAIN);
    }

    /** Reads what can be read of a log. */
    static RecordScan read(Directory directory, String path, Consumer<SeriesKey> known)
            throws IOException {
        return RecordScan.scan(
                directory,
                path,
                LogFormat.SERIES_LOG,
                (kind, payload, position) -> {
                    for (SeriesKey key : SeriesRecord.read(kind, payload).keys()) {
                        known.accept(key);
                    }
                });
    }

    /**
     * @throws IOException if the disk refuses those before it; then the key is not noted
     */
    void append(SeriesKey key) throws IOException {
        if (newest.size() >= Ints.constrainToRange(packed / 16, PACK_KEYS_MIN, PACK_KEYS_MAX)) {
            writeNewest();
        }
        newest.add(key);
    }

    /** Writes what is in memory alone, so that it outlives the process; without an fsync. */
    void writeNewest() throws IOException {
        if (newest.isEmpty()) {
            return;
        }
        if (file.broken()) {
            long size = file.size();
            file.close();
            file = resumed(directory, path, size);
        }
        file.append(RecordFile.record(SeriesRecord.PACK, SeriesRecord.pack(packed, newest)));
        packed += newest.size();
        newest.clear();
    }

    String path() {
        return path;
    }

    /** Of the records. */
    long bytes() {
        return file.size();
    }

    /** Writes what is in memory alone, and fsyncs all. */
    @Override
    public void close() throws IOException {
        try {
            writeNewest();
            file.force(file.size());
        } finally {
            file.close();
        }
    }
}
