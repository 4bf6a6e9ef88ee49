package io.annealdb.data.local;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The scans of a node that are under way. Each keeps the caches that it began with, also after
 * their flush, and lasts as long as its client takes to read; so what they keep together needs a
 * bound. Any thread may use it.
 */
final class OpenScans {
    private final Set<RenewableScan> open = ConcurrentHashMap.newKeySet();

    private record Outdated(RenewableScan scan, long bytes) {}

    void add(RenewableScan scan) {
        open.add(scan);
    }

    void remove(RenewableScan scan) {
        open.remove(scan);
    }

    /**
     * Has scans give up their views, those that keep most first. What several share counts for
     * each.
     *
     * @param bytesMax of outdated rows and keys, what the others may keep together
     * @return how many do that were not asked to before
     */
    int releaseAbove(long bytesMax) {
        List<Outdated> outdated = new ArrayList<>();
        open.forEach(scan -> outdated.add(new Outdated(scan, scan.outdatedBytes())));
        outdated.sort(Comparator.comparingLong(Outdated::bytes));
        long kept = 0;
        int released = 0;
        for (Outdated each : outdated) {
            kept += each.bytes;
            if (kept > bytesMax) {
                released += each.scan.release() ? 1 : 0;
            }
        }
        return released;
    }
}
