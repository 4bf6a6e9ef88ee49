package io.annealdb.storage.index;

import com.google.common.primitives.Ints;
import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.SeriesSet;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.roaringbitmap.RoaringBitmap;

/** The measurements of a series file, each with its newest series as a witness. Immutable. */
final class FileMeasurements {
    static final FileMeasurements NONE = new FileMeasurements(new TreeMap<>(), 0);

    private final List<String> names;
    private final int[] witnesses;
    private final long heapBytes;

    private FileMeasurements(SortedMap<String, Integer> witnesses, long heapBytes) {
        this.names = List.copyOf(witnesses.keySet());
        this.witnesses = Ints.toArray(witnesses.values());
        this.heapBytes = heapBytes;
    }

    /** {@link #NONE} if they take more heap, or are too many for a join. */
    static FileMeasurements read(SeriesSet file, long bytesMax) {
        Reader reader = new Reader(bytesMax);
        file.measurements().forEachPostings(file.numbers(), reader);
        return reader.fits() ? new FileMeasurements(reader.witnesses, reader.bytes) : NONE;
    }

    private static final class Reader implements BiPredicate<String, Names.Postings> {
        private final SortedMap<String, Integer> witnesses = new TreeMap<>();
        private final long bytesMax;
        private long bytes;
        private int newest;

        Reader(long bytesMax) {
            this.bytesMax = bytesMax;
        }

        @Override
        public boolean test(String name, Names.Postings postings) {
            postings.forEach(number -> newest = number);
            witnesses.put(name, newest);
            bytes += MeasurementTable.nameBytes(name) + Integer.BYTES;
            return fits();
        }

        boolean fits() {
            return bytes <= bytesMax && witnesses.size() <= MeasurementTable.MEASUREMENTS_MAX;
        }
    }

    /** Sorted. */
    List<String> names() {
        return names;
    }

    /** The ordinals of those whose witness is not among some series. */
    BitSet uncertainFor(RoaringBitmap some) {
        BitSet uncertain = new BitSet();
        for (int ordinal = 0; ordinal < witnesses.length; ordinal++) {
            uncertain.set(ordinal, !some.contains(witnesses[ordinal]));
        }
        return uncertain;
    }

    long heapBytes() {
        return heapBytes;
    }
}
