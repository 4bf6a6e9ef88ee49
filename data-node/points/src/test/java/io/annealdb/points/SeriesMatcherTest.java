package io.annealdb.points;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SeriesMatcherTest {
    private static final List<SeriesKey> SERIES =
            Stream.of(
                            "m",
                            "n,h=a",
                            "m,h=a",
                            "m,h=b",
                            "m,d=a",
                            "m,d=a,h=a",
                            "m,d=b,h=a",
                            "m,d=a,h=c")
                    .map(SeriesKey::ofCanonical)
                    .toList();

    private final Random random = new Random(1);

    @Test
    void itMatchesWhatItsPredicateDoes() {
        for (int round = 0; round < 2_000; round++) {
            SeriesPredicate predicate = new SeriesPredicate.Any(parts(2, 6));
            Predicate<SeriesKey> matcher = SeriesMatcher.of(predicate);

            assertThat(SERIES.stream().filter(matcher).toList())
                    .as("%s", predicate)
                    .isEqualTo(SERIES.stream().filter(predicate::matches).toList());
        }
    }

    private List<SeriesPredicate> parts(int depth, int most) {
        return Stream.generate(() -> predicate(depth)).limit(random.nextInt(1, most + 1)).toList();
    }

    private SeriesPredicate predicate(int depth) {
        return switch (random.nextInt(depth == 0 ? 5 : 12)) {
            case 0 -> new SeriesPredicate.MeasurementIs(any("m", "n"));
            case 1 -> new SeriesPredicate.SeriesIs(SERIES.get(random.nextInt(SERIES.size())));
            case 2, 3, 4 -> new SeriesPredicate.TagIs(any("h", "d"), any("", "a", "b", "c"));
            case 5 -> new SeriesPredicate.Not(predicate(depth - 1));
            case 6 -> new SeriesPredicate.Any(parts(depth - 1, 3));
            default -> new SeriesPredicate.All(parts(depth - 1, 3));
        };
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
