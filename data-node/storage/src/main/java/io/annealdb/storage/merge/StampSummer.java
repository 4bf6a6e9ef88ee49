package io.annealdb.storage.merge;

import io.annealdb.points.Stamp;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.points.digest.StampSums;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Sums the merged rows of one series after another by stamp. For one thread. */
public final class StampSummer {
    private static final int FIRST_SLOTS = 256;

    /** The running sum of one stamp. */
    private static final class Entry {
        final long hlc;
        final long rest;
        final long stampHash;
        final int number;
        int lastSeries; // in which it was met
        long windows; // a bit for each in which that series has it
        long version;
        long first = Long.MAX_VALUE;
        long last = Long.MIN_VALUE;

        Entry(Stamp stamp, long stampHash, int number) {
            this.hlc = stamp.hlc();
            this.rest = StampTable.rest(stamp);
            this.stampHash = stampHash;
            this.number = number;
        }
    }

    /** Gets each stamp once for each series and window that has it. */
    @FunctionalInterface
    public interface Occurrences {
        void add(int stampNumber, int window);
    }

    private final GridGeometry geometry;
    private final ItemHash hash;
    private final FieldHashes fieldHashes;
    private final Occurrences occurrences;

    /** An open table: a map would need a key object for each row. */
    private Entry[] slots = new Entry[FIRST_SLOTS];

    /** In the order in which they were met. */
    private final List<Entry> entries = new ArrayList<>();

    /** By the numbers that stamps have in the rows at hand; null until one is used. */
    private Entry[] entryOf = new Entry[0];

    /** Of the rows at hand. */
    private int[] windowOf = new int[0];

    private SeriesHash series;
    private long seriesVersion;
    private long seriesValues;
    private int seriesCount;

    public StampSummer(GridGeometry geometry, Occurrences occurrences) {
        this.geometry = geometry;
        this.hash = new ItemHash(geometry.key());
        this.fieldHashes = new FieldHashes(hash);
        this.occurrences = occurrences;
    }

    /** The rows that follow are of this series. */
    public void start(SeriesHash next) {
        series = next;
        seriesVersion = 0;
        seriesValues = 0;
        seriesCount++;
    }

    public void add(MergedRows rows) {
        int numbers = rows.stamps().size();
        if (entryOf.length < numbers) {
            entryOf = new Entry[2 * numbers];
        }
        Arrays.fill(entryOf, 0, numbers, null);
        findWindows(rows);
        long[] fields = fieldHashes.of(rows.lanes());
        for (int i = 0; i < rows.filledCount(); i++) {
            int lane = rows.filledLane(i);
            if (rows.present(lane) > 0) {
                addLane(rows, lane, fields[lane]);
            }
        }
    }

    private void findWindows(MergedRows rows) {
        if (windowOf.length < rows.size()) {
            windowOf = new int[2 * rows.size()];
        }
        for (int row = 0; row < rows.size(); ) {
            int window = geometry.window(rows.time(row));
            long last = geometry.windowLast(window);
            do {
                windowOf[row++] = window;
            } while (row < rows.size() && rows.time(row) <= last);
        }
    }

    private void addLane(MergedRows rows, int lane, long field) {
        int[] stampOf = rows.stampOf(lane);
        long[] bits = rows.bits(lane);
        boolean text = rows.isText(lane);
        for (int row = 0; row < rows.size(); row++) {
            if (stampOf[row] >= 0) {
                long value = text ? hash.text(rows.text(bits[row])) : bits[row];
                long time = rows.time(row);
                Entry entry = entry(rows.stamps(), stampOf[row]);
                add(entry, ItemHash.item(ItemHash.row(series, time), field, value), time);
                noteWindow(entry, windowOf[row]);
            }
        }
    }

    private void add(Entry entry, long item, long time) {
        long version = ItemHash.version(item, entry.stampHash);
        entry.version += version;
        entry.first = Math.min(entry.first, time);
        entry.last = Math.max(entry.last, time);
        seriesVersion += version;
        seriesValues++;
    }

    private void noteWindow(Entry entry, int window) {
        if ((entry.windows >>> window & 1) == 0) {
            entry.windows |= 1L << window;
            occurrences.add(entry.number, window);
        }
    }

    private Entry entry(StampTable table, int number) {
        if (entryOf[number] == null) {
            Entry known = slots[slot(table.hlc(number), table.rest(number))];
            Entry entry = known != null ? known : insert(table.get(number));
            if (entry.lastSeries != seriesCount) {
                entry.lastSeries = seriesCount;
                entry.windows = 0;
            }
            entryOf[number] = entry;
        }
        return entryOf[number];
    }

    /** Where a stamp is, or would be put. */
    private int slot(long hlc, long rest) {
        int mask = slots.length - 1;
        int slot = (int) ItemHash.mix(hlc ^ rest) & mask;
        while (slots[slot] != null && (slots[slot].hlc != hlc || slots[slot].rest != rest)) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    private Entry insert(Stamp stamp) {
        if (2 * (entries.size() + 1) > slots.length) {
            Entry[] before = slots;
            slots = new Entry[2 * before.length];
            for (Entry entry : before) {
                if (entry != null) {
                    slots[slot(entry.hlc, entry.rest)] = entry;
                }
            }
        }
        Entry entry = new Entry(stamp, hash.stamp(stamp), entries.size());
        entries.add(entry);
        slots[slot(entry.hlc, entry.rest)] = entry;
        return entry;
    }

    /** How many different ones it has met. */
    public int stamps() {
        return entries.size();
    }

    /** By its number, from 0 in the order in which they were met. */
    public Stamp stamp(int number) {
        return StampTable.stamp(entries.get(number).hlc, entries.get(number).rest);
    }

    public long seriesVersion() {
        return seriesVersion;
    }

    public long seriesValues() {
        return seriesValues;
    }

    /** Of all series, ascending by stamp. */
    public List<StampSums.Sum> sums() {
        List<StampSums.Sum> sums = new ArrayList<>(entries.size());
        for (Entry entry : entries) {
            sums.add(
                    new StampSums.Sum(stamp(entry.number), entry.version, entry.first, entry.last));
        }
        sums.sort(Comparator.comparing(StampSums.Sum::stamp));
        return sums;
    }
}
