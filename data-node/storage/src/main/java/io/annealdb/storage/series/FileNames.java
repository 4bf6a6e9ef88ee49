package io.annealdb.storage.series;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.roaringbitmap.RoaringBitmap;

/** The names of one kind in a file, which stand there in the order of their bytes. */
final class FileNames implements Names {
    /**
     * Texts of lower characters are in the order of their bytes too; others begin at UTF-16's
     * pairs.
     */
    private static final char PAIRED = Character.MIN_SURROGATE;

    /** Names in a chunk of the table, about, where each is of one series. */
    private static final int CHUNK_NAMES = 64;

    /** Above every byte of UTF-8. */
    private static final byte[] AFTER_ALL = {(byte) 0xFF};

    private final SortedTable table;
    private final byte[] start;
    private final Supplier<RoaringBitmap> all;

    /**
     * @param start what the terms of the kind begin with
     */
    FileNames(SortedTable table, byte[] start, Supplier<RoaringBitmap> all) {
        this.table = table;
        this.start = start;
        this.all = all;
    }

    /** The series of a term; none if it is not there. */
    static RoaringBitmap of(SortedTable table, byte[] term) {
        RoaringBitmap found = new RoaringBitmap();
        TableCursor cursor = table.cursor();
        if (cursor.seek(term, term.length) && cursor.isAt(term, term.length)) {
            Numbers.addTo(found, cursor.bytes(), cursor.valueFrom(), cursor.valueTo());
        }
        return found;
    }

    @Override
    public int size() {
        byte[] end = Terms.named(start, AFTER_ALL);
        int first = table.chunkOf(start, start.length, 0);
        return (table.chunkOf(end, end.length, first) - first) * CHUNK_NAMES;
    }

    @Override
    public RoaringBitmap of(String name) {
        return of(table, Terms.named(start, name));
    }

    @Override
    public RoaringBitmap ofAny(Predicate<String> wanted) {
        RoaringBitmap found = new RoaringBitmap();
        TableCursor cursor = table.cursor();
        for (boolean more = cursor.seek(start, start.length);
                more && isOfKind(cursor);
                more = cursor.next()) {
            if (isName(cursor) && wanted.test(name(cursor))) {
                Numbers.addTo(found, cursor.bytes(), cursor.valueFrom(), cursor.valueTo());
            }
        }
        return found;
    }

    @Override
    public RoaringBitmap ofAll() {
        return all.get();
    }

    @Override
    public void forEach(RoaringBitmap series, String after, Visitor visitor) {
        byte[] first = after == null || hasPairs(after) ? start : Terms.named(start, after);
        TableCursor cursor = table.cursor();
        for (boolean more = cursor.seek(first, first.length);
                more && isOfKind(cursor);
                more = cursor.next()) {
            if (isName(cursor)
                    && Numbers.meet(series, cursor.bytes(), cursor.valueFrom(), cursor.valueTo())) {
                String name = name(cursor);
                if (!visitor.name(name) && !hasPairs(name)) {
                    return;
                }
            }
        }
    }

    private static boolean hasPairs(String name) {
        return name.chars().anyMatch(character -> character >= PAIRED);
    }

    private boolean isOfKind(TableCursor cursor) {
        return cursor.length() >= start.length
                && Arrays.equals(cursor.key(), 0, start.length, start, 0, start.length);
    }

    /** The first of a tag stands for the tag itself; an empty measurement is a name. */
    private boolean isName(TableCursor cursor) {
        return cursor.length() > start.length || start.length == 1;
    }

    private String name(TableCursor cursor) {
        int length = cursor.length() - start.length;
        return new String(cursor.key(), start.length, length, StandardCharsets.UTF_8);
    }
}
