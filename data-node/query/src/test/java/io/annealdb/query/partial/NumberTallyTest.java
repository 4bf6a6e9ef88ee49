package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.query.Spill;
import io.annealdb.query.SpillFolder;
import io.annealdb.query.partial.NumberTally.Aggregate;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumberTallyTest {
    private static final long[] SPECIAL = {0, Long.MIN_VALUE, Long.MAX_VALUE, -1};

    @ParameterizedTest(name = "{0} numbers of {1}, {2} expected, shifted by {3}, {4} bytes")
    @CsvSource({
        "0, 1, 0, 0, 2000",
        "1000, 100, 1000, 0, 2000",
        "100000, 70000, 100000, 0, 100000000",
        "100000, 70000, 100000, 44, 2000",
        "20000, 1000000, 50, 32, 2000",
        "20000, 1000000, 1000000000000, 0, 2000",
    })
    void countsAreThoseOfAMap(
            int numbers, int distinct, long expected, int shift, long bytes, @TempDir Path folder) {
        Random random = new Random(numbers);
        Map<Long, Long> added = new HashMap<>();
        Map<Long, Long> counted = new HashMap<>();
        try (Spill spill = new Spill(new SpillFolder(folder, 0), bytes, () -> 0)) {
            NumberTally tally = new NumberTally(Aggregate.SUM, expected, spill);
            for (int index = 0; index < numbers; index++) {
                long number =
                        index > numbers / 2 && random.nextInt(4) == 0
                                ? SPECIAL[random.nextInt(SPECIAL.length)]
                                : (long) random.nextInt(distinct) << shift;
                long count = random.nextInt(8) == 0 ? 1L << random.nextInt(40) : 1;
                tally.add(number, count);
                added.merge(number, count, Long::sum);
            }
            tally.forEach((number, count) -> assertThat(counted.put(number, count)).isNull());
        }
        assertThat(counted.equals(added)).as("the counts of %d numbers", added.size()).isTrue();
    }
}
