package io.annealdb.storage.shard;

import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.block.SideFiles;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.FolderName;
import io.annealdb.storage.shard.state.DeleteLog;
import io.annealdb.storage.shard.state.Manifest;
import io.annealdb.storage.shard.state.SettlingState;
import io.annealdb.storage.shard.state.ShardFiles;
import io.annealdb.storage.shard.write.IncomingFile;
import java.io.IOException;

/** Where a shard lies in the engine's folder. */
public final class ShardFolders {
    private ShardFolders() {}

    public static String dataFolder(ShardSpec spec) {
        return folder("data", spec);
    }

    public static String logFolder(ShardSpec spec) {
        return folder("wal", spec);
    }

    private static String folder(String kind, ShardSpec spec) {
        return kind
                + "/"
                + FolderName.of(spec.database())
                + "/"
                + FolderName.of(spec.retentionPolicy())
                + "/"
                + spec.id();
    }

    /** Whether a file of a data folder is another than those of a shard that was just made. */
    public static boolean mayHoldRows(String name) {
        return !name.endsWith(".tmp")
                && !SideFiles.is(name)
                && !name.equals(Manifest.NAME)
                && !name.equals(SettlingState.NAME)
                && !name.equals(IncomingFile.FOLDER)
                && DeleteLog.generation(name) < 0;
    }

    /** Whether anything of a shard lies in the folders that it would have. */
    public static boolean leftovers(Directory directory, ShardSpec spec) throws IOException {
        return directory.list(dataFolder(spec)).stream()
                .anyMatch(name -> name.equals(Manifest.NAME) || name.endsWith(ShardFiles.SUFFIX));
    }
}
