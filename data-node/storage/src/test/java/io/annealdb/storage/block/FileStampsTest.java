package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.ShardReads;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A file with a stamp for each row: which reads need them, and how they get them. */
class FileStampsTest {
    private static final SeriesKey HOST = SeriesKey.ofCanonical("cpu,host=a");
    private static final int ROWS = 6_000;

    private final Fixture fixture =
            new Fixture(1, new TestOptions().cacheBytesMax(64 << 20).build());
    private final String stamps;

    /** Two shapes in turn, at even times. */
    FileStampsTest() throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int row = 0; row < ROWS; row++) {
            Stamp stamp =
                    new Stamp(
                            10 + (fixture.random.nextLong() >>> 4),
                            fixture.random.nextInt(),
                            fixture.random.nextInt());
            rows.add(
                    HOST,
                    2L * row,
                    stamp,
                    Map.of(row % 2 == 0 ? "a" : "b", new FieldValue.IntegerValue(row)));
        }
        fixture.store(rows.build());
        fixture.shard.flush();
        stamps = SideFiles.path(fixture.blockFiles().get(0), FileStamps.FILE.suffix());
    }

    private int countRows() throws IOException {
        try (ShardView view = fixture.shard.view()) {
            ShardView.Scan scan =
                    new ShardView.Scan(
                            new SeriesPredicate.Every(),
                            List.of("a", "b"),
                            0,
                            Long.MAX_VALUE,
                            true);
            return Streams.stream(view.scan(scan)).mapToInt(SeriesColumns::size).sum();
        }
    }

    private void write(long time) throws IOException {
        fixture.store(
                Rows.builder()
                        .add(
                                HOST,
                                time,
                                new Stamp(5, 1, 1),
                                Map.of("a", new FieldValue.IntegerValue(0)))
                        .build());
    }

    @Test
    void aQueryNeedsThemOnlyWhereTwoWritesHaveOneTime() throws IOException {
        write(101);
        fixture.shard.store(new Delete(new Stamp(1, 1, 1), new SeriesPredicate.Every(), 0, 500));
        assertThat(countRows()).isEqualTo(ROWS + 1);
        assertThat(fixture.disk.exists(stamps)).isFalse();
        write(100);
        assertThat(countRows()).isEqualTo(ROWS + 1);
        assertThat(fixture.disk.exists(stamps)).isTrue();
    }

    @Test
    void blocksThatADeleteHidesWholeAreNotRead() throws IOException {
        fixture.shard.store(
                new Delete(new Stamp(1L << 61, 1, 1), new SeriesPredicate.Every(), 0, 8_191));
        assertThat(countRows()).isEqualTo(ROWS - 4_096);
        assertThat(fixture.shard.blocksRead()).isEqualTo(2);
    }

    @Test
    void theyAreTheSameWithoutRoomAndFromASideFileThatIsWholeOrDamaged() throws IOException {
        fixture.disk.fillUpAfter(1_000);
        ShardReads.assertHoldsValues(fixture.shard, fixture.model);
        assertThat(fixture.disk.exists(stamps)).isFalse();
        fixture.disk.fillUpAfter(Long.MAX_VALUE);
        fixture.restart();
        ShardReads.assertHoldsValues(fixture.shard, fixture.model);
        fixture.disk.flipBit(stamps, 4 * fixture.disk.sizeOf(stamps));
        fixture.restart();
        ShardReads.assertHoldsValues(fixture.shard, fixture.model);
        assertThat(fixture.shard.health()).isEqualTo(ShardHealth.WHOLE);
    }
}
