package io.annealdb.data.influxd;

import io.annealdb.data.influxd.RandomSchema.Measurement;
import io.annealdb.data.influxd.RandomSchema.Type;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Points of a schema in line protocol: twenty minutes on both sides of the border of two shard
 * groups, with gaps.
 */
final class RandomPoints {
    /** A Monday, where a shard group of the default policy ends and the next begins. */
    static final long BORDER_S = 1_599_436_800;

    static final long SPAN_S = 600;

    /** So many series may have points without two of one time. */
    private static final int SERIES_MAX = 18;

    private static final int CHURNING_SERIES_MAX = 80;

    static final List<String> TAG_VALUES = List.of("a", "b", "c-1", "eu west", "ä=1,x");

    /** Each matches some of them. */
    static final List<String> TAG_REGEXES =
            List.of("/a|b/", "/^c/", "/eu/", "/./", "/^$/", "/[^a]$/", "/(?i)EU/");

    private final Random random;
    private final int starts;

    private RandomPoints(Random random, int starts) {
        this.random = random;
        this.starts = starts;
    }

    /** No two series have points of one time: InfluxDB leaves open which one functions take. */
    static RandomPoints apart(Random random) {
        return new RandomPoints(random, SERIES_MAX);
    }

    /** Several series have points of the same times. */
    static RandomPoints tied(Random random) {
        return new RandomPoints(random, 2);
    }

    List<String> lines(RandomSchema schema) {
        List<String> lines = new ArrayList<>();
        int series = 0;
        for (Measurement measurement : schema.measurements()) {
            for (String key : keys(measurement, 6)) {
                long step = SERIES_MAX * (1 + random.nextInt(3));
                long from = BORDER_S - SPAN_S + series++ % starts;
                for (long time = from; time < BORDER_S + SPAN_S; time += step) {
                    String fields = fields(measurement.fields(), true);
                    if (!fields.isEmpty() && random.nextInt(8) > 0) {
                        lines.add(key + " " + fields + " " + time + "000000000");
                    }
                }
            }
        }
        return lines;
    }

    /**
     * Lines in order of time, of many series that come and go, some of them hours earlier. Most
     * have all fields in each row, as blocks with statistics do. No two have a point at the same
     * time.
     */
    List<String> churningLines(RandomSchema schema) {
        Map<Long, String> byTime = new TreeMap<>();
        int series = 0;
        for (Measurement measurement : schema.measurements()) {
            for (String key : keys(measurement, CHURNING_SERIES_MAX)) {
                addLife(key, measurement.fields(), series++, byTime);
            }
        }
        return List.copyOf(byTime.values());
    }

    private void addLife(
            String key, Map<String, Type> types, int series, Map<Long, String> byTime) {
        long hoursBack = random.nextInt(4) == 0 ? random.nextInt(4) : 0;
        long second = BORDER_S - SPAN_S + random.nextLong(2 * SPAN_S) - 3_600 * hoursBack;
        boolean sparse = random.nextInt(4) == 0;
        int changesOneIn = random.nextInt(4) == 0 ? 20 : 1;
        String fields = fields(types, false);
        for (int left = 1 + random.nextInt(random.nextBoolean() ? 4 : 60); left > 0; left--) {
            if (!fields.isEmpty()) {
                long time = second * 1_000_000_000L + series * 1_000_000L;
                byTime.put(time, key + " " + fields + " " + time);
            }
            fields = random.nextInt(changesOneIn) == 0 ? fields(types, sparse) : fields;
            second += 1 + random.nextInt(10);
        }
    }

    private Set<String> keys(Measurement measurement, int countMax) {
        Set<String> keys = new LinkedHashSet<>();
        for (int n = measurement.tags().isEmpty() ? 1 : 1 + random.nextInt(countMax); n > 0; n--) {
            StringBuilder key = new StringBuilder(escaped(measurement.name()));
            for (String tag : measurement.tags().stream().sorted().toList()) {
                if (random.nextInt(5) > 0) {
                    key.append(',').append(escaped(tag)).append('=');
                    key.append(escaped(TAG_VALUES.get(random.nextInt(TAG_VALUES.size()))));
                }
            }
            keys.add(key.toString());
        }
        return keys;
    }

    private String fields(Map<String, Type> types, boolean sparse) {
        List<String> fields = new ArrayList<>();
        types.forEach((name, type) -> {
            if (!sparse || random.nextInt(4) > 0) {
                fields.add(escaped(name) + "=" + value(type));
            }
        });
        return String.join(",", fields);
    }

    private String value(Type type) {
        return switch (type) {
            case FLOAT ->
                    switch (random.nextInt(8)) {
                        case 0 -> "0";
                        case 1 -> Double.toString(random.nextGaussian() * 1e6);
                        default -> Double.toString((random.nextInt(400) - 100) / 4.0);
                    };
            case INTEGER -> (random.nextInt(60) - 20) + "i";
            case STRING ->
                    List.of("\"x\"", "\"yy\"", "\"\"", "\"a \\\"q\\\"\"").get(random.nextInt(4));
            case BOOLEAN -> Boolean.toString(random.nextBoolean());
        };
    }

    static String escaped(String name) {
        return name.replace(",", "\\,").replace(" ", "\\ ").replace("=", "\\=");
    }
}
