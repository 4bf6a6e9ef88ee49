package io.annealdb.data.disk;

import com.google.common.base.Throwables;
import io.annealdb.storage.disk.Directory;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a place that a disk cannot read from a disk that is away for a moment. The first is damage,
 * as a flipped bit is, and must be repaired while other owners have the data; for the second no
 * file may be set aside. A read that fails is damage if it fails again through a new descriptor,
 * between two fsyncs that succeed. The pages that cannot be read are then zeros to the reader,
 * whose checksum finds them. Any thread may use it.
 */
final class BadSectors {
    static final int PAGE_BYTES = 4 << 10;

    /** In the node's folder, for a moment; one that a crash has left is removed with the next. */
    static final String PROBE = "disk.probe.tmp";

    private static final Logger LOG = LoggerFactory.getLogger(BadSectors.class);

    private final Directory root;

    BadSectors(Directory root) {
        this.root = root;
    }

    /**
     * As {@link Directory.ReadFile#read}, with zeros for bad sectors.
     *
     * @param path of the file in the folder
     * @return the offset after the last such zero; 0 if there is none
     */
    long read(
            Directory folder, String path, Directory.ReadFile file, long position, ByteBuffer into)
            throws IOException {
        int start = into.position();
        try {
            file.read(position, into);
            return 0;
        } catch (IOException e) {
            into.position(start);
            if (!isOfTheMedium(e) || !isLasting(folder, path, position, into.remaining())) {
                throw e;
            }
            long end = readByPages(file, position, into);
            if (end > 0) {
                LOG.error(
                        "Bytes of {}/{} between offsets {} and {} cannot be read ({}), although the disk"
                                + " takes writes: they count as damaged. Look at the disk.",
                        folder,
                        path,
                        position,
                        end,
                        e.getMessage());
            }
            return end;
        }
    }

    /** Not of a file that is too short, was closed, or could not be opened. */
    private static boolean isOfTheMedium(IOException failure) {
        Throwable cause = Throwables.getRootCause(failure);
        return !(cause instanceof EOFException
                || cause instanceof ClosedChannelException
                || cause instanceof FileSystemException);
    }

    private boolean isLasting(Directory folder, String path, long position, int length) {
        return takesWrites() && failsAgain(folder, path, position, length) && takesWrites();
    }

    /** What is read here is not used: the name may be another file's by now. */
    private static boolean failsAgain(Directory folder, String path, long position, int length) {
        try (Directory.ReadFile again = folder.open(path)) {
            return readByPages(again, position, ByteBuffer.allocate(length)) > 0;
        } catch (IOException e) {
            return false;
        }
    }

    private synchronized boolean takesWrites() {
        try {
            try (Directory.AppendFile probe = root.append(PROBE)) {
                probe.write(ByteBuffer.allocate(1));
                probe.force();
            }
            root.remove(PROBE);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the offset after the last page that cannot be read; 0 if all can. */
    private static long readByPages(Directory.ReadFile file, long position, ByteBuffer into)
            throws IOException {
        long end = 0;
        for (long at = position; into.hasRemaining(); ) {
            int length = (int) Math.min(into.remaining(), PAGE_BYTES - at % PAGE_BYTES);
            try {
                file.read(at, into.slice(into.position(), length));
            } catch (IOException e) {
                if (!isOfTheMedium(e)) {
                    throw e;
                }
                into.put(into.position(), new byte[length]);
                end = at + length;
            }
            into.position(into.position() + length);
            at += length;
        }
        return end;
    }
}
