package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagSortKeys;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.shard.read.RowCutoff.Piece;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.roaringbitmap.RoaringBitmap;

/** The groups of a measurement's series that a {@link RankedScan} has met. For one thread. */
final class RankedGroups {
    private static final int GROUP_BYTES = 400;

    /** In a bitmap, at worst. */
    private static final int MEMBER_BYTES = 8;

    /**
     * @param unread for each series that waits to be read, a piece that none of its rows is before
     * @param members its series, where the scan has several groups
     */
    record Group(RowCutoff cutoff, List<Piece> unread, RoaringBitmap members) {}

    private final TagSortKeys names; // null if all series are one group
    private final RankingHeap heap;
    private final Supplier<Group> fresh;
    private final Map<Object, Group> groups = new HashMap<>();
    private final Group only; // null where there may be several

    RankedGroups(ShardView.Scan scan, RankingHeap heap) {
        ShardView.Ranking ranking = scan.filteredRanking().orElseThrow();
        boolean keepsTies = ranking.tieTags().isEmpty();
        this.names = ranking.isByGroup() ? new TagSortKeys(ranking.groupTags()) : null;
        this.heap = heap;
        this.fresh =
                () ->
                        new Group(
                                new RowCutoff(scan.filteredRowsMax(), keepsTies, heap),
                                new ArrayList<>(),
                                new RoaringBitmap());
        this.only = names == null ? fresh.get() : null;
    }

    /** The group that a series joins. */
    Group of(Candidate series) {
        if (only != null) {
            return only;
        }
        SeriesKey key = series.key();
        String name = names.of(key);
        // A group that is split gives more rows, but none too few.
        Object exact = GroupPostings.isAmbiguous(name) ? key : name;
        Group group = groups.get(exact);
        if (group == null) {
            group = fresh.get();
            groups.put(exact, group);
            heap.take(GROUP_BYTES + key.bytes().length);
        }
        group.members.add(series.id());
        heap.take(MEMBER_BYTES);
        return group;
    }

    private Collection<Group> all() {
        return only != null ? List.of(only) : groups.values();
    }

    /**
     * No row is needed that is farther; empty if that is not known.
     *
     * @param complete whether all series were met
     */
    OptionalLong distance(boolean complete) {
        if (only == null && (!complete || groups.isEmpty())) {
            return OptionalLong.empty();
        }
        long farthest = Long.MIN_VALUE;
        for (Group group : all()) {
            OptionalLong own = group.cutoff.distance();
            if (own.isEmpty()) {
                return own;
            }
            farthest = Math.max(farthest, own.getAsLong());
        }
        return OptionalLong.of(farthest);
    }

    /** As {@link RowCutoff#ties} of the only group; 0 where there may be several. */
    int ties() {
        return only == null ? 0 : only.cutoff.ties();
    }

    NeededRows neededRows() {
        NeededRows.Builder needed = new NeededRows.Builder();
        all().forEach(group -> group.cutoff.addTo(needed));
        return needed.build();
    }

    /**
     * The series of the groups that have reached their limit.
     *
     * @param series all of the measurement that the scan reads
     */
    RoaringBitmap filled(RoaringBitmap series) {
        RoaringBitmap filled = new RoaringBitmap();
        for (Group group : all()) {
            if (group.cutoff.distance().isPresent()) {
                filled.or(group == only ? series : group.members);
            }
        }
        return filled;
    }
}
