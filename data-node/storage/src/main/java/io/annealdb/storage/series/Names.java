package io.annealdb.storage.series;

import io.annealdb.points.regex.TextPattern;
import java.util.List;
import java.util.function.BiPredicate;
import org.roaringbitmap.IntConsumer;
import org.roaringbitmap.RoaringBitmap;

/** Texts, and which series have each: the measurements, or the values of a tag. */
public interface Names {
    /** How many names there are, about. */
    int size();

    /** The series that have a name; a bitmap of the caller's own. */
    RoaringBitmap of(String name);

    /** The same among some series: the cost goes with these. */
    RoaringBitmap of(String name, RoaringBitmap among);

    /** How large the postings of a name are, about; reads none. */
    long postingsBytes(String name);

    /** The series that have any of some names; a bitmap of the caller's own. */
    default RoaringBitmap ofAny(List<String> names) {
        SeriesUnion found = new SeriesUnion();
        names.forEach(name -> found.add(of(name)));
        return found.finish();
    }

    /**
     * Those of some series whose name matches; a bitmap of the caller's own.
     *
     * @param step run before each name is tried
     */
    RoaringBitmap matching(TextPattern pattern, RoaringBitmap among, Runnable step);

    /** How many names {@link #matching} tries, about. */
    int triedBy(TextPattern pattern);

    /** The series that have any; not to be changed. */
    RoaringBitmap ofAll();

    /**
     * Visits each name that one of some series has.
     *
     * @param after names up to this one may be left out; null for none
     */
    void forEach(RoaringBitmap series, String after, Visitor visitor);

    /**
     * The same, but it may give up after it has passed over so many names, about.
     *
     * @return false if it has
     */
    default boolean forEachWithin(
            long namesMax, RoaringBitmap series, String after, Visitor visitor) {
        if (size() > namesMax) {
            return false;
        }
        forEach(series, after, visitor);
        return true;
    }

    /**
     * Visits all names, each with those of some series that have it: perhaps none.
     *
     * @param visitor returns false to end it
     * @return false if the visitor has
     */
    boolean forEachWithSeries(RoaringBitmap among, BiPredicate<String, RoaringBitmap> visitor);

    /**
     * The same without a bitmap for each name; other series may come too.
     *
     * @param visitor returns false to end it
     */
    void forEachPostings(RoaringBitmap among, BiPredicate<String, Postings> visitor);

    /**
     * Whether the names that are above one by their bytes are above it as texts too. The orders of
     * UTF-8 and UTF-16 differ from U+D800 on.
     */
    static boolean ordersAsBytes(String name) {
        return name.chars().allMatch(character -> character < Character.MIN_SURROGATE);
    }

    /** The series of the name that is being visited. */
    interface Postings {
        /**
         * @param each may run under a lock that writers need
         */
        void forEach(IntConsumer each);
    }

    interface Visitor {
        /**
         * @return false if no name above this one is wanted; some may come all the same
         */
        boolean name(String name);
    }
}
