package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whatever file or folder was lost or damaged: once a repair has marked the shard whole, no later
 * opening finds that damage again. The repair may have sent no row, since a copy of files writes
 * nothing to a log.
 */
@Tag("long")
class RepairedShardTest {
    /** Where the newest rows are when the disk is harmed. */
    enum Newest {
        IN_FILES,
        IN_THE_JOURNAL,
        IN_THE_LOG
    }

    enum Harm {
        REMOVED,
        CUT,
        FLIPPED_IN_THE_HEADER,
        FLIPPED_IN_THE_MIDDLE,
        /** As from the snapshot of one of several disks. */
        PUT_BACK
    }

    /** The files of the node when it had stopped before. */
    private final Map<String, byte[]> older = new HashMap<>();

    @ParameterizedTest
    @EnumSource(Newest.class)
    void staysWhole(Newest newest) throws IOException {
        List<String> foundAgain = new ArrayList<>();
        int repaired = 0;
        for (String path : filesAndFolders(stopped(newest))) {
            for (Harm harm : Harm.values()) {
                Fixture fixture = stopped(newest);
                if (!apply(harm, path, fixture)) {
                    continue;
                }
                fixture.open();
                fixture.shard.digest();
                repaired += fixture.shard.health() == ShardHealth.WHOLE ? 0 : 1;
                String trouble = troubleAfterRepair(fixture);
                if (!trouble.isEmpty()) {
                    foundAgain.add(path + " " + harm + ": " + trouble);
                }
            }
        }
        assertThat(foundAgain).isEmpty();
        assertThat(repaired).isGreaterThan(10);
    }

    private static String troubleAfterRepair(Fixture fixture) throws IOException {
        if (fixture.shard.health() != ShardHealth.WHOLE) {
            assertThat(fixture.shard.markWhole(fixture.shard.losses())).isTrue();
        }
        ShardRoot repaired = fixture.shard.root();
        fixture.crash();
        fixture.engine.openOrCreate(TestEngine.spec(9)).store(fixture.rows.mixed(5));
        fixture.crash();
        fixture.restart();
        ShardRoot root = fixture.shard.root();
        return fixture.shard.trouble() + (root.equals(repaired) ? "" : " It holds other rows.");
    }

    private Fixture stopped(Newest newest) throws IOException {
        long journalBytes = newest == Newest.IN_THE_LOG ? 0 : 1 << 20;
        Fixture fixture =
                new Fixture(
                        1,
                        new TestOptions()
                                .cacheBytesMax(1 << 24)
                                .logSegmentBytes(2_000)
                                .manyShards(journalBytes, 8)
                                .build());
        fixture.store(20);
        fixture.store(300);
        fixture.engine.close();
        fixture.disk.files().forEach(file -> older.put(file, fixture.disk.contentOf(file)));
        fixture.open();
        fixture.store(20);
        fixture.store(300);
        fixture.restart();
        fixture.shard.store(fixture.rows.delete(fixture.rows.anyStamp()));
        for (int batch = 0; batch < 8; batch++) {
            fixture.store(20);
        }
        if (newest == Newest.IN_FILES) {
            fixture.engine.close();
        } else {
            fixture.disk.crash();
        }
        fixture.scheduler.forget();
        return fixture;
    }

    private static SortedSet<String> filesAndFolders(Fixture fixture) {
        SortedSet<String> paths = new TreeSet<>();
        for (String file : fixture.disk.files()) {
            for (int end = file.length(); end > 0; end = file.lastIndexOf('/', end - 1)) {
                paths.add(file.substring(0, end));
            }
        }
        return paths;
    }

    /** False if that cannot be done to a folder, or to an empty file. */
    private boolean apply(Harm harm, String path, Fixture fixture) throws IOException {
        long size = fixture.disk.files().contains(path) ? fixture.disk.sizeOf(path) : 0;
        if (harm != Harm.REMOVED && harm != Harm.PUT_BACK && size == 0) {
            return false;
        }
        switch (harm) {
            case REMOVED -> remove(path, fixture);
            case PUT_BACK -> {
                remove(path, fixture);
                Maps.filterKeys(older, file -> (file + "/").startsWith(path + "/"))
                        .forEach(fixture.disk::put);
            }

            case CUT -> fixture.disk.cut(path, size / 2);
            case FLIPPED_IN_THE_HEADER -> fixture.disk.flipBit(path, 3);
            case FLIPPED_IN_THE_MIDDLE -> fixture.disk.flipBit(path, 4 * size);
        }
        return true;
    }

    private static void remove(String path, Fixture fixture) throws IOException {
        fixture.disk.remove(path);
        fixture.disk.forceFolder(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
    }
}
