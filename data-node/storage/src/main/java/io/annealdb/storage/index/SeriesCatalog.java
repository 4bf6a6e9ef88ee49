package io.annealdb.storage.index;

import com.google.common.collect.ImmutableSortedSet;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TagValue;
import io.annealdb.storage.series.KeyVisitor;
import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.PatternMatches;
import io.annealdb.storage.series.Selection;
import io.annealdb.storage.series.SeriesFile;
import io.annealdb.storage.series.SeriesSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.roaringbitmap.RoaringBitmap;

/**
 * Answers questions about all series of a database: those about the newest under the index's lock,
 * those about files, which may take long, under none.
 */
final class SeriesCatalog {
    /** Reading the key of a series costs about as much as passing over so many names. */
    private static final int KEY_COST = 32;

    /** Or as much as trying so many tags on a measurement. */
    private static final int PAIRS_A_KEY = 8;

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
        forEachSet(
                set ->
                        addTagKeys(
                                set,
                                some,
                                name -> found.computeIfAbsent(name, first -> new TreeSet<>())));
        return found;
    }

    /**
     * Tries each tag on each measurement; where these pairs are many, as with the labels of
     * thousands of Prometheus metrics, reads the keys.
     *
     * @param tagsOf a measurement's, to be added to
     */
    private static void addTagKeys(
            SeriesSet set, RoaringBitmap some, Function<String, Set<String>> tagsOf) {
        if (!RoaringBitmap.intersects(some, set.numbers())) {
            return;
        }
        Set<String> measurements = measurements(set, some);
        if (areKeysCheaper(set, some, (long) measurements.size() * set.tags().size())) {
            set.forEach(
                    some,
                    null,
                    (key, number) -> {
                        tagsOf.apply(key.measurement()).addAll(key.tags().keySet());
                        return true;
                    });
            return;
        }
        Map<String, RoaringBitmap> tagged = new HashMap<>();
        set.tags().forEach(tag -> tagged.put(tag, set.values(tag).ofAll()));
        for (String name : measurements) {
            RoaringBitmap members = RoaringBitmap.and(set.measurements().of(name), some);
            Set<String> tags = tagsOf.apply(name);
            tagged.forEach(
                    (tag, having) -> {
                        if (RoaringBitmap.intersects(having, members)) {
                            tags.add(tag);
                        }
                    });
        }
    }

    private static Set<String> measurements(SeriesSet set, RoaringBitmap some) {
        Set<String> names = new HashSet<>();
        forEachMeasurementName(
                set,
                some,
                name -> {
                    names.add(name);
                    return true;
                });
        return names;
    }

    /**
     * @param pairs of a measurement and a tag, which would be tried instead
     */
    private static boolean areKeysCheaper(SeriesSet set, RoaringBitmap some, long pairs) {
        return (long) RoaringBitmap.andCardinality(some, set.numbers()) * PAIRS_A_KEY < pairs;
    }

    private static void forEachMeasurementName(
            SeriesSet set, RoaringBitmap some, Names.Visitor visitor) {
        forEachName(set, set.measurements(), SeriesKey::measurement, some, null, visitor);
    }

    private interface MeasurementVisitor {
        void measurement(String name, RoaringBitmap members);
    }

    private static void forEachMeasurement(
            SeriesSet set,
            RoaringBitmap some,
            Predicate<String> wanted,
            MeasurementVisitor visitor) {
        Names measurements = set.measurements();
        forEachMeasurementName(
                set,
                some,
                name -> {
                    if (wanted.test(name)) {
                        visitor.measurement(name, RoaringBitmap.and(measurements.of(name), some));
                    }
                    return true;
                });
    }

    /**
     * As {@link Names#forEach}; where the series are few and the names many, out of their keys.
     *
     * @param nameOf null for a series that has none
     */
    private static void forEachName(
            SeriesSet set,
            Names names,
            Function<SeriesKey, String> nameOf,
            RoaringBitmap some,
            String after,
            Names.Visitor visitor) {
        if (RoaringBitmap.andCardinality(some, set.numbers()) >= names.size() / KEY_COST) {
            names.forEach(some, after, visitor);
            return;
        }
        Set<String> found = new HashSet<>();
        set.forEach(
                some,
                null,
                (key, number) -> {
                    String name = nameOf.apply(key);
                    if (name != null && found.add(name)) {
                        visitor.name(name);
                    }
                    return true;
                });
    }

    /** The first so many measurements of some series. */
    SortedSet<String> measurements(RoaringBitmap some, int max) {
        List<String> found = new ArrayList<>();
        forEachSet(
                set -> {
                    int before = found.size();
                    forEachMeasurementName(
                            set,
                            some,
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
                    if (keys.size() > PAIRS_A_KEY
                            && areKeysCheaper(
                                    set,
                                    some,
                                    (long) measurements(set, some).size() * keys.size())) {
                        addValuesOfKeys(set, some, keys, page);
                    } else {
                        addValuesOfNames(set, some, keys, wanted.after(), page);
                    }
                });
        return page.build();
    }

    private static void addValuesOfKeys(
            SeriesSet set, RoaringBitmap some, Set<String> tags, Page.Builder<TagValue> page) {
        set.forEach(
                some,
                null,
                (key, number) -> {
                    TagValue.forEachOf(key, tags, page::add);
                    return true;
                });
    }

    private static void addValuesOfNames(
            SeriesSet set,
            RoaringBitmap some,
            Set<String> keys,
            TagValue after,
            Page.Builder<TagValue> page) {
        List<String> sorted = keys.stream().sorted().toList();
        String first = after == null ? "" : after.measurement();
        forEachMeasurement(
                set,
                some,
                name -> name.compareTo(first) >= 0 && !page.isLeftOut(new TagValue(name, "", "")),
                (name, members) -> {
                    for (String key : sorted) {
                        addValues(set, name, members, key, after, page);
                    }
                });
    }

    private static void addValues(
            SeriesSet set,
            String measurement,
            RoaringBitmap members,
            String key,
            TagValue after,
            Page.Builder<TagValue> page) {
        int order = after == null ? -1 : after.compareTag(measurement, key);
        if (order <= 0 && !page.isLeftOut(new TagValue(measurement, key, ""))) {
            forEachName(
                    set,
                    set.values(key),
                    series -> series.tags().get(key),
                    members,
                    order == 0 ? after.value() : null,
                    value -> {
                        TagValue next = new TagValue(measurement, key, value);
                        page.add(next);
                        return !page.isLeftOut(next);
                    });
        }
    }
}
