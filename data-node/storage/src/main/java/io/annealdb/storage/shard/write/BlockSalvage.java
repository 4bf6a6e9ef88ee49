package io.annealdb.storage.shard.write;

import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.TooNewException;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.BlockReader;
import io.annealdb.storage.block.SuspectBlocks;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.shard.state.DamageWatch;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.state.Snapshot;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.BitSet;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the blocks of a damaged file that pass their checksums into a new one. A file may hold all
 * of a shard, and other owners may have damage of their own, or be lost: one bad sector must cost
 * the rows in it and no more. Runs under the shard's merging lock.
 */
public final class BlockSalvage implements DamageWatch.Salvager {
    private static final Logger LOG = LoggerFactory.getLogger(BlockSalvage.class);

    private final ShardState shard;

    public BlockSalvage(ShardState shard) {
        this.shard = shard;
    }

    @Override
    public List<ShardFile> salvage(ShardFile damaged) throws IOException {
        try {
            BlockFile file = openAgain(damaged.file());
            try {
                return isSame(file, damaged.file())
                        ? write(new ShardFile(file, damaged.entry()))
                        : nothing(damaged, "another file is in its place");
            } finally {
                file.retire(() -> {});
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (DamagedException
                | MalformedException
                | TooNewException
                | NoSuchFileException
                | FileNotFoundException e) {
            return nothing(damaged, e.getMessage());
        }
    }

    /** Its damage is known: the shard is not to count each bad block as another loss. */
    private BlockFile openAgain(BlockFile file) throws IOException {
        return BlockFile.openStored(
                shard.services().root(),
                file.path(),
                BlockFile.Observer.NONE,
                shard.services().index().numbering());
    }

    private static boolean isSame(BlockFile one, BlockFile other) {
        return one.bytes() == other.bytes() && one.summary().equals(other.summary());
    }

    private List<ShardFile> write(ShardFile damaged) throws IOException {
        BlockFile file = damaged.file();
        shard.services().owner().checkRoom(file.bytes());
        BitSet bad = new BlockReader(file, false, ColumnArrays.usedAgain()).damagedBlocks();
        List<ShardFile> written = writeWithout(damaged, bad);
        if (bad.isEmpty() && !written.isEmpty()) {
            try {
                bad = SuspectBlocks.of(file, written.get(0).file(), shard.spec().grid());
            } catch (RuntimeException e) {
                shard.files().abandon(written);
                throw e;
            }
            if (!bad.isEmpty()) {
                shard.files().abandon(written);
                written = writeWithout(damaged, bad);
            }
        }
        LOG.warn(
                "{} of the {} blocks of {}, with {} rows, are lost; the others are kept.",
                bad.cardinality(),
                file.blockCount(),
                file.path(),
                bad.stream().mapToLong(new BlockCursor(file)::rows).sum());
        return written;
    }

    private List<ShardFile> writeWithout(ShardFile damaged, BitSet bad) throws IOException {
        try (FileOutput output = new FileOutput(shard)) {
            Snapshot input = Snapshot.ofFiles(List.of(damaged), KeptDeletes.NONE);
            new FileMerge(
                            shard.services(),
                            input,
                            ForgottenValues.NONE,
                            shard::checkNotClosing,
                            output.writer())
                    .writeWithout(bad);
            return output.finish(damaged.entry().deletesApplied());
        }
    }

    private static List<ShardFile> nothing(ShardFile damaged, String why) {
        LOG.warn("No block of {} can be kept: {}", damaged.file().path(), why);
        return List.of();
    }
}
