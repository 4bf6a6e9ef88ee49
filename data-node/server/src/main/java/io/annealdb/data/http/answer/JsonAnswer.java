package io.annealdb.data.http.answer;

import io.annealdb.query.SeriesBlock;
import io.annealdb.query.StoredRows;
import java.time.ZoneId;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * InfluxDB's JSON, letter by letter: the order of names, the forms of numbers, what is left out.
 */
public final class JsonAnswer implements AnswerFormat {
    private final AnswerBuffer out;
    private final JsonText json;
    private final StoredText storedRows;
    private final Epoch epoch;
    private boolean anyStatement;
    private boolean anySeries;
    private boolean anyRow;
    private boolean timed;
    private ZoneId zone;
    private int statement;
    private List<String> columns; // of the series before
    private final TextBuffer columnsText = new TextBuffer(64);
    private JsonText.Place beforeStatement;
    private JsonText.Place inStatement;

    /** For answers without stored rows: errors, above all. */
    public JsonAnswer(AnswerBuffer out, Epoch epoch, boolean pretty) {
        this(out, epoch, pretty, Runnable::run);
    }

    /**
     * @param helpers write parts of large answers, beside the thread that asks for them
     */
    public JsonAnswer(AnswerBuffer out, Epoch epoch, boolean pretty, Executor helpers) {
        this.out = out;
        this.json = new JsonText(out, pretty);
        this.epoch = epoch;
        this.storedRows = new StoredText(epoch, helpers);
    }

    @Override
    public String contentType() {
        return "application/json";
    }

    @Override
    public void begin() {
        json.begin('{');
        anyStatement = false;
    }

    @Override
    public void beginStatement(int id) {
        if (!anyStatement) {
            json.name("results");
            json.begin('[');
            anyStatement = true;
        }
        statement = id;
        beforeStatement = json.place();
        openStatement();
    }

    private void openStatement() {
        json.begin('{');
        json.name("statement_id");
        json.literal(Integer.toString(statement));
        inStatement = json.place();
        anySeries = false;
    }

    @Override
    public void beginSeries(
            String name,
            Map<String, String> tags,
            List<String> columns,
            boolean timed,
            ZoneId zone) {
        beginAnySeries();
        json.begin('{');
        if (name != null && !name.isEmpty()) {
            json.name("name");
            json.string(name);
        }
        if (!tags.isEmpty()) {
            json.name("tags");
            json.begin('{');
            tags.forEach((key, value) -> {
                json.name(key);
                json.string(value);
            });
            json.end();
        }
        json.name("columns");
        json.begin('[');
        columns(columns);
        json.end();
        this.timed = timed;
        this.zone = zone;
        anyRow = false;
    }

    private void beginAnySeries() {
        if (!anySeries) {
            json.name("series");
            json.begin('[');
            anySeries = true;
        }
    }

    @Override
    public Optional<Consumer<Iterator<SeriesBlock>>> blockWriter() {
        return json.pretty() ? Optional.empty() : Optional.of(this::series);
    }

    private void series(Iterator<SeriesBlock> blocks) {
        storedRows.write(
                blocks,
                text -> {
                    beginAnySeries();
                    json.elements(text);
                });
    }

    /** Most answers have the same columns in all series: their text is kept. */
    private void columns(List<String> names) {
        if (json.pretty() || names.isEmpty()) {
            names.forEach(json::string);
            return;
        }
        if (names != columns) {
            columns = names;
            columnsText.clear();
            for (String name : names) {
                if (columnsText.size() > 0) {
                    columnsText.put(',');
                }
                JsonText.quote(name, columnsText);
            }
        }
        json.elements(columnsText);
    }

    @Override
    public long rows(Iterator<Object[]> rows, long rowsMax) {
        return rows instanceof StoredRows stored && timed && !json.pretty()
                ? stored(stored, rowsMax)
                : AnswerFormat.super.rows(rows, rowsMax);
    }

    private long stored(StoredRows rows, long rowsMax) {
        return storedRows.write(
                rows,
                rowsMax,
                zone,
                text -> {
                    beginRows();
                    json.elements(text);
                });
    }

    private void beginRows() {
        if (!anyRow) {
            json.name("values");
            json.begin('[');
            anyRow = true;
        }
    }

    @Override
    public void row(Object[] values) {
        beginRows();
        json.begin('[');
        for (int i = 0; i < values.length; i++) {
            if (i == 0 && timed && epoch.isText() && values[0] instanceof Long time) {
                json.string(Epoch.rfc3339(time, zone));
            } else if (i == 0 && timed && values[0] instanceof Long time) {
                json.number(epoch.count(time));
            } else {
                value(values[i]);
            }
        }
        json.end();
    }

    private void value(Object value) {
        if (value instanceof Double number) {
            if (number.isNaN()) {
                json.literal("null");
            } else if (number.isInfinite()) {
                throw new UnwritableValueException(
                        "json: unsupported value: " + (number > 0 ? "+Inf" : "-Inf"));
            } else {
                json.number((double) number);
            }
        } else if (value instanceof String text) {
            json.string(text);
        } else if (value instanceof Long number) {
            json.number(number);
        } else if (value instanceof List<?> texts) {
            json.begin('[');
            texts.forEach(text -> json.string(text.toString()));
            json.end();
        } else {
            json.literal(String.valueOf(value));
        }
    }

    @Override
    public void endSeries(boolean partial) {
        if (anyRow) {
            json.end();
        }
        if (partial) {
            json.name("partial");
            json.literal("true");
        }
        json.end();
    }

    @Override
    public void endStatement(List<String> warnings, boolean partial) {
        json.endTo(inStatement);
        if (!warnings.isEmpty()) {
            json.name("messages");
            json.begin('[');
            for (String warning : warnings) {
                json.begin('{');
                json.name("level");
                json.string("warning");
                json.name("text");
                json.string(warning);
                json.end();
            }
            json.end();
        }
        if (partial) {
            json.name("partial");
            json.literal("true");
        }
        json.end();
    }

    @Override
    public void failStatement(String error) {
        if (json.returnTo(beforeStatement)) {
            openStatement();
        }
        json.endTo(inStatement);
        json.name("error");
        json.string(error);
        json.end();
    }

    @Override
    public void end() {
        if (anyStatement) {
            json.end();
        }
        json.end();
        json.endLine();
    }

    @Override
    public void flush() {
        out.flush();
    }

    @Override
    public void finish() {
        out.finish();
    }

    @Override
    public void refusal(String error) {
        json.begin('{');
        json.name("error");
        json.string(error);
        end();
        finish();
    }
}
