package io.annealdb.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.cli.backup.BackupManifest.StoredShard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A delete that many shards have stands in a manifest once. */
class RepeatedDeletesTest {
    private static final byte[] LONG = new byte[30_000];
    private static final byte[] SHORT = {1, 2, 3};

    @TempDir private Path folder;

    private static StoredShard shard(long id) {
        List<byte[]> deletes = id % 2 == 0 ? List.of(LONG.clone()) : List.of(SHORT, LONG.clone());
        return new StoredShard(id, "db", "autogen", id, id + 1, List.of(), deletes, 1, new byte[0]);
    }

    private BackupManifest saved() throws IOException {
        List<StoredShard> shards =
                LongStream.range(0, 50).mapToObj(RepeatedDeletesTest::shard).toList();
        String time = "2026-01-01T00:00:00Z";
        BackupManifest manifest =
                new BackupManifest(
                        BackupManifest.VERSION,
                        "c",
                        time,
                        time,
                        new byte[0],
                        shards,
                        List.of(),
                        "");
        manifest.save(new FolderStore(folder));
        return manifest;
    }

    @Test
    @Tag("long")
    void eachShardHasItsDeletesBack() throws IOException {
        BackupManifest manifest = saved();
        assertThat(Files.size(folder.resolve(manifest.path()))).isLessThan(2L * LONG.length);
        assertThat(BackupManifest.read(new FolderStore(folder), manifest.path()))
                .usingRecursiveComparison()
                .isEqualTo(manifest);
    }

    @Test
    void aNumberWithoutItsDeleteIsDamage() throws IOException {
        String path = saved().path();
        Path file = folder.resolve(path);
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("checksum", "unchecked")
                        .replace("\"deletes\":[1,0]", "\"deletes\":[2,0]"));
        assertThatThrownBy(() -> BackupManifest.read(new FolderStore(folder), path))
                .hasMessageContaining("is damaged: it refers to delete 2 of 2");
    }
}
