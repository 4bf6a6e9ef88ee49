package io.annealdb.storage.shard;

import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.shard.state.DeleteLog;
import io.annealdb.storage.shard.state.Manifest;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardState;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * What somebody has removed from the folders of an open shard.
 *
 * @param smallFiles its manifest, or its log of deletes
 * @param log a segment of it
 */
record Removals(List<BlockFile> blockFiles, boolean smallFiles, boolean log) {
    static final Removals NONE = new Removals(List.of(), false, false);

    /** Exact under the shard's maintenance lock; without it, it may name too much. */
    static Removals in(ShardState shard) throws IOException {
        List<ShardFile> before = shard.files().files();
        Set<String> names = Set.copyOf(shard.services().root().list(shard.files().folder()));
        List<BlockFile> blockFiles =
                before.stream()
                        .filter(file -> !names.contains(file.entry().name()))
                        .filter(shard.files().files()::contains) // else a merge has replaced it
                        .map(ShardFile::file)
                        .filter(file -> !shard.watch().isCondemned(file))
                        .toList();
        shard.lock().lock();
        try {
            String deletes = DeleteLog.name(shard.deleteLog().generation());
            boolean smallFiles = !names.contains(Manifest.NAME) || !names.contains(deletes);
            return new Removals(blockFiles, smallFiles, shard.log().missesSegment());
        } finally {
            shard.lock().unlock();
        }
    }

    /** Whether it is anything of the data folder. */
    boolean data() {
        return smallFiles || !blockFiles.isEmpty();
    }

    boolean isEmpty() {
        return !data() && !log;
    }
}
