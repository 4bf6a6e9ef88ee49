package io.annealdb.query.partial;

import static io.annealdb.query.partial.RankedPoint.BEST_FIRST;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The best points of one bucket, up to a number; of points with tags one for each combination. Of
 * equal points the one that came first is the better.
 *
 * <p>A short ranking is always in order. A long one collects points after those that are in order,
 * and sorts when these are many.
 */
final class Ranking {

    /** This and its list, without points. */
    private static final int EMPTY_BYTES = 80;

    private static final int SHORT_MAX = PartialAggregate.HELD_POINTS_MAX;

    private final int wanted;
    private final ArrayList<RankedPoint> points = new ArrayList<>(1);

    /** So many of the points are in order, and have different tags. */
    private int ordered;

    private long heapBytes = EMPTY_BYTES;

    Ranking(int wanted) {
        this.wanted = wanted;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Whether no point of a rank and a time has a place. */
    boolean excludes(long rank, long time) {
        return ordered == wanted && points.get(ordered - 1).beats(rank, time);
    }

    /** Whether one of the points that are found at once has these tags, and is better. */
    boolean hasBetter(long rank, long time, String[] tags) {
        int same = tags.length == 0 ? -1 : find(tags);
        return same >= 0 && points.get(same).beats(rank, time);
    }

    /** In a long ranking only among the last points; negative if none has the tags. */
    private int find(String[] tags) {
        int first = points.size() <= SHORT_MAX ? 0 : points.size() - 1;
        int at = points.size() - 1;
        while (at >= first && !points.get(at).hasTags(tags)) {
            at--;
        }
        return at >= first ? at : -1;
    }

    void add(RankedPoint point) {
        if (ordered == wanted && BEST_FIRST.compare(point, points.get(ordered - 1)) >= 0) {
            return;
        }
        int same = point.tags().length == 0 ? -1 : find(point.tags());
        if (same >= 0) {
            if (BEST_FIRST.compare(point, points.get(same)) >= 0) {
                return;
            }
            remove(same);
        }
        heapBytes += point.heapBytes();
        if (ordered == points.size() && ordered <= SHORT_MAX) {
            points.add(placeOf(point), point);
            if (++ordered > wanted) {
                remove(wanted);
            }
        } else {
            points.add(point);
            if (points.size() - ordered > ordered / 2) {
                sort();
            }
        }
    }

    private void remove(int at) {
        heapBytes -= points.remove(at).heapBytes();
        ordered -= at < ordered ? 1 : 0;
    }

    /** After all points that are as good. */
    private int placeOf(RankedPoint point) {
        int low = 0;
        int high = ordered;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (BEST_FIRST.compare(point, points.get(middle)) < 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private void sort() {
        points.sort(BEST_FIRST);
        Set<List<String>> met = new HashSet<>();
        ordered = 0;
        for (RankedPoint point : points) {
            if (ordered < wanted
                    && (point.tags().length == 0 || met.add(Arrays.asList(point.tags())))) {
                points.set(ordered++, point);
            } else {
                heapBytes -= point.heapBytes();
            }
        }
        points.subList(ordered, points.size()).clear();
    }

    /** The best first; good until the next point is added. It may free some heap. */
    List<RankedPoint> best() {
        if (ordered < points.size()) {
            sort();
        }
        return points;
    }
}
