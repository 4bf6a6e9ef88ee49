package io.annealdb.storage.series;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteWriter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.roaringbitmap.RoaringBitmap;

/**
 * Writes a damaged series file anew, each series under the number that it had, so that open shards
 * and the indexes of block files stay right. The tables of keys and of names say the same: what is
 * lost of one follows from the other, and all sections follow from both.
 */
public final class SeriesFileRebuild {
    /** A term in a tree, with a bitmap; and a further series in that. */
    private static final int TERM_BYTES = 240;

    private static final int MEMBER_BYTES = 2;

    private final SeriesFile file;
    private final long heapBytesMax;
    private final BooleanSupplier stopped;
    private final ByteWriter value = new ByteWriter(1 << 10);
    private final TableRemains keys;
    private final TableRemains names;

    /** The lost names that come next, and the last of them that was written. */
    private final NavigableMap<byte[], RoaringBitmap> lostNames =
            new TreeMap<>(Arrays::compareUnsigned);

    private byte[] lastLost = {};
    private boolean moreLost;
    private long lostBytes;

    /**
     * Reads all of the file.
     *
     * @param heapBytesMax for what is lost of one table
     * @param stopped whether to give up
     */
    public SeriesFileRebuild(SeriesFile file, long heapBytesMax, BooleanSupplier stopped) {
        this.file = file;
        this.heapBytesMax = heapBytesMax;
        this.stopped = stopped;
        this.keys = new TableRemains(file.keyTable());
        this.names = new TableRemains(file.nameTable());
    }

    /**
     * @throws DamagedSeriesException if what is left does not say what was lost
     * @throws InterruptedIOException if it was stopped
     */
    public void write(SeriesFileWriter out) throws IOException {
        if (!keys.isWhole() && !names.isWhole()) {
            throw new DamagedSeriesException(file.path(), "has lost both keys and names");
        }
        writeKeys(out);
        moreLost = !names.isWhole();
        names.forEach(name -> {
            writeLostNames(name, out);
            out.name(name.key(), name.length(), name.bytes(), name.valueFrom(), name.valueTo());
            checkNotStopped();
        });
        writeLostNames(null, out);
    }

    private void checkNotStopped() throws InterruptedIOException {
        if (stopped.getAsBoolean()) {
            throw new InterruptedIOException("rebuilding " + file + " was stopped");
        }
    }

    private void writeKeys(SeriesFileWriter out) throws IOException {
        NavigableMap<byte[], Integer> lost = new TreeMap<>(Arrays::compareUnsigned);
        if (!keys.isWhole()) {
            RoaringBitmap numbers = file.numbers().clone();
            keys.forEach(key -> numbers.remove(key.number()));
            new KeysOfNames(file, heapBytesMax).of(numbers, lost);
            if (!lost.keySet().stream().allMatch(key -> keys.isLost(key) && file.mayHold(key))) {
                throw new DamagedSeriesException(file.path(), KeysOfNames.AMBIGUOUS);
            }
        }
        keys.forEach(key -> {
            while (!lost.isEmpty() && isBefore(lost.firstKey(), key)) {
                write(lost.pollFirstEntry(), out);
            }
            out.series(key.key(), key.length(), key.number());
            checkNotStopped();
        });
        while (!lost.isEmpty()) {
            write(lost.pollFirstEntry(), out);
        }
    }

    private static void write(Map.Entry<byte[], Integer> series, SeriesFileWriter out)
            throws IOException {
        out.series(series.getKey(), series.getKey().length, series.getValue());
    }

    private static boolean isBefore(byte[] key, TableCursor entry) {
        return entry == null || entry.compareTo(key, key.length) > 0;
    }

    /**
     * @param next those before this entry; null for all
     */
    private void writeLostNames(TableCursor next, SeriesFileWriter out) throws IOException {
        while (hasLostName() && isBefore(lostNames.firstKey(), next)) {
            Map.Entry<byte[], RoaringBitmap> name = lostNames.pollFirstEntry();
            lastLost = name.getKey();
            value.clear();
            Numbers.write(name.getValue(), value);
            out.name(lastLost, lastLost.length, value.array(), 0, value.size());
        }
    }

    /** One pass over the keys finds as many of the next lost names as memory has room for. */
    private boolean hasLostName() throws IOException {
        if (lostNames.isEmpty() && moreLost) {
            moreLost = false;
            lostBytes = 0;
            keys.forEach(key -> {
                for (byte[] term : Terms.of(SeriesKey.ofCanonical(key.key(), 0, key.length()))) {
                    addIfLost(term, key.number());
                }
                checkNotStopped();
            });
        }
        return !lostNames.isEmpty();
    }

    private void addIfLost(byte[] term, int number) {
        if (Arrays.compareUnsigned(term, lastLost) <= 0
                || moreLost && Arrays.compareUnsigned(term, lostNames.lastKey()) > 0
                || !names.isLost(term)) {
            return;
        }
        RoaringBitmap series = lostNames.computeIfAbsent(term, first -> new RoaringBitmap());
        lostBytes += series.isEmpty() ? TERM_BYTES + term.length : 0;
        lostBytes += series.checkedAdd(number) ? MEMBER_BYTES : 0;
        while (lostBytes > heapBytesMax && lostNames.size() > 1) {
            Map.Entry<byte[], RoaringBitmap> last = lostNames.pollLastEntry();
            lostBytes -= TERM_BYTES + last.getKey().length;
            lostBytes -= MEMBER_BYTES * last.getValue().getLongCardinality();
            moreLost = true;
        }
    }
}
