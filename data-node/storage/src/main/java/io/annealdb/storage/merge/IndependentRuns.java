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
     * Where runs have times of their own a merged row has one value, and costs so many times more
     * for it.
     */
    private static final int UNALIGNED_COST = 32;

    /** Of fewer short runs the merge is cheap enough. */
    private static final int OFFERED_RUNS_MIN = 16;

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
     * @param shortcut unless they have, is offered runs that are too short for a part of their own;
     *     those that it takes are in no part
     */
    public static List<Part> split(
            List<Run> runs, int lanes, boolean inOrder, SeriesMerge.Shortcut shortcut) {
        if (follow(runs)) {
            return List.of(new Part(runs, false));
        }
        runs.sort(Comparator.comparingLong(Run::minTime));
        List<Part> parts = new ArrayList<>();
        int taken = 0;
        for (int from = 0, to; from < runs.size(); from = to) {
            to = endOfOverlap(runs, from);
            List<Run> overlapping = runs.subList(from, to);
            boolean apart = isWorthIt(overlapping, lanes);
            boolean offered = !inOrder && overlapping.size() >= OFFERED_RUNS_MIN;
            if ((apart || offered)
                    && (!inOrder && haveOneSource(overlapping)
                            || followInEachLane(overlapping, lanes))) {
                parts.add(new Part(runs.subList(taken, from), false));
                if (apart) {
                    Lists.partition(overlapping, 1).forEach(run -> parts.add(new Part(run, true)));
                } else {
                    parts.add(new Part(notTaken(overlapping, shortcut), true));
                }
                taken = to;
            }
        }
        parts.add(new Part(runs.subList(taken, runs.size()), false));
        return parts;
    }

    /** Moves them to the beginning of the list, and gives that. */
    private static List<Run> notTaken(List<Run> runs, SeriesMerge.Shortcut shortcut) {
        int left = 0;
        for (int i = 0; i < runs.size(); i++) {
            Run run = runs.set(i, null);
            if (!shortcut.takes(run)) {
                runs.set(left++, run);
            }
        }
        return runs.subList(0, left);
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
        if (runs.size() < 2) {
            return false;
        }
        int laneRows = areUnaligned(runs) ? lanes / (2 * UNALIGNED_COST) : lanes / 2;
        return Each.sum(runs, Run::rows) / runs.size() >= START_ROWS + laneRows;
    }

    /**
     * Whether many runs nearly all begin at another time, as where each field is written by itself.
     */
    private static boolean areUnaligned(List<Run> runs) {
        int beginnings = 1;
        for (int i = 1; i < runs.size(); i++) {
            beginnings += runs.get(i).minTime() > runs.get(i - 1).minTime() ? 1 : 0;
        }
        return beginnings > Math.max(UNALIGNED_COST, runs.size() / 2);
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
