package io.annealdb.storage.shard;

import io.annealdb.storage.DamagedException;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.ShardLog;
import io.annealdb.storage.shard.state.DeleteLog;
import io.annealdb.storage.shard.state.Manifest;
import io.annealdb.storage.shard.state.ShardFiles;
import io.annealdb.storage.shard.state.ShardServices;
import java.io.IOException;
import java.util.List;

/** The files of a shard that is closed, which somebody may have removed. */
final class RestingFiles {
    private final ShardServices services;
    private final Directory root;
    private final String dataFolder;
    private final String logFolder;

    RestingFiles(ShardServices services, ShardSpec spec) {
        this.services = services;
        this.root = services.root();
        this.dataFolder = ShardFolders.dataFolder(spec);
        this.logFolder = ShardFolders.logFolder(spec);
    }

    boolean arePresent(Rest rest, ShardHealth health) throws IOException {
        List<String> names = root.list(dataFolder);
        return names.stream().filter(name -> name.endsWith(ShardFiles.SUFFIX)).count()
                        >= rest.files()
                && names.contains(Manifest.NAME)
                && names.stream().anyMatch(name -> DeleteLog.generation(name) >= 0)
                && (health == ShardHealth.MISSING || ShardLog.anySegment(root, logFolder));
    }

    /** A shard comes to rest with an empty log, so none of its rows has gone with it. */
    void restoreLog() throws IOException {
        if (!ShardLog.anySegment(root, logFolder)
                && root.exists(dataFolder + "/" + Manifest.NAME)) {
            try {
                long first = Manifest.read(root, dataFolder).firstSegment();
                ShardLog.create(root, logFolder, first, services.syncs()).close();
            } catch (DamagedException e) {
                // The opening meets it too, and reports it.
            }
        }
    }
}
