package io.annealdb.storage.shard.state;

import io.annealdb.storage.block.BlockFile;

/** A block file that the manifest names, open. */
public record ShardFile(BlockFile file, Manifest.Entry entry) {
    /** The same file under a log of deletes of which so many are applied to it. */
    public ShardFile withDeletesApplied(int deletes) {
        return new ShardFile(file, entry.withDeletesApplied(deletes));
    }

    /** Whether one of the deletes that it was written without may hide something of it. */
    public boolean isReachedByUnapplied(KeptDeletes deletes) {
        return deletes.all().stream()
                .skip(entry.deletesApplied())
                .anyMatch(file.summary()::isReachedBy);
    }
}
