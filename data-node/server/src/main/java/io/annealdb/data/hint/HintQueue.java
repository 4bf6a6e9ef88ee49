package io.annealdb.data.hint;

import io.annealdb.data.hint.HintSegments.Written;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.log.RecordScan;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What waits for one node, on disk, in order: docs/format/hint-log.md. A hint stays until it is
 * confirmed; after a crash some are delivered twice, which is harmless since they are stamped.
 *
 * <pre>
 *   append ─▶ newest segment │ … │ oldest segment ─▶ next ─▶ delivered ─▶ confirm
 *             └───────── HintSegments ──────────┘
 *                                  └─ HintHead ─┘
 * </pre>
 *
 * Any thread may append and look; {@link #next}, {@link #cut} and {@link #confirm} are for one
 * thread at a time.
 *
 * <p>The queue's lock guards all its parts, and is held while segments begin, end, are read,
 * salvaged and removed. Two writes wait for the disk without it, so that others go on meanwhile:
 * that of an appended hint, and that of the position.
 */
final class HintQueue implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(HintQueue.class);

    /** Of its bound, what rows leave to deletes: one that leaves no hint has failed. */
    private static final int DELETES_PART = 16;

    /** Notified of hints that were in a queue and cannot be read. */
    interface DamageListener {
        /** For points without a shard, which no other node has. */
        DamageListener ONLY_COPY =
                what ->
                        LOG.error(
                                "Some {} are lost. They were acknowledged at consistency any before"
                                        + " their shard existed, so no repair brings them back:"
                                        + " write them again if you can.",
                                what);

        /** Must note durably what may be missing, and log what that means. */
        void damaged(String what) throws IOException;
    }

    /**
     * The next hints; either to deliver or, if they are older than their time, to note as debts.
     *
     * @param bytes of their records
     */
    record Batch(List<Hint> hints, List<Hint> expired, long bytes, int count, long points) {
        boolean isEmpty() {
            return count == 0;
        }
    }

    private final Directory directory;
    private final String folder;
    private final long bytesMax;
    private final DamageListener damage;
    private final HintSegments segments;
    private HintHead head; // the oldest segment's hints; null until one is wanted
    private volatile long bytes; // changed under the lock
    private long points;

    private HintQueue(
            Directory directory,
            String folder,
            long bytesMax,
            DamageListener damage,
            HintSegments segments) {
        this.directory = directory;
        this.folder = folder;
        this.bytesMax = bytesMax;
        this.damage = damage;
        this.segments = segments;
    }

    /**
     * Opens a queue, or begins one. A damaged segment is set aside after what is good of it was
     * kept.
     *
     * @param folder in which the queue lives alone
     * @param bytesMax 0 is unbounded
     */
    static HintQueue open(
            Directory directory,
            String folder,
            long bytesMax,
            long segmentBytesMax,
            DamageListener damage)
            throws IOException {
        directory.makeFolder(folder);
        FoundSegments found = FoundSegments.in(directory, folder);
        HintSegments segments = new HintSegments(directory, folder, segmentBytesMax, found.all());
        HintQueue queue = new HintQueue(directory, folder, bytesMax, damage, segments);
        queue.resume(found);
        return queue;
    }

    private synchronized void resume(FoundSegments found) throws IOException {
        for (HintSegment segment : found.all()) {
            bytes += segment.bytes;
            points += segment.points;
        }
        HintPosition position = HintPosition.read(directory, folder);
        segments.positionIn(position.segment());
        HintSegment first = segments.oldest();
        if (first != null
                && first.number == position.segment()
                && !found.damaged().contains(first)) { // else what is good of it is delivered again
            skip(Math.min(position.confirmed(), first.hints));
        }
        for (HintSegment segment : found.damaged()) {
            salvage(segment);
        }
    }

    private void skip(int count) throws IOException {
        if (count == 0) {
            return;
        }
        loadHead();
        if (head == null) {
            return; // it was damaged; what is good of it is delivered once more
        }
        bytes -= head.bytes(0, count);
        points -= head.points(0, count);
        head.confirm(count);
    }

    /**
     * Sets a damaged segment aside, none of whose hints is known to be confirmed. First what may be
     * lost is noted, then what is good of it is put at the end of the queue: a crash in between
     * only repeats.
     */
    private void salvage(HintSegment segment) throws IOException {
        damage.damaged("hints in " + segment.path());
        segments.endWriting(segment);
        Appended good = new Appended();
        segment.read((hint, start, end) -> good.again(hint));
        good.fsync();
        segments.setAside(segment);
        LOG.error(
                "{} is damaged or gone; {} hints of it were kept. A damaged file stays, as *.damaged.",
                segment.path(),
                good.count);
        bytes = Math.max(0, bytes - segment.bytes);
        points = Math.max(0, points - segment.points);
    }

    /**
     * Appends a hint; on disk when this returns.
     *
     * @throws HintQueueFullException if there is no room; nothing was written
     */
    void append(Hint hint) throws IOException, HintQueueFullException {
        byte[] record = RecordFile.record(hint.kind().code(), hint.encode());
        Written written;
        synchronized (this) {
            if (bytesMax > 0 && bytes + record.length > bytesMax) {
                throw new HintQueueFullException(folder, bytes, bytesMax);
            }
            written = write(record, hint);
        }
        written.force();
    }

    /**
     * Appends hints as long as there is room, with one fsync.
     *
     * @return how many of them, from the first on, are on disk
     */
    int append(List<Hint> hints) throws IOException {
        Appended appended = new Appended();
        for (Hint hint : hints) {
            long reserve = hint.hasRows() ? bytesMax / DELETES_PART : 0;
            if (!appended.add(hint, bytesMax - reserve)) {
                break;
            }
        }
        appended.fsync();
        return appended.count;
    }

    /**
     * Puts hints of the last batch at the end of the queue, whatever its bound, with one fsync.
     *
     * @return the bytes of their records
     */
    long appendAgain(List<Hint> hints) throws IOException {
        Appended appended = new Appended();
        for (Hint hint : hints) {
            appended.again(hint);
        }
        appended.fsync();
        return appended.recordBytes;
    }

    /** Hints that share an fsync. */
    private final class Appended {
        private int count;
        private long recordBytes;
        private Written last;

        /** Of one that the queue has taken before: its bound does not matter. */
        void again(Hint hint) throws IOException {
            add(hint, 0);
        }

        /**
         * @param bound of the queue's bytes; 0 is none
         * @return false if there is no room
         */
        boolean add(Hint hint, long bound) throws IOException {
            byte[] record = RecordFile.record(hint.kind().code(), hint.encode());
            Written before = last;
            synchronized (HintQueue.this) {
                if (bound > 0 && bytes + record.length > bound) {
                    return false;
                }
                last = write(record, hint);
            }
            count++;
            recordBytes += record.length;
            if (before != null && before.file() != last.file()) {
                before.force(); // throws if that segment has ended with a failed fsync
            }
            return true;
        }

        /** One for all of them. */
        void fsync() throws IOException {
            if (last != null) {
                last.force();
            }
        }
    }

    private Written write(byte[] record, Hint hint) throws IOException {
        Written written = segments.append(record, hint);
        bytes += record.length;
        points += hint.points();
        return written;
    }

    /**
     * The oldest hints, those of one segment at most, and no more than fit into memory together.
     * One is taken in any case.
     *
     * @param batchBytes of their records, after which no more are taken
     * @param expiredBefore millis; older ones come first and alone, as expired, but for those that
     *     were themselves the acknowledgement
     */
    synchronized Batch next(long batchBytes, long expiredBefore) throws IOException {
        while (!segments.isEmpty()) {
            loadHead();
            if (head == null) {
                continue;
            }
            if (head.confirmed() == head.size()) {
                dropHead();
                continue;
            }
            try {
                return head.next(batchBytes, expiredBefore);
            } catch (DamagedException e) {
                salvageHead();
            }
        }
        return new Batch(List.of(), List.of(), 0, 0, 0);
    }

    /**
     * Puts a hint that is too large for a message at the end of the queue in pieces, instead of
     * where it stands; a crash in between only repeats.
     *
     * @param batch the last that {@link #next} returned; such a hint comes alone
     * @return false if it fits: then nothing has changed
     * @throws MalformedException if it is none
     */
    boolean cut(Batch batch) throws IOException {
        Appended pieces = new Appended();
        if (batch.hints.size() == 1) {
            batch.hints.get(0).cut(pieces::again);
        }
        if (pieces.count == 0) {
            return false;
        }
        pieces.fsync();
        confirm(batch);
        return true;
    }

    private void loadHead() throws IOException {
        if (head != null) {
            return;
        }
        HintSegment first = segments.oldest();
        segments.endWriting(first);
        HintHead loaded = new HintHead(directory, first.path());
        RecordScan scan = first.read(loaded::add);
        if (!scan.isWhole() || scan.size() != first.fileBytes) {
            salvage(first);
            return;
        }
        head = loaded;
    }

    /** Its confirmed hints are delivered once more. */
    private void salvageHead() throws IOException {
        bytes += head.bytes(0, head.confirmed());
        points += head.points(0, head.confirmed());
        head = null;
        salvage(segments.oldest());
    }

    /** What {@link #next} returned has been delivered, or noted as a debt. */
    void confirm(Batch batch) throws IOException {
        long segment;
        int confirmed;
        boolean segmentDone;
        synchronized (this) {
            segment = segments.oldest().number;
            confirmed = head.confirmed() + batch.count;
            segmentDone = confirmed == head.size();
        }
        if (!segmentDone) {
            writePosition(new HintPosition(segment, confirmed));
        }
        synchronized (this) {
            head.confirm(confirmed);
            bytes -= batch.bytes;
            points -= batch.points;
            if (segmentDone) {
                dropHead();
            } else {
                segments.positionIn(segment);
            }
        }
    }

    /**
     * The queue goes on without it: on a full disk delivery is what makes room, and after a crash
     * hints are only repeated.
     */
    private void writePosition(HintPosition position) {
        try {
            position.write(directory, folder);
        } catch (IOException e) {
            LOG.debug("the position of {} is in memory alone: {}", folder, e.toString());
        }
    }

    private void dropHead() throws IOException {
        segments.removeOldest();
        head = null;
    }

    /** Bytes that wait; above 0 exactly while something does. */
    synchronized long bytes() {
        return bytes;
    }

    boolean hasHints() {
        return bytes > 0;
    }

    synchronized long points() {
        return points;
    }

    /** When the oldest hint was missed, millis, to the length of a segment; 0 if nothing waits. */
    synchronized long oldestMillis() {
        if (bytes == 0) {
            return 0;
        }
        if (head != null && head.confirmed() < head.size()) {
            return head.atMillis(head.confirmed());
        }
        return segments.stream().mapToLong(segment -> segment.oldestMillis).min().orElse(0);
    }

    /**
     * At or below the clock value of every stamp that waits; 0 if it is not known; empty if nothing
     * waits. Confirmed hints of the oldest segment count until that is gone: it errs downwards.
     */
    synchronized OptionalLong leastHlc() {
        return bytes == 0
                ? OptionalLong.empty()
                : segments.stream()
                        .map(segment -> segment.leastHlc)
                        .min(Long::compareUnsigned)
                        .map(OptionalLong::of)
                        .orElseThrow();
    }

    @Override
    public synchronized void close() throws IOException {
        segments.close();
    }
}
