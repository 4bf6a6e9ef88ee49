package io.annealdb.data.http.answer;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.RowBlock;
import io.annealdb.query.SeriesBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import java.time.ZoneId;
import java.util.Arrays;

/**
 * Stored rows as JSON, as {@link JsonAnswer} writes rows one by one. What stands between the fields
 * of a row, its tags above all, is put together once a series. For one thread.
 */
final class JsonRows {
    /** Series whose tags are kept as text: a few MB. */
    private static final int KEPT_SERIES_MAX = 1 << 14;

    /** Of all those series together. */
    private static final int KEPT_COLUMNS_MAX = 1 << 19;

    private final TextBuffer out = new TextBuffer(1 << 12);

    /** By the number of the series. */
    private RowFrame[] frames = new RowFrame[1];

    /** Whose the frames are: each part of an answer that is merged by itself numbers anew. */
    private SeriesKey[] framed = new SeriesKey[1];

    private final RowFrame frame = new RowFrame(); // of a series that is not kept

    private final RowTime time;
    private final TimeTexts seriesTimes;
    private StoredColumns tagsOf; // null before the first row
    private TagTexts tags;
    private SeriesHead head; // null before the first block of a statement's series

    JsonRows(Epoch epoch) {
        this.time = new RowTime(epoch);
        this.seriesTimes = new TimeTexts(epoch);
    }

    /** Begins with other rows, whose times are shown in a zone. */
    void begin(ZoneId shownIn) {
        time.begin(shownIn);
        Arrays.fill(frames, null);
        Arrays.fill(framed, null);
    }

    /** Begins with the series of another statement. */
    void beginSeries() {
        head = null;
    }

    /** The rows joined by commas; good until the next call. */
    TextBuffer write(RowBlock rows) {
        out.clear();
        for (int row = 0; row < rows.size(); row++) {
            if (row > 0) {
                out.put(',');
            }
            StoredRun run = rows.runs()[row];
            time.write(run.times()[rows.places()[row]], out);
            writeColumns(run, rows.places()[row], frame(run));
        }
        return out;
    }

    /** Whole series joined by commas; good until the next call. */
    TextBuffer write(SeriesBlock block) {
        seriesTimes.begin(block.zone());
        out.clear();
        head = head == null ? new SeriesHead(block) : head;
        RowBlock rows = block.rows();
        for (int series = 0, row = 0; series < block.size(); series++) {
            StoredRun run = null;
            for (int first = row; row < block.ends()[series]; row++) {
                if (rows.runs()[row] != run) {
                    run = rows.runs()[row];
                    TagTexts texts = head.tags(run);
                    frame.take(run.columns(), texts, block.tags().size());
                    if (row == first) {
                        out.putAscii(series == 0 ? "" : ",");
                        head.write(texts, out);
                    }
                }
                if (row > first) {
                    out.put(',');
                }
                seriesTimes.write(row - first, run.times()[rows.places()[row]], out);
                writeColumns(run, rows.places()[row], frame);
            }
            out.putAscii("]}");
        }
        return out;
    }

    private void writeColumns(StoredRun run, int row, RowFrame around) {

        StoredColumns columns = run.columns();
        int fields = columns.places().length;
        int first = row * run.width();
        for (int field = 0; field < fields; field++) {
            around.write(field, out);
            int place = columns.places()[field];
            if (place < 0 || run.present() != null && !run.present()[first + place]) {
                out.putAscii("null");
            } else {
                value(run, place, columns.types()[field], run.bits()[first + place]);
            }
        }
        around.write(fields, out);
    }

    private RowFrame frame(StoredRun run) {
        int number = run.number();
        if (number >= KEPT_SERIES_MAX
                || (long) number * run.columns().tags().length > KEPT_COLUMNS_MAX) {
            take(run, frame);
            return frame;
        }
        if (number >= frames.length) {
            frames = Arrays.copyOf(frames, Math.max(number + 1, 2 * frames.length));
            framed = Arrays.copyOf(framed, frames.length);
        }
        if (frames[number] == null) {
            frames[number] = new RowFrame();
        }
        if (framed[number] != run.series()) { // an equal key of another run is only taken again
            framed[number] = run.series();
            take(run, frames[number]);
        }
        return frames[number];
    }

    private void take(StoredRun run, RowFrame into) {
        if (tagsOf != run.columns()) {
            tagsOf = run.columns();
            tags = new TagTexts(tagsOf.tags());
        }
        into.take(tagsOf, tags.of(run.series()), 0);
    }

    private void value(StoredRun run, int place, FieldType type, long bits) {
        switch (type) {
            case FLOAT -> {
                double number = Double.longBitsToDouble(bits);
                if (Double.isFinite(number)) {
                    GoNumbers.putJson(number, out);
                } else {
                    out.putAscii("null");
                }
            }
            case INTEGER, UNSIGNED -> out.putNumber(bits);
            case BOOLEAN -> out.putAscii(bits != 0 ? "true" : "false");
            case STRING -> {
                byte[] text = run.texts()[place][(int) bits];
                JsonText.quote(text, 0, text.length, out);
            }
        }
    }
}
