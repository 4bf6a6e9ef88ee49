package io.annealdb.data.hint;

import io.annealdb.data.hint.HintQueue.Batch;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.RecordFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What is known of the hints in a queue's oldest segment while they are delivered: where each ends,
 * how many points it has, how many are confirmed. The hints themselves are read when their turn
 * comes: a queue that waits for its node holds 16 bytes of heap a hint. Guarded by its {@link
 * HintQueue}.
 */
final class HintHead {
    /** What the hints of a batch take together when they are unpacked; one may take more. */
    private static final long BATCH_HEAP_BYTES_MAX = 1 << 20;

    /**
     * Calls that a batch needs, one for each shard with rows and one for each delete. They run at
     * once, each in a thread of the receiver, and all have to end within the write timeout.
     */
    private static final int BATCH_CALLS_MAX = 32;

    private final Directory directory;
    private final String path;
    private int size;
    private int confirmed; // at the start
    private int firstStart;
    private int[] ends = new int[64]; // of the payload, in the file
    private int[] points = new int[64];
    private long[] atMillis = new long[64];

    HintHead(Directory directory, String path) {
        this.directory = directory;
        this.path = path;
    }

    /**
     * Takes note of the next one.
     *
     * @param start of its payload in the file
     */
    void add(Hint hint, long start, long end) {
        if (size == 0) {
            firstStart = Math.toIntExact(start);
        }
        if (size == ends.length) {
            ends = Arrays.copyOf(ends, 2 * size);
            points = Arrays.copyOf(points, 2 * size);
            atMillis = Arrays.copyOf(atMillis, 2 * size);
        }
        ends[size] = Math.toIntExact(end);
        points[size] = hint.points();
        atMillis[size++] = hint.atMillis();
    }

    int size() {
        return size;
    }

    int confirmed() {
        return confirmed;
    }

    /**
     * @param count of all hints that are confirmed by now
     */
    void confirm(int count) {
        confirmed = count;
    }

    long atMillis(int number) {
        return atMillis[number];
    }

    /** Of the records {@code [from, to)}. */
    long bytes(int from, int to) {
        return from == to ? 0 : ends[to - 1] - (start(from) - RecordFile.RECORD_HEAD_BYTES);
    }

    long points(int from, int to) {
        return Arrays.stream(points, from, to).asLongStream().sum();
    }

    private int start(int number) {
        return number == 0 ? firstStart : ends[number - 1] + RecordFile.RECORD_HEAD_BYTES;
    }

    /**
     * The first that are not confirmed: {@link HintQueue#next}.
     *
     * @throws DamagedException if the file does not have them as they were
     */
    Batch next(long batchBytes, long expiredBefore) throws IOException {
        List<Hint> hints = new ArrayList<>();
        List<Hint> expired = new ArrayList<>();
        long heapBytes = 0;
        Set<Long> shards = new HashSet<>();
        Set<Long> deletes = new HashSet<>();
        for (Hint next : read(confirmed, batchBytes)) {
            boolean tooOld = next.atMillis() < expiredBefore && !next.acknowledged();
            heapBytes += tooOld ? 0 : next.heapBytes();
            boolean first = hints.isEmpty() && expired.isEmpty();
            boolean unlike = tooOld ? !hints.isEmpty() : !expired.isEmpty();
            if (next.hasRows()) {
                shards.add(next.shard());
            } else {
                deletes.add(next.hlc());
            }
            boolean full =
                    heapBytes > BATCH_HEAP_BYTES_MAX
                            || !tooOld && shards.size() + deletes.size() > BATCH_CALLS_MAX;
            if (unlike || !first && full) {
                break;
            }
            (tooOld ? expired : hints).add(next);
        }
        int end = confirmed + hints.size() + expired.size();
        return new Batch(
                hints, expired, bytes(confirmed, end), end - confirmed, points(confirmed, end));
    }

    /**
     * The hints from that number on, one at least, each against its checksum: days may have passed
     * since the segment was read, and a changed value would keep its stamp, and could win a repair.
     *
     * @param bytesMax of their records, after which no more are read
     */
    private List<Hint> read(int from, long bytesMax) throws IOException {
        int to = from + 1;
        while (to < size && bytes(from, to) < bytesMax) {
            to++;
        }
        int base = start(from) - RecordFile.RECORD_HEAD_BYTES;
        byte[] records = new byte[ends[to - 1] - base];
        try (Directory.ReadFile file = directory.open(path)) {
            file.read(base, ByteBuffer.wrap(records));
        } catch (NoSuchFileException | EOFException e) {
            throw new DamagedException(path + " was cut or removed");
        }
        List<Hint> hints = new ArrayList<>(to - from);
        for (int number = from; number < to; number++) {
            int start = start(number) - base;
            int end = ends[number] - base;
            if (!RecordFile.isRecord(records, start - RecordFile.RECORD_HEAD_BYTES, end)) {
                throw new DamagedException(path + " is damaged at byte " + start(number));
            }
            hints.add(Hint.decode(records[start - 1], records, start, end));
        }
        return hints;
    }
}
