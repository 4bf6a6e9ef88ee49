package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a comparison of very many series begins with is read as it was written, or made anew. */
class SubcellFileTest {
    private static final int SERIES = 3_000;

    private final Fixture fixture;
    private final BlockFile file;
    private final String path;

    /** A block file of whatever content. */
    SubcellFileTest() throws IOException {
        fixture = new Fixture(1, new TestOptions().build());
        fixture.store(40);
        fixture.shard.flush();
        String block = fixture.blockFiles().get(0);
        file = BlockFile.open(fixture.disk, block, BlockFile.Observer.NONE, SeriesKey::hashCode);
        path = SideFiles.path(block, SubcellFile.SUFFIX);
    }

    private static FileSubcells subcells() {
        FileSubcells.Builder subcells = new FileSubcells.Builder(SERIES);
        for (int i = 0; i < SERIES; i++) {
            SeriesHash hash = new SeriesHash(i, ItemHash.mix(i));
            subcells.series(hash);
            subcells.sums().add(i % 3, hash.high(), i);
        }
        return subcells.build();
    }

    private static List<Long> sums(FileSubcells of) {
        int prefixes = 1 << of.sums().bits();
        return IntStream.range(0, GridGeometry.WINDOWS * prefixes)
                .mapToObj(i -> of.sums().sum(i / prefixes, i % prefixes))
                .toList();
    }

    @Test
    void itIsReadAsItWasWritten() {
        FileSubcells written = subcells();
        file.writeSubcells(written);
        FileSubcells read = file.subcells().orElseThrow();
        assertThat(sums(read)).isEqualTo(sums(written));
        assertThat(read.seriesCount()).isEqualTo(SERIES);
        for (int place = 0; place < SERIES; place++) {
            assertThat(read.prefix(place, 8)).isEqualTo((int) (ItemHash.mix(place) >>> 56));
        }
    }

    /** Other bytes need another version: after the first record, which names the block file. */
    @Test
    void theFormatStays() throws IOException {
        file.writeSubcells(subcells());
        byte[] bytes = fixture.disk.contentOf(path);
        assertThat(Sections.crc(Arrays.copyOfRange(bytes, 52, bytes.length))).isEqualTo(248866807);
    }

    @Test
    void recordsWithoutTheirHeadAreNotRead() throws IOException {
        file.writeSubcells(subcells());
        fixture.disk.flipBit(path, 8 * (RecordFile.HEADER_BYTES + RecordFile.RECORD_HEAD_BYTES));
        assertThat(file.subcells()).isEmpty();
    }

    /** Nobody syncs it. */
    @ParameterizedTest
    @ValueSource(doubles = {0, 0.1, 0.3, 0.5, 0.7, 0.9, 0.999})
    void whatIsCutShortOrDamagedIsNotBelieved(double at) throws IOException {
        file.writeSubcells(subcells());
        long size = fixture.disk.sizeOf(path);
        fixture.disk.flipBit(path, (long) (at * size) * 8);
        assertThat(file.subcells()).isEmpty();
        file.writeSubcells(subcells());
        fixture.disk.cut(path, (long) (at * size));
        assertThat(file.subcells()).isEmpty();
    }
}
