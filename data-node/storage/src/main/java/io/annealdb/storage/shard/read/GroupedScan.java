package io.annealdb.storage.shard.read;

import io.annealdb.points.Each;
import io.annealdb.points.JoinedParts;
import io.annealdb.points.MeasurementRange;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.index.TagGroups;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * A scan of many series in few groups that reads no keys, which are half of what a series with few
 * rows costs. Postings give the groups, and block files an order: first all series of the file that
 * has most of them, then those of the next, then those that are in caches alone. Series that a
 * delete may reach come last, and under their own keys.
 */
final class GroupedScan implements AutoCloseable {
    /** With fewer series, their keys cost no more than the postings of their tags. */
    static final int SERIES_MIN = 4_096;

    /** Series that are read from one snapshot. */
    private record Source(Snapshot snapshot, Candidates series) {}

    private final SnapshotSeries within;
    private final SeriesIndex index;
    private final ShardView.Scan scan;
    private final RoaringBitmap all;
    private final RoaringBitmap grouped;
    private final TagGroups groups;

    private GroupedScan(
            SnapshotSeries within,
            SeriesIndex index,
            ShardView.Scan scan,
            RoaringBitmap all,
            RoaringBitmap grouped,
            TagGroups groups) {
        this.within = within;
        this.index = index;
        this.scan = scan;
        this.all = all;
        this.grouped = grouped;
        this.groups = groups;
    }

    /**
     * @param series that the scan reads; not to be changed from here on
     * @return empty if they are to be read under their own keys
     */
    static Optional<GroupedScan> of(
            SnapshotSeries within,
            SeriesIndex index,
            ShardView.Scan scan,
            RoaringBitmap series,
            ShardView.Grouping grouping) {
        int count = series.getCardinality();
        if (count < SERIES_MIN || !within.selectsDeletesFor(count)) {
            return Optional.empty();
        }
        Snapshot snapshot = within.snapshot();
        RoaringBitmap grouped = series.clone();
        removeDeleted(grouped, snapshot, index, scan);
        if (grouped.getCardinality() < Math.max(SERIES_MIN, count / 2)) {
            return Optional.empty();
        }
        return index.catalog()
                .groups(
                        grouped,
                        scan.series().onlyMeasurement(),
                        grouping,
                        index.scanKeyBytes(),
                        snapshot.checkpoint())
                .map(groups -> new GroupedScan(within, index, scan, series, grouped, groups));
    }

    private static void removeDeleted(
            RoaringBitmap series, Snapshot snapshot, SeriesIndex index, ShardView.Scan scan) {
        if (snapshot.kept().size() == 0) {
            return;
        }
        RoaringBitmap named =
                index.catalog()
                        .selectHeld(snapshot.kept().series(scan.minTime(), scan.maxTime()), series);
        RoaringBitmap reached = new RoaringBitmap();
        for (IntIterator each = named.getIntIterator(); each.hasNext(); ) {
            int id = each.next();
            if (!snapshot.undeleted().test(id)) {
                reached.add(id);
            }
        }
        series.andNot(reached);
    }

    /** Those of the series. */
    Set<String> measurements() {
        return index.catalog().measurements(all, MeasurementRange.ALL);
    }

    /**
     * @param progress null unless the scan has one
     */
    List<ShardView.Part> parts(LanesByMeasurement lanes, ShardProgress progress, int partsMax) {
        List<List<ShardView.Part>> shares = new ArrayList<>();
        double shareSize = (double) all.getCardinality() / partsMax;
        int before = 0;
        int pieces = 0;
        for (Source source : sources()) {
            int count = (int) Math.max(1, Math.round(source.series.size() / shareSize));
            for (Candidates some : source.series.parts(count)) {
                int share = (int) ((before + some.size() / 2.0) / shareSize);
                if (shares.size() <= Math.min(share, partsMax - 1)) {
                    shares.add(new ArrayList<>());
                }
                shares.getLast()
                        .add(new SnapshotPart(source.snapshot, some, lanes, scan, progress));
                before += some.size();
                pieces++;
            }
        }
        if (progress != null) {
            progress.start(pieces);
        }
        return Each.map(shares, JoinedParts::new);
    }

    private List<Source> sources() {
        Snapshot snapshot = within.snapshot();
        List<Source> sources = new ArrayList<>();
        RoaringBitmap left = grouped.clone();
        for (BlockFile file : KeySources.mostSharedFirst(snapshot.files(), grouped)) {
            RoaringBitmap here = RoaringBitmap.and(left, file.ids());
            if (!here.isEmpty()) {
                left.andNot(here);
                sources.add(
                        new Source(
                                undeleted(snapshot, here),
                                FileCandidates.of(file, here, groups, within.keys())));
            }
        }
        if (!left.isEmpty()) {
            sources.add(new Source(undeleted(snapshot, left), new CacheCandidates(left, groups)));
        }
        RoaringBitmap rest = RoaringBitmap.andNot(all, grouped);
        if (!rest.isEmpty()) {
            sources.add(new Source(snapshot, within.inOrder(rest)));
        }
        return sources;
    }

    /** With the files that have any of some series, and no delete: it could match a group's key. */
    private static Snapshot undeleted(Snapshot snapshot, RoaringBitmap series) {
        List<ShardFile> files =
                Each.filter(
                        snapshot.files(),
                        file -> RoaringBitmap.intersects(file.file().ids(), series));
        return snapshot.with(files, KeptDeletes.NONE);
    }

    @Override
    public void close() {
        groups.close();
    }
}
