package io.annealdb.data.image;

import com.google.protobuf.InvalidProtocolBufferException;
import io.annealdb.image.ClusterImage;
import io.annealdb.proto.ImageChangeProto;
import io.annealdb.proto.ImageProto;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.ChecksummedFile;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.log.RecordScan;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest image on disk: one whole, and what has changed since, so that a change costs what it
 * weighs. Once the changes outweigh the image, or would take a start longer to apply than it takes
 * to read the image, a new file takes the place of the old one.
 *
 * <pre>
 *   image.log   header │ image │ change │ change │ …
 * </pre>
 *
 * A crash leaves the image that was kept last, or the one under way. Any thread may use it:
 * docs/format/node-files.md.
 */
final class KeptImage implements Closeable {
    static final String FILE = "image.log";

    /** Written by releases that know no {@link #FILE}: an image, whole. */
    static final String WHOLE_FILE = "cluster.image";

    private static final LogFormat FORMAT = new LogFormat("ANIL", 1);
    private static final LogFormat WHOLE_FORMAT = new LogFormat("ANCI", 1);
    private static final int IMAGE = 1;
    private static final int CHANGE = 2;

    /** Changes of a small image are cheaper than a new file, up to here. */
    private static final long CHANGES_BYTES_LEAST = 64 << 10;

    /** A start applies a change in about the time in which it reads so much of an image. */
    private static final long IMAGE_BYTES_PER_CHANGE = 4 << 10;

    /** So many changes are kept however small the image is. */
    private static final int CHANGES_LEAST = 32;

    private static final Logger LOG = LoggerFactory.getLogger(KeptImage.class);

    private final Directory directory;

    /** What the file says, once there is a {@link #log}. */
    private ClusterImage image;

    /** Takes changes; null until an image was written whole. */
    private RecordFile log;

    /** Where the changes begin in it. */
    private long changesFrom;

    private int changes;
    private boolean closed;

    private KeptImage(Directory directory, ClusterImage image) {
        this.directory = directory;
        this.image = image;
    }

    /** Reads what is there; a damaged file is as good as none. */
    static KeptImage open(Directory directory) throws IOException {
        ClusterImage newest = ClusterImage.EMPTY;
        for (String file : List.of(FILE, WHOLE_FILE)) {
            if (directory.exists(file)) {
                newest = newerOf(newest, directory, file);
            }
        }
        return new KeptImage(directory, newest);
    }

    private static ClusterImage newerOf(ClusterImage known, Directory directory, String file)
            throws IOException {
        try {
            ClusterImage found = read(directory, file);
            return ImageCache.follows(known, found) ? found : known;
        } catch (DamagedException e) {
            LOG.warn(
                    "{} cannot be read ({}); this node waits for meta to tell it the image.",
                    file,
                    e.getMessage());
            return known;
        }
    }

    /**
     * The image in a file, of this release or of an earlier one, under any name.
     *
     * @throws DamagedException if it cannot be read whole
     */
    static ClusterImage read(Directory directory, String file) throws IOException {
        try {
            if (magic(directory, file).equals(WHOLE_FORMAT.magic())) {
                byte[] payload = ChecksummedFile.read(directory, file, WHOLE_FORMAT);
                return ClusterImage.fromProto(ImageProto.parseFrom(payload));
            }
            return replay(directory, file);
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new DamagedException(file + " holds no image: " + e.getMessage());
        }
    }

    private static String magic(Directory directory, String file) throws IOException {
        try (Directory.ReadFile in = directory.open(file)) {
            ByteBuffer magic = ByteBuffer.allocate((int) Math.min(4, in.size()));
            in.read(0, magic);
            return new String(magic.array(), StandardCharsets.US_ASCII);
        }
    }

    private static ClusterImage replay(Directory directory, String file) throws IOException {
        ClusterImage[] newest = {ClusterImage.EMPTY};
        RecordScan scan =
                RecordScan.scanUpToDamage(
                        directory,
                        file,
                        FORMAT,
                        (kind, payload, position) ->
                                newest[0] =
                                        kind == IMAGE
                                                ? ClusterImage.fromProto(
                                                        ImageProto.parseFrom(payload))
                                                : newest[0].changedBy(
                                                        ImageChangeProto.parseFrom(payload)));
        if (scan.damaged() || newest[0].version() == 0) {
            throw new DamagedException(scan.damaged() ? scan.damage() : file + " holds no image");
        }
        return newest[0];
    }

    /** The last one that was kept. */
    synchronized ClusterImage image() {
        return image;
    }

    /**
     * Keeps an image; it is on disk when this returns.
     *
     * @throws IOException if it is not, or only in a file that has outgrown it: to be tried again
     */
    synchronized void keep(ClusterImage newest) throws IOException {
        if (closed) {
            return; // the folder may be another process's by now
        }
        if (log != null && !log.broken()) {
            if (newest.version() > image.version()) {
                byte[] change = newest.changeSince(image).toByteArray();
                log.force(log.append(RecordFile.record(CHANGE, change)));
                image = newest;
                changes++;
            }
            // It may be given twice: it is there before its listeners have taken it.
            if (newest == image && !isOutgrown()) {
                return;
            }
        }
        keepWhole(newest);
    }

    private boolean isOutgrown() {
        return log.size() - changesFrom > Math.max(changesFrom, CHANGES_BYTES_LEAST)
                || changes > Math.max(changesFrom / IMAGE_BYTES_PER_CHANGE, CHANGES_LEAST);
    }

    /** Puts a new file in the place of the old one, which counts, and takes changes, until then. */
    private void keepWhole(ClusterImage newest) throws IOException {
        String beside = FILE + ".tmp";
        RecordFile fresh =
                RecordFile.create(directory, beside, FORMAT, 0, RecordFile.SyncObserver.PLAIN);
        try {
            fresh.force(fresh.append(RecordFile.record(IMAGE, newest.toProto().toByteArray())));
            closeLog();
            directory.rename(beside, FILE);
            directory.forceFolder("");
            log = fresh;
        } finally {
            if (log != fresh) {
                fresh.close();
            }
        }
        image = newest;
        changesFrom = fresh.size();
        changes = 0;
        directory.remove(WHOLE_FILE);
    }

    private void closeLog() throws IOException {
        RecordFile old = log;
        log = null;
        if (old != null) {
            old.close();
        }
    }

    /** Nothing is kept from here on; what was kept is on disk. */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        closeLog();
    }
}
