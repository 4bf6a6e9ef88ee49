package io.annealdb.storage.series;

import io.annealdb.points.regex.Prefix;
import io.annealdb.points.regex.TextPattern;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.roaringbitmap.RoaringBitmap;

/** The names of one kind in a file, which stand there in the order of their bytes. */
final class FileNames implements Names {
    /** Names in a chunk of the table, about, where each is of one series. */
    static final int CHUNK_NAMES = 64;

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
        if (cursor.seekExactly(term)) {
            Numbers.addTo(found, cursor.bytes(), cursor.valueFrom(), cursor.valueTo());
        }
        return found;
    }

    @Override
    public int size() {
        return countFrom(start);
    }

    /** How many terms begin with some bytes, about. */
    private int countFrom(byte[] begin) {
        byte[] end = Terms.named(begin, AFTER_ALL);
        int first = table.chunkOf(begin, begin.length, 0);
        return (table.chunkOf(end, end.length, first) - first) * CHUNK_NAMES;
    }

    @Override
    public int triedBy(TextPattern pattern) {
        long count = 0;
        for (Prefix prefix : pattern.prefixes()) {
            count += prefix.whole() ? 1 : countFrom(Terms.named(start, prefix.text()));
        }
        return (int) Math.min(count, size());
    }

    @Override
    public RoaringBitmap of(String name) {
        return of(table, Terms.named(start, name));
    }

    @Override
    public RoaringBitmap of(String name, RoaringBitmap among) {
        return of(table, Terms.named(start, name), among);
    }

    /** Those of some series that have a term. */
    static RoaringBitmap of(SortedTable table, byte[] term, RoaringBitmap among) {
        TableCursor cursor = table.cursor();
        return cursor.seekExactly(term) ? seriesAt(cursor, among) : new RoaringBitmap();
    }

    private static RoaringBitmap seriesAt(TableCursor cursor, RoaringBitmap among) {
        RoaringBitmap found = new RoaringBitmap();
        Numbers.addTo(found, cursor.bytes(), cursor.valueFrom(), cursor.valueTo(), among);
        found.and(among);
        return found;
    }

    /** Those of its chunk. */
    @Override
    public long postingsBytes(String name) {
        byte[] term = Terms.named(start, name);
        int chunk = table.chunkOf(term, term.length, 0);
        return chunk < table.chunkCount() ? table.bytesOf(chunk, chunk + 1) : 0;
    }

    /** In one pass over the table. */
    @Override
    public RoaringBitmap ofAny(List<String> names) {
        byte[][] terms = new byte[names.size()][];
        Arrays.setAll(terms, i -> Terms.named(start, names.get(i)));
        Arrays.sort(terms, Arrays::compareUnsigned);
        SeriesUnion found = new SeriesUnion();
        TableCursor cursor = table.cursor();
        for (int i = 0; i < terms.length && cursor.seek(terms[i], terms[i].length); i++) {
            if (cursor.isAt(terms[i], terms[i].length)) {
                Numbers.addTo(found, cursor.bytes(), cursor.valueFrom(), cursor.valueTo(), null);
            }
        }
        return found.finish();
    }

    @Override
    public RoaringBitmap matching(TextPattern pattern, RoaringBitmap among, Runnable step) {
        if (matchesAll(pattern, step)) {
            return RoaringBitmap.and(ofAll(), among);
        }
        Map<byte[], Boolean> wholeByTerm = new TreeMap<>(Arrays::compareUnsigned);
        for (Prefix prefix : pattern.prefixes()) {
            wholeByTerm.merge(
                    Terms.named(start, prefix.text()), prefix.whole(), Boolean::logicalAnd);
        }
        SeriesUnion found = new SeriesUnion();
        TableCursor cursor = table.cursor();
        wholeByTerm.forEach((term, whole) -> {
            for (boolean more = cursor.seek(term, term.length);
                    more && startsWith(cursor, term) && (!whole || cursor.length() == term.length);
                    more = !whole && cursor.next()) {
                step.run();
                if (isName(cursor) && pattern.find(cursor.key(), start.length, cursor.length())) {
                    Numbers.addTo(
                            found, cursor.bytes(), cursor.valueFrom(), cursor.valueTo(), among);
                }
            }
        });
        return found.finish(among);
    }

    /** Decodes no postings. Any other pattern mostly fails on one of the first names. */
    private boolean matchesAll(TextPattern pattern, Runnable step) {
        List<Prefix> prefixes = pattern.prefixes();
        return prefixes.size() == 1
                && !prefixes.getFirst().whole()
                && prefixes.getFirst().text().isEmpty()
                && forEachName(cursor -> {
                    step.run();
                    return pattern.find(cursor.key(), start.length, cursor.length());
                });
    }

    @Override
    public RoaringBitmap ofAll() {
        return all.get();
    }

    @Override
    public void forEach(RoaringBitmap series, String after, Visitor visitor) {
        forEachWithin(Long.MAX_VALUE, series, after, visitor);
    }

    @Override
    public boolean forEachWithin(
            long namesMax, RoaringBitmap series, String after, Visitor visitor) {
        byte[] first =
                after != null && Names.ordersAsBytes(after) ? Terms.named(start, after) : start;
        WantedNumbers wanted = new WantedNumbers(series);
        TableCursor cursor = table.cursor();
        boolean more = cursor.seek(first, first.length);
        long lastChunk = cursor.chunk() + namesMax / CHUNK_NAMES;
        for (; more && startsWith(cursor, start); more = cursor.next()) {
            if (cursor.chunk() > lastChunk) {
                return false;
            }
            if (isName(cursor)
                    && Numbers.meet(wanted, cursor.bytes(), cursor.valueFrom(), cursor.valueTo())) {
                String name = name(cursor);
                if (!visitor.name(name) && Names.ordersAsBytes(name)) {
                    break;
                }
            }
        }
        return true;
    }

    @Override
    public boolean forEachWithSeries(
            RoaringBitmap among, BiPredicate<String, RoaringBitmap> visitor) {
        return forEachName(cursor -> visitor.test(name(cursor), seriesAt(cursor, among)));
    }

    @Override
    public void forEachPostings(RoaringBitmap among, BiPredicate<String, Postings> visitor) {
        forEachName(cursor ->
                visitor.test(
                        name(cursor),
                        each ->
                                Numbers.forEach(
                                        cursor.bytes(),
                                        cursor.valueFrom(),
                                        cursor.valueTo(),
                                        among,
                                        each)));
    }

    /** Returns false as soon as the visitor does. */
    private boolean forEachName(Predicate<TableCursor> visitor) {
        TableCursor cursor = table.cursor();
        boolean more = cursor.seek(start, start.length);
        for (; more && startsWith(cursor, start); more = cursor.next()) {
            if (isName(cursor) && !visitor.test(cursor)) {
                return false;
            }
        }
        return true;
    }

    private static boolean startsWith(TableCursor cursor, byte[] term) {
        return cursor.length() >= term.length
                && Arrays.equals(cursor.key(), 0, term.length, term, 0, term.length);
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
