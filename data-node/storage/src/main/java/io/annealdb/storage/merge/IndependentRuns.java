package io.annealdb.storage.merge;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.annealdb.points.Each;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * For a reader that takes each field by itself: which runs of a series need no merge although their
 * times overlap. Blocks of different shapes mostly do not, and can then be taken by their
 * statistics.
 */
public final class IndependentRuns {
    /**
     * A merge of its own costs a run as much as merging so many rows, and one more for every two
     * lanes.
     */
    private static final int START_ROWS = 8;

    /**
     * @param overlapsOthers whether other parts have rows in its time
     */
    public record Part(List<Run> runs, boolean overlapsOthers) {}

    private IndependentRuns() {}

    /**
     * Parts to merge one after another, ascending. Together they give each value that a merge of
     * all gives, once.
     *
     * @param runs are sorted here; the parts are views of them
     * @param inOrder whether the values of each lane have to come in order of time
     */
    public static List<Part> split(List<Run> runs, int lanes, boolean inOrder) {
        if (follow(runs)) {
            return List.of(new Part(runs, false));
        }
        runs.sort(Comparator.comparingLong(Run::minTime));
        List<Part> parts = new ArrayList<>();
        int taken = 0;
        for (int from = 0, to; from < runs.size(); from = to) {
            to = endOfOverlap(runs, from);
            List<Run> overlapping = runs.subList(from, to);
            if (isWorthIt(overlapping, lanes)
                    && (!inOrder && haveOneSource(overlapping)
                            || followInEachLane(overlapping, lanes))) {
                parts.add(new Part(runs.subList(taken, from), false));
                Lists.partition(overlapping, 1).forEach(run -> parts.add(new Part(run, true)));
                taken = to;
            }
        }
        parts.add(new Part(runs.subList(taken, runs.size()), false));
        return parts;
    }

    private static boolean follow(List<Run> runs) {
        for (int i = 1; i < runs.size(); i++) {
            if (runs.get(i).minTime() <= runs.get(i - 1).maxTime()) {
                return false;
            }
        }
        return true;
    }

    private static int endOfOverlap(List<Run> runs, int from) {
        long last = runs.get(from).maxTime();
        int to = from + 1;
        while (to < runs.size() && runs.get(to).minTime() <= last) {
            last = Math.max(last, runs.get(to++).maxTime());
        }
        return to;
    }

    private static boolean isWorthIt(List<Run> runs, int lanes) {
        return runs.size() > 1 && Each.sum(runs, Run::rows) / runs.size() >= START_ROWS + lanes / 2;
    }

    private static boolean haveOneSource(List<Run> runs) {
        return Iterables.all(runs, run -> run.source() == runs.get(0).source());
    }

    private static boolean followInEachLane(List<Run> runs, int lanes) {
        Run[] last = new Run[lanes];
        for (Run run : runs) {
            for (int place = 0; place < run.feed.size(); place++) {
                int lane = run.feed.lane(place);
                if (last[lane] != null && run.minTime() <= last[lane].maxTime()) {
                    return false;
                }
                last[lane] = run;
            }
        }
        return true;
    }
}
