package io.annealdb.data.disk;

import com.google.common.base.Throwables;
import io.annealdb.storage.disk.Directory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** A directory that lets {@link OwnDisk} know of each call, and {@link BadSectors} judge reads. */
public final class WatchedDirectory implements Directory {
    private final Directory real;
    private final OwnDisk disk;
    private final BadSectors sectors;

    public WatchedDirectory(Directory real, OwnDisk disk) {
        this(real, disk, new BadSectors(real));
    }

    private WatchedDirectory(Directory real, OwnDisk disk, BadSectors sectors) {
        this.sectors = sectors;
        this.real = real;
        this.disk = disk;
    }

    @Override
    public List<String> list(String folder) throws IOException {
        try (OwnDisk.Call call = disk.call("list", folder)) {
            return real.list(folder);
        }
    }

    @Override
    public boolean exists(String path) throws IOException {
        try (OwnDisk.Call call = disk.call("look for", path)) {
            return real.exists(path);
        }
    }

    @Override
    public void makeFolder(String folder) throws IOException {
        try (OwnDisk.Call call = disk.call("make", folder)) {
            real.makeFolder(folder);
        }
    }

    @Override
    public AppendFile append(String path) throws IOException {
        try (OwnDisk.Call call = disk.call("open", path)) {
            return new Appended(real.append(path), path);
        }
    }

    @Override
    public ReadFile open(String path) throws IOException {
        try (OwnDisk.Call call = disk.call("open", path)) {
            return new Read(real.open(path), path);
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        try (OwnDisk.Call call = disk.call("rename", from)) {
            real.rename(from, to);
        }
    }

    @Override
    public void remove(String path) throws IOException {
        try (OwnDisk.Call call = disk.call("remove", path)) {
            real.remove(path);
        }
    }

    @Override
    public void forceFolder(String folder) throws IOException {
        try (OwnDisk.Call call = disk.call("fsync", folder)) {
            real.forceFolder(folder);
        }
    }

    @Override
    public Space space() throws IOException {
        try (OwnDisk.Call call = disk.call("measure", real.toString())) {
            return real.space();
        }
    }

    @Override
    public Directory in(String folder) {
        return new WatchedDirectory(real.in(folder), disk, sectors);
    }

    @Override
    public Closeable lock(String name) throws IOException {
        return real.lock(name);
    }

    @Override
    public Optional<Path> realPath(String path) {
        return real.realPath(path);
    }

    @Override
    public String toString() {
        return real.toString();
    }

    private final class Appended implements AppendFile {
        private final AppendFile file;
        private final String path;

        Appended(AppendFile file, String path) {
            this.file = file;
            this.path = path;
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            try (OwnDisk.Call call = disk.call("write", path)) {
                file.write(bytes);
            } catch (IOException e) {
                throw reported(e);
            }
        }

        @Override
        public void force() throws IOException {
            try (OwnDisk.Call call = disk.call("fsync", path)) {
                file.force();
            } catch (IOException e) {
                throw reported(e);
            }
            disk.synced();
        }

        /** A file that was closed meanwhile, or by an interrupt, is no fault of the disk. */
        private IOException reported(IOException failure) {
            if (!(Throwables.getRootCause(failure) instanceof ClosedChannelException)) {
                disk.failed(failure);
            }
            return failure;
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void truncate(long size) throws IOException {
            try (OwnDisk.Call call = disk.call("cut", path)) {
                file.truncate(size);
            }
        }

        @Override
        public void close() throws IOException {
            try (OwnDisk.Call call = disk.call("close", path)) {
                file.close();
            }
        }
    }

    private final class Read implements ReadFile {
        private final AtomicLong unreadableEnd = new AtomicLong();
        private final ReadFile file;
        private final String path;

        Read(ReadFile file, String path) {
            this.file = file;
            this.path = path;
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void read(long position, ByteBuffer into) throws IOException {
            try (OwnDisk.Call call = disk.call("read", path)) {
                long end = sectors.read(real, path, file, position, into);
                if (end > 0) {
                    unreadableEnd.accumulateAndGet(end, Math::max);
                }
            }
        }

        @Override
        public long unreadableEnd() {
            return unreadableEnd.get();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
