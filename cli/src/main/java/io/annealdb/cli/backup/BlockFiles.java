package io.annealdb.cli.backup;

import com.google.common.collect.PeekingIterator;
import com.google.common.util.concurrent.RateLimiter;
import io.annealdb.cli.backup.BackupManifest.StoredFile;
import io.annealdb.cli.backup.BackupManifest.StoredShard;
import io.annealdb.proto.FileBytes;
import io.annealdb.proto.FileProto;
import io.annealdb.proto.ShardFilesPart;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32C;

/** The block files of a store: those that are there, and those that come. */
final class BlockFiles {
    private final BackupStore store;
    private final RateLimiter rate;
    private final Set<StoredFile> there = new HashSet<>();
    private long copied;

    /**
     * @param bytesPerSecond 0: unlimited
     */
    BlockFiles(BackupStore store, long bytesPerSecond) throws IOException {
        this.store = store;
        this.rate = RateLimiter.create(bytesPerSecond > 0 ? bytesPerSecond : Double.MAX_VALUE);
        for (String path : store.list(StoredFile.folder())) {
            if (StoredFile.isPath(path)) {
                there.add(StoredFile.ofPath(path));
            }
        }
    }

    static StoredFile of(FileProto file) {
        return new StoredFile(file.getBytes(), file.getCrc32C());
    }

    boolean none() {
        return there.isEmpty();
    }

    boolean hold(StoredFile file) {
        return there.contains(file);
    }

    boolean hold(Collection<StoredFile> files) {
        return there.containsAll(files);
    }

    /** A prune takes files for unneeded as long as no manifest names them. */
    void requireStillThere(Collection<StoredShard> shards) throws IOException {
        Set<String> paths = Set.copyOf(store.list(StoredFile.folder()));
        long gone =
                shards.stream()
                        .flatMap(shard -> shard.files().stream())
                        .filter(file -> !paths.contains(file.path()))
                        .count();
        if (gone > 0) {
            throw new IOException(
                    gone
                            + " files of this backup were removed from the store while it ran, so"
                            + " it is not kept. Run it again, and no prune meanwhile.");
        }
    }

    /** Bytes that the store did not have. */
    long copied() {
        return copied;
    }

    /**
     * Stores one file, from its first run to its last.
     *
     * @param rest what follows; of another kind if the owner cannot go on
     * @return whether all of it has come, as it was written
     */
    boolean take(FileBytes first, PeekingIterator<ShardFilesPart> rest) throws IOException {
        StoredFile file = of(first.getFile());
        CRC32C crc = new CRC32C();
        try (BackupStore.Upload upload = store.put(file.path(), file.bytes())) {
            long at = put(first, upload, crc);
            while (at < file.bytes() && rest.hasNext() && rest.peek().hasBytes()) {
                at += put(rest.next().getBytes(), upload, crc);
            }
            if (at != file.bytes() || (int) crc.getValue() != file.crc32c()) {
                return false;
            }
            upload.finish();
        }
        there.add(file);
        return true;
    }

    private int put(FileBytes run, BackupStore.Upload upload, CRC32C crc) throws IOException {
        byte[] bytes = run.getBytes().toByteArray();
        rate.acquire(Math.max(1, bytes.length));
        upload.write(bytes);
        crc.update(bytes);
        copied += bytes.length;
        return bytes.length;
    }
}
