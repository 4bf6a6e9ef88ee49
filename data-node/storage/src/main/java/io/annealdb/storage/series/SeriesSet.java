package io.annealdb.storage.series;

import io.annealdb.points.SeriesKey;
import java.util.Set;
import java.util.function.Consumer;
import org.roaringbitmap.RoaringBitmap;

/** Some series of a database, each with its number: the newest in memory, or those of a file. */
public interface SeriesSet {
    /** The numbers of all; not to be changed. */
    RoaringBitmap numbers();

    /** The same object for all views of these series, also as they grow; it holds nothing. */
    Object identity();

    /** The number of a key, -1 if it is none of these. */
    int find(SeriesKey key);

    /** The key of a number that is among these. */
    SeriesKey key(int number);

    /**
     * Visits the keys of those that are among some series.
     *
     * @param after keys up to this one may be left out; null for none
     */
    void forEach(RoaringBitmap some, SeriesKey after, KeyVisitor visitor);

    /** The same where all are wanted. */
    default void forEach(RoaringBitmap some, Consumer<SeriesKey> each) {
        forEach(
                some,
                null,
                (key, number) -> {
                    each.accept(key);
                    return true;
                });
    }

    /** The keys of some of these series that have one measurement; a key may come twice. */
    default void forEachOf(String measurement, RoaringBitmap members, Consumer<SeriesKey> each) {
        forEach(members, each);
    }

    /**
     * Whether it costs less to find the keys of some of these series than to pass over so many
     * names.
     *
     * @param members at least one
     */
    default boolean findsKeysWithin(RoaringBitmap members, long namesMax) {
        return namesMax > 0;
    }

    Names measurements();

    /** The values of a tag; without any where none of these has the tag. */
    Names values(String tag);

    /** Whether one of some series is among these, and has a tag. */
    default boolean anyHasTag(RoaringBitmap some, String tag) {
        return RoaringBitmap.intersects(some, values(tag).ofAll());
    }

    /** How many of some series are among these, and have a tag. */
    default int countWithTag(RoaringBitmap some, String tag) {
        return RoaringBitmap.andCardinality(some, values(tag).ofAll());
    }

    /** A set that lasts gives the same one each time. */
    default MeasurementTags measurementTags() {
        return new MeasurementTags(this);
    }

    /** The tags that any of these has. */
    Set<String> tags();
}
