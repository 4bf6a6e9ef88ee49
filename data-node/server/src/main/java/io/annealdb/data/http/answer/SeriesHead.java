package io.annealdb.data.http.answer;

import io.annealdb.query.SeriesBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import java.util.Arrays;

/**
 * What stands before the rows of a series as JSON. Within a statement that is the same for all, but
 * for their names and the values of the tags that they are grouped by. For one thread.
 */
final class SeriesHead {
    private final String[] names; // of the tags
    private final TextBuffer[] before; // by tag; then what follows the last
    private TagTexts texts; // of those tags, and the ones that columns show

    SeriesHead(SeriesBlock block) {
        names = block.tags().toArray(String[]::new);
        before = new TextBuffer[names.length + 1];
        Arrays.setAll(before, i -> new TextBuffer(64));
        for (int tag = 0; tag < names.length; tag++) {
            before[tag].putAscii(tag == 0 ? ",\"tags\":{" : ",");
            JsonText.quote(names[tag], before[tag]);
            before[tag].put(':');
        }
        TextBuffer last = before[names.length];
        last.putAscii(names.length == 0 ? "" : "}");
        String separator = ",\"columns\":[";
        for (String column : block.columns()) {
            last.putAscii(separator);
            JsonText.quote(column, last);
            separator = ",";
        }
        last.putAscii("],\"values\":[");
    }

    /** The tags that the series is grouped by, and after them those that its rows show. */
    TagTexts tags(StoredRun run) {
        if (texts == null) {
            StoredColumns columns = run.columns();
            String[] asked = Arrays.copyOf(names, names.length + columns.tags().length);
            System.arraycopy(columns.tags(), 0, asked, names.length, columns.tags().length);
            texts = new TagTexts(asked);
        }
        return texts.of(run.series());
    }

    /**
     * @param values as {@link #tags} gives them
     */
    void write(TagTexts values, TextBuffer out) {
        out.putAscii("{\"name\":");
        values.quoteMeasurement(out);
        for (int tag = 0; tag < before.length; tag++) {
            out.put(before[tag].bytes(), 0, before[tag].size());
            if (tag < names.length) {
                values.quote(tag, out);
            }
        }
    }
}
