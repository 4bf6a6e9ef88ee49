package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The statistics of a few series are read without those of all others. */
class StatisticsPiecesTest {
    /** Three pieces that end with a float, and one of strings, which have no statistics. */
    private static final int FLOATS = 3 * 3_277;

    private final Fixture fixture =
            new Fixture(1, new TestOptions().cacheBytesMax(1 << 30).build());
    private final String path;

    StatisticsPiecesTest() throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int i = 0; i < FLOATS + 5; i++) {
            FieldValue value =
                    i < FLOATS
                            ? new FieldValue.FloatValue(i / 7.0)
                            : new FieldValue.StringValue("s");
            rows.add(
                    SeriesKey.of(i < FLOATS ? "m" : "n", Map.of("pod", "" + (100_000 + i))),
                    i,
                    new Stamp(Stamp.hlcOf(1_000, 0), 1, 1),
                    Map.of("v", value));
        }
        fixture.shard.store(rows.build());
        fixture.shard.flush();
        path = fixture.blockFiles().get(0);
    }

    private BlockFile open() throws IOException {
        BlockFile.Observer silent =
                new BlockFile.Observer() {
                    @Override
                    public void blockRead() {}

                    @Override
                    public void damaged(BlockFile file, String why) {}
                };
        return BlockFile.open(fixture.disk, path, silent, key -> Integer.parseInt(key.tag("pod")));
    }

    private Sections.Place section() throws IOException {
        try (Directory.ReadFile file = fixture.disk.open(path)) {
            return FileEnds.read(path, file, file.size()).places()[Sections.STATISTICS];
        }
    }

    private static double sum(BlockFile file, int block) {
        return Double.longBitsToDouble(file.statistics(block, new int[] {0})[0].sum());
    }

    @Test
    void eachBlockHasItsOwn() throws IOException {
        BlockFile file = open();
        for (int block = FLOATS - 1; block >= 0; block--) {
            assertThat(sum(file, block)).isEqualTo(block / 7.0);
        }
        assertThat(sum(file, FLOATS + 4)).isZero();
    }

    @Test
    void aReaderThatKnowsNoPiecesUnpacksTheWholeSection() throws IOException {
        BlockFile file = open();
        assertThat(file.read(Sections.STATISTICS, Sections.Packed::raw)).hasSize(40 * FLOATS);
        assertThat(file.read(Sections.STATISTICS, SectionReader::check)).isEqualTo(40 * FLOATS);
    }

    @Test
    void aDamagedPieceIsNotReadForOthers() throws IOException {
        fixture.disk.flipBit(path, 8 * (section().offset() + 100));
        BlockFile file = open();
        assertThat(sum(file, FLOATS - 1)).isEqualTo((FLOATS - 1) / 7.0);
        assertThatThrownBy(() -> sum(file, 0)).isInstanceOf(DamagedException.class);
    }

    @Test
    void aDamagedTableIsNeverBelieved() throws IOException {
        Sections.Place section = section();
        for (int back = 1; back <= 50; back++) {
            long bit = 8 * (section.offset() + section.storedBytes() - back) + back % 8;
            fixture.disk.flipBit(path, bit);
            BlockFile file = open();
            assertThatThrownBy(() -> sum(file, 0)).isInstanceOf(DamagedException.class);
            fixture.disk.flipBit(path, bit);
        }
    }
}
