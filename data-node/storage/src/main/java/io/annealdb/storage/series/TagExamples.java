package io.annealdb.storage.series;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.roaringbitmap.RoaringBitmap;

/**
 * For each tag of a large measurement in a file, one series that has it. Mostly a shard holds that
 * series, and the long lists of the tags need not be read. For any thread.
 */
public final class TagExamples {
    /** Smaller measurements are not worth it; so few of a file are remembered. */
    public static final int SERIES_MIN = 4_096;

    private final SeriesSet set;
    private final Map<String, Map<String, Integer>> byMeasurement = new ConcurrentHashMap<>();

    TagExamples(SeriesSet set) {
        this.set = set;
    }

    /**
     * Adds the tags that some series have.
     *
     * @param some all of this measurement, at least {@link #SERIES_MIN} of them in the file
     */
    public void addTagKeys(String measurement, RoaringBitmap some, Set<String> tags) {
        Map<String, Integer> examples = byMeasurement.get(measurement);
        if (examples == null) {
            examples = find(measurement);
            byMeasurement.put(measurement, examples);
        }
        examples.forEach(
                (tag, example) -> {
                    if (!tags.contains(tag)
                            && (some.contains(example) || set.anyHasTag(some, tag))) {
                        tags.add(tag);
                    }
                });
    }

    /** The newest series of each tag: the newest shards are asked most. */
    private Map<String, Integer> find(String measurement) {
        RoaringBitmap members = set.measurements().of(measurement);
        Map<String, Integer> examples = new HashMap<>();
        for (String tag : set.tags()) {
            RoaringBitmap having = RoaringBitmap.and(members, set.values(tag).ofAll());
            if (!having.isEmpty()) {
                examples.put(tag, having.last());
            }
        }
        return Map.copyOf(examples);
    }
}
