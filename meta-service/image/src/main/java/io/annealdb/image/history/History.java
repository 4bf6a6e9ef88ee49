package io.annealdb.image.history;

import io.annealdb.points.ShardId;
import java.util.ArrayList;
import java.util.List;

/**
 * Who led to an image, as far as that must be known to tell it from an image of another history.
 *
 * @param recoveries all, in order
 * @param reigns since the last recovery, in order; the last {@link #REIGNS_MAX}
 */
public record History(List<Recovery> recoveries, List<Reign> reigns) {
    /** Before any leader has written down who it is. */
    public static final History NONE = new History(List.of(), List.of());

    /** A node that has slept through more changes of leader is taken at its word. */
    static final int REIGNS_MAX = 64;

    /** What an image of this history says of a place that somebody else knows. */
    public enum Verdict {
        /** It came by there. */
        HOLDS,
        /** The place was given up at a later recovery: who stands there follows this image. */
        GAVE_UP,
        /** It has not come so far: it is older, or of another history. */
        MISSES,
        /** It came to that version under another leader: the two histories have parted. */
        CONTRADICTS
    }

    public History {
        recoveries = List.copyOf(recoveries);
        reigns = List.copyOf(reigns);
    }

    /** Where an image of this history stands. */
    public HistoryPoint at(long version) {
        return new HistoryPoint(lastRecovery(), reignAt(version), version);
    }

    private long lastRecovery() {
        return recoveries.isEmpty() ? 0 : recoveries.getLast().id();
    }

    /** The leader who leads now; 0 if none has said so. */
    public long reign() {
        return reigns.isEmpty() ? 0 : reigns.getLast().id();
    }

    /** Whether a leader has itself made the last recovery. */
    public boolean recoveredBy(long reign) {
        return !recoveries.isEmpty() && !reigns.isEmpty() && reigns.get(0).id() == reign;
    }

    private long reignAt(long version) {
        for (int i = reigns.size() - 1; i >= 0; i--) {
            if (reigns.get(i).began() <= version) {
                return reigns.get(i).id();
            }
        }
        return 0;
    }

    /**
     * Compares a place with this history.
     *
     * @param version how far it has come
     */
    public Verdict on(HistoryPoint point, long version) {
        if (point.recovery() != lastRecovery()) {
            boolean earlier =
                    point.recovery() == 0
                            || recoveries.stream().anyMatch(r -> r.id() == point.recovery());
            return earlier ? Verdict.GAVE_UP : Verdict.MISSES;
        }
        if (point.version() > version) {
            return Verdict.MISSES;
        }
        long ours = reignAt(point.version());
        boolean same = ours == 0 || point.reign() == 0 || ours == point.reign();
        return same ? Verdict.HOLDS : Verdict.CONTRADICTS;
    }

    /** A new leader has made its first change. */
    public History ledBy(long reign, long version) {
        List<Reign> longer = new ArrayList<>(reigns);
        longer.add(new Reign(reign, version));
        int first = Math.max(0, longer.size() - REIGNS_MAX);
        return new History(recoveries, longer.subList(first, longer.size()));
    }

    /** It goes on from here under a leader to come. */
    public History recovered(Recovery recovery) {
        List<Recovery> more = new ArrayList<>(recoveries);
        more.add(recovery);
        return new History(more, List.of());
    }

    /** Whether a shard that the image does not name may have been made in what was given up. */
    public boolean gaveUp(ShardId shard) {
        return recoveries.stream().anyMatch(recovery -> recovery.gaveUp(shard));
    }

    /** Whether the meta nodes of that cluster were made ones of this cluster. */
    public boolean replaced(String clusterId) {
        return recoveries.stream().anyMatch(r -> r.replacedCluster().equals(clusterId));
    }
}
