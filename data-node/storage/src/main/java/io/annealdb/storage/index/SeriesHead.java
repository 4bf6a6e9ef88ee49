package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.series.KeyVisitor;
import io.annealdb.storage.series.MeasurementTags;
import io.annealdb.storage.series.SeriesFileWriter;
import io.annealdb.storage.series.SeriesSet;
import java.io.IOException;
import java.util.Set;
import org.roaringbitmap.RoaringBitmap;

/** The newest series of a database, in memory, numbered in a row. Guarded by the index. */
final class SeriesHead implements SeriesSet {
    /** Of keys that count as one series. */
    private static final int USUAL_KEY_BYTES = 256;

    private final Object identity = new Object();
    private final int first;
    private final KeyTable keys = new KeyTable();
    private final Postings postings = new Postings();
    private final KeyFingerprints fingerprints = new KeyFingerprints();
    private final MeasurementTags measurementTags = new MeasurementTags(this);

    /**
     * @param first the number of the series that comes first
     */
    SeriesHead(int first) {
        this.first = first;
    }

    /** Adds a series that is not here; it has the next number. */
    int add(SeriesKey key) {
        int number = end();
        keys.add(key);
        postings.add(key, number);
        return number;
    }

    /** Whether one more can be added: an array has its end. */
    boolean hasRoom() {
        return keys.hasRoom() && postings.hasRoom();
    }

    /** Whether there is a number for one more: none is given twice. */
    boolean hasNumber() {
        return end() < Integer.MAX_VALUE;
    }

    int size() {
        return keys.size();
    }

    /** Its size, in which long keys count as several series. */
    int weight() {
        return (int) Math.max(keys.size(), keys.keyBytes() / USUAL_KEY_BYTES);
    }

    /** Above all numbers. */
    int end() {
        return first + keys.size();
    }

    long heapBytes() {
        return keys.heapBytes() + postings.bytes();
    }

    void markWritten() {
        keys.markWritten();
    }

    /** Needs no lock of the index. */
    KeyFingerprints fingerprints() {
        return fingerprints;
    }

    KeysInMemory keys() {
        return keys.keys(first);
    }

    @Override
    public Object identity() {
        return identity;
    }

    @Override
    public RoaringBitmap numbers() {
        return postings.all();
    }

    @Override
    public int find(SeriesKey key) {
        int index = keys.indexOf(key);
        return index < 0 ? -1 : first + index;
    }

    @Override
    public SeriesKey key(int number) {
        return keys().key(number);
    }

    @Override
    public void forEach(RoaringBitmap some, SeriesKey after, KeyVisitor visitor) {
        keys().forEach(some, visitor);
    }

    @Override
    public NamePostings measurements() {
        return postings.measurements();
    }

    @Override
    public NamePostings values(String tag) {
        return postings.values(tag);
    }

    @Override
    public Set<String> tags() {
        return postings.tags();
    }

    @Override
    public MeasurementTags measurementTags() {
        return measurementTags;
    }

    /** Writes all that is here; nothing may be added meanwhile. */
    void writeTo(SeriesFileWriter out) throws IOException {
        KeysInMemory known = keys();
        for (int number : known.inOrder(numbers())) {
            byte[] key = known.key(number).bytes();
            out.series(key, key.length, number);
        }
        postings.writeTo(out);
    }
}
