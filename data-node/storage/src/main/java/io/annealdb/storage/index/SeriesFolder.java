package io.annealdb.storage.index;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.Quarantine;
import io.annealdb.storage.log.ChecksummedFile;
import io.annealdb.storage.log.LogFormat;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which files of a database's series count. One small file says it, and is replaced as a whole: a
 * series file that it does not name is not there, and a log below the first that it names is not
 * needed any more.
 *
 * <pre>
 *   series.files ─▶ 000000000001.series, 000000000004.series      all but the newest
 *              └──▶ series.log, series.1.log …                     the newest, from the first that counts
 * </pre>
 */
final class SeriesFolder {
    private static final Logger LOG = LoggerFactory.getLogger(SeriesFolder.class);
    private static final LogFormat FORMAT = new LogFormat("ANSN", 2);
    private static final String NAME = "series.files";
    private static final String FILE_SUFFIX = ".series";
    private static final String FIRST_LOG = "series.log";

    /** A series that is gone keeps its number; a start leaves room for 268 million more. */
    private static final int RENUMBERED_ABOVE = Integer.MAX_VALUE - (1 << 28);

    private final Directory directory;
    private final String folder;
    private int nextFile = 1;
    private int firstLog;
    private volatile int firstFree;
    private List<Integer> files = new ArrayList<>();

    /** What numbers of series in files mean; 0 while there is nothing to rely on. */
    private volatile long meaning;

    /** Whether numbers may stand for other series after the next start. */
    private boolean lost;

    private SeriesFolder(Directory directory, String folder) {
        this.directory = directory;
        this.folder = folder;
    }

    /** Reads what counts, and removes what does not. */
    static SeriesFolder open(Directory directory, String folder) throws IOException {
        directory.makeFolder(folder);
        SeriesFolder found = new SeriesFolder(directory, folder);
        String path = found.path(NAME);
        try {
            found.read(ChecksummedFile.content(directory, path, FORMAT));
        } catch (NoSuchFileException | FileNotFoundException e) {
            // It is new, or no series has left the log yet.
        } catch (DamagedException | MalformedException e) {
            found.forgetFiles();
            LOG.warn("{}: {}. {}", path, e.getMessage(), SeriesIndex.LOST);
            Quarantine.take(directory, folder, NAME);
        }
        if (found.firstFree > RENUMBERED_ABOVE) {
            LOG.warn("{}: numbers run out, and are given anew. {}", folder, SeriesIndex.LOST);
            directory.remove(path);
            found.force();
            found.forgetFiles();
        }
        found.sweep();
        return found;
    }

    private void forgetFiles() {
        files.clear();
        firstLog = 0;
        firstFree = 0;
        meaning = 0;
    }

    private void read(ChecksummedFile.Content content) {
        ByteReader in = new ByteReader(content.payload(), 0, content.payload().length);
        nextFile = in.readCount(Integer.MAX_VALUE, "files");
        firstLog = in.readCount(Integer.MAX_VALUE, "logs");
        for (int left = in.readCount(in.remaining(), "files"); left > 0; left--) {
            files.add(in.readCount(Integer.MAX_VALUE, "files"));
        }
        if (content.version() > 1) {
            firstFree = in.readCount(Integer.MAX_VALUE, "series");
            meaning = in.readLong();
        }
        in.end();
    }

    private void sweep() throws IOException {
        for (String name : directory.list(folder)) {
            boolean log = logNumber(name) >= 0 && logNumber(name) < firstLog;
            boolean file = name.endsWith(FILE_SUFFIX) && !isNamed(name);
            if (log || file || name.endsWith(".tmp")) {
                directory.remove(path(name));
            }
        }
    }

    private boolean isNamed(String name) {
        return files.stream().anyMatch(number -> fileName(number).equals(name));
    }

    private String path(String name) {
        return folder + "/" + name;
    }

    private static String fileName(int number) {
        return String.format("%012d", number) + FILE_SUFFIX;
    }

    String filePath(int number) {
        return path(fileName(number));
    }

    String logPath(int number) {
        return path(number == 0 ? FIRST_LOG : "series." + number + ".log");
    }

    /** -1 if it is no log. */
    private static int logNumber(String name) {
        if (name.equals(FIRST_LOG)) {
            return 0;
        }
        return name.matches("series\\.\\d{1,9}\\.log")
                ? Integer.parseInt(name.split("\\.")[1])
                : -1;
    }

    /** The series files, oldest first. */
    List<Integer> files() {
        return List.copyOf(files);
    }

    /** The logs that there are, oldest first. */
    List<Integer> logs() throws IOException {
        TreeSet<Integer> found = new TreeSet<>();
        for (String name : directory.list(folder)) {
            found.add(logNumber(name));
        }
        return List.copyOf(found.tailSet(firstLog));
    }

    /** A number that no series file has had. */
    int newFile() {
        return nextFile++;
    }

    /**
     * Says what counts from now on; durable on return. What does not is left to be removed.
     *
     * @param log the first that does
     * @param end above the numbers of all series in these files
     */
    void commit(List<Integer> others, int log, int end) throws IOException {
        int free = Math.max(firstFree, end);
        long means = meaning == 0 && !lost ? new SecureRandom().nextLong() : meaning;
        ByteWriter out = new ByteWriter(64);
        out.writeUnsigned(nextFile);
        out.writeUnsigned(log);
        out.writeUnsigned(others.size());
        others.forEach(out::writeUnsigned);
        out.writeUnsigned(free);
        out.writeLong(means);
        ChecksummedFile.replace(directory, folder, NAME, FORMAT, out.toBytes());
        files = new ArrayList<>(others);
        firstLog = log;
        firstFree = free;
        meaning = means;
    }

    /** No series in a file has had this number, nor one above it. */
    int firstFree() {
        return firstFree;
    }

    /** Another once numbers may stand for other series; 0 while that is not known. */
    long meaning() {
        return meaning;
    }

    /** A file cannot be used: its series get other numbers, now or at the next start. */
    void noteLoss() {
        lost = true;
        meaning = 0;
    }

    /** Makes the names of new files durable. */
    void force() throws IOException {
        directory.forceFolder(folder);
    }

    int firstLog() {
        return firstLog;
    }

    /** Removes logs that do not count any more; the next start does it if that fails. */
    void removeOldLogs() throws IOException {
        for (String name : directory.list(folder)) {
            if (logNumber(name) >= 0 && logNumber(name) < firstLog) {
                directory.remove(path(name));
            }
        }
    }

    void setAsideLog(int number) throws IOException {
        String path = logPath(number);
        Quarantine.take(directory, folder, path.substring(folder.length() + 1));
    }

    @Override
    public String toString() {
        return folder;
    }

    void remove(int file) {
        try {
            directory.remove(filePath(file));
        } catch (IOException e) {
            LOG.info("{} is removed at the next start: {}", filePath(file), e.getMessage());
        }
    }
}
