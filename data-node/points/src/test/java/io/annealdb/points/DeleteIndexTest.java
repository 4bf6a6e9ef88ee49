package io.annealdb.points;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.regex.TextPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeleteIndexTest {
    private static final List<String> TAGS = List.of("host", "dc", "a b");
    private static final List<String> VALUES = List.of("", "x", "y", "x,y", "é");
    private static final List<String> PATTERNS = List.of("^(x|y)\\z", "^x", "y", "^(|é)\\z");

    private final Random random = new Random(1);

    private String of(List<String> some) {
        return some.get(random.nextInt(some.size()));
    }

    private SeriesKey series() {
        return SeriesKey.of(
                "m" + of(VALUES), Map.of("host", of(VALUES), "dc", of(VALUES), "a b", of(VALUES)));
    }

    private List<SeriesPredicate> parts(int depth) {
        return Stream.generate(() -> predicate(depth - 1)).limit(random.nextInt(4)).toList();
    }

    private SeriesPredicate predicate(int depth) {
        return switch (random.nextInt(depth == 0 ? 4 : 8)) {
            case 0 -> new SeriesPredicate.MeasurementIs("m" + of(VALUES));
            case 1 -> new SeriesPredicate.TagIs(of(TAGS), of(VALUES));
            case 2 -> new SeriesPredicate.TagMatches(of(TAGS), TextPattern.compile(of(PATTERNS)));
            case 3 -> new SeriesPredicate.SeriesIs(series());
            case 4 -> new SeriesPredicate.Not(predicate(depth - 1));
            case 5 -> new SeriesPredicate.Any(parts(depth));
            default -> new SeriesPredicate.All(parts(depth));
        };
    }

    @Test
    void itFindsWhatTryingEachFindsInTheSameOrder() {
        for (int round = 0; round < 300; round++) {
            List<Delete> deletes = new ArrayList<>();
            for (int i = random.nextInt(30); i > 0; i--) {
                long first = random.nextInt(10);
                deletes.add(
                        new Delete(
                                new Stamp(i, 1, 1),
                                predicate(2),
                                first,
                                first + random.nextInt(5)));
            }
            DeleteIndex index = new DeleteIndex(deletes);
            for (int i = 0; i < 20; i++) {
                SeriesKey series = series();
                assertThat(index.of(series, 4, 8))
                        .isEqualTo(
                                deletes.stream()
                                        .filter(delete ->
                                                delete.minTime() <= 8 && delete.maxTime() >= 4)
                                        .filter(delete -> delete.series().matches(series))
                                        .toList());
            }
        }
    }
}
