package io.annealdb.points.line;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * One parse of one body, or of a piece of it: the tables that its lines share, and the slow way
 * through a line.
 */
final class LineParser {
    /** Most bytes of a key with a field's name behind, as in InfluxDB. */
    private static final int KEY_BYTES_MAX = 65535;

    private static final int KEY_SEPARATOR_BYTES = 4;

    private static final long TIME_MIN = Long.MIN_VALUE + 2;
    private static final long TIME_MAX = Long.MAX_VALUE - 1;

    private final byte[] body;
    private final int length;
    private final Precision precision;
    private final long defaultTime;
    private final LineScanner scanner;
    private final KeyScanner keys;
    private final KeyMemory known;
    private final BodySeries series = new BodySeries();
    private final FieldSets fieldSets;
    private final RowColumns rows;
    private final List<String> errors = new ArrayList<>();
    private final List<String> refused = new ArrayList<>();

    private KeyMemory.Entry last; // of the row before; null at the beginning
    private FieldSet lastSet;

    // fields of the line at hand
    private final LineFields fields;
    private long[] bits = new long[16];

    /**
     * @param expectedBytes how many will be read, about
     */
    LineParser(
            byte[] body,
            int length,
            int expectedBytes,
            Precision precision,
            long nowNanos,
            KnownSeries known) {
        this.body = body;
        this.length = length;
        this.precision = precision;
        this.defaultTime = precision.truncate(nowNanos);
        this.scanner = new LineScanner(body);
        this.keys = new KeyScanner(body);
        this.known = known.keys(nowNanos);
        KnownFieldNames names = known.fields(nowNanos);
        this.fields = new LineFields(body, names.seed());
        this.fieldSets = new FieldSets(names);
        this.rows = new RowColumns(16 + expectedBytes / 128, 16 + expectedBytes / 24);
    }

    /**
     * Reads the lines that begin between two offsets.
     *
     * @return where the next line begins
     */
    int read(int from, int to, int linesMax) {
        FastLine fast = new FastLine(this, body, length, precision);
        int at = from;
        for (int lines = 0; at < to && lines < linesMax; lines++) {
            int next = fast.parse(at);
            at = next >= 0 ? next : parseSlowly(at);
        }
        return at;
    }

    /** What was read. */
    ParsedLines lines() {
        return new ParsedLines(rows.rows(series.keys(), fieldSets.shapes()), errors, refused);
    }

    /** Takes any line, good or bad, blank or comment. */
    private int parseSlowly(int at) {
        int end = scanner.lineEnd(at, length);
        int from = scanner.skipBlanks(at, end);
        while (scanner.isMark(from, end)) {
            from = scanner.skipBlanks(from + LineScanner.MARK_BYTES, end);
        }
        int last = scanner.withoutReturns(from, end);
        if (from < last && body[from] != '#') {
            boolean openQuote = body[last - 1] == '\n'; // it swallowed the last newline of the body
            int to = openQuote ? last - 1 : last;
            try {
                parseLine(from, to);
            } catch (BadLineException e) {
                errors.add(
                        "unable to parse '"
                                + Numbers.text(body, from, to)
                                + "': "
                                + e.getMessage());
            }
        }
        return end + 1;
    }

    private void parseLine(int from, int end) throws BadLineException {
        keys.scan(from, end);
        int keyEnd = keys.end();
        if (keyEnd - from > KEY_BYTES_MAX) {
            throw keyTooLong(keyEnd - from);
        }
        int fieldsFrom = scanner.skipBlanks(keyEnd, end);
        int fieldsEnd = scanner.fieldsEnd(fieldsFrom, end);
        if (fieldsFrom == fieldsEnd) {
            throw new BadLineException("missing fields");
        }
        findFields(fieldsFrom, fieldsEnd, keyEnd - from);
        long time = parseTime(fieldsEnd, end);
        for (int field = 0; field < fields.size(); field++) {
            parseValue(field);
        }
        add(known.find(body, from, keyEnd), from, keyEnd, time, placeFields());
    }

    private static BadLineException keyTooLong(int bytes) {
        return new BadLineException("max key length exceeded: " + bytes + " > " + KEY_BYTES_MAX);
    }

    /** Notes where names and values of fields stand; a value's bits are its span for now. */
    private void findFields(int from, int end, int keyBytes) throws BadLineException {
        fields.clear();
        int at = from;
        while (at < end) {
            int nameEnd = scanner.scanTo(at, end, (byte) '=');
            if (nameEnd > end - 2) {
                throw new BadLineException(
                        "invalid value: field-key=" + Numbers.text(body, at, nameEnd));
            }
            int bytes = keyBytes + KEY_SEPARATOR_BYTES + nameEnd - at;
            if (bytes > KEY_BYTES_MAX) {
                throw keyTooLong(bytes);
            }
            int valueEnd = scanner.valueEnd(nameEnd + 1, end);
            field(at, nameEnd, null, Spans.of(nameEnd + 1, valueEnd));
            at = valueEnd + 1;
        }
    }

    private long parseTime(int from, int end) throws BadLineException {
        int timeFrom = scanner.skipBlanks(from, end);
        int timeEnd = scanner.timeEnd(timeFrom, end);
        if (timeFrom == timeEnd) {
            return defaultTime;
        }
        long units = Numbers.parseInteger(body, timeFrom, timeEnd);
        long time = time(units);
        for (int i = timeEnd; i < end; i++) {
            if (body[i] != ' ') {
                throw new BadLineException("point is invalid");
            }
        }
        return time;
    }

    private long time(long units) throws BadLineException {
        long time = units * precision.nanos();
        if (Math.multiplyHigh(units, precision.nanos()) != time >> 63
                || time < TIME_MIN
                || time > TIME_MAX) {
            throw new BadLineException(
                    "time outside range " + TIME_MIN + " - " + TIME_MAX + likelyPrecision(units));
        }
        return time;
    }

    /** Says in which precision such a time would be nearest to now; empty if in none. */
    private String likelyPrecision(long units) {
        return precision
                .likelyFor(units, defaultTime)
                .map(likely ->
                        ". It was read with precision="
                                + precision.influxName()
                                + "; as "
                                + likely.name().toLowerCase(Locale.ROOT)
                                + "s it is "
                                + Instant.EPOCH.plusNanos(units * likely.nanos())
                                + ": write with precision="
                                + likely.influxName())
                .orElse("");
    }

    private void parseValue(int field) throws BadLineException {
        int from = Spans.from(bits[field]);
        int to = Spans.to(bits[field]);
        if (from >= to) {
            throw new BadLineException("missing field value");
        }
        byte first = body[from];
        if (first == '"') {
            if (to - from < 2) {
                throw new BadLineException("unbalanced quotes");
            }
            fields.setType(field, FieldType.STRING);
            bits[field] = Spans.of(from + 1, to - 1);
        } else if (first >= '0' && first <= '9' || first == '-' || first == '.') {
            if (body[to - 1] == 'i') {
                fields.setType(field, FieldType.INTEGER);
                bits[field] = Numbers.parseInteger(body, from, to - 1);
            } else {
                fields.setType(field, FieldType.FLOAT);
                bits[field] = Double.doubleToRawLongBits(Numbers.parseFloat(body, from, to));
            }
        } else {
            fields.setType(field, FieldType.BOOLEAN);
            bits[field] = Booleans.parse(body, from, to);
            if (bits[field] < 0) {
                throw new BadLineException("invalid boolean");
            }
        }
    }

    // What follows serves the fast way too.

    long defaultTime() {
        return defaultTime;
    }

    KeyMemory known() {
        return known;
    }

    /** The series that followed that of the row before when they were told last; null if none. */
    KeyMemory.Entry guessedSeries() {
        return last == null ? null : last.follower();
    }

    /**
     * The fields of the series' line before, else of the row before; null if there is none.
     *
     * @param of null for a series that is new
     */
    FieldSet guessedFields(KeyMemory.Entry of) {
        FieldSet own = of == null ? null : series.fieldSet(of);
        return own == null ? lastSet : own;
    }

    void noFields() {
        fields.clear();
    }

    /** Where the bits of the values of so many fields go, in the order of the line. */
    long[] values(int count) {
        if (bits.length < count) {
            bits = new long[count];
        }
        return bits;
    }

    void field(int from, int to, FieldType type, long value) {
        int field = fields.size();
        if (field == bits.length) {
            bits = Arrays.copyOf(bits, field * 2);
        }
        bits[field] = value;
        fields.add(from, to, type);
    }

    Placement placeFields() {
        return fieldSets.place(fields);
    }

    /** Reads a key that is new; {@link #add} takes it from there. */
    boolean scanKey(int from, int keyEnd) {
        try {
            keys.scan(from, keyEnd + 1);
            return keys.end() == keyEnd && !scanner.isMark(from, keyEnd);
        } catch (BadLineException e) {
            return false;
        }
    }

    /**
     * Adds the row of a good line, unless it names a tag, or nothing but a field, {@code time}.
     *
     * @param of the entry of its series, or null if {@link KeyScanner} has just read the key
     * @param placement null without a field that can be stored
     */
    void add(KeyMemory.Entry of, int keyFrom, int keyEnd, long time, Placement placement) {
        if (of == null && keys.hasTag(FieldNames.TIME)) {
            refuse("invalid tag key: input tag", keys.key(keyFrom));
            return;
        }
        if (placement == null) {
            refuse("invalid field name: input field", of == null ? keys.key(keyFrom) : of.key());
            return;
        }
        KeyMemory.Entry entry =
                of == null ? known.add(body, keyFrom, keyEnd, keys.key(keyFrom)) : of;
        if (last != null) {
            last.followedBy(entry);
        }
        last = entry;
        lastSet = placement.set;
        int index = series.enter(entry);
        series.fieldSet(index, placement.set);
        rows.add(index, time, placement, bits, body);
    }

    private void refuse(String what, SeriesKey key) {
        refused.add(what + " \"time\" on measurement \"" + key.measurement() + "\" is invalid");
    }
}
