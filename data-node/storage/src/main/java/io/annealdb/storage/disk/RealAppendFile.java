package io.annealdb.storage.disk;

import io.annealdb.points.owned.OwnerOnly;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;

/**
 * A file of the machine, written at its end. Not a channel on purpose: an interrupt of the thread
 * that writes would close a channel under everybody else.
 */
final class RealAppendFile extends PooledFile<RandomAccessFile> implements Directory.AppendFile {
    private interface Call {
        void on(RandomAccessFile file) throws IOException;
    }

    /** Set once it is there: then it is not made again, whoever may have removed it. */
    private boolean made;

    /** Counts what was written and cut; and up to where that was forced. */
    private volatile long changes;

    private volatile long forced;

    private final Map<Path, RealAppendFile> written;

    /**
     * @param written this file while it is open, by its path
     */
    RealAppendFile(OpenFiles files, Path path, Map<Path, RealAppendFile> written)
            throws IOException {
        super(files, path);
        this.written = written;
        enter();
        leave();
        written.put(path, this);
    }

    @Override
    public void close() throws IOException {
        written.remove(path(), this);
        super.close();
    }

    @Override
    RandomAccessFile open(Path path) throws IOException {
        if (!Files.exists(path)) {
            if (made) {
                throw new NoSuchFileException(path.toString(), null, "it was removed");
            }
            OwnerOnly.makeFile(path);
        }
        RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
        file.seek(file.length());
        made = true;
        return file;
    }

    @Override
    boolean mayRest() {
        return forced == changes;
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        guarded(file -> {
            if (bytes.hasArray()) {
                int from = bytes.arrayOffset() + bytes.position();
                file.write(bytes.array(), from, bytes.remaining());
                bytes.position(bytes.limit());
            } else {
                byte[] copy = new byte[bytes.remaining()];
                bytes.get(copy);
                file.write(copy);
            }
        });
        changes++;
    }

    @Override
    public void force() throws IOException {
        long before = changes;
        guarded(file -> file.getFD().sync());
        forced = before;
    }

    private void guarded(Call call) throws IOException {
        try {
            used(call);
        } catch (IOException e) {
            throw refused(e);
        }
    }

    private void used(Call call) throws IOException {
        RandomAccessFile file = enter();
        try {
            call.on(file);
        } finally {
            leave();
        }
    }

    private IOException refused(IOException why) {
        return new IOException(
                path()
                        + " cannot be written: "
                        + why.getMessage()
                        + ". Make room on its disk, or repair it; the node goes on by itself then.",
                why);
    }

    @Override
    public long size() throws IOException {
        long[] size = new long[1];
        used(file -> size[0] = file.length());
        return size[0];
    }

    @Override
    public void truncate(long size) throws IOException {
        used(file -> {
            file.setLength(size);
            file.seek(size);
        });
        changes++;
    }
}
