package io.annealdb.data.influxd;

import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Transformations in and around subqueries, whose first values depend on what is read before the
 * range. The points have no gaps: InfluxDB loses rows at those.
 */
final class RandomRates {
    private static final long T0 = 1_700_000_400;
    private final Random random;

    RandomRates(Random random) {
        this.random = random;
    }

    /** With times in seconds. */
    String lines() {
        return IntStream.range(-200, 400)
                .mapToObj(row ->
                        "m,h=h%d v=%d %d".formatted(row & 1, random.nextInt(100), T0 + 10 * row))
                .collect(Collectors.joining("\n"));
    }

    String next() {
        String order = any("", "", " ORDER BY time DESC");
        String source = "m";
        for (int depth = random.nextInt(1, 3); depth > 0; depth--) {
            source = "(" + select(call() + " AS v", source, any("", "", range()), order) + ")";
        }
        String all = select(call() + any("", ", " + call() + " AS other"), source, range(), order);
        return any(all, all, "SELECT * FROM (" + all + ") GROUP BY h" + order);
    }

    private static String select(String columns, String source, String range, String order) {
        return "SELECT " + columns + " FROM " + source + range + " GROUP BY h, time(1m)" + order;
    }

    private String call() {
        return any(
                        "%s",
                        "%s",
                        "derivative(%s)",
                        "moving_average(%s, 4)",
                        "cumulative_sum(%s)",
                        "difference(difference(%s))")
                .formatted(any("sum(v)", "max(v)"));
    }

    private String range() {
        return " WHERE time >= %ds AND time < %ds"
                .formatted(T0 + 30 * random.nextInt(8), T0 + 1_500 + 30 * random.nextInt(8));
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
