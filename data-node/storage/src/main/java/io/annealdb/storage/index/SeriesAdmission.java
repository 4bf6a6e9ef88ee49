package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.StorageLimits;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.series.SeriesSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/** Whether a fresh row may bring one more series. Guarded by the index that it belongs to. */
final class SeriesAdmission {
    /** So many series say what makes them. */
    private static final int NEWEST = 4096;

    private final SeriesHeap heap;
    private final SeriesNumbers numbers;
    private final GoneSeries gone;
    private final StorageMetrics metrics;

    /** Those at {@link #newestEnd}; null until a series is refused. */
    private NewestSeries newest;

    private int newestEnd;

    /** How many values a tag of a measurement has at most, for those that were asked about once. */
    private final Map<TagOf, Integer> valueCounts = new HashMap<>();

    /** Those of them that have as many as they may. */
    private final Set<TagOf> full = new HashSet<>();

    private record TagOf(String measurement, String tag) {}

    SeriesAdmission(
            SeriesHeap heap, SeriesNumbers numbers, GoneSeries gone, StorageMetrics metrics) {
        this.heap = heap;
        this.numbers = numbers;
        this.gone = gone;
        this.metrics = metrics;
    }

    /** Why a series that is new has no place, in words that InfluxDB's clients understand. */
    Optional<String> refusal(SeriesKey key, StorageLimits limits) {
        long size = numbers.size() - gone.numbers().getLongCardinality();
        if (limits.seriesMax() > 0 && size >= limits.seriesMax()) {
            return Optional.of(
                    "max-series-per-database limit exceeded: (" + limits.seriesMax() + ")");
        }
        if (heap.isFull()) {
            metrics.seriesRefused.mark();
            return Optional.of(heap.refusal(newest().originOf(key)));
        }
        return limits.valuesPerTagMax() > 0
                ? tooManyValues(key, limits.valuesPerTagMax())
                : Optional.empty();
    }

    /**
     * Whether the series would give a tag of its measurement one value too many; then which, in
     * InfluxDB's words.
     */
    private Optional<String> tooManyValues(SeriesKey key, int valuesMax) {
        SeriesKey copy = SeriesKey.ofCanonical(key.bytes(), 0, key.bytes().length);
        for (Map.Entry<String, String> each : copy.tags().entrySet()) { // a key keeps its tags
            TagOf tag = new TagOf(copy.measurement(), each.getKey());
            if (!mayTake(tag, each.getValue(), valuesMax)) {
                return Optional.of(
                        "max-values-per-tag limit exceeded (%d/%d): measurement=\"%s\" tag=\"%s\" value=\"%s\""
                                .formatted(
                                        valueCounts.get(tag),
                                        valuesMax,
                                        tag.measurement,
                                        tag.tag,
                                        each.getValue()));
            }
        }
        return Optional.empty();
    }

    /**
     * Each series counts as a new value until there may be too many: only then are they counted.
     */
    private boolean mayTake(TagOf tag, String value, int valuesMax) {
        int count = valueCounts.computeIfAbsent(tag, first -> countValues(first, valuesMax));
        if (count >= valuesMax && !hasValue(tag, value)) {
            count = full.contains(tag) ? count : countValues(tag, valuesMax);
            if (count >= valuesMax) {
                full.add(tag);
                valueCounts.put(tag, count);
                return false;
            }
        }
        valueCounts.put(tag, Math.min(count + 1, valuesMax));
        return true;
    }

    private RoaringBitmap members(TagOf tag, SeriesSet set) {
        RoaringBitmap members = set.measurements().of(tag.measurement);
        members.andNot(gone.numbers());
        return members;
    }

    private boolean hasValue(TagOf tag, String value) {
        return numbers.sets().stream()
                .anyMatch(set ->
                        RoaringBitmap.intersects(set.values(tag.tag).of(value), members(tag, set)));
    }

    /** Those above the limit are not counted. */
    private int countValues(TagOf tag, int valuesMax) {
        Set<String> found = new HashSet<>();
        for (SeriesSet set : numbers.sets()) {
            set.values(tag.tag)
                    .forEach(
                            members(tag, set),
                            null,
                            value -> {
                                if (found.size() < valuesMax) {
                                    found.add(value);
                                }
                                return found.size() < valuesMax;
                            });
        }
        return found.size();
    }

    /** What makes the series that have come last, in words; "" while there is none. */
    String newestOrigin() {
        List<SeriesKey> last = newest(1);
        return last.isEmpty() ? "" : newest().originOf(last.get(0));
    }

    /** Of the series that have come last; looked at again once some more have come. */
    private NewestSeries newest() {
        int end = numbers.newest().end();
        if (newest == null || end > newestEnd + NEWEST / 8) {
            newest = new NewestSeries(newest(NEWEST));
            newestEnd = end;
        }
        return newest;
    }

    private List<SeriesKey> newest(int count) {
        List<SeriesKey> keys = new ArrayList<>();
        for (SeriesSet set : numbers.sets()) {
            IntIterator last =
                    RoaringBitmap.andNot(set.numbers(), gone.numbers()).getReverseIntIterator();
            while (last.hasNext() && keys.size() < count) {
                keys.add(set.key(last.next()));
            }
        }
        return keys;
    }

    /** Some series are gone. */
    void forget() {
        newest = null;
        valueCounts.clear();
        full.clear();
    }
}
