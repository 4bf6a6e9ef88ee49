package io.annealdb.repair.check;

import io.annealdb.points.Delete;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesKey;
import io.annealdb.repair.preview.DeleteKnowledge;
import io.annealdb.repair.preview.DifferingPoints;
import io.annealdb.repair.ring.Hop;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells what is missing from what is under way, of a shard that is written to: a difference is real
 * if it stands in two looks one write timeout apart (rules.md R8). Points and deletes are compared
 * by name, not by number, since at each moment as many others are under way. Pure.
 *
 * @param check what was found
 * @param points which points each pair's comparison has listed
 * @param deletes which deletes each pair's comparison has listed
 */
public record StandingDifference(
        ShardCheck check, Map<Hop, DifferingPoints> points, DeleteKnowledge deletes) {
    private static final long[] NONE = {};

    public StandingDifference {
        points = Map.copyOf(points);
    }

    /**
     * This look without the pairs in which nothing stands since an earlier one. What is counted of
     * the others is as it is now.
     */
    public ShardCheck since(StandingDifference earlier) {
        List<PairDifference> standing =
                check.differences().stream().filter(pair -> stands(pair, earlier)).toList();
        // Nothing can be seen to stand at an owner that one of the looks has missed.
        Set<NodeId> unreachable = new TreeSet<>(check.unreachable());
        unreachable.addAll(earlier.check.unreachable());
        return new ShardCheck(check.shard(), standing, check.missing(), List.copyOf(unreachable));
    }

    private boolean stands(PairDifference now, StandingDifference earlier) {
        if (now.difference().missingShard()) {
            return true;
        }
        return earlier.check.differences().stream()
                .filter(before -> before.pair().equals(now.pair()))
                .anyMatch(before ->
                        deletesStand(before, now, earlier) || pointsStand(now.pair(), earlier));
    }

    private boolean deletesStand(
            PairDifference before, PairDifference now, StandingDifference earlier) {
        if (before.difference().missingDeletes() == 0 || now.difference().missingDeletes() == 0) {
            return false;
        }
        Set<Delete> here = deletes.missing(now.pair());
        Set<Delete> there = earlier.deletes.missing(now.pair());
        boolean listed =
                here.size() >= now.difference().missingDeletes()
                        && there.size() >= before.difference().missingDeletes();
        return !listed || !Collections.disjoint(here, there);
    }

    private boolean pointsStand(Hop pair, StandingDifference earlier) {
        DifferingPoints here = points.get(pair);
        DifferingPoints there = earlier.points.get(pair);
        if (here == null || there == null) {
            return false;
        }
        return !here.complete() || !there.complete() || meet(here, there);
    }

    private static boolean meet(DifferingPoints some, DifferingPoints others) {
        Map<SeriesKey, long[]> known = others.bySeries();
        return some.bySeries().entrySet().stream()
                .anyMatch(series ->
                        meet(series.getValue(), known.getOrDefault(series.getKey(), NONE)));
    }

    private static boolean meet(long[] some, long[] sorted) {
        return Arrays.stream(some).anyMatch(time -> Arrays.binarySearch(sorted, time) >= 0);
    }
}
