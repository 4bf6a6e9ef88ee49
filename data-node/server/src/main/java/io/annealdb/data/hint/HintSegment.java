package io.annealdb.data.hint;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.ChecksummedFile;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.log.RecordScan;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One file of a queue, and what is known of it without reading it again. Once it takes no more
 * hints, that is written beside it, in a file {@code .sum}, so that a start need not read what
 * waits. Guarded by its {@link HintQueue}.
 */
final class HintSegment {
    static final LogFormat FORMAT = new LogFormat("ANHH", 2);

    private static final LogFormat SUM = new LogFormat("ANHS", 1);
    private static final String SUFFIX = ".hints";
    private static final String SUM_SUFFIX = ".sum";
    private static final String DAMAGED_SUFFIX = ".damaged";
    private static final Logger LOG = LoggerFactory.getLogger(HintSegment.class);

    /** Takes the hints of a segment as they are read. */
    interface Reader {
        Reader NONE = (hint, start, end) -> {};

        /**
         * @param start of its payload in the file
         */
        void read(Hint hint, long start, long end) throws IOException;
    }

    private final Directory directory;
    private final String folder;

    /** In the file's name; rises along the queue. */
    final long number;

    /** Bytes of records, heads included. */
    long bytes;

    int hints;
    long points;
    long oldestMillis = Long.MAX_VALUE;

    /** The least clock value of a stamp in it, compared unsigned; 0 if a hint does not say its. */
    long leastHlc = -1;

    /** Bytes of the file as it must be found, header included. */
    long fileBytes;

    /** Bytes of the file before, as this one's header has them. */
    long previous;

    HintSegment(Directory directory, String folder, long number) {
        this.directory = directory;
        this.folder = folder;
        this.number = number;
    }

    String fileName() {
        return String.format("%016x", number) + SUFFIX;
    }

    String path() {
        return folder + "/" + fileName();
    }

    private String sumName() {
        return String.format("%016x", number) + SUM_SUFFIX;
    }

    /**
     * Reads its hints; counts them if they were not counted yet. A file that is gone is damaged.
     */
    RecordScan read(Reader reader) throws IOException {
        if (!directory.exists(path())) {
            return new RecordScan(0, 0, path() + " is gone", 0, 0);
        }
        boolean count = hints == 0;
        boolean[] unreadable = {false};
        RecordScan scan =
                RecordScan.scan(
                        directory,
                        path(),
                        FORMAT,
                        (kind, payload, position) -> {
                            Hint hint;
                            try {
                                hint = Hint.decode(kind, payload, 0, payload.length);
                            } catch (MalformedException e) {
                                unreadable[0] = true;
                                return;
                            }
                            if (count) {
                                add(hint, RecordFile.RECORD_HEAD_BYTES + payload.length);
                            }
                            reader.read(hint, position, position + payload.length);
                        });
        if (unreadable[0]) {
            String what = "records of " + path() + " cannot be read";
            return new RecordScan(
                    scan.goodEnd(), scan.size(), what, scan.previous(), scan.version());
        }
        return scan;
    }

    /**
     * Writes down what is known, so that the next start need not read the segment; where the disk
     * refuses, it will. The segment itself is on disk, and is not written any more.
     */
    void note() {
        try {
            writeSum();
        } catch (IOException e) {
            LOG.debug("{} will be read when this node starts again", path(), e);
        }
    }

    private void writeSum() throws IOException {
        ByteWriter out = new ByteWriter(56);
        out.writeLong(fileBytes);
        out.writeLong(previous);
        out.writeLong(bytes);
        out.writeLong(hints);
        out.writeLong(points);
        out.writeLong(oldestMillis);
        out.writeLong(leastHlc);
        ChecksummedFile.replace(directory, folder, sumName(), SUM, out.toBytes());
    }

    /**
     * Knows again what was written down, if that still speaks of the file as it is there.
     *
     * @return false if the segment must be read
     */
    boolean recall() throws IOException {
        Optional<ByteReader> sum = readSum();
        if (sum.isEmpty()) {
            return false;
        }
        try (Directory.ReadFile file = directory.open(path())) {
            ByteReader in = sum.get();
            if (in.readLong() != file.size()) {
                return false;
            }
            fileBytes = file.size();
            previous = in.readLong();
            bytes = in.readLong();
            hints = (int) in.readLong();
            points = in.readLong();
            oldestMillis = in.readLong();
            leastHlc = in.readLong();
            return true;
        }
    }

    void remove() throws IOException {
        forget();
        directory.remove(path());
        directory.forceFolder(folder);
    }

    /** Leaves the file there under a name that nobody reads. */
    void setAside() throws IOException {
        forget();
        if (directory.exists(path())) {
            directory.rename(path(), path() + DAMAGED_SUFFIX);
        }
        directory.forceFolder(folder);
    }

    /** Comes before the segment is removed or set aside: no summary outlives its segment. */
    private void forget() throws IOException {
        directory.makeFolder(folder); // an operator may have removed it
        directory.remove(folder + "/" + sumName());
    }

    void add(Hint hint, long recordBytes) {
        bytes += recordBytes;
        hints++;
        points += hint.points();
        oldestMillis = Math.min(oldestMillis, hint.atMillis());
        if (Long.compareUnsigned(hint.hlc(), leastHlc) < 0) {
            leastHlc = hint.hlc();
        }
    }

    /** The number in a segment's name, -1 if it is no segment. */
    static long numberOf(String fileName) {
        return numberOf(fileName, SUFFIX);
    }

    /** The same, also of a segment that was set aside. */
    static long numberTakenBy(String fileName) {
        return numberOf(fileName.replace(DAMAGED_SUFFIX, ""));
    }

    /** The number of the segment of which a file says what is in it, -1 if it is no such file. */
    static long numberOfSum(String fileName) {
        return numberOf(fileName, SUM_SUFFIX);
    }

    private static long numberOf(String fileName, String suffix) {
        if (!fileName.endsWith(suffix)) {
            return -1;
        }
        try {
            String digits = fileName.substring(0, fileName.length() - suffix.length());
            return Long.parseUnsignedLong(digits, 16);
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /** Its length when its summary was written; 0 if it has none. */
    long sealedBytes() throws IOException {
        return readSum().map(ByteReader::readLong).orElse(0L);
    }

    private Optional<ByteReader> readSum() throws IOException {
        String path = folder + "/" + sumName();
        if (!directory.exists(path)) {
            return Optional.empty();
        }
        try {
            byte[] payload = ChecksummedFile.read(directory, path, SUM);
            return Optional.of(new ByteReader(payload, 0, payload.length));
        } catch (DamagedException e) {
            return Optional.empty();
        }
    }

    /** As {@link #note}, of one that was found at a start: a summary vouches for its length. */
    void fsyncAndNote() {
        try (Directory.AppendFile file = directory.append(path())) {
            file.force();
            note();
        } catch (IOException e) {
            LOG.debug("{} will be read when this node starts again", path(), e);
        }
    }
}
