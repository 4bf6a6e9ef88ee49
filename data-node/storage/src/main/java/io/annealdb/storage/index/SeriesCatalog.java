package io.annealdb.storage.index;

import com.google.common.collect.ImmutableSortedMap;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.TagValue;
import io.annealdb.storage.series.DamagedSeriesException;
import io.annealdb.storage.series.KeyVisitor;
import io.annealdb.storage.series.PatternMatches;
import io.annealdb.storage.series.Selection;
import io.annealdb.storage.series.SeriesFile;
import io.annealdb.storage.series.SeriesSet;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import org.roaringbitmap.RoaringBitmap;

/**
 * Answers questions about all series of a database. Writers need the index's lock, so only lookups
 * among the newest series hold it: no search, no listing of names, no read of a file.
 */
public final class SeriesCatalog {
    /** Regular expressions are tried on so many series of shards that may not be read. */
    private static final int SEARCHED_AHEAD_MAX = 1_024;

    private final Object lock;
    private final SeriesNumbers numbers;
    private final GoneSeries gone;
    private final MeasurementTables tables;
    private final TagSummaries summaries;
    private final PatternMatches matches = new PatternMatches();
    private final RecentSelections recent;
    private final RecentKeys recentKeys = new RecentKeys();

    SeriesCatalog(Object lock, SeriesNumbers numbers, GoneSeries gone, SeriesHeap heap) {
        this.lock = lock;
        this.numbers = numbers;
        this.gone = gone;
        this.tables = new MeasurementTables(heap.postings());
        this.summaries = new TagSummaries(heap.summaries(), tables);
        this.recent = new RecentSelections(numbers);
    }

    /**
     * @param goesThroughNames whether the question may take long among the newest series too
     */
    private void forEachSet(boolean goesThroughNames, Consumer<SeriesSet> question) {
        List<SeriesFile> files = List.of();
        List<SeriesSet> unlocked = new ArrayList<>();
        try {
            synchronized (lock) {
                files = pinned();
                for (SeriesSet set : numbers.sets()) {
                    if (!(set instanceof SeriesHead head)) {
                        unlocked.add(set);
                    } else if (goesThroughNames) {
                        unlocked.add(new HeadView(head, lock));
                    } else {
                        question.accept(head);
                    }
                }
            }
            unlocked.forEach(question);
        } finally {
            files.forEach(SeriesFile::unpin);
        }
    }

    /**
     * Files that stay until they are unpinned; to be asked for under the lock.
     *
     * @throws ClosedSeriesException if the index is closed
     */
    List<SeriesFile> pinned() {
        List<SeriesFile> files = numbers.files();
        for (int count = 0; count < files.size(); count++) {
            if (!files.get(count).pinUnlessClosed()) {
                files.subList(0, count).forEach(SeriesFile::unpin);
                throw new ClosedSeriesException(files.get(count).path());
            }
        }
        return files;
    }

    /** The keys of some series, in any order; given under no lock. */
    public void forEachKey(RoaringBitmap some, ObjIntConsumer<SeriesKey> visitor) {
        forEachKey(some, null, KeyVisitor.ofAll(visitor));
    }

    /**
     * The same of those above a key, until no more are wanted.
     *
     * @param after null for all
     */
    public void forEachKey(RoaringBitmap some, SeriesKey after, KeyVisitor visitor) {
        if (some.isEmpty()) {
            return;
        }
        try (SeriesListing now = listing()) {
            now.forEach(some, after, visitor);
        }
    }

    /**
     * The keys of some series whose blocks are to be read. Those of each series file, and of each
     * table in memory, come in their order: block files have the same, so few reads fetch them.
     */
    public void forEachToRead(RoaringBitmap some, ObjIntConsumer<SeriesKey> visitor) {
        forEachToReadWhile(some, KeyVisitor.ofAll(visitor));
    }

    /** The same until no more are wanted. */
    public void forEachToReadWhile(RoaringBitmap some, KeyVisitor visitor) {
        if (some.isEmpty()) {
            return;
        }
        try (SeriesListing now = listing()) {
            now.forEachToRead(some, visitor);
        }
    }

    /** All series as they are, for whoever reads many in their order. */
    public SeriesListing listing() {
        synchronized (lock) {
            List<KeysInMemory> newest = new ArrayList<>();
            newest.add(numbers.newest().keys());
            if (numbers.leaving() != null) {
                newest.add(numbers.leaving().keys());
            }
            return new SeriesListing(newest, pinned(), recentKeys);
        }
    }

    /** Numbers of the series that match; a bitmap of the caller's own. */
    public RoaringBitmap select(SeriesPredicate predicate) {
        return select(predicate, null);
    }

    /** The same of some series alone, as those of a shard: the cost goes with these. */
    public RoaringBitmap select(SeriesPredicate predicate, RoaringBitmap among) {
        return select(predicate, among, () -> {});
    }

    /**
     * @param among null for all
     * @param checkpoint run every few names that a regular expression is tried on; ends it by
     *     throwing
     */
    public RoaringBitmap select(
            SeriesPredicate predicate, RoaringBitmap among, Runnable checkpoint) {
        if (among != null && among.isEmpty()) {
            return new RoaringBitmap();
        }
        RecentSelections.Entry entry;
        boolean claimed;
        synchronized (lock) {
            entry = recent.of(predicate);
            RoaringBitmap known = entry.among(among);
            if (known != null) {
                return withoutGone(known);
            }
            claimed = entry.claim();
        }
        Optional<RoaringBitmap> all =
                claimed ? selectAhead(predicate, checkpoint) : Optional.empty();
        if (all.isEmpty()) {
            return withoutGone(selectHeld(predicate, among, checkpoint));
        }
        all.get().runOptimize();
        RoaringBitmap found =
                among == null ? all.get().clone() : RoaringBitmap.and(all.get(), among);
        synchronized (lock) {
            entry.keep(all.get());
            return withoutGone(found);
        }
    }

    /** Of the whole database; empty if that takes large postings, or a long search. */
    private Optional<RoaringBitmap> selectAhead(SeriesPredicate predicate, Runnable checkpoint) {
        SeriesPredicate byNames = Selection.withoutSearches(predicate);
        DoubleSummaryStatistics bytes = new DoubleSummaryStatistics();
        forEachSet(false, set -> bytes.accept(Selection.postingsBytes(byNames, set)));
        if (bytes.getMax() > RecentSelections.BYTES_MAX) {
            return Optional.empty();
        }
        RoaringBitmap named = selectHeld(byNames, null, checkpoint);
        if (!Selection.searches(predicate)) {
            return Optional.of(named);
        }
        return named.cardinalityExceeds(SEARCHED_AHEAD_MAX)
                ? Optional.empty()
                : Optional.of(selectHeld(predicate, named, checkpoint));
    }

    /** The same with those that are gone: deletes apply to them in files that are still read. */
    public RoaringBitmap selectHeld(SeriesPredicate predicate, RoaringBitmap among) {
        return selectHeld(predicate, among, () -> {});
    }

    private RoaringBitmap selectHeld(
            SeriesPredicate predicate, RoaringBitmap among, Runnable checkpoint) {
        RoaringBitmap found = new RoaringBitmap();
        forEachSet(
                Selection.searches(predicate),
                set -> {
                    if (among == null || RoaringBitmap.intersects(among, set.numbers())) {
                        RoaringBitmap tried = among == null ? set.numbers() : among;
                        found.or(new Selection(set, matches, checkpoint).of(predicate, tried));
                    }
                });
        return found;
    }

    private RoaringBitmap withoutGone(RoaringBitmap found) {
        synchronized (lock) {
            found.andNot(gone.numbers());
        }
        return found;
    }

    /**
     * Groups some series by their measurement and some tags, without a look at their keys.
     *
     * @param some at least one
     * @param measurement that of all of them, if it is known
     * @param heapLeft in bytes; the groups take some until they are closed
     * @return empty where that costs more than their keys, or cannot be done
     */
    public Optional<TagGroups> groups(
            RoaringBitmap some,
            Optional<String> measurement,
            ShardContent.Grouping by,
            Semaphore heapLeft,
            Runnable checkpoint) {
        TagGrouping grouping = new TagGrouping(some, measurement, by, heapLeft, checkpoint);
        try {
            forEachSet(true, grouping::add);
        } catch (DamagedSeriesException e) {
            grouping.abandon();
            return Optional.empty(); // the file has reported it, and its keys may be intact
        } catch (RuntimeException | Error e) {
            grouping.abandon();
            throw e;
        }
        return grouping.finish();
    }

    /** The tags that any of some series has. */
    public SortedSet<String> allTags(RoaringBitmap some) {
        SortedSet<String> tags = new TreeSet<>();
        forEachSetOf(some, set -> new SubsetTags(set, tables, some).addAll(tags));
        return tags;
    }

    /** The tags that some series of one measurement have. */
    public SortedSet<String> tagKeysOf(String measurement, RoaringBitmap some) {
        SortedSet<String> tags = new TreeSet<>();
        forEachSet(
                false,
                set -> {
                    if (RoaringBitmap.intersects(some, set.numbers())) {
                        set.measurementTags().addTagKeys(measurement, some, tags);
                    }
                });
        return tags;
    }

    /** By measurement in a range: the tags that some series have. */
    public SortedMap<String, SortedSet<String>> tagKeys(
            RoaringBitmap some, MeasurementRange range) {
        SortedSet<String> names = measurements(some, range);
        Map<String, SortedSet<String>> found = new LinkedHashMap<>();
        // Also one whose series go meanwhile: a shorter answer would say that none follows.
        names.forEach(name -> found.put(name, new TreeSet<>()));
        boolean all = range.after() == null && names.size() < range.max();
        RoaringBitmap wanted = all ? some : seriesOf(List.copyOf(names), some);
        forEachSetOf(
                wanted,
                set -> {
                    RoaringBitmap left =
                            set instanceof SeriesFile
                                    ? summaries.addTags(set, wanted, found)
                                    : wanted;
                    if (!left.isEmpty()) {
                        new SubsetTags(set, tables, left).addTo(found);
                    }
                });
        return ImmutableSortedMap.copyOf(found);
    }

    /** Those of some series that are of some measurements. */
    private RoaringBitmap seriesOf(List<String> names, RoaringBitmap some) {
        RoaringBitmap found = new RoaringBitmap();
        forEachSubset(some, subset -> found.or(subset.seriesOf(names)));
        found.and(some);
        return found;
    }

    /** By measurement in a range: how many of some series it has. */
    public SortedMap<String, Long> seriesCounts(RoaringBitmap some, MeasurementRange range) {
        SortedMap<String, Long> counts = new TreeMap<>();
        measurements(some, range).forEach(name -> counts.put(name, 0L));
        if (!counts.isEmpty()) {
            forEachSubset(some, subset -> subset.addCounts(counts, range.after()));
        }
        return counts;
    }

    /** The measurements of some series that are in a range. */
    public SortedSet<String> measurements(RoaringBitmap some, MeasurementRange range) {
        return measurements(some, range, name -> true);
    }

    /** The same among the names that pass a test; those far outside the range are not tested. */
    public SortedSet<String> measurements(
            RoaringBitmap some, MeasurementRange range, Predicate<String> wanted) {
        FirstNames first = new FirstNames(range, wanted);
        forEachSetOf(
                some,
                set -> {
                    if (!(set instanceof SeriesFile
                            && summaries.listsMeasurements(set, some, first))) {
                        new SubsetNames(set, tables, some).forEachMeasurement(first.after(), first);
                    }
                });
        return first.sorted();
    }

    /**
     * The values that some series have.
     *
     * @param measurement that of all these series, if it is known
     * @param keys the tags asked for
     * @param valuesMax as that of {@link io.annealdb.points.NameSource#firstTagValues}
     */
    public Page<TagValue> tagValues(
            RoaringBitmap some,
            Optional<String> measurement,
            Set<String> keys,
            Page.Wanted<TagValue> wanted,
            long valuesMax) {
        FirstValues page = new FirstValues(wanted, valuesMax);
        forEachSetOf(
                some,
                set -> {
                    RoaringBitmap left =
                            set instanceof SeriesFile && measurement.isEmpty()
                                    ? summaries.addValues(set, some, keys, page)
                                    : some;
                    if (!left.isEmpty()) {
                        new SubsetValues(set, tables, left, keys, page).addAll(measurement);
                    }
                });
        return page.build();
    }

    private void forEachSubset(RoaringBitmap some, Consumer<SubsetNames> question) {
        forEachSetOf(some, set -> question.accept(new SubsetNames(set, tables, some)));
    }

    private void forEachSetOf(RoaringBitmap some, Consumer<SeriesSet> question) {
        forEachSet(
                true,
                set -> {
                    if (RoaringBitmap.intersects(some, set.numbers())) {
                        question.accept(set);
                    }
                });
    }
}
