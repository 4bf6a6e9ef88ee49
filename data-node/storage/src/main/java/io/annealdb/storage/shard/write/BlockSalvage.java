package io.annealdb.storage.shard.write;

import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.TooNewException;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.BlockReader;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.shard.state.DamageWatch;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardState;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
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
        List<ShardFile> written;
        try (FileOutput output = new FileOutput(shard)) {
            new FileMerge(shard.services(), ForgottenValues.NONE, shard::checkNotClosing)
                    .writeWithout(damaged, bad, output.writer());
            written = output.finish(damaged.entry().deletesApplied());
        }
        if (bad.isEmpty() && !written.isEmpty() && contradictsSums(file, written.get(0).file())) {
            shard.files().abandon(written);
            return nothing(damaged, "its values are not those that were written");
        }
        LOG.warn(
                "{} of the {} blocks of {}, with {} rows, are lost; the others are kept.",
                bad.cardinality(),
                file.blockCount(),
                file.path(),
                bad.stream().mapToLong(file::rows).sum());
        return written;
    }

    /** Then checksums do not tell what is wrong with the file, and no block can be trusted. */
    private static boolean contradictsSums(BlockFile damaged, BlockFile written) {
        byte[] sums;
        try {
            sums = damaged.digest().encode();
        } catch (DamagedException sumsAreTheDamage) {
            return false;
        }
        return !Arrays.equals(sums, written.digest().encode());
    }

    private static List<ShardFile> nothing(ShardFile damaged, String why) {
        LOG.warn("No block of {} can be kept: {}", damaged.file().path(), why);
        return List.of();
    }
}
