package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.storage.index.SeriesCatalog;
import java.util.ArrayList;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/** Finds the series of a measurement that have the same values of some tags as one of them. */
final class GroupPostings {
    private static final int REPLACEMENT = 0xFFFD;

    private GroupPostings() {}

    /** Names that differ in bytes which are not UTF-8 are different groups, but equal as texts. */
    static boolean isAmbiguous(String name) {
        return name.indexOf(REPLACEMENT) >= 0;
    }

    /** In all shards of the database; none if its name is ambiguous. */
    static RoaringBitmap of(SeriesCatalog catalog, SeriesKey key, List<String> tags) {
        if (isAmbiguous(key.toString())) {
            return new RoaringBitmap();
        }
        List<SeriesPredicate> parts = new ArrayList<>();
        tags.forEach(tag -> parts.add(new SeriesPredicate.TagIs(tag, key.tag(tag))));
        parts.add(new SeriesPredicate.MeasurementIs(key.measurement()));
        return catalog.selectHeld(new SeriesPredicate.All(parts), null);
    }
}
