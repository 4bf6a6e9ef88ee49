package io.annealdb.storage.log;

import io.annealdb.points.Rows;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.storage.disk.Directory;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log that all shards of a data folder share for their first rows after a flush: one forcing
 * makes rows of thousands of shards durable, and a shard of few rows has no log of its own open. It
 * is a {@link ShardLog} in {@code journal/}, whose records name their shard and that of the record
 * before, so that the shard of one bad record is known.
 *
 * <p>A <em>place</em> in the journal is a segment's number and an offset in it: places ascend. Each
 * shard with rows that are in no block file needs the segment of the first of them; what none needs
 * goes. For any thread.
 */
public final class Journal implements Closeable {
    public static final String FOLDER = "journal";

    /** What a shard needs that has no row here, or only such as are in block files. */
    public static final long NOTHING = Long.MAX_VALUE;

    private static final int ROWS = 1;

    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);
    private static final int OFFSET_BITS = 32;

    /** Beyond those that the rows of all shards may fill. */
    private static final int SPARE_SEGMENTS = 2;

    /** After a journal that is gone: above all numbers that it can have had. */
    private static final long NUMBERS_SKIPPED = 1 << 20;

    /** Keeps the number of the first segment that must be there; durable on return. */
    public interface FirstSegment {
        void keep(long segment) throws IOException;
    }

    /** Rows that opening has found. */
    public record Found(long place, byte[] rows) {}

    /** A record, to be forced, and the segment that its shard needs from now on. */
    public record Appended(ShardLog.Position position, long needs) {}

    private final ShardLog log;
    private final FirstSegment firstSegment;
    private final long segmentBytes;
    private final Finds finds;

    /** How many shards need a segment. */
    private final TreeMap<Long, Integer> needed = new TreeMap<>();

    /** Shards that were held at the start, and have not been opened since. */
    private final Set<ShardId> untaken = new HashSet<>();

    /** Those of them that could not be. */
    private final Set<ShardId> unopenable = new TreeSet<>();

    private final long endAtStart;

    private long first; // 0 until one is kept
    private boolean warned; // of shards that were not opened

    /** The segment that the next two are of. */
    private long segment;

    private long number;
    private long shardBefore;

    private Journal(
            ShardLog log, FirstSegment firstSegment, long segmentBytes, Finds finds, long first) {
        this.log = log;
        this.firstSegment = firstSegment;
        this.segmentBytes = segmentBytes;
        this.finds = finds;
        this.first = first;
        this.endAtStart = place(log.activeNumber(), log.activeBytes());
    }

    /**
     * Opens the journal of a data folder. One that is not there begins with its first record.
     *
     * @param first what {@link FirstSegment} has kept last; 0 if nothing
     */
    public static Journal open(
            Directory root,
            long first,
            FirstSegment firstSegment,
            long segmentBytes,
            RecordFile.SyncObserver observer)
            throws IOException {
        Finds finds = new Finds();
        boolean gone = first > 0 && !ShardLog.anyFrom(root, FOLDER, first);
        long from = gone ? first + NUMBERS_SKIPPED : Math.max(1, first);
        ShardLog.Opened opened =
                ShardLog.open(root, FOLDER, LogFormat.JOURNAL, from, observer, finds::ofSegment);
        if (gone) {
            finds.lost(place(from, 0), "the folder " + FOLDER + " is gone, or an older copy");
        }
        if (!opened.gone()) {
            fsyncNames(root);
        }
        for (ShardLog.Loss loss : opened.losses()) {
            if (!loss.inside() || !finds.withGaps.contains(loss.segment())) {
                finds.lost(place(loss.segment() + 1, 0), loss.what());
            }
        }
        return new Journal(opened.log(), firstSegment, segmentBytes, finds, gone ? 0 : first);
    }

    /**
     * The last process may have failed before its newest segment's name was durable. Manifests are
     * going to note a place after that segment: if a power cut took it, they would show a loss.
     */
    private static void fsyncNames(Directory root) {
        try {
            root.forceFolder(FOLDER);
        } catch (IOException e) {
            LOG.warn("The fsync of {} has failed; check the disk: {}", FOLDER, e.toString());
        }
    }

    /** What is read on opening, and what is missing between two records. */
    private static final class Finds {
        private final Map<ShardId, List<Found>> found = new HashMap<>();

        /** By shard, where its last bad record ended at the latest. */
        private final Map<ShardId, Long> lost = new HashMap<>();

        /** The same of records whose shard is not known. */
        private long lostBefore;

        private String trouble = "";

        /** Segments in which the numbers of records show what is missing. */
        private final Set<Long> withGaps = new HashSet<>();

        void lost(long before, String why) {
            if (before > lostBefore) {
                lostBefore = before;
                trouble = why;
            }
        }

        RecordScan.Visitor ofSegment(long segment) {
            long[] next = {0};
            return (kind, payload, position) -> {
                long begin = place(segment, position - RecordFile.RECORD_HEAD_BYTES);
                try {
                    Entry entry = Entry.read(payload);
                    if (entry.number() != next[0]) {
                        withGaps.add(segment);
                        if (entry.number() == next[0] + 1) {
                            lost.put(new ShardId(entry.shardBefore()), begin);
                        } else {
                            lost(begin, "records of it are bad");
                        }
                    }
                    next[0] = entry.number() + 1;
                    found.computeIfAbsent(entry.shard(), id -> new ArrayList<>())
                            .add(new Found(begin, entry.rows()));
                } catch (MalformedException | IllegalArgumentException e) {
                    lost(begin + 1, "a record cannot be read: " + e.getMessage());
                }
            };
        }
    }

    /**
     * The payload of a record.
     *
     * @param number in its segment, from 0 on
     * @param shardBefore of the record before; 0 if there is none
     */
    private record Entry(long number, long shardBefore, ShardId shard, byte[] rows) {
        static Entry read(byte[] payload) {
            ByteReader in = new ByteReader(payload, 0, payload.length);
            return new Entry(
                    in.readUnsigned(),
                    in.readUnsigned(),
                    new ShardId(in.readUnsigned()),
                    in.readBytes(in.remaining()));
        }

        byte[] encode() {
            ByteWriter out = new ByteWriter(rows.length + 24);
            out.writeUnsigned(number);
            out.writeUnsigned(shardBefore);
            out.writeUnsigned(shard.value());
            out.writeBytes(rows, 0, rows.length);
            return out.toBytes();
        }
    }

    /** The rows of a record, for whoever looks at a segment by itself. */
    public static Rows rows(byte[] payload) {
        byte[] rows = Entry.read(payload).rows();
        return RowsCodec.decode(rows, 0, rows.length);
    }

    private static long place(long segment, long offset) {
        return segment << OFFSET_BITS | offset;
    }

    private static long segmentOf(long place) {
        return place >>> OFFSET_BITS;
    }

    /** Where the next record will stand at the earliest. */
    public synchronized long place() {
        return place(log.activeNumber(), log.activeBytes());
    }

    /**
     * Appends rows of a shard, under the shard's lock; on disk only after {@link ShardLog#force}.
     *
     * @param needs what the shard has needed so far
     */
    public synchronized Appended append(ShardId shard, byte[] rows, long needs) throws IOException {
        log.makeRoom(segmentBytes);
        long now = log.activeNumber();
        if (first == 0) {
            firstSegment.keep(log.oldestNumber());
            first = log.oldestNumber();
        }
        if (now != segment) {
            segment = now;
            number = 0;
            shardBefore = 0;
        }
        byte[] payload = new Entry(number, shardBefore, shard, rows).encode();
        ShardLog.Position position = log.append(RecordFile.record(ROWS, payload));
        number++;
        shardBefore = shard.value();
        return new Appended(position, needs == NOTHING ? need(now) : needs);
    }

    private long need(long some) {
        needed.merge(some, 1, Integer::sum);
        return some;
    }

    /** Whether rows of that shard, or of any, are lost that were in no block file. */
    public synchronized String lost(ShardId shard, long from) {
        if (finds.lostBefore > from) {
            return finds.trouble;
        }
        return finds.lost.getOrDefault(shard, 0L) > from ? "a record is bad" : "";
    }

    /**
     * What opening has found of a shard.
     *
     * @param from place of the first rows that are in no block file
     */
    public synchronized List<Found> found(ShardId shard, long from) {
        return finds.found.getOrDefault(shard, List.of()).stream()
                .filter(each -> each.place() >= from)
                .toList();
    }

    /**
     * The shard has taken what {@link #found} gave.
     *
     * @return what it needs from now on
     */
    public synchronized long taken(ShardId shard, long from) {
        List<Found> left = found(shard, from);
        finds.found.remove(shard);
        untaken.remove(shard);
        unopenable.remove(shard);
        return left.isEmpty() ? NOTHING : need(segmentOf(left.get(0).place()));
    }

    /** Forgets what was found of all shards but these: the others were dropped. */
    public synchronized void keepOnly(Collection<ShardId> held) {
        untaken.addAll(held);
        finds.found.keySet().retainAll(untaken);
    }

    /** The last place that a shard can know of: until its first opening, the end at the start. */
    public synchronized long endFor(ShardId shard) {
        return untaken.contains(shard) ? endAtStart : place();
    }

    /**
     * Whether opening has found rows of a shard lost. That is known in memory only, and the next
     * append or release may remove the evidence: the shard is to be opened before either.
     */
    public synchronized boolean mayHaveLost(ShardId shard) {
        return finds.lostBefore > 0 || finds.lost.containsKey(shard);
    }

    /** Whether opening has found rows of a shard, or cannot tell. */
    public synchronized boolean mayHold(ShardId shard) {
        return mayHaveLost(shard) || finds.found.containsKey(shard);
    }

    /** A shard cannot be opened, so what was found of it stays. */
    public synchronized void cannotTake(ShardId shard) {
        unopenable.add(shard);
    }

    /** A shard needs that segment no more: its rows are in block files, or it was dropped. */
    public synchronized void release(long needs) {
        if (needs == NOTHING) {
            return;
        }
        needed.merge(needs, -1, (count, less) -> count + less == 0 ? null : count + less);
        try {
            dropUnneeded();
        } catch (IOException e) {
            LOG.warn("Old segments of {} stay for now: {}", FOLDER, e.toString());
        }
    }

    private void dropUnneeded() throws IOException {
        long oldest = Math.min(oldestNeeded(), log.newestNumber()); // a journal has a segment
        long unheld = oldest;
        for (List<Found> each : finds.found.values()) {
            oldest = Math.min(oldest, segmentOf(each.get(0).place()));
        }
        if (unheld - oldest > SPARE_SEGMENTS
                && !warned
                && unopenable.stream().anyMatch(finds.found::containsKey)) {
            warned = true;
            LOG.warn(
                    "{} grows, and a start reads all of it into the heap: it holds rows of shards"
                            + " that cannot be opened, {}. Have them opened, or move them to other"
                            + " nodes.",
                    FOLDER,
                    unopenable);
        }
        if (first != 0 && oldest > first) {
            firstSegment.keep(oldest);
            first = oldest;
            log.dropBelow(oldest);
        }
    }

    /**
     * Goes on in a new segment if somebody has removed any.
     *
     * @return whether that was so: then rows that are in no block file may be in memory alone
     */
    public synchronized boolean continueAfterRemoval() throws IOException {
        boolean removed = log.missesSegment();
        if (removed) {
            log.continueAfterRemoval();
            dropUnneeded();
        }
        return removed;
    }

    /** A shard that was never opened is gone. */
    public synchronized void forget(ShardId shard) throws IOException {
        untaken.remove(shard);
        unopenable.remove(shard);
        if (finds.found.remove(shard) != null) {
            dropUnneeded();
        }
    }

    /**
     * Whether a shard keeps many segments that are mostly of rows in block files. A start after a
     * crash has all of the journal on the heap.
     *
     * @param needs the segment that the shard needs
     * @param shareBytes the most that one shard has here
     */
    public synchronized boolean isHeldUpBy(long needs, long shareBytes) {
        if (needs == NOTHING || needs != oldestNeeded()) {
            return false;
        }
        long shards = needed.values().stream().mapToLong(Integer::longValue).sum();
        return (log.activeNumber() - needs - SPARE_SEGMENTS) * segmentBytes > shards * shareBytes;
    }

    /** {@link #NOTHING} if no shard needs any. */
    public synchronized long oldestNeeded() {
        return needed.isEmpty() ? NOTHING : needed.firstKey();
    }

    public synchronized long bytes() {
        return log.bytes();
    }

    /** Closes without a change on disk. */
    public synchronized void abandon() throws IOException {
        log.close();
    }

    /** Closes; if no shard needs anything, the next start finds no record. */
    @Override
    public synchronized void close() throws IOException {
        try {
            if (needed.isEmpty() && finds.found.isEmpty() && !log.isEmpty()) {
                log.rotate();
                dropUnneeded();
            }
        } finally {
            log.close();
        }
    }
}
