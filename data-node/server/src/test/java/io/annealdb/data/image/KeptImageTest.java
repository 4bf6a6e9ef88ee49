package io.annealdb.data.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.decide.Decisions;
import io.annealdb.proto.CreateDatabase;
import io.annealdb.proto.EnsureGroups;
import io.annealdb.proto.InitCluster;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RegisterDataNode;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.log.ChecksummedFile;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordScan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeptImageTest {
    private static final long WEEK = 7L * 24 * 3_600_000_000_000L;

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));

    private static ClusterImage next(ClusterImage image, MetaCommand.Builder command) {
        return image.apply(Decisions.decide(image, command.build()).records());
    }

    private static ClusterImage cluster() {
        ClusterImage named =
                next(
                        ClusterImage.EMPTY,
                        MetaCommand.newBuilder()
                                .setInitCluster(InitCluster.newBuilder().setClusterId("c")));
        ClusterImage staffed =
                next(
                        named,
                        MetaCommand.newBuilder()
                                .setRegisterDataNode(
                                        RegisterDataNode.newBuilder()
                                                .setName("data-1")
                                                .setFolderId("folder")));
        return next(
                staffed,
                MetaCommand.newBuilder()
                        .setCreateDatabase(CreateDatabase.newBuilder().setName("db")));
    }

    private static ClusterImage withGroups(ClusterImage image, long from, long to) {
        EnsureGroups.Builder groups = EnsureGroups.newBuilder().setDatabase("db");
        for (long week = from; week < to; week++) {
            groups.addTimes(week * WEEK);
        }
        return next(image, MetaCommand.newBuilder().setEnsureGroups(groups));
    }

    /** As releases wrote it that know no other file. */
    private void putWhole(ClusterImage image) throws IOException {
        ChecksummedFile.replace(
                disk,
                "",
                KeptImage.WHOLE_FILE,
                new LogFormat("ANCI", 1),
                image.toProto().toByteArray());
    }

    /** Whatever the disk refuses, and wherever the power goes. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16})
    void theLastImageThatWasKeptIsThereOrOneThatWasTriedSince(long seed) throws IOException {
        Random random = new Random(seed);
        SimulatedDirectory hostile = new SimulatedDirectory(random);
        KeptImage kept = KeptImage.open(hostile);
        ClusterImage image = cluster();
        kept.keep(image);
        List<ClusterImage> possible = new ArrayList<>(List.of(image));
        for (int i = 0; i < 80; i++) {
            image = withGroups(image, 50L * i, 50L * i + 1 + random.nextInt(50));
            int trouble = random.nextInt(8);
            hostile.refuseOnceAfter(Long.MAX_VALUE);
            if (trouble == 0) {
                hostile.crashAfter(1 + random.nextInt(9));
            } else if (trouble == 1) {
                hostile.refuseOnceAfter(1 + random.nextInt(9));
            } else {
                hostile.fillUpAfter(trouble == 2 ? random.nextInt(10_000) : Long.MAX_VALUE);
            }
            possible.add(image);
            try {
                kept.keep(image);
                possible.subList(0, possible.size() - 1).clear();
            } catch (IOException e) {
                assertThat(trouble).isLessThan(3);
            }
            if (trouble == 0 || random.nextInt(10) == 0) {
                hostile.crash();
                hostile.refuseOnceAfter(Long.MAX_VALUE);
                kept = KeptImage.open(hostile);
                assertThat(possible).contains(kept.image());
                image = kept.image();
                possible = new ArrayList<>(List.of(image));
            }
        }
    }

    @Test
    void aSmallChangeOfALargeImageWritesLittle() throws IOException {
        KeptImage kept = KeptImage.open(disk);
        ClusterImage image = withGroups(cluster(), 0, 3_000);
        kept.keep(image);
        long whole = disk.sizeOf(KeptImage.FILE);
        image = withGroups(image, 3_000, 3_001);
        kept.keep(image);
        assertThat(whole).isGreaterThan(100_000);
        assertThat(disk.sizeOf(KeptImage.FILE)).isBetween(whole + 1, whole + 200);
        assertThat(KeptImage.open(disk).image()).isEqualTo(image);
    }

    @Test
    void theFileStaysInProportionToTheImage() throws IOException {
        KeptImage kept = KeptImage.open(disk);
        ClusterImage image = cluster();
        for (int i = 0; i < 4_000; i++) {
            image =
                    next(
                            image,
                            MetaCommand.newBuilder()
                                    .setRegisterDataNode(
                                            RegisterDataNode.newBuilder()
                                                    .setName("data-1")
                                                    .setFolderId("folder")));
            kept.keep(image);
            assertThat(disk.sizeOf(KeptImage.FILE)).isLessThan(80_000);
        }
        assertThat(KeptImage.open(disk).image()).isEqualTo(image);
    }

    @Test
    void aStartAppliesFewChangesToASmallImage() throws IOException {
        KeptImage kept = KeptImage.open(disk);
        ClusterImage image = cluster();
        for (int group = 0; group < 110; group++) {
            image = withGroups(image, group, group + 1);
            kept.keep(image);
        }
        List<Integer> records = new ArrayList<>();
        RecordScan.scan(
                disk,
                KeptImage.FILE,
                new LogFormat("ANIL", 1),
                (kind, payload, position) -> records.add(kind));
        assertThat(records).hasSizeBetween(2, 33);
        assertThat(KeptImage.open(disk).image()).isEqualTo(image);
    }

    @Test
    void changesAreKeptWhereThereIsNoRoomForTheWhole() throws IOException {
        KeptImage kept = KeptImage.open(disk);
        ClusterImage image = withGroups(cluster(), 0, 3_000);
        kept.keep(image);
        disk.fillUpAfter(1_000);
        image = withGroups(image, 3_000, 3_001);
        kept.keep(image);
        assertThat(KeptImage.open(disk).image()).isEqualTo(image);
    }

    @Test
    void anImageOfAnEarlierReleaseIsReadAndReplaced() throws IOException {
        ClusterImage image = cluster();
        putWhole(image);
        KeptImage kept = KeptImage.open(disk);
        assertThat(kept.image()).isEqualTo(image);
        ClusterImage grown = withGroups(image, 0, 1);
        kept.keep(grown);
        assertThat(disk.exists(KeptImage.WHOLE_FILE)).isFalse();
        assertThat(KeptImage.open(disk).image()).isEqualTo(grown);
    }

    @Test
    void whatAnEarlierReleaseKeptMeanwhileCounts() throws IOException {
        ClusterImage image = cluster();
        KeptImage.open(disk).keep(image);
        ClusterImage grown = withGroups(image, 0, 1);
        putWhole(grown);
        assertThat(KeptImage.open(disk).image()).isEqualTo(grown);
    }

    @Test
    void aDamagedFileIsAsGoodAsNone() throws IOException {
        KeptImage kept = KeptImage.open(disk);
        ClusterImage image = cluster();
        kept.keep(image);
        long whole = disk.sizeOf(KeptImage.FILE);
        kept.keep(withGroups(image, 0, 1));
        disk.flipBit(KeptImage.FILE, 8 * (whole - 1));
        assertThatThrownBy(() -> KeptImage.read(disk, KeptImage.FILE))
                .isInstanceOf(DamagedException.class)
                .hasMessageContaining(KeptImage.FILE);
        assertThat(KeptImage.open(disk).image()).isEqualTo(ClusterImage.EMPTY);
    }

    @Test
    void nothingIsKeptOnceItIsClosed() throws IOException {
        KeptImage kept = KeptImage.open(disk);
        ClusterImage image = cluster();
        kept.keep(image);
        kept.close();
        kept.keep(withGroups(image, 0, 1));
        assertThat(KeptImage.open(disk).image()).isEqualTo(image);
    }

    @Test
    void anImageThatIsKeptAlreadyCostsNothing() throws IOException {
        KeptImage kept = KeptImage.open(disk);
        ClusterImage image = withGroups(cluster(), 0, 10);
        kept.keep(image);
        long syncs = disk.syncs();

        kept.keep(image);

        assertThat(disk.syncs()).isEqualTo(syncs);
    }
}
