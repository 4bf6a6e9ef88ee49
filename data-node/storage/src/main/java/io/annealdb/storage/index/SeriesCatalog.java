package io.annealdb.storage.index;

import com.google.common.collect.ImmutableSortedSet;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TagValue;
import io.annealdb.storage.series.KeyVisitor;
import io.annealdb.storage.series.PatternMatches;
import io.annealdb.storage.series.Selection;
import io.annealdb.storage.series.SeriesFile;
import io.annealdb.storage.series.SeriesSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * Answers questions about all series of a database: those about the newest under the index's lock,
 * those about files, which may take long, under none.
 */
final class SeriesCatalog {
    private final Object lock;
    private final SeriesNumbers numbers;
    private final GoneSeries gone;
    private final PatternMatches matches = new PatternMatches();

    SeriesCatalog(Object lock, SeriesNumbers numbers, GoneSeries gone) {
        this.lock = lock;
        this.numbers = numbers;
        this.gone = gone;
    }

    private void forEachSet(Consumer<SeriesSet> question) {
        List<SeriesFile> files;
        synchronized (lock) {
            files = pinned();
            for (SeriesSet set : numbers.sets()) {
                if (!(set instanceof SeriesFile)) {
                    question.accept(set);
                }
            }
        }
        try {
            files.forEach(question);
        } finally {
            files.forEach(SeriesFile::unpin);
        }
    }

    /** Files that stay until they are unpinned; to be asked for under the lock. */
    List<SeriesFile> pinned() {
        List<SeriesFile> files = numbers.files();
        files.forEach(SeriesFile::pin);
        return files;
    }

    /** The keys of some series; given under no lock. */
    void forEachKey(RoaringBitmap some, SeriesKey after, KeyVisitor visitor) {
        if (some.isEmpty()) {
            return;
        }
        try (SeriesListing now = listing()) {
            now.forEach(some, after, visitor);
        }
    }

    /** All series as they are. */
    SeriesListing listing() {
        synchronized (lock) {
            List<KeysInMemory> newest = new ArrayList<>();
            newest.add(numbers.newest().keys());
            if (numbers.leaving() != null) {
                newest.add(numbers.leaving().keys());
            }
            return new SeriesListing(newest, pinned());
        }
    }

    /** Numbers of the series that match; a bitmap of the caller's own. */
    RoaringBitmap select(SeriesPredicate predicate) {
        RoaringBitmap found = new RoaringBitmap();
        forEachSet(set -> found.or(new Selection(set, matches).of(predicate, set.numbers())));
        return withoutGone(found);
    }

    /** The same of some series alone. */
    RoaringBitmap select(SeriesPredicate predicate, RoaringBitmap among) {
        RoaringBitmap found = new RoaringBitmap();
        forEachSet(
                set -> {
                    if (RoaringBitmap.intersects(among, set.numbers())) {
                        found.or(
                                RoaringBitmap.and(
                                        among, new Selection(set, matches).of(predicate, among)));
                    }
                });
        return withoutGone(found);
    }

    private RoaringBitmap withoutGone(RoaringBitmap found) {
        synchronized (lock) {
            found.andNot(gone.numbers());
        }
        return found;
    }

    /** By measurement: the tags that some series have. */
    SortedMap<String, SortedSet<String>> tagKeys(RoaringBitmap some) {
        SortedMap<String, SortedSet<String>> found = new TreeMap<>();
        forEachSubset(
                some,
                subset ->
                        subset.addTagKeys(
                                name -> found.computeIfAbsent(name, first -> new TreeSet<>())));
        return found;
    }

    /** The first so many measurements of some series. */
    SortedSet<String> measurements(RoaringBitmap some, int max) {
        List<String> found = new ArrayList<>();
        forEachSubset(
                some,
                subset -> {
                    int before = found.size();
                    subset.forEachMeasurement(
                            name -> {
                                found.add(name);
                                return found.size() - before < max;
                            });
                });
        ImmutableSortedSet<String> all = ImmutableSortedSet.copyOf(found);
        return all.size() > max ? all.headSet(all.asList().get(max)) : all;
    }

    /**
     * The values that some series have.
     *
     * @param keys the tags asked for
     */
    Page<TagValue> tagValues(RoaringBitmap some, Set<String> keys, Page.Wanted<TagValue> wanted) {
        Page.Builder<TagValue> page = new Page.Builder<>(wanted);
        forEachSet(
                set -> {
                    if (RoaringBitmap.intersects(some, set.numbers())) {
                        new SubsetValues(set, some, keys, wanted.after(), page).addAll();
                    }
                });
        return page.build();
    }

    private void forEachSubset(RoaringBitmap some, Consumer<SubsetNames> question) {
        forEachSet(
                set -> {
                    if (RoaringBitmap.intersects(some, set.numbers())) {
                        question.accept(new SubsetNames(set, some));
                    }
                });
    }
}
