package io.annealdb.storage.shard.read;

import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.storage.PinnedFiles;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * The files of a snapshot, for a copy. One that is read from its first byte to its last is checked
 * on the way: its receiver would refuse it again and again, and this node never learn why. For one
 * thread at a time.
 */
public final class LocalPins implements PinnedFiles {
    private final Snapshot snapshot;
    private final CRC32C crc = new CRC32C();
    private ShardFile summed; // the file whose first bytes are in the checksum; null if none is
    private long summedBytes;
    private boolean closed;

    public LocalPins(Snapshot snapshot) {
        this.snapshot = snapshot.withoutCaches();
    }

    @Override
    public List<PinnedFile> files() {
        return Each.map(snapshot.files(), LocalPins::pinned);
    }

    @Override
    public List<PinnedFile> filesWith(Predicate<DigestGrid> wanted) {
        return snapshot.files().stream()
                .filter(file -> wanted.test(file.file().digest()))
                .map(LocalPins::pinned)
                .toList();
    }

    private static PinnedFile pinned(ShardFile file) {
        return new PinnedFile(file.entry().name(), file.entry().bytes(), file.entry().crc32c());
    }

    @Override
    public List<Delete> deletes() {
        return snapshot.deletes();
    }

    @Override
    public byte[] read(PinnedFile file, long offset, int length) throws IOException {
        for (ShardFile held : snapshot.files()) {
            if (held.entry().name().equals(file.name())) {
                long left = Math.max(0, held.entry().bytes() - offset);
                byte[] bytes = new byte[(int) Math.min(length, left)];
                held.file().read(offset, ByteBuffer.wrap(bytes));
                check(held, offset, bytes);
                return bytes;
            }
        }
        throw new IOException(file.name() + " is not one of the pinned files");
    }

    private void check(ShardFile file, long offset, byte[] bytes) {
        if (offset == 0) {
            crc.reset();
            summed = file;
            summedBytes = 0;
        }
        if (file != summed || offset != summedBytes) {
            return;
        }
        crc.update(bytes);
        summedBytes += bytes.length;
        if (summedBytes == file.entry().bytes()) {
            summed = null;
            if ((int) crc.getValue() != file.entry().crc32c()) {
                file.file().damaged("it fails its checksum while it is copied");
            }
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            snapshot.close();
        }
    }
}
