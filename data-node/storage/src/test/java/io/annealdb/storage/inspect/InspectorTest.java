package io.annealdb.storage.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.block.BadBlock;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.ChecksummedFile;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InspectorTest {
    private static Fixture filled(long seed) throws IOException {
        Fixture fixture = new Fixture(seed, new TestOptions().rowsPerBlock(4).build());
        for (int i = 0; i < 3; i++) {
            fixture.store(60);
            Delete delete = fixture.rows.delete(fixture.rows.nextStamp());
            fixture.shard.store(delete);
            fixture.model.store(delete);
            fixture.shard.flush();
        }
        fixture.scheduler.forget();
        fixture.store(20);
        return fixture;
    }

    private static Inspection inspect(Directory disk, String path) throws IOException {
        return new Inspector(disk).inspect(path);
    }

    private static List<String> damage(Inspection inspection) {
        return inspection.files().stream()
                .flatMap(file -> file.damage().stream().map(FileReport.Damage::what))
                .toList();
    }

    private static FileReport only(Inspection inspection) {
        List<FileReport> damaged =
                inspection.files().stream().filter(file -> !file.whole()).toList();
        assertThat(damaged).hasSize(1);
        assertThat(damaged.get(0).advice()).isNotEmpty();
        return damaged.get(0);
    }

    @Test
    void theMapOfSeriesAndItsMarkAreKnown() throws IOException {
        Fixture fixture = filled(1);
        byte[] map = {1, 2, 3, 4, 5};
        fixture.disk.put("series/nab/series-000001.map", map);
        CRC32C crc = new CRC32C();
        crc.update(map);
        ByteWriter mark = new ByteWriter(16);
        mark.writeInt(9);
        mark.writeLong(1);
        mark.writeInt((int) crc.getValue());
        ChecksummedFile.replace(
                fixture.disk,
                "series/nab",
                "series-map.clean",
                new LogFormat("ANSM", 1),
                mark.toBytes());
        FileReport marked = inspect(fixture.disk, "series/nab/series-map.clean").files().get(0);
        assertThat(marked.holds()).containsEntry("series", 9);
        assertThat(marked.notes()).isEmpty();
        assertThat(inspect(fixture.disk, "series/nab/series-000001.map").files())
                .singleElement()
                .matches(FileReport::whole);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aRunningNodesFolderIsWholeAndNothingInItChanges(int seed) throws IOException {
        Fixture fixture = filled(seed);
        Map<String, byte[]> before = new HashMap<>();
        fixture.disk.files().forEach(path -> before.put(path, fixture.disk.contentOf(path)));
        long writes = fixture.disk.syncs();

        Inspection found = inspect(fixture.disk, "");

        assertThat(damage(found)).isEmpty();
        assertThat(found.files())
                .extracting(FileReport::kind)
                .contains("block file", "log segment", "deletes", "series log", "list of shards");
        assertThat(fixture.disk.files()).hasSameElementsAs(before.keySet());
        before.forEach((path, bytes) -> assertThat(fixture.disk.contentOf(path)).isEqualTo(bytes));
        assertThat(fixture.disk.syncs()).isEqualTo(writes);
        assertThat(found.bytes())
                .isEqualTo(fixture.disk.files().stream().mapToLong(fixture.disk::sizeOf).sum());
    }

    @Test
    void aShardsRowsAreCountedInItsFilesAndItsLog() throws IOException {
        Fixture fixture = filled(4);
        Inspection shard = inspect(fixture.disk, fixture.dataFolder());
        long rows =
                Stream.of("block file", "log segment")
                        .flatMap(kind ->
                                shard.files().stream().filter(file -> file.kind().equals(kind)))
                        .mapToLong(file -> (long) file.holds().get("rows"))
                        .sum();
        assertThat(rows).isEqualTo(fixture.shard.rowCount());
        assertThat(inspect(fixture.disk, fixture.logFolder()).files())
                .isNotEmpty()
                .allMatch(file -> file.kind().equals("log segment"));
    }

    /** Each bad block is named with what it held; the blocks behind it are read all the same. */
    @Test
    void aFlippedBitNamesItsBlockAndTheRestIsStillRead() throws IOException {
        Fixture fixture = filled(5);
        String path = fixture.blockFiles().get(0);
        Inspection whole = inspect(fixture.disk, path);
        int blocks = (int) whole.files().get(0).holds().get("blocks");
        assertThat(blocks).isGreaterThan(5);
        fixture.disk.flipBit(path, 8L * 20);
        fixture.disk.flipBit(path, 8L * 300);

        FileReport file = only(inspect(fixture.disk, path));

        assertThat(file.path()).isEqualTo(path);
        assertThat(file.damage()).hasSize(2).allMatch(each -> each.block().isPresent());
        BadBlock first = file.damage().get(0).block().orElseThrow();
        BadBlock second = file.damage().get(1).block().orElseThrow();
        assertThat(first.offset()).isLessThanOrEqualTo(20);
        assertThat(first.offset() + first.bytes()).isGreaterThan(20);
        assertThat(second.offset()).isBetween(21L, 300L);
        assertThat(first.series().measurement()).isIn("cpu", "mem");
        assertThat(file.damage().get(0).what())
                .contains("block " + first.number(), "fails its checksum");
        assertThat(file.advice()).contains("anneal repair start --shard 7 --wait");
    }

    @Test
    void noFlippedBitOfABlockFileIsOverlooked() throws IOException {
        Fixture fixture = filled(6);
        String path = fixture.blockFiles().get(1);
        long bits = 8 * fixture.disk.sizeOf(path);
        for (long bit = 3; bit < bits; bit += 97) {
            fixture.disk.flipBit(path, bit);
            assertThat(inspect(fixture.disk, fixture.dataFolder()).whole()).as("" + bit).isFalse();
            fixture.disk.flipBit(path, bit);
        }
        assertThat(inspect(fixture.disk, fixture.dataFolder()).whole()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"manifest", "deletes", "settled"})
    void aFileOfAShardThatIsGoneOrGarbageIsSaid(String name) throws IOException {
        Fixture fixture = filled(7);
        String path = fixture.dataFolder() + "/" + name;
        fixture.disk.put(path, new byte[40]);
        assertThat(only(inspect(fixture.disk, fixture.dataFolder())).path()).isEqualTo(path);
        fixture.disk.remove(path);
        // a shard that has never settled has no such file
        assertThat(damage(inspect(fixture.disk, fixture.dataFolder())))
                .hasSize(name.equals("settled") ? 0 : 1);
    }

    @Test
    void aNamedFileThatIsGoneOrCutIsSaid() throws IOException {
        Fixture fixture = filled(8);
        fixture.disk.cut(fixture.blockFiles().get(0), 100);
        fixture.disk.remove(fixture.blockFiles().get(1));
        assertThat(damage(inspect(fixture.disk, fixture.dataFolder())))
                .hasSize(3)
                .anyMatch(what -> what.contains("footer cannot be read"))
                .anyMatch(what -> what.contains("the manifest names"))
                .anyMatch(what -> what.contains("but it is gone"));
    }

    @Test
    void aBadRecordOfALogIsToldFromATornTail() throws IOException {
        Fixture fixture = filled(9);
        fixture.store(10);
        String path = fixture.segments().get(fixture.segments().size() - 1);
        fixture.disk.cut(path, fixture.disk.sizeOf(path) - 3);
        Inspection torn = inspect(fixture.disk, path);
        assertThat(torn.whole()).isTrue();
        assertThat(torn.files().get(0).notes()).anyMatch(note -> note.contains("no whole record"));
        fixture.store(10);
        fixture.store(10);
        fixture.disk.flipBit(path, 8 * 40);
        assertThat(damage(inspect(fixture.disk, path)))
                .anyMatch(what -> what.contains("bytes 17 to"));
    }

    @Test
    void aLogThatIsGoneAndAShardThatIsGoneAreSaid() throws IOException {
        Fixture fixture = filled(10);
        fixture.disk.remove(fixture.logFolder());
        assertThat(damage(inspect(fixture.disk, "")))
                .singleElement()
                .asString()
                .contains("log is gone");
        fixture.disk.remove(fixture.dataFolder());
        assertThat(damage(inspect(fixture.disk, "")))
                .singleElement()
                .asString()
                .contains("its folder is gone");
    }

    /** While the inspector reads, files are merged and the cache is flushed: nothing is damaged. */
    @Test
    void whatARunningNodeReplacesMeanwhileIsLookedAtAgain() throws IOException {
        for (int read = 0; read < 60; read += 4) {
            Fixture fixture = filled(11);
            int[] left = {read};
            Directory busy =
                    HookedDirectory.onEachRead(
                            fixture.disk,
                            path -> {
                                if (left[0]-- == 0) {
                                    merge(fixture);
                                }
                            });
            assertThat(damage(inspect(busy, ""))).isEmpty();
        }
    }

    private static void merge(Fixture fixture) {
        try {
            fixture.shard.flush();
            TestEngine.opened(fixture.shard).compactFully();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void whatIsNoFileOfOursIsNotSpokenOf() throws IOException {
        Fixture fixture = new Fixture(12);
        fixture.disk.put("notes.txt", "a text".getBytes());
        assertThat(inspect(fixture.disk, "notes.txt").files()).isEmpty();
    }

    @Test
    void aLaterVersionIsNotCalledDamagedButNewer() throws IOException {
        Fixture fixture = filled(13);
        String path = fixture.blockFiles().get(0);
        byte[] bytes = fixture.disk.contentOf(path);
        bytes[4] = 9;
        bytes[bytes.length - 2] = 9;
        fixture.disk.overwrite(path, bytes);
        FileReport file = only(inspect(fixture.disk, path));
        assertThat(file.damage().get(0).what()).contains("format version 9");
        assertThat(file.advice()).contains("newer AnnealDB");
    }

    @Test
    void aBadSectorIsDamageOfItsFileAlone() throws IOException {
        Fixture fixture = filled(12);
        for (FileReport file : inspect(fixture.disk, "").files()) {
            Directory bad =
                    HookedDirectory.onEachReadOf(
                            fixture.disk,
                            file.path(),
                            () -> {
                                throw new IOException("Input/output error");
                            });
            assertThat(only(inspect(bad, "")).path()).isEqualTo(file.path());
        }
    }

    @Test
    void aSegmentOfTheJournalThatIsGoneIsSaid() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().manyShards(64 << 10, 10).build());
        fixture.store(3);
        assertThat(damage(inspect(fixture.disk, ""))).isEmpty();
        fixture.disk.remove("journal");
        assertThat(only(inspect(fixture.disk, "")).path()).isEqualTo("journal");
    }

    @ParameterizedTest
    @ValueSource(strings = {"incoming", "a.tmp", "manifest", "a.block"})
    void databasesAndPoliciesAreLookedAtWhateverTheirNames(String name) throws IOException {
        Fixture fixture = new Fixture(1);
        Shard shard =
                fixture.engine.openOrCreate(
                        new ShardSpec(new ShardId(8), name, name, TestEngine.GRID));
        shard.store(fixture.rows.mixed(20));
        shard.flush();
        assertThat(inspect(fixture.disk, "").files())
                .allMatch(FileReport::whole)
                .anyMatch(file -> file.kind().equals("block file") && file.path().contains("/8/"));
    }

    @Test
    void blockFilesOfABackupNeedNoManifest() throws IOException {
        Fixture fixture = filled(13);
        fixture.disk.put(
                "files/0000abcd-77.block", fixture.disk.contentOf(fixture.blockFiles().get(0)));
        assertThat(inspect(fixture.disk, "files").files())
                .singleElement()
                .matches(FileReport::whole);
    }

    @Test
    void theListOfShardsIsNotReadForEachFile() throws IOException {
        Fixture fixture = filled(14);
        List<Integer> reads = new ArrayList<>();
        for (int round = 0; round < 2; round++) {
            int[] count = {0};
            inspect(HookedDirectory.onEachReadOf(fixture.disk, "shards.log", () -> count[0]++), "");
            reads.add(count[0]);
            fixture.store(10);
            fixture.shard.flush();
        }
        assertThat(reads.get(1)).isEqualTo(reads.get(0));
    }
}
