package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import io.annealdb.points.codec.ByteReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpilledBlocksTest {
    @TempDir Path folder;

    private static SpilledBlocks written(Spill spill, Iterator<Long> numbers) {
        SpilledBlocks.Writer run = new SpilledBlocks.Writer(spill, 16);
        numbers.forEachRemaining(number -> run.record().writeUnsigned(number));
        return run.end();
    }

    private static Iterator<Long> joined(List<SpilledBlocks> runs) {
        return Iterators.concat(
                Iterators.transform(runs.iterator(), run -> run.records(ByteReader::readUnsigned)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 64, 65, 127, 128, 64 * 64, 64 * 64 + 70})
    void manyRunsBecomeFewAndKeepTheirOrder(int count) {
        try (Spill spill = new Spill(new SpillFolder(folder, 0), 1 << 10, () -> 0)) {
            List<SpilledBlocks> runs = new ArrayList<>();
            for (long run = 0; run < count; run++) {
                runs.add(written(spill, List.of(2 * run, 2 * run + 1).iterator()));
            }
            List<Integer> merged = new ArrayList<>();

            List<SpilledBlocks> few =
                    SpilledBlocks.fewer(
                            runs,
                            some -> {
                                merged.add(some.size());
                                return written(spill, joined(some));
                            });

            assertThat(few).hasSize(Math.min(count, SpilledBlocks.MERGED_MAX));
            assertThat(merged).allMatch(size -> size > 1 && size <= SpilledBlocks.MERGED_MAX);
            assertThat(ImmutableList.copyOf(joined(few)))
                    .isEqualTo(LongStream.range(0, 2L * count).boxed().toList());
        }
    }
}
