package io.annealdb.storage.disk;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Keeps the number of files that a directory has open below a share of what the process may have:
 * with more, those that nobody has used for the longest time are closed, and opened again when
 * somebody does. For any thread.
 */
final class OpenFiles {
    /** Several nodes may live in one process, and there are sockets, jars and other files. */
    private static final int SHARE = 4;

    private static final int FEW = 16;
    private static final int MANY = 10_000;

    /** Something that needs a descriptor. */
    interface Opening<T> {
        T open() throws IOException;
    }

    private final int most;

    /** Least recently opened first; one that was used since gets another round. */
    private final Set<PooledFile<?>> open = new LinkedHashSet<>();

    OpenFiles(int most) {
        this.most = most;
    }

    /** As many as suit the limit of this process. */
    static OpenFiles ofThisProcess() {
        long limit =
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof UnixOperatingSystemMXBean system
                        ? system.getMaxFileDescriptorCount()
                        : MANY;
        return new OpenFiles((int) Math.max(FEW, Math.min(MANY, limit / SHARE)));
    }

    /** Opens something; if the process has no descriptor left, files that rest give way first. */
    <T> T opened(Opening<T> opening) throws IOException {
        try {
            return opening.open();
        } catch (IOException e) {
            if (!isOutOfDescriptors(e) || !closeAtLeast(FEW)) {
                throw e;
            }
            return opening.open();
        }
    }

    private static boolean isOutOfDescriptors(IOException e) {
        return String.valueOf(e.getMessage())
                .toLowerCase(Locale.ROOT)
                .contains("too many open files");
    }

    synchronized void add(PooledFile<?> file) {
        open.add(file);
        if (open.size() > most) {
            closeAtLeast(open.size() - most);
        }
    }

    synchronized void remove(PooledFile<?> file) {
        open.remove(file);
    }

    /** Closes so many files that nobody uses just now; false if there was none. */
    private synchronized boolean closeAtLeast(int wanted) {
        int closed = 0;
        for (int look = 2 * open.size(); look > 0 && closed < wanted; look--) {
            PooledFile<?> oldest = open.iterator().next();
            open.remove(oldest);
            if (oldest.rest()) {
                closed++;
            } else {
                open.add(oldest);
            }
        }
        return closed > 0;
    }

    synchronized int count() {
        return open.size();
    }
}
