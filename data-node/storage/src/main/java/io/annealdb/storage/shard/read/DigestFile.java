package io.annealdb.storage.shard.read;

import io.annealdb.points.Each;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.block.FileSummary;
import io.annealdb.storage.block.SideFiles;
import io.annealdb.storage.log.ChecksummedFile;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.Manifest;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.state.Snapshot;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the sums of a large shard across restarts; docs/format/block-file.md. They follow from its
 * block files and deletes alone, which the file names by their checksums. So it is never
 * invalidated: one that does not match, or is damaged, is ignored. For one thread at a time.
 */
final class DigestFile {
    private static final Logger LOG = LoggerFactory.getLogger(DigestFile.class);
    private static final LogFormat FORMAT = new LogFormat("ANBD", 1);

    // Work that is worth saving, in multiples of the series that a heap holds: a second or more.
    private static final long INDEX_ENTRIES = 5;
    private static final long VALUES_READ = 50;

    private final ShardState shard;

    /** What the sums were of that were last read, or tried to be written; null if none. */
    private byte[] stored;

    DigestFile(ShardState shard) {
        this.shard = shard;
    }

    /** The sums of a snapshot's files under the first of its deletes. */
    Optional<RestingSums> read(Snapshot snapshot) {
        if (!isLarge(snapshot)) {
            return Optional.empty();
        }
        String path = shard.files().folder() + "/" + name(snapshot);
        try {
            if (!shard.services().root().exists(path)) {
                return Optional.empty();
            }
            byte[] payload = ChecksummedFile.read(shard.services().root(), path, FORMAT);
            ByteReader in = new ByteReader(payload, 0, payload.length);
            int deletes = in.readCount(Integer.MAX_VALUE, "deletes");
            byte[] source = in.readBlock();
            if (deletes > snapshot.kept().size()
                    || !Arrays.equals(source, source(snapshot, deletes))) {
                return Optional.empty();
            }
            DigestGrid grid = DigestGrid.decode(payload, in.position(), payload.length);
            stored = source;
            return Optional.of(
                    new RestingSums(grid, RestingSums.namesOf(snapshot.files()), deletes));
        } catch (IOException | DamagedException | MalformedException e) {
            LOG.info("{} is not used, and the shard is summed anew: {}", path, e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Whether the sums of a snapshot are to be written.
     *
     * @param valuesRead to correct the sums of its footers
     */
    boolean isDue(Snapshot snapshot, long valuesRead) {
        if (snapshot.hasCachedRows() || !isLarge(snapshot)) {
            return false;
        }
        if (stored != null) {
            return !Arrays.equals(stored, source(snapshot, snapshot.kept().size()));
        }
        long entries =
                Each.sum(
                        snapshot.files(),
                        each ->
                                each.file().knowsIds()
                                        ? each.file().ids().getLongCardinality()
                                        : 0);
        return valuesRead > VALUES_READ * unit()
                || snapshot.files().size() > 1 && entries > INDEX_ENTRIES * unit();
    }

    /** No loss if the disk refuses. */
    void write(Snapshot snapshot, DigestGrid sums) {
        stored = source(snapshot, snapshot.kept().size());
        byte[] grid = sums.encode();
        ByteWriter out = new ByteWriter(stored.length + grid.length);
        out.writeUnsigned(snapshot.kept().size());
        out.writeBlock(stored);
        out.writeBytes(grid, 0, grid.length);
        try {
            if (shard.watch().allowsSideFile(out.size())) {
                ChecksummedFile.replace(
                        shard.services().root(),
                        shard.files().folder(),
                        name(snapshot),
                        FORMAT,
                        out.toBytes());
            }
        } catch (IOException e) {
            LOG.info("{} is summed anew after a restart: {}", shard, e.getMessage());
        }
    }

    private long unit() {
        return shard.services().options().seriesOnHeapMax();
    }

    private boolean isLarge(Snapshot snapshot) {
        return Each.sum(snapshot.files(), each -> each.file().summary().values())
                > INDEX_ENTRIES * unit();
    }

    private static String name(Snapshot snapshot) {
        return SideFiles.path(RestingSums.namesOf(snapshot.files()).get(0), SideFiles.DIGEST);
    }

    private byte[] source(Snapshot snapshot, int deletes) {
        ByteWriter out = new ByteWriter(256);
        out.writeLong(FileSummary.geometryCheck(shard.spec().grid()));
        out.writeLong(Each.sum(snapshot.kept().kept().subList(0, deletes), KeptDeletes.Kept::hash));
        for (Manifest.Entry file :
                snapshot.files().stream()
                        .map(ShardFile::entry)
                        .sorted(Comparator.comparing(Manifest.Entry::name))
                        .toList()) {
            out.writeText(file.name());
            out.writeUnsigned(file.bytes());
            out.writeInt(file.crc32c());
        }
        return out.toBytes();
    }
}
