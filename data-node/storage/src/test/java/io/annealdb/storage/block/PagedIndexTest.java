package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.FileScrub;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.inspect.FileReport;
import io.annealdb.storage.inspect.Inspector;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The index of a file with many blocks is read page by page, from a side file that may fail. */
class PagedIndexTest {
    private static final int SERIES = 100;
    private static final int BLOCKS = 500;

    /** Long steps make long entries in the footer. */
    private static final long STEP = 1L << 50;

    private final Fixture fixture =
            new Fixture(1, new TestOptions().rowsPerBlock(1).cacheBytesMax(64 << 20).build());
    private final String path;
    private final String offsets;

    PagedIndexTest() throws IOException {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = fixture.rows.nextStamp();
        for (int series = 0; series < SERIES; series++) {
            SeriesKey key = key(series);
            for (int row = 0; row < BLOCKS; row++) {
                rows.add(
                        key,
                        row * STEP,
                        stamp,
                        Map.of("a", new FieldValue.IntegerValue(series + row)));
            }
        }
        fixture.shard.store(rows.build());
        fixture.shard.flush();
        path = fixture.blockFiles().get(0);
        offsets = SideFiles.path(path, BlockTable.FILE.suffix());
    }

    private static SeriesKey key(int series) {
        return SeriesKey.ofCanonical("cpu,host=" + (1_000 + series));
    }

    private void assertRead(int series) throws IOException {
        try (ShardView view = fixture.shard.view()) {
            Rows rows = view.versions(key(series), series * STEP - 1, (series + 1) * STEP, 100, 1);
            assertThat(IntStream.range(0, rows.size()).mapToLong(row -> rows.bits(row, 0)))
                    .containsExactly(2L * series, 2L * series + 1);
        }
    }

    private void assertAllRead() throws IOException {
        for (int series = 0; series < SERIES; series++) {
            assertRead(series);
        }
        assertThat(fixture.shard.health()).isEqualTo(ShardHealth.WHOLE);
    }

    @Test
    void oneSeriesCostsOnePage() throws IOException {
        List<String> reads = new ArrayList<>();
        BlockFile file =
                BlockFile.openStored(
                        HookedDirectory.onEachRead(fixture.disk, reads::add),
                        path,
                        BlockFile.Observer.NONE,
                        (count, keys) -> IntStream.range(0, count).toArray());
        file.loadUnlessBusy();
        reads.clear();
        assertThat(file.blocksIn(7, STEP, 3 * STEP)).isEqualTo(3);
        assertThat(reads).containsExactly(offsets);
        assertThat(file.heapBytes()).isLessThan(8 << 10);
        WeakReference<IndexPage> page = new WeakReference<>(file.blocks().page(3));
        file.unpin();
        System.gc();
        assertThat(page.get()).isNull();
    }

    @Test
    void theSideFileIsRebuiltWhereverItFails() throws IOException {
        byte[] whole = fixture.disk.contentOf(offsets);
        assertThat(Sections.crc(Arrays.copyOf(whole, whole.length / 2)))
                .as("other bytes need another version")
                .isEqualTo(-1906126375);
        List<HookedDirectory.Hook> faults =
                List.of(
                        () -> fixture.disk.remove(offsets),
                        () -> fixture.disk.cut(offsets, whole.length / 2),
                        () -> fixture.disk.flipBit(offsets, 0),
                        () -> fixture.disk.flipBit(offsets, 4L * whole.length),
                        () -> fixture.disk.flipBit(offsets, 8L * (whole.length - 50)),
                        () -> fixture.disk.flipBit(offsets, 8L * (whole.length - 10)));
        for (HookedDirectory.Hook fault : faults) {
            fault.run();
            for (int start = 0; start < 2; start++) {
                fixture.restart();
                assertAllRead();
            }
            assertThat(fixture.disk.contentOf(offsets)).isEqualTo(whole);
        }
        assertThat(new Inspector(fixture.disk).inspect("").files()).allMatch(FileReport::whole);
    }

    @Test
    void aFullDiskLeavesTheIndexInTheHeap() throws IOException {
        fixture.disk.remove(offsets);
        fixture.restart();
        fixture.disk.fillUpAfter(10_000);
        assertAllRead();
        assertThat(fixture.disk.files()).noneMatch(name -> name.startsWith(offsets));
    }

    @Test
    void aDamagedIndexInTheFooterCostsNoBlock() throws IOException {
        final ShardRoot root = fixture.shard.root();
        try (Directory.ReadFile file = fixture.disk.open(path)) {
            fixture.disk.flipBit(
                    path,
                    8 * FileEnds.read(path, file, file.size()).places()[Sections.INDEX].offset());
        }
        fixture.restart();
        try (FileScrub scrub = fixture.shard.scrub().fileAfter("").orElseThrow()) {
            assertThatThrownBy(() -> scrub.step(1)).isInstanceOf(DamagedException.class);
        }
        assertThat(fixture.shard.root()).isEqualTo(root);
        assertThat(fixture.disk.exists(offsets)).isFalse();
    }
}
