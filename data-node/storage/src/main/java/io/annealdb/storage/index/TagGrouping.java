package io.annealdb.storage.index;

import io.annealdb.points.ShardContent;
import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.SeriesSet;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.roaringbitmap.BatchIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * Fills {@link TagGroups} from postings, and reads no key. It gives up early where keys would cost
 * less, as they do for a tag with a value for each series. For one use.
 */
final class TagGrouping {
    /** Passing over a name pays where it saves the keys of so many series. */
    private static final int SERIES_PER_NAME = 8;

    /** The same of a group, whose key is made here and parsed in each part of a scan. */
    private static final int SERIES_PER_GROUP = 32;

    /** Names for one in so many series are tried on credit, since the first may have none. */
    private static final int CREDIT_SHARE = 64;

    private static final int CREDIT_NAMES_MIN = 64;

    /** Postings are read whole: those of so many series cost as much as one key. */
    private static final int POSTINGS_PER_KEY = 128;

    private final RoaringBitmap series;
    private final Optional<String> measurement;
    private final List<String> tags;
    private final Runnable checkpoint;
    private final TagGroups groups;
    private final long credit;
    private final long groupsMax;
    private final int[] batch = new int[256];

    /** Of the measurements, then of each tag: how many more names the series so far pay for. */
    private final double[] namesLeft;

    /** Of each group, its child with the name at hand: valid if that is the name it was made at. */
    private int[] children = new int[16];

    private int[] childrenAt = new int[16];
    private int names;
    private long covered;
    private long postings;
    private boolean failed;

    /**
     * @param series at least one
     * @param measurement that of all of them, if it is known
     * @param heapLeft as that of {@link TagGroups}
     */
    TagGrouping(
            RoaringBitmap series,
            Optional<String> measurement,
            ShardContent.Grouping by,
            Semaphore heapLeft,
            Runnable checkpoint) {
        this.series = series;
        this.measurement = measurement;
        this.tags = by.tags();
        this.credit = CREDIT_NAMES_MIN + series.getLongCardinality() / CREDIT_SHARE;
        this.groupsMax =
                Math.min(
                        by.groupsMax(),
                        CREDIT_NAMES_MIN + series.getLongCardinality() / SERIES_PER_GROUP);
        this.namesLeft = new double[tags.size() + 1];
        Arrays.fill(namesLeft, credit);
        this.checkpoint = checkpoint;
        this.groups = new TagGroups(tags, series.first(), series.last(), heapLeft);
        int initial =
                measurement
                        .map(name -> child(TagGroups.ROOT, TagGroups.MEASUREMENTS, name))
                        .orElse(TagGroups.ROOT);
        groups.beginWith(initial);
        failed = initial < 0 || !tags.stream().allMatch(TagGrouping::survivesInKey);
    }

    /** A backslash may escape what follows it in a key, and a name that was not UTF-8 is lost. */
    private static boolean survivesInKey(String name) {
        return name.indexOf('\\') < 0 && name.indexOf('\uFFFD') < 0;
    }

    void add(SeriesSet set) {
        if (failed || !RoaringBitmap.intersects(series, set.numbers())) {
            return;
        }
        RoaringBitmap members = RoaringBitmap.and(series, set.numbers());
        covered += members.getLongCardinality();
        if (measurement.isEmpty() || !tags.isEmpty()) {
            postings += set.numbers().getLongCardinality();
            failed = postings > POSTINGS_PER_KEY * series.getLongCardinality();
        }
        failed = failed || tags.stream().anyMatch(tag -> hasTooManyValues(set, tag));
        if (measurement.isEmpty()) {
            split(TagGroups.MEASUREMENTS, set.measurements(), members);
        }
        for (int level = 0; level < tags.size(); level++) {
            split(level, set.values(tags.get(level)), members);
        }
    }

    /** Before any work. A file overrates few names with large postings, by its own series. */
    private boolean hasTooManyValues(SeriesSet set, String tag) {
        long paying = Math.max(series.getLongCardinality(), 2 * set.numbers().getLongCardinality());
        return set.values(tag).size() > credit + paying / SERIES_PER_NAME;
    }

    private void split(int level, Names all, RoaringBitmap members) {
        failed = failed || !all.forEachWithSeries(members, (name, some) -> move(some, level, name));
    }

    private boolean move(RoaringBitmap having, int level, String name) {
        checkpoint.run();
        names++;
        for (BatchIterator each = having.getBatchIterator(); each.hasNext(); ) {
            int count = each.nextBatch(batch);
            for (int at = 0; at < count; at++) {
                int child = cachedChild(groups.groupOf(batch[at]), level, name);
                if (child < 0 || !groups.move(batch[at], child)) {
                    return false;
                }
            }
            namesLeft[level + 1] += (double) count / SERIES_PER_NAME;
        }
        return --namesLeft[level + 1] >= 0;
    }

    private int cachedChild(int parent, int level, String name) {
        if (parent >= children.length) {
            children = Arrays.copyOf(children, 2 * parent);
            childrenAt = Arrays.copyOf(childrenAt, children.length);
        }
        if (childrenAt[parent] != names) {
            childrenAt[parent] = names;
            children[parent] = child(parent, level, name);
        }
        return children[parent];
    }

    /** Negative also for series that have a tag twice: only their key says which value counts. */
    private int child(int parent, int level, String name) {
        return groups.levelOf(parent) < level && groups.size() <= groupsMax && survivesInKey(name)
                ? groups.child(parent, level, name)
                : -1;
    }

    /** Once all sets are added: the caller's to close; empty if it has given up. */
    Optional<TagGroups> finish() {
        if (failed || covered != series.getLongCardinality()) {
            abandon();
            return Optional.empty();
        }
        groups.finish();
        return Optional.of(groups);
    }

    void abandon() {
        groups.close();
    }
}
