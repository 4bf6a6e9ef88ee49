package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.storage.FileScrub;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.ShardReads;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a merge cuts the blocks that it does not change, and what becomes of their sums. */
class BlockTransferTest {
    private static final SeriesKey HOST = SeriesKey.ofCanonical("cpu,host=a");

    private final Fixture fixture =
            new Fixture(1, new TestOptions().rowsPerBlock(4).cacheBytesMax(64 << 20).build());
    private long time;

    BlockTransferTest() throws IOException {}

    private void flush(int rowCount, FieldValue value) throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int row = 0; row < rowCount; row++) {
            rows.add(HOST, time++, fixture.rows.nextStamp(), Map.of("a", value));
        }
        fixture.store(rows.build());
        fixture.shard.flush();
    }

    private BlockCursor blocks() throws IOException {
        return BlockFile.open(
                        fixture.disk,
                        fixture.blockFiles().get(0),
                        BlockFile.Observer.NONE,
                        key -> 0)
                .blocksOf(0);
    }

    private String rowsAfterMerge() throws IOException {
        fixture.shard.compactFully();
        fixture.assertHolds();
        BlockCursor blocks = blocks();
        return IntStream.range(0, blocks.end())
                .mapToObj(block -> Integer.toString(blocks.rows(block)))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource({"3, 3, 42", "5, 30, 444444443", "5, 34, 41444444442", "33, 2, 444444443"})
    void aShortBlockIsFilledUnlessManyFullOnesFollow(int first, int second, String merged)
            throws IOException {
        flush(first, new FieldValue.IntegerValue(1));
        flush(second, new FieldValue.IntegerValue(2));
        assertThat(rowsAfterMerge()).isEqualTo(merged);
    }

    @Test
    void longStringsEndAJoinedBlock() throws IOException {
        flush(1, new FieldValue.StringValue("a".repeat(600_000)));
        flush(2, new FieldValue.StringValue("b".repeat(600_000)));
        assertThat(rowsAfterMerge()).isEqualTo("21");
    }

    @Test
    void aDamagedBlockIsNotCopied() throws IOException {
        flush(40, new FieldValue.IntegerValue(1));
        flush(40, new FieldValue.IntegerValue(2));
        fixture.disk.flipBit(fixture.blockFiles().get(0), 8 * (blocks().offset(1) - 6));
        assertThatThrownBy(fixture.shard::compactFully)
                .hasMessageContaining("block 0 fails its checksum");
        assertThat(fixture.shard.root().content().values()).isEqualTo(76);
    }

    @Test
    void aWrongValueUnderARightChecksumIsFoundAfterAMergeAndCostsItsCell() throws IOException {
        flush(40, new FieldValue.IntegerValue(1));
        flush(40, new FieldValue.IntegerValue(2));
        byte[] bytes = fixture.disk.contentOf(fixture.blockFiles().get(0));
        int checksumAt = (int) blocks().offset(1) - Integer.BYTES;
        bytes[checksumAt - 2] ^= 4;
        int checksum =
                Sections.crc(Arrays.copyOfRange(bytes, BlockFileWriter.HEADER_BYTES, checksumAt));
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(checksumAt, checksum);
        fixture.disk.overwrite(fixture.blockFiles().get(0), bytes);
        fixture.restart();
        fixture.shard.compactFully();

        try (FileScrub scrub = fixture.shard.scrub().fileAfter("").orElseThrow()) {
            scrub.step(Long.MAX_VALUE); // the footer
            scrub.step(Long.MAX_VALUE); // the blocks
            assertThatThrownBy(() -> scrub.step(1)).hasMessageContaining("the sums of its footer");
        }
        try (ShardView view = fixture.shard.view()) {
            assertThat(ShardReads.versions(view).entrySet())
                    .as("three blocks reach into the first window")
                    .hasSize(68)
                    .isSubsetOf(fixture.model.visible().entrySet());
        }
    }
}
