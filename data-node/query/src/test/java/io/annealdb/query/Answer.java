package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.ast.ExplainStatement;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.ShowStatement;
import io.annealdb.query.ast.Statement;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.grammar.ParseException;
import io.annealdb.query.statement.SelectExecutor;
import io.annealdb.query.statement.ShowExecutor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs a statement and writes its answer down, a line a series: {@code m h=a | time f | 1000 1.0 |
 * 2000 null}. An error is written as {@code ! text}.
 */
final class Answer {
    static final long NOW = 1_000_000_000_000L;

    private Answer() {}

    static String of(FakeCluster cluster, String statement) {
        return of(cluster, statement, QueryLimits.NONE);
    }

    static String of(FakeCluster cluster, String statement, QueryLimits limits) {
        return of(cluster, statement, Contexts.alone("db", null, NOW, limits, () -> false));
    }

    static String of(FakeCluster cluster, String statement, QueryContext context) {
        try {
            String oneByOne = once(cluster, statement, context);
            assertBlocksAgree(cluster, statement, context, oneByOne);
            return oneByOne;
        } catch (QueryException | ParseException e) {
            return "! " + e.getMessage();
        }
    }

    /**
     * Computed from the rows in one pass: what reads {@code m} gets a condition that always holds,
     * and is too deep to be sent to shards.
     */
    static String fromRows(FakeCluster cluster, String statement) {
        String always =
                " WHERE " + "(i = 7 OR (h != 'x' AND ".repeat(100) + "h != 'y'" + "))".repeat(100);
        Matcher from = Pattern.compile("(FROM m\\b(?:, \\w+)*)( WHERE)?").matcher(statement);
        return of(
                cluster, from.replaceAll(m -> "$1" + always + (m.group(2) == null ? "" : " AND")));
    }

    /** Not read again in blocks: for tests that count what the shards are asked. */
    static String once(FakeCluster cluster, String statement, QueryContext context) {
        try (QueryResult result = begin(cluster, statement, context)) {
            StringBuilder out = new StringBuilder();
            result.forEachRemaining(series -> append(series, out));
            return out.toString().stripTrailing();
        }
    }

    static String once(FakeCluster cluster, String statement) {
        return once(
                cluster, statement, Contexts.alone("db", null, NOW, QueryLimits.NONE, () -> false));
    }

    /** Runs a statement once, for what it asks and notes; its rows are dropped. */
    static void read(FakeCluster cluster, String statement, QueryContext context) {
        try (QueryResult result = begin(cluster, statement, context)) {
            result.forEachRemaining(series -> series.rows().forEachRemaining(row -> {}));
        }
    }

    static void read(FakeCluster cluster, String statement) {
        read(cluster, statement, Contexts.alone("db", null, NOW, QueryLimits.NONE, () -> false));
    }

    /** Series that can be had in blocks are the same there. */
    private static void assertBlocksAgree(
            FakeCluster cluster, String statement, QueryContext context, String oneByOne) {
        try (QueryResult result = begin(cluster, statement, context)) {
            Optional<Iterator<SeriesBlock>> blocks = result.blocks();
            if (blocks.isPresent()) {
                StringBuilder out = new StringBuilder();
                blocks.get().forEachRemaining(block -> append(block, out));
                result.forEachRemaining(series -> append(series, out));
                assertThat(out.toString().stripTrailing()).as(statement).isEqualTo(oneByOne);
            }
        }
    }

    private static void append(SeriesBlock block, StringBuilder out) {
        for (int series = 0, row = 0; series < block.size(); series++) {
            SeriesKey key = block.rows().runs()[row].series();
            out.append(key.measurement());
            block.tags().forEach(tag -> out.append(" " + tag + "=" + key.tag(tag)));
            out.append(" | ").append(String.join(" ", block.columns()));
            for (; row < block.ends()[series]; row++) {
                append(row(block.rows().runs()[row], block.rows().places()[row]), out);
            }
            out.append('\n');
        }
    }

    static QueryResult begin(FakeCluster cluster, String text, QueryContext context) {
        Statement statement = InfluxQl.parse(text, Map.of()).get(0);
        if (statement instanceof ExplainStatement explain) {
            return new SelectExecutor(cluster).explain(explain.select(), context);
        }
        return statement instanceof SelectStatement select
                ? new SelectExecutor(cluster).execute(select, context)
                : new ShowExecutor(cluster, cluster).execute((ShowStatement) statement, context);
    }

    private static void append(ResultSeries series, StringBuilder out) {
        String tags =
                series.tags().entrySet().stream()
                        .map(tag -> " " + tag.getKey() + "=" + tag.getValue())
                        .collect(Collectors.joining());
        out.append(series.name()).append(tags).append(" | ");
        out.append(String.join(" ", series.columns()));
        // Rows that can be had in blocks are read in both ways in turn.
        for (boolean inBlock = false; series.rows().hasNext(); inBlock = !inBlock) {
            if (inBlock && series.rows() instanceof StoredRows stored) {
                RowBlock block = stored.nextBlock(3);
                for (int row = 0; row < block.size(); row++) {
                    append(row(block.runs()[row], block.places()[row]), out);
                }
            } else {
                append(series.rows().next(), out);
            }
        }
        out.append('\n');
    }

    private static void append(Object[] row, StringBuilder out) {
        out.append(" | ")
                .append(Arrays.stream(row).map(String::valueOf).collect(Collectors.joining(" ")));
    }

    private static Object[] row(StoredRun run, int place) {
        StoredColumns columns = run.columns();
        Object[] row = new Object[columns.tags().length + 1];
        row[0] = run.times()[place];
        int field = 0;
        for (int column = 1; column < row.length; column++) {
            String tag = columns.tags()[column - 1];
            if (tag != null) {
                String value = run.series().tag(tag);
                row[column] = value.isEmpty() ? columns.missingTag() : value;
            } else {
                int at = columns.places()[field];
                FieldType type = columns.types()[field++];
                int bits = place * run.width() + at;
                if (at >= 0 && (run.present() == null || run.present()[bits])) {
                    row[column] = value(run, at, type, run.bits()[bits]);
                }
            }
        }
        return row;
    }

    private static Object value(StoredRun run, int field, FieldType type, long bits) {
        return switch (type) {
            case FLOAT ->
                    Double.isFinite(Double.longBitsToDouble(bits))
                            ? Double.longBitsToDouble(bits)
                            : null;
            case INTEGER, UNSIGNED -> bits;
            case BOOLEAN -> bits != 0;
            case STRING -> new String(run.texts()[field][(int) bits], StandardCharsets.UTF_8);
        };
    }

    /** Each value with its series, time and field; no nulls. */
    static List<String> values(FakeCluster cluster, String statement) {
        List<String> values = new ArrayList<>();
        for (String line : of(cluster, statement).lines().toList()) {
            String[] parts = line.split(" \\| ");
            String series = parts[0].replace(" z=", " z").replaceAll(" z$", "");
            String[] columns = parts[1].split(" ");
            for (int row = 2; row < parts.length; row++) {
                String[] cells = parts[row].split(" ");
                for (int column = 1; column < cells.length; column++) {
                    values.add(String.join(" ", series, cells[0], columns[column], cells[column]));
                }
            }
        }
        values.removeIf(value -> value.endsWith(" null"));
        return values;
    }
}
