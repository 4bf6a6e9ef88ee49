package io.annealdb.storage.index;

import io.annealdb.points.TagValue;
import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.PostingsCache;
import io.annealdb.storage.series.SeriesSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.roaringbitmap.RoaringBitmap;

/**
 * Lists the tags or values of many series of a file by a {@link TagSummary}. These are cached, as
 * are its measurements: the cost goes with the names then, and not with the series. For any thread.
 */
final class TagSummaries {
    /** One entry takes at most one part in so many of the cache. */
    private static final int CACHE_SHARE = 4;

    /** To find the series of more than one in so many measurements costs more than it saves. */
    private static final int UNCERTAIN_SHARE = 8;

    /** For less than one part in so many of a file's series, no summary is read. */
    private static final int SERIES_SHARE = 8;

    /** So many measurements show whether most have some of the series. */
    private static final int SAMPLED = 8;

    /**
     * @param tags whose values it has, sorted; none for a summary of all tags
     */
    private record Key(Object file, List<String> tags) {}

    /**
     * @param summary empty if it is too large
     */
    private record Entry(Optional<TagSummary> summary) {}

    private final PostingsCache cache;
    private final MeasurementTables tables;

    TagSummaries(PostingsCache cache, MeasurementTables tables) {
        this.cache = cache;
        this.tables = tables;
    }

    /**
     * Visits the measurements of some series, if these include the witnesses of nearly all.
     *
     * @param file a set that does not change
     * @return false if it has visited none
     */
    boolean listsMeasurements(SeriesSet file, RoaringBitmap some, Names.Visitor visitor) {
        FileMeasurements all = measurementsFor(file, some);
        List<String> names = all.names();
        BitSet uncertain = all.uncertainFor(some);
        if (names.isEmpty() || UNCERTAIN_SHARE * uncertain.cardinality() > names.size()) {
            return false;
        }
        for (int ordinal = 0; ordinal < names.size(); ordinal++) {
            String name = names.get(ordinal);
            boolean present =
                    !uncertain.get(ordinal) || !file.measurements().of(name, some).isEmpty();
            if (present && !visitor.name(name)) {
                break;
            }
        }
        return true;
    }

    /**
     * Adds the values that some series are known to have.
     *
     * @param file a set that does not change
     * @return the series whose values are left to the caller; not to be changed
     */
    RoaringBitmap addValues(
            SeriesSet file, RoaringBitmap some, Set<String> wanted, FirstValues page) {
        List<String> tags = wanted.stream().filter(file.tags()::contains).sorted().toList();
        if (tags.isEmpty() || page.valuesMax() < Long.MAX_VALUE) {
            return some; // a limit ends each measurement after a few of its keys or postings
        }
        return forEachKnown(
                file,
                some,
                tags,
                value -> {
                    page.add(value);
                    return !page.isLeftOut(value);
                });
    }

    /**
     * The same for their tags.
     *
     * @param tags to be added to; has each measurement of these series
     */
    RoaringBitmap addTags(SeriesSet file, RoaringBitmap some, Map<String, SortedSet<String>> tags) {
        return forEachKnown(
                file,
                some,
                List.of(),
                tag -> {
                    tags.computeIfAbsent(tag.measurement(), _ -> new TreeSet<>()).add(tag.key());
                    return true;
                });
    }

    private RoaringBitmap forEachKnown(
            SeriesSet file, RoaringBitmap some, List<String> tags, Predicate<TagValue> visitor) {
        List<String> measurements = measurementsFor(file, some).names();
        Optional<TagSummary> summary =
                measurements.isEmpty() ? Optional.empty() : load(file, measurements, tags);
        if (summary.isEmpty()) {
            return some;
        }

        BitSet skipped =
                RoaringBitmap.andNotCardinality(file.numbers(), some) == 0
                        ? new BitSet()
                        : summary.get().uncertainFor(some);
        List<String> uncertain = present(file, some, measurements, skipped);
        if (UNCERTAIN_SHARE * uncertain.size() > measurements.size()) {
            return some;
        }
        summary.get().forEach(measurements, skipped, visitor);
        RoaringBitmap left = file.measurements().ofAny(uncertain);
        left.and(some);
        return left;
    }

    /** Of many measurements, leaves out those without any of the series, as FROM may have done. */
    private List<String> present(
            SeriesSet file, RoaringBitmap some, List<String> measurements, BitSet ordinals) {
        List<String> all = ordinals.stream().mapToObj(measurements::get).toList();
        if (UNCERTAIN_SHARE * all.size() <= measurements.size()
                || areMostPresent(file, some, all)) {
            return all;
        }
        Set<String> names = new HashSet<>(all);
        List<String> present = new ArrayList<>();
        new SubsetNames(file, tables, some)
                .forEachMeasurement(
                        null,
                        name -> {
                            if (names.contains(name)) {
                                present.add(name);
                            }
                            return true;
                        });
        return present;
    }

    /** By a sample. */
    private static boolean areMostPresent(SeriesSet file, RoaringBitmap some, List<String> names) {
        long present =
                IntStream.range(0, SAMPLED)
                        .mapToObj(at -> names.get(at * names.size() / SAMPLED))
                        .filter(name -> !file.measurements().of(name, some).isEmpty())
                        .count();
        return 2 * present > SAMPLED;
    }

    /** None for few of its series. */
    private FileMeasurements measurementsFor(SeriesSet file, RoaringBitmap some) {
        long size = RoaringBitmap.andCardinality(some, file.numbers());
        if (SERIES_SHARE * size <= file.numbers().getLongCardinality()) {
            return FileMeasurements.NONE;
        }
        return cache.find(file.identity(), FileMeasurements.class)
                .orElseGet(() -> {
                    FileMeasurements read =
                            FileMeasurements.read(file, cache.bytesMax() / CACHE_SHARE);
                    cache.put(file.identity(), read, read.heapBytes());
                    return read;
                });
    }

    private Optional<TagSummary> load(
            SeriesSet file, List<String> measurements, List<String> tags) {
        Key key = new Key(file.identity(), tags);
        Optional<Entry> known = cache.find(key, Entry.class);
        if (known.isPresent()) {
            return known.get().summary;
        }
        Optional<TagSummary> summary = read(file, measurements, tags);
        long bytes = summary.map(TagSummary::heapBytes).orElse(0L);
        cache.put(key, new Entry(summary), bytes + MeasurementTable.namesBytes(tags));
        return summary;
    }

    private Optional<TagSummary> read(
            SeriesSet file, List<String> measurements, List<String> tags) {
        TagSummary.Builder summary = new TagSummary.Builder(cache.bytesMax() / CACHE_SHARE);
        MeasurementJoin.forEachRange(
                file,
                tables,
                file.numbers(),
                measurements,
                join -> {
                    if (tags.isEmpty()) {
                        addTags(file, join, summary);
                    }
                    tags.forEach(tag -> addValues(file, tag, join, summary));
                });
        return summary.build();
    }

    private static void addTags(SeriesSet file, MeasurementJoin join, TagSummary.Builder summary) {
        for (String tag : file.tags()) {
            summary.add(
                    join,
                    tag,
                    "",
                    each ->
                            RoaringBitmap.and(file.values(tag).ofAll(), join.series())
                                    .forEach(each));
        }
    }

    private static void addValues(
            SeriesSet file, String tag, MeasurementJoin join, TagSummary.Builder summary) {
        file.values(tag)
                .forEachPostings(
                        join.series(),
                        (value, postings) -> {
                            summary.add(join, tag, value, postings);
                            return !summary.isTooLarge();
                        });
    }
}
