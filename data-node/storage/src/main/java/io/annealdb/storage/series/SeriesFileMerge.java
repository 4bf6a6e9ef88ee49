package io.annealdb.storage.series;

import io.annealdb.points.codec.ByteWriter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.roaringbitmap.RoaringBitmap;

/** Writes the series of several files into one, without those that are to be dropped. */
public final class SeriesFileMerge {
    private static final int STEPS = 1 << 12;

    private final List<SeriesFile> files;
    private final RoaringBitmap dropped;
    private final ByteWriter value = new ByteWriter(1 << 10);

    /** Whether a file has none of those that are dropped: its names stay as they are. */
    private final List<Boolean> whole = new ArrayList<>();

    private final BooleanSupplier stopped;
    private int steps;

    /**
     * @param stopped whether to give up: asked now and then
     */
    public SeriesFileMerge(List<SeriesFile> files, RoaringBitmap dropped, BooleanSupplier stopped) {
        this.stopped = stopped;
        this.files = files;
        this.dropped = dropped;
        files.forEach(file -> whole.add(!RoaringBitmap.intersects(file.numbers(), dropped)));
    }

    /**
     * @throws InterruptedIOException if it was stopped
     */
    public void write(SeriesFileWriter out) throws IOException {
        writeKeys(out);
        writeNames(out);
    }

    private void step() throws InterruptedIOException {
        if ((++steps & STEPS - 1) == 0 && stopped.getAsBoolean()) {
            throw new InterruptedIOException("merging series files was stopped");
        }
    }

    /** The cursors that stand at an entry. */
    private static List<TableCursor> begun(List<TableCursor> cursors) {
        cursors.forEach(TableCursor::next);
        return cursors;
    }

    /** The one with the least key; -1 if none has any. Few enough to be looked through. */
    private static int least(List<TableCursor> cursors) {
        int least = -1;
        for (int i = 0; i < cursors.size(); i++) {
            TableCursor next = cursors.get(i);
            if (next.isStanding()
                    && (least < 0
                            || next.compareTo(cursors.get(least).key(), cursors.get(least).length())
                                    < 0)) {
                least = i;
            }
        }
        return least;
    }

    private void writeKeys(SeriesFileWriter out) throws IOException {
        List<TableCursor> cursors =
                begun(
                        new ArrayList<>(
                                files.stream().map(file -> file.keyTable().cursor()).toList()));
        for (int least = least(cursors); least >= 0; least = least(cursors)) {
            TableCursor next = cursors.get(least);
            if (!dropped.contains(next.number())) {
                out.series(next.key(), next.length(), next.number());
            }
            next.next();
            step();
        }
    }

    private void writeNames(SeriesFileWriter out) throws IOException {
        List<TableCursor> cursors =
                begun(
                        new ArrayList<>(
                                files.stream().map(file -> file.nameTable().cursor()).toList()));
        byte[] term = new byte[128];
        for (int least = least(cursors); least >= 0; least = least(cursors)) {
            TableCursor first = cursors.get(least);
            int length = first.length();
            if (length > term.length) {
                term = new byte[2 * length];
            }
            System.arraycopy(first.key(), 0, term, 0, length);
            if (whole.get(least) && isAlone(cursors, least)) {
                out.name(term, length, first.bytes(), first.valueFrom(), first.valueTo());
                first.next();
            } else {
                writeTogether(cursors, term, length, out);
            }
            step();
        }
    }

    private static boolean isAlone(List<TableCursor> cursors, int least) {
        TableCursor first = cursors.get(least);
        for (int i = 0; i < cursors.size(); i++) {
            TableCursor other = cursors.get(i);
            if (i != least && other.isStanding() && other.isAt(first.key(), first.length())) {
                return false;
            }
        }
        return true;
    }

    private void writeTogether(
            List<TableCursor> cursors, byte[] term, int length, SeriesFileWriter out)
            throws IOException {
        RoaringBitmap numbers = new RoaringBitmap();
        for (TableCursor cursor : cursors) {
            if (cursor.isStanding() && cursor.isAt(term, length)) {
                Numbers.addTo(numbers, cursor.bytes(), cursor.valueFrom(), cursor.valueTo());
                cursor.next();
            }
        }
        numbers.andNot(dropped);
        if (!numbers.isEmpty()) {
            value.clear();
            Numbers.write(numbers, value);
            out.name(term, length, value.array(), 0, value.size());
        }
    }
}
