package io.annealdb.storage.merge;

import io.annealdb.points.Stamp;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.points.digest.StampSums;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Sums the merged rows of one series after another by stamp. For one thread. */
public final class StampSummer {
    private static final int FIRST_SLOTS = 256;

    /** The running sum of one stamp. */
    private static final class Entry {
        final long hlc;
        final long rest;
        final long stampHash;
        final boolean marked;
        long version;
        long first = Long.MAX_VALUE;
        long last = Long.MIN_VALUE;

        Entry(Stamp stamp, long stampHash, boolean marked) {
            this.hlc = stamp.hlc();
            this.rest = StampTable.rest(stamp);
            this.stampHash = stampHash;
            this.marked = marked;
        }
    }

    private final ItemHash hash;
    private final FieldHashes fieldHashes;
    private final Predicate<Stamp> marks;

    /** An open table: a map would need a key object for each row. */
    private Entry[] slots = new Entry[FIRST_SLOTS];

    private int stamps;

    /** By the numbers that stamps have in the rows at hand; null until one is used. */
    private Entry[] entryOf = new Entry[0];

    private SeriesHash series;
    private long seriesVersion;
    private long seriesValues;
    private boolean seriesMarked;

    /**
     * @param marks asked once for each stamp
     */
    public StampSummer(ItemHash hash, Predicate<Stamp> marks) {
        this.hash = hash;
        this.fieldHashes = new FieldHashes(hash);
        this.marks = marks;
    }

    /** The rows that follow are of this series. */
    public void start(SeriesHash next) {
        series = next;
        seriesVersion = 0;
        seriesValues = 0;
        seriesMarked = false;
    }

    public void add(MergedRows rows) {
        int numbers = rows.stamps().size();
        if (entryOf.length < numbers) {
            entryOf = new Entry[2 * numbers];
        }
        Arrays.fill(entryOf, 0, numbers, null);
        long[] fields = fieldHashes.of(rows.lanes());
        for (int lane = 0; lane < fields.length; lane++) {
            if (rows.present(lane) > 0) {
                addLane(rows, lane, fields[lane]);
            }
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
                add(
                        entry(rows.stamps(), stampOf[row]),
                        ItemHash.item(ItemHash.row(series, time), field, value),
                        time);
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
        seriesMarked |= entry.marked;
    }

    private Entry entry(StampTable table, int number) {
        if (entryOf[number] == null) {
            Entry known = slots[slot(table.hlc(number), table.rest(number))];
            entryOf[number] = known != null ? known : insert(table.get(number));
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
        if (2 * ++stamps > slots.length) {
            Entry[] before = slots;
            slots = new Entry[2 * before.length];
            for (Entry entry : before) {
                if (entry != null) {
                    slots[slot(entry.hlc, entry.rest)] = entry;
                }
            }
        }
        Entry entry = new Entry(stamp, hash.stamp(stamp), marks.test(stamp));
        slots[slot(entry.hlc, entry.rest)] = entry;
        return entry;
    }

    /** How many different ones it has met. */
    public int stamps() {
        return stamps;
    }

    public long seriesVersion() {
        return seriesVersion;
    }

    public long seriesValues() {
        return seriesValues;
    }

    /** Whether the series has a value under a marked stamp. */
    public boolean seriesMarked() {
        return seriesMarked;
    }

    /** Of all series, ascending by stamp. */
    public List<StampSums.Sum> sums() {
        List<StampSums.Sum> sums = new ArrayList<>(stamps);
        for (Entry entry : slots) {
            if (entry != null) {
                Stamp stamp = StampTable.stamp(entry.hlc, entry.rest);
                sums.add(new StampSums.Sum(stamp, entry.version, entry.first, entry.last));
            }
        }
        sums.sort(Comparator.comparing(StampSums.Sum::stamp));
        return sums;
    }
}
