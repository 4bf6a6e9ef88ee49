package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.RecordScan;
import io.annealdb.storage.series.SeriesFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the series of a database at the start: of files their ends, of logs all. A log that says
 * more than the heap should hold, as one of an older release does, goes into files at once.
 */
final class SeriesOpening {
    private static final Logger LOG = LoggerFactory.getLogger(SeriesOpening.class);

    /** Two logs are those of a pack that was cut off: the heap had the series of both. */
    private static final int INTERRUPTED_FACTOR = 3;

    private final Directory directory;
    private final SeriesFolder folder;
    private final SeriesPacker packer;
    private final int newestMax;
    private long weightMax;
    private List<SeriesFile> files;
    private SeriesHead head;

    /** Of the log that is read. */
    private int keys;

    /** Whether a log was set aside: what could be read of it must stand elsewhere. */
    private boolean damaged;

    /** Whether the logs say more than is to be in memory. */
    private boolean overlong;

    /** Whether the disk takes no file. */
    private boolean full;

    private int lastLog;
    private SeriesLog log;

    SeriesOpening(Directory directory, SeriesFolder folder, SeriesPacker packer, int newestMax) {
        this.directory = directory;
        this.folder = folder;
        this.packer = packer;
        this.newestMax = newestMax;
    }

    void open() throws IOException {
        List<SeriesFile> committed = List.copyOf(packer.openFiles());
        weightMax = (long) newestMax * (folder.logs().size() > 1 ? INTERRUPTED_FACTOR : 1);
        RecordScan last = readLogs(committed);
        if (damaged || overlong) {
            if (hasLeft()) {
                removeOldLogs();
                return;
            }
            // A later commit would name the new files beside the logs that have the same series.
            full = true;
            last = readLogs(committed);
        }
        log =
                last != null && last.goodEnd() > 0
                        ? SeriesLog.resume(directory, folder.logPath(lastLog), last, keys)
                        : create(lastLog);
    }

    /**
     * @return of the last one; null if there is none
     */
    private RecordScan readLogs(List<SeriesFile> committed) throws IOException {
        files = new ArrayList<>(committed);
        head = new SeriesHead(Math.max(folder.firstFree(), SeriesPacker.end(files)));
        lastLog = folder.firstLog();
        RecordScan last = null;
        for (int number : folder.logs()) {
            last = read(number);
            lastLog = number;
        }
        return last;
    }

    /** On a full disk what whole logs say stays in memory; the next start reads them again. */
    private boolean hasLeft() throws IOException {
        try {
            leave();
            return true;
        } catch (IOException e) {
            if (damaged) {
                throw e;
            }
            LOG.warn("{}: series stay in memory: {}", folder, e.getMessage());
            return false;
        }
    }

    private RecordScan read(int number) throws IOException {
        keys = 0;
        RecordScan scan = SeriesLog.read(directory, folder.logPath(number), this::learn);
        if (scan.damaged()) {
            LOG.warn("{}. {}", scan.damage(), SeriesIndex.LOST);
            folder.setAsideLog(number);
            damaged = true;
        }
        return scan;
    }

    private void learn(SeriesKey key) {
        keys++;
        if (head.find(key) >= 0) {
            return;
        }
        if (head.weight() >= weightMax && !full) {
            overlong = true;
            try {
                files.add(packer.write(head));
                head = new SeriesHead(head.end());
            } catch (IOException e) {
                full = true; // said when the rest is to leave
            }
        }
        head.add(key);
    }

    private void leave() throws IOException {
        if (head.size() > 0) {
            files.add(packer.write(head));
            head = new SeriesHead(head.end());
        }
        SeriesLog next = create(lastLog + 1);
        try {
            packer.commit(files, lastLog + 1);
        } catch (IOException e) {
            next.close();
            throw e;
        }
        log = next;
        lastLog++;
    }

    private void removeOldLogs() {
        try {
            folder.removeOldLogs();
        } catch (IOException e) {
            LOG.info("{}: the next start removes old logs: {}", folder, e.getMessage());
        }
    }

    private SeriesLog create(int number) throws IOException {
        SeriesLog created = SeriesLog.create(directory, folder.logPath(number));
        folder.force();
        return created;
    }

    List<SeriesFile> files() {
        return files;
    }

    SeriesHead head() {
        return head;
    }

    SeriesLog log() {
        return log;
    }

    int logNumber() {
        return lastLog;
    }
}
