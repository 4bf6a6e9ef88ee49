package io.annealdb.storage.series;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.roaringbitmap.RoaringBitmap;

/**
 * The tags of the measurements in a set that were asked for lately. Most tags are on all series of
 * their measurement, so a shard with any of these needs no postings. For any thread; a set that
 * grows must not do so during a call.
 */
public final class MeasurementTags {
    /** Of small measurements and their tags: some 20 KB of heap. */
    private static final int NAMES_MAX = 256;

    /**
     * A measurement of so many series stays: a set has few of them, and each costs much to find.
     */
    private static final int LARGE_MIN = 4_096;

    /** Reading a key costs about as much as trying so many tags. */
    private static final int TAGS_A_KEY = 8;

    /** In a file the keys of a measurement stand together: so many cost what trying a tag does. */
    private static final int KEYS_A_TAG = 16;

    /**
     * @param postingsBytes of the measurement, which change with each series that is added
     */
    private record Tags(
            List<String> ofAll, List<String> ofSome, boolean large, long postingsBytes) {}

    private final SeriesSet set;
    private final Map<String, Tags> byMeasurement = new ConcurrentHashMap<>();
    private int names; // kept since small measurements were last evicted

    public MeasurementTags(SeriesSet set) {
        this.set = set;
    }

    /**
     * Adds the tags that some series have.
     *
     * @param some all of this measurement, at least one of them in the set
     */
    public void addTagKeys(String measurement, RoaringBitmap some, Set<String> tags) {
        Tags known = byMeasurement.get(measurement);
        long postingsBytes = set.measurements().postingsBytes(measurement);
        if (known == null || known.postingsBytes != postingsBytes) {
            if ((long) TAGS_A_KEY * RoaringBitmap.andCardinality(some, set.numbers())
                    < set.tags().size()) {
                addOfKeys(some, tags);
                return;
            }
            known = find(measurement, postingsBytes);
            keep(measurement, known);
        }
        tags.addAll(known.ofAll);
        for (String tag : known.ofSome) {
            if (!tags.contains(tag) && set.anyHasTag(some, tag)) {
                tags.add(tag);
            }
        }
    }

    private void addOfKeys(RoaringBitmap some, Set<String> tags) {
        set.forEach(
                some,
                null,
                (key, number) -> {
                    tags.addAll(key.tags().keySet());
                    return true;
                });
    }

    private synchronized void keep(String measurement, Tags tags) {
        if (names > NAMES_MAX) {
            byMeasurement.values().removeIf(kept -> !kept.large);
            names = 0;
        }
        byMeasurement.put(measurement, tags);
        names += 1 + tags.ofAll.size() + tags.ofSome.size();
    }

    private Tags find(String measurement, long postingsBytes) {
        RoaringBitmap members = set.measurements().of(measurement);
        int size = members.getCardinality();
        Multiset<String> counts = HashMultiset.create();
        if (set instanceof SeriesFile && size < (long) KEYS_A_TAG * set.tags().size()) {
            set.forEach(members, key -> counts.addAll(key.tags().keySet()));
        } else {
            set.tags().forEach(tag -> counts.add(tag, set.countWithTag(members, tag)));
        }
        List<String> ofAll = new ArrayList<>();
        List<String> ofSome = new ArrayList<>();
        counts.forEachEntry((tag, count) -> (count == size ? ofAll : ofSome).add(tag));
        return new Tags(List.copyOf(ofAll), List.copyOf(ofSome), size >= LARGE_MIN, postingsBytes);
    }
}
