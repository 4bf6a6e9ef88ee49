package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.FileSubcells;
import io.annealdb.storage.block.FileSummary;
import io.annealdb.storage.index.SeriesListing;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardServices;
import io.annealdb.storage.shard.state.Snapshot;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the sums by subcell of what a shard shows, if it is so large that these are kept beside its
 * files. A large file without them, copied from another node or written by an older release, gets
 * them in the background; until then cells are compared series by series. For any thread.
 */
public final class SubcellReader {
    private static final Logger LOG = LoggerFactory.getLogger(SubcellReader.class);

    /** About; it need not be exact. */
    private static final long BYTES_PER_SERIES = 4;

    /** A file with more is not read for each comparison, however few series it has. */
    private static final long READ_VALUES_MAX = 10_000_000;

    /**
     * A file of few series in many windows, as of late points, has coarse sums, to which those of
     * all others would be folded. It is read instead, if it has at most this part of their series.
     */
    private static final int REREAD_SHARE = 8;

    private final GridGeometry geometry;
    private final ShardServices services;
    private final Set<String> underWay = new HashSet<>();

    public SubcellReader(GridGeometry geometry, ShardServices services) {
        this.geometry = geometry;
        this.services = services;
    }

    /**
     * Empty if the shard is small, or they are not to be had.
     *
     * @param series of the shard, of which the snapshot may be a part
     */
    Optional<SnapshotSubcells> of(Snapshot snapshot, long series) {
        snapshot.load();
        List<ShardFile> files = snapshot.files();
        long check = FileSummary.geometryCheck(geometry);

        if (series <= services.options().subcellsFrom()
                || files.stream().anyMatch(file -> file.file().summary().geometry() != check)) {
            return Optional.empty();
        }
        // One sum for all files: that of each takes a MiB, however many files there are.
        SubcellSums sums = SubcellSums.ofBits(SubcellSums.forSeries(series).bits());
        FileSubcells[] subcells = new FileSubcells[files.size()];
        boolean all = true;
        long rereadLeft = 0;
        for (int i : largeFiles(files)) {
            BlockFile file = files.get(i).file();
            Optional<FileSubcells> stored = file.subcells();
            if (stored.isEmpty()) {
                writeSoon(files.get(i), series);
                all = false;
            } else if (stored.get().sums().bits() < sums.bits()
                    && file.seriesCount() <= rereadLeft
                    && file.summary().values() <= READ_VALUES_MAX / REREAD_SHARE) {
                rereadLeft -= file.seriesCount();
            } else {
                rereadLeft += file.seriesCount() / REREAD_SHARE;
                sums = added(sums, stored.get().sums());
                subcells[i] = stored.get().withoutSums();
            }
        }
        for (int i = 0; all && i < subcells.length; i++) {
            if (subcells[i] == null) {
                subcells[i] = read(files.get(i), sums).withoutSums();
            }
        }
        return all
                ? SnapshotSubcells.of(
                        snapshot, geometry, services.index(), List.of(subcells), sums, series)
                : Optional.empty();
    }

    /** Cut as coarsely as the coarser of both; may be the first, changed. */
    private static SubcellSums added(SubcellSums sums, SubcellSums more) {
        SubcellSums both = more.bits() < sums.bits() ? sums.folded(more.bits()) : sums;
        both.add(more);
        return both;
    }

    /** Their places, those with most series first: these decide how finely the shard is cut. */
    private List<Integer> largeFiles(List<ShardFile> files) {
        return IntStream.range(0, files.size())
                .filter(i -> isLarge(files.get(i)))
                .boxed()
                .sorted(Comparator.comparingInt(i -> -files.get(i).file().seriesCount()))
                .toList();
    }

    private boolean isLarge(ShardFile file) {
        return file.file().seriesCount() > services.options().subcellsFrom()
                || file.file().summary().values() > READ_VALUES_MAX;
    }

    /**
     * @param series of the shard: its sums are as coarse as the coarsest file's
     */
    private void writeSoon(ShardFile file, long series) {
        synchronized (underWay) {
            if (!underWay.add(file.file().path())) {
                return;
            }
        }
        services.owner().sideFiles().execute(() -> write(file, series));
    }

    private void write(ShardFile file, long series) {
        BlockFile blocks = file.file();
        if (blocks.pinUnlessClosed()) {
            try {
                services.owner().checkRoom(blocks.seriesCount() * BYTES_PER_SERIES);
                blocks.writeSubcells(read(file, SubcellSums.forSeries(series)));
            } catch (IOException | RuntimeException e) {
                LOG.info("{} is compared series by series: {}", blocks.path(), e.getMessage());
            } finally {
                blocks.unpin();
            }
        }
        synchronized (underWay) {
            underWay.remove(blocks.path());
        }
    }

    /** Sums all that a file holds. */
    private FileSubcells read(ShardFile file, SubcellSums sums) {
        BlockFile blocks = file.file();
        FileSubcells.Builder subcells = new FileSubcells.Builder(blocks.seriesCount(), sums);
        SeriesReader reader =
                new SeriesReader(Snapshot.ofFiles(List.of(file), KeptDeletes.NONE), false);
        SubcellSummer summer = new SubcellSummer(geometry);
        SeriesReader.Wanted everything =
                SeriesReader.Wanted.versions(Long.MIN_VALUE, Long.MAX_VALUE);
        try (SeriesListing all = services.index().catalog().listing()) {
            IntFunction<SeriesKey> keys = all.keysInOrder(blocks.ids());
            for (int place = 0; place < blocks.seriesCount(); place++) {
                int id = blocks.idAt(place);
                SeriesKey key = keys.apply(id);
                SeriesHash hash = summer.hash(key);
                subcells.series(hash);
                reader.startAll(key, id, everything, List.of());
                summer.add(reader, hash, subcells.sums()::add);
            }
        }
        return subcells.build();
    }
}
