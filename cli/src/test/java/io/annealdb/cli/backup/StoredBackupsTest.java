package io.annealdb.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.cli.backup.BackupManifest.StoredFile;
import io.annealdb.cli.backup.BackupManifest.StoredShard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredBackupsTest {
    @TempDir private Path folder;

    private BackupManifest saved(int day, String part) throws IOException {
        String time = "2026-01-0" + day + "T00:00:00Z";
        List<StoredFile> files = List.of(new StoredFile(1234, day));
        StoredShard shard =
                new StoredShard(
                        1, "db", "rp", 0, 9, files, List.of(new byte[] {1, 2}), 1, new byte[4]);
        BackupManifest manifest =
                new BackupManifest(
                        BackupManifest.VERSION,
                        "c",
                        time,
                        time,
                        new byte[9],
                        List.of(shard),
                        List.of(),
                        part);
        manifest.save(new FolderStore(folder));
        return manifest;
    }

    private StoredBackups stored() throws IOException {
        return StoredBackups.in(new FolderStore(folder));
    }

    @Test
    void noFlippedBitChangesWhatAManifestSays() throws IOException {
        BackupManifest manifest = saved(1, "");
        Path file = folder.resolve(manifest.path());
        byte[] content = Files.readAllBytes(file);
        for (int at = 0; at < content.length; at++) {
            byte[] changed = content.clone();
            changed[at] ^= (byte) (1 << at % 8);
            Files.write(file, changed);
            if (stored().damaged().isEmpty()) { // in the name of the checksum
                assertThat(stored().whole().get(0).complete(new FolderStore(folder)))
                        .usingRecursiveComparison()
                        .isEqualTo(manifest);
            }
        }
    }

    @Test
    void aDamagedManifestCostsItsOwnBackupAlone() throws IOException {
        Files.write(folder.resolve(saved(1, "").path()), new byte[4096]);
        BackupManifest whole = saved(2, "");
        saved(3, "database db");
        assertThat(stored().newest(RestoreScope.ALL).orElseThrow().name()).isEqualTo(whole.name());
        assertThat(stored().damageAfter(whole)).isEmpty();
        assertThat(stored().damageOf("2026-01-01T00:00:00Z")).isPresent();

        Files.writeString(folder.resolve(saved(4, "").path()), "{}");
        assertThat(stored().damageAfter(whole))
                .contains("backups/2026-01-04T000000Z.json is damaged: parts of it are missing");
    }

    @Test
    void pruningLeavesFilesThatNoBackupHasMade() throws IOException {
        BackupManifest manifest = saved(1, "");
        Path files = Files.createDirectory(folder.resolve("files"));
        Path foreign = Files.createFile(files.resolve("Thumbs.db"));
        Path unneeded = Files.createFile(files.resolve("0000abcd-77.block"));
        assertThat(Pruning.run(new FolderStore(folder), List.of(manifest), Set.of(manifest)))
                .isEqualTo(77);
        assertThat(foreign).exists();
        assertThat(unneeded).doesNotExist();
    }

    @Test
    void backupsShareWhatIsTheSameAndOnlyThoseInQuestionAreRead() throws IOException {
        BackupManifest first = saved(1, "");
        for (String time : List.of("2026-01-02T00:00:00Z", "2026-01-03T00:00:00Z")) {
            new BackupManifest(
                            first.version(),
                            "c",
                            time,
                            time,
                            first.image(),
                            first.shards(),
                            List.of(),
                            "")
                    .save(new FolderStore(folder));
        }
        List<BackupManifest> all = stored().whole();
        assertThat(all.get(2).shards().get(0)).isSameAs(all.get(0).shards().get(0));
        saved(4, "database db");
        assertThat(StoredBackups.recentIn(new FolderStore(folder)).whole())
                .extracting(BackupManifest::name)
                .containsExactly("2026-01-03T00:00:00Z", "2026-01-04T00:00:00Z");
        Files.copy(folder.resolve(first.path()), folder.resolve("backups/kept.json"));
        assertThat(StoredBackups.recentIn(new FolderStore(folder)).newest(RestoreScope.ALL))
                .map(BackupManifest::name)
                .contains("2026-01-03T00:00:00Z");
        assertThat(StoredBackups.namedIn(new FolderStore(folder), first.name()).whole()).hasSize(1);
    }

    @Test
    void aCopyOfAManifestKeepsItsBackup() throws IOException {
        Files.copy(folder.resolve(saved(1, "").path()), folder.resolve("backups/kept.json"));
        saved(2, "");
        saved(3, "");
        StoredBackups all = stored();
        Pruning.run(new FolderStore(folder), all.whole(), all.kept(new KeepRule("1d")));
        assertThat(stored().whole())
                .map(backup -> backup.name().substring(8, 10))
                .containsExactly("01", "01", "03");
    }

    @Test
    void withoutAnyManifestNothingIsPruned() throws IOException {
        Path file =
                Files.createFile(
                        Files.createDirectory(folder.resolve("files"))
                                .resolve("0000abcd-77.block"));
        assertThatThrownBy(() -> Pruning.run(new FolderStore(folder), List.of(), Set.of()))
                .hasMessageContaining("no manifest");
        assertThat(file).exists();
    }
}
