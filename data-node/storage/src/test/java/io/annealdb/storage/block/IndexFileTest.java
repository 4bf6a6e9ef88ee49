package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

/** What lies beside a block file of many keys spares a start their look-up, or is not believed. */
class IndexFileTest {
    private static final int SERIES = 40;

    private final Fixture fixture;
    private final String path;
    private final String index;
    private int lookUps;
    private int unindexed;

    /** Few series, whose keys take as much as those of very many. */
    IndexFileTest() throws IOException {
        fixture = new Fixture(1, new TestOptions().build());
        Rows.Builder rows = Rows.builder();
        for (int i = 0; i < SERIES; i++) {
            rows.add(
                    key(i),
                    i,
                    new Stamp(Stamp.hlcOf(1_000, 0), 1, 1),
                    Map.of("v", new FieldValue.IntegerValue(i)));
        }
        fixture.store(rows.build());
        fixture.shard.flush();
        path = fixture.blockFiles().get(0);
        index = SideFiles.path(path, SeriesTableFile.DURABLE.suffix());
    }

    private static SeriesKey key(int number) {
        return SeriesKey.of("m", Map.of("pod", (char) ('A' + number) + "x".repeat(30_000)));
    }

    private final BlockFile.Observer observer =
            new BlockFile.Observer() {
                @Override
                public void blockRead() {}

                @Override
                public void damaged(BlockFile file, String why) {}

                @Override
                public void unindexed(BlockFile file) {
                    unindexed++;
                }

                @Override
                public boolean allowsSideFile(long bytes) {
                    return true;
                }
            };

    /** Numbers that mean the same as long as their meaning is asked for with the same number. */
    private SeriesNumbering numbering(long meaning) {
        return new SeriesNumbering() {
            @Override
            public int[] of(int count, Iterable<SeriesKey> keys) {
                lookUps++;
                return StreamSupport.stream(keys.spliterator(), false)
                        .mapToInt(key -> 7 * key.toString().charAt(6))
                        .toArray();
            }

            @Override
            public boolean holds(long then, RoaringBitmap numbers) {
                return then == meaning;
            }

            @Override
            public long store(RoaringBitmap numbers) {
                return meaning;
            }
        };
    }

    private void assertRead(long meaning, boolean lookedUp) throws IOException {
        read(meaning);
        assertThat(unindexed).isEqualTo(lookUps).isEqualTo(lookedUp ? 1 : 0);
    }

    private void read(long meaning) throws IOException {
        lookUps = 0;
        unindexed = 0;
        BlockFile file = BlockFile.openStored(fixture.disk, path, observer, numbering(meaning));
        assertThat(file.ids().getCardinality()).isEqualTo(SERIES);
        for (int place = 0; place < SERIES; place++) {
            int number = 7 * ('A' + place);
            assertThat(file.place(number)).isEqualTo(place);
            assertThat(file.blocksOf(number).first()).isEqualTo(place);
            assertThat(file.blocksOf(number).oldest()).isEqualTo(place);
            BlockStatistics piece = file.statistics().cursor().around(place);
            assertThat(piece.of(new BlockCursor(file), place, new int[] {0})[0].sum())
                    .isEqualTo(place);
        }

        if (unindexed > 0) {
            file.writeIndex(numbering(meaning), false);
        }
        file.retire(() -> {});
    }

    @Test
    void keysAreLookedUpOnceAsLongAsNumbersMeanTheSame() throws IOException {
        assertRead(5, true);
        assertRead(5, false);
        assertRead(6, true);
        assertRead(6, false);
        fixture.disk.remove(index);
        assertRead(6, true);
    }

    /** Other bytes need another version. */
    @Test
    void theFormatStays() throws IOException {
        assertRead(5, true);
        assertThat(Sections.crc(fixture.disk.contentOf(index))).isEqualTo(-1276333889);
    }

    @Test
    void anEarlierVersionIsReplaced() throws IOException {
        assertRead(5, true);
        byte[] bytes = fixture.disk.contentOf(index);
        System.arraycopy(
                RecordFile.header(new LogFormat("ANBI", 1), 0),
                0,
                bytes,
                0,
                RecordFile.HEADER_BYTES);
        fixture.disk.overwrite(index, bytes);
        assertRead(5, true);
        assertRead(5, false);
    }

    /** Nobody forces it to disk. */
    @ParameterizedTest
    @ValueSource(doubles = {0, 0.1, 0.3, 0.5, 0.7, 0.9, 0.999})
    void whatIsCutShortOrDamagedIsWrittenAnew(double at) throws IOException {
        assertRead(5, true);
        long size = fixture.disk.sizeOf(index);
        fixture.disk.flipBit(index, (long) (at * size) * 8);
        assertRebuilt();
        fixture.disk.cut(index, (long) (at * size));
        assertRead(5, true);
        assertRead(5, false);
    }

    /** A bad page is found when it is read, and the file is written at the next opening. */
    private void assertRebuilt() throws IOException {
        read(5);
        read(5);
        assertRead(5, false);
    }

    @Test
    void aCrashAtAnyMomentLosesNothing() throws IOException {
        for (int steps = 0; steps < 60; steps += 3) {
            fixture.disk.crashAfter(steps);
            fixture.scheduler.runAll();
            fixture.crash();
            fixture.assertHolds();
        }
        fixture.scheduler.runAll();
        assertThat(fixture.disk.exists(index)).isTrue();
        fixture.restart();
        fixture.assertHolds();
        assertThat(fixture.setAside()).isEmpty();
    }
}
