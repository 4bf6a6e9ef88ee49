package io.annealdb.data.influxd;

import io.annealdb.data.influxd.RandomSchema.Measurement;
import java.util.List;

/** SHOW, and what takes points away: DELETE and DROP SERIES. */
final class RandomShows {
    private final Draw draw;
    private final RandomSchema schema;

    RandomShows(Draw draw, RandomSchema schema) {
        this.draw = draw;
        this.schema = schema;
    }

    String show() {
        Measurement measurement = draw.any(schema.measurements());
        List<String> tags = measurement.tags();
        String from = draw.oneIn(2) ? " FROM " + Draw.quoted(measurement.name()) : "";
        String where = tags.isEmpty() || draw.oneIn(2) ? "" : " WHERE " + tagCondition(tags);
        String limit =
                draw.oneIn(3)
                        ? " LIMIT " + (1 + draw.below(3)) + (draw.oneIn(2) ? " OFFSET 1" : "")
                        : "";
        String by =
                where.isEmpty() || draw.oneIn(2) ? "" : " GROUP BY " + Draw.quoted(draw.any(tags));
        return switch (draw.below(10)) {
            case 0 -> "SHOW MEASUREMENTS" + where + limit;
            case 1 -> "SHOW MEASUREMENTS WITH MEASUREMENT =~ /c|m/" + where + limit;
            case 2 -> "SHOW TAG KEYS" + from + where + limit;
            case 3, 4 ->
                    "SHOW TAG VALUES"
                            + from
                            + " WITH KEY "
                            + draw.any(
                                    List.of(
                                            "= host",
                                            "IN (host, region)",
                                            "=~ /e/",
                                            "!= host",
                                            "!~ /h/"))
                            + where
                            + limit;
            case 5 -> "SHOW FIELD KEYS" + from + limit;
            case 6 -> "SHOW SERIES" + from + where + limit;
            // Influxd 1.6 counts a series once a shard: SHOW SERIES CARDINALITY is left out.
            case 8 ->
                    "SHOW "
                            + draw.any(List.of("MEASUREMENT", "FIELD KEY", "TAG KEY"))
                            + " EXACT CARDINALITY"
                            + from
                            + where
                            + by;
            default -> "SHOW TAG VALUES EXACT CARDINALITY" + from + " WITH KEY = host" + where + by;
        };
    }

    private String tagCondition(List<String> tags) {
        String tag = Draw.quoted(draw.any(tags));
        return switch (draw.below(4)) {
            case 0 -> tag + " =~ " + draw.any(RandomPoints.TAG_REGEXES);
            case 1 -> tag + " !~ " + draw.any(RandomPoints.TAG_REGEXES);
            case 2 -> tag + " != 'a'";
            default -> tag + " = '" + draw.any(RandomPoints.TAG_VALUES) + "'";
        };
    }

    /** Of any share of a measurement's series and time. */
    String wideDelete() {
        Measurement measurement = draw.any(schema.measurements());
        String from = " FROM " + Draw.quoted(measurement.name()) + " WHERE ";
        long start = RandomPoints.BORDER_S - RandomPoints.SPAN_S + draw.below(1_000);
        String times = "time >= %ds AND time < %ds".formatted(start, start + draw.below(500));
        if (measurement.tags().isEmpty() || draw.oneIn(4)) {
            return "DELETE" + from + times;
        }
        String tags = tagCondition(measurement.tags());
        return draw.oneIn(2)
                ? "DROP SERIES" + from + tags
                : "DELETE" + from + tags + " AND " + times;
    }

    String delete() {
        Measurement measurement = draw.any(schema.measurements());
        String name = Draw.quoted(measurement.name());
        if (measurement.tags().isEmpty() || draw.oneIn(2)) {
            long from = RandomPoints.BORDER_S - 300 + draw.below(600);
            return "DELETE FROM "
                    + name
                    + " WHERE time >= "
                    + from
                    + "s AND time < "
                    + (from + 60)
                    + "s";
        }
        String tag = Draw.quoted(draw.any(measurement.tags()));
        return (draw.oneIn(2) ? "DELETE FROM " : "DROP SERIES FROM ")
                + name
                + " WHERE "
                + tag
                + " = 'b'";
    }
}
