package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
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
        BlockReader reader = new BlockReader(file, false, ColumnArrays.usedOnce());
        return Double.longBitsToDouble(reader.statistics(block, new int[] {0})[0].sum());
    }

    @Test
    void piecesBeyondTheBoundOfTheCacheAreGarbage() throws IOException {
        BlockFile file = open();
        FileStatistics statistics;
        try (Directory.ReadFile stored = fixture.disk.open(path)) {
            StatisticsPieces pieces = StatisticsPieces.read(stored, section());
            statistics = new FileStatistics(file, pieces, new SectionCache(300_000));
        }
        List<WeakReference<BlockStatistics>> read = new ArrayList<>();
        for (int block = 0; block < FLOATS; block += FLOATS / 3) {
            read.add(new WeakReference<>(statistics.cursor().around(block)));
        }
        System.gc();
        assertThat(read).map(piece -> piece.get() != null).containsExactly(false, true, true);
        assertThat(statistics.cursor().around(0).has(0)).isTrue();
    }

    @Test
    void aClosedFileLeavesNothingInTheCache() throws IOException {
        BlockFile file = open();
        WeakReference<Object> piece = new WeakReference<>(file.statistics().cursor().around(0));
        WeakReference<Object> stamps = new WeakReference<>(file.stamps().whole());
        file.unpin();
        System.gc();
        assertThat(piece.get()).isNull();
        assertThat(stamps.get()).isNull();
    }

    @Test
    void aReaderThatJumpsAmongEvictedPiecesTurnsToTheBlocks() throws IOException {
        BlockFile file = open();
        BlockReader reader = new BlockReader(file, false, ColumnArrays.usedOnce());
        int[] columns = {0};
        for (int jump = 0; jump < 4; jump++) {
            assertThat(reader.statistics(jump % 2 * (FLOATS - 1), columns)).isNotNull();
            file.forgetSections();
        }
        assertThat(reader.statistics(FLOATS - 2, columns)).as("the piece it is at").isNotNull();
        assertThat(reader.statistics(0, columns)).isNull();
        assertThat(reader.edge(0, columns, true, new long[1])).isFalse();
        assertThat(sum(file, 0)).isZero();
        assertThat(reader.statistics(0, columns)).as("what another has read").isNotNull();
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
