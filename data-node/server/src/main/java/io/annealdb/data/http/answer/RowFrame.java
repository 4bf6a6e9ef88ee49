package io.annealdb.data.http.answer;

import io.annealdb.query.StoredColumns;

/** What stands between the fields of a series' rows as JSON: its tags above all. For one thread. */
final class RowFrame {
    private final TextBuffer text = new TextBuffer(64);
    private int[] ends = {}; // of the piece before each field, and of that behind the last

    /**
     * Becomes the frame of another series.
     *
     * @param first which of the tags is that of the first column
     */
    void take(StoredColumns columns, TagTexts tags, int first) {
        String[] names = columns.tags();
        if (ends.length != columns.places().length + 1) {
            ends = new int[columns.places().length + 1];
        }
        text.clear();
        int field = 0;
        for (int column = 0; column < names.length; column++) {
            text.put(',');
            if (names[column] == null) {
                ends[field++] = text.size();
            } else if (!tags.isEmpty(first + column)) {
                tags.quote(first + column, text);
            } else if (columns.missingTag() == null) {
                text.putAscii("null");
            } else {
                JsonText.quote(columns.missingTag(), text);
            }
        }
        text.put(']');
        ends[field] = text.size();
    }

    /** Writes what stands before a field, or behind the last. */
    void write(int field, TextBuffer out) {
        int from = field == 0 ? 0 : ends[field - 1];
        if (ends[field] - from == 1) {
            out.put(text.bytes()[from]); // far cheaper than a copy
        } else {
            out.put(text.bytes(), from, ends[field] - from);
        }
    }
}
