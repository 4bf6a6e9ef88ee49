package io.annealdb.cli.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.cli.backup.BackupManifest.StoredFile;
import io.annealdb.cli.backup.BackupManifest.StoredShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockFilesTest {
    @Test
    void aBackupWhoseFilesAPruneHasTakenFails(@TempDir Path folder) throws IOException {
        BackupStore store = new FolderStore(folder);
        StoredFile file = new StoredFile(1, 7);
        try (BackupStore.Upload upload = store.put(file.path(), 1)) {
            upload.write(new byte[1]);
            upload.finish();
        }
        BlockFiles files = new BlockFiles(store, 0);
        List<StoredShard> shards =
                List.of(new StoredShard(1, "db", "rp", 0, 9, List.of(file), List.of(), 1, null));
        files.requireStillThere(shards);

        store.remove(file.path());

        assertThatThrownBy(() -> files.requireStillThere(shards))
                .hasMessageContaining("no prune meanwhile");
    }
}
