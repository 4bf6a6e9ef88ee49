package io.annealdb.storage.shard.write;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.FileSummary;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.shard.read.SeriesReader;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * Values that a merge leaves out: each by its series, time, field and type, and its stamp, if all
 * witnesses have named it. It takes along what it has overwritten, which may lie in files that are
 * merged apart from it. For one thread.
 */
final class ForgottenValues {
    static final ForgottenValues NONE = new ForgottenValues(List.of());

    private final List<Witness> witnesses;
    private long points;

    /** Files in which a witness names values. */
    private record Witness(List<ShardFile> files, SeriesReader reader) {
        static Witness of(List<ShardFile> files) {
            return new Witness(
                    files, new SeriesReader(Snapshot.ofFiles(files, KeptDeletes.NONE), false));
        }

        boolean names(int id) {
            return files.stream().anyMatch(file -> file.file().ids().contains(id));
        }
    }

    /**
     * @param named for each witness, the files in which it names values
     */
    ForgottenValues(List<List<ShardFile>> named) {
        this.witnesses = named.stream().map(Witness::of).toList();
    }

    boolean isEmpty() {
        return witnesses.isEmpty();
    }

    /** Whether some of them may be of that series. */
    boolean mayHave(int id) {
        return !witnesses.isEmpty() && witnesses.stream().allMatch(each -> each.names(id));
    }

    /** Whether some of them may be of the times and the series of a file. */
    boolean mayBeIn(BlockFile file) {
        FileSummary times = file.summary();
        return !witnesses.isEmpty()
                && witnesses.get(0).files.stream()
                        .map(ShardFile::file)
                        .filter(named -> named.summary().overlaps(times.minTime(), times.maxTime()))
                        .anyMatch(named -> RoaringBitmap.intersects(named.ids(), file.ids()));
    }

    /** Of how many points a value was left out. */
    long points() {
        return points;
    }

    /** Drops them from a piece of a merge; whether anything is left in it. */
    boolean dropFrom(SeriesKey series, int id, MergedRows piece) {
        if (!mayHave(id)) {
            return true;
        }
        BitSet exactly = new BitSet();
        BitSet all = named(witnesses.get(0).reader(), series, id, piece, exactly);
        for (Witness witness : witnesses.subList(1, witnesses.size())) {
            if (!all.isEmpty()) {
                all.and(named(witness.reader(), series, id, piece, exactly));
            }
        }
        BitSet rows = new BitSet();
        all.stream()
                .forEach(place -> {
                    piece.drop(place / MergedRows.ROWS_MAX, place % MergedRows.ROWS_MAX);
                    if (exactly.get(place)) {
                        rows.set(place % MergedRows.ROWS_MAX);
                    }
                });
        points += rows.cardinality();
        return piece.values() > 0;
    }

    /**
     * The places of a piece whose values a witness names, or later ones: lane × {@link
     * MergedRows#ROWS_MAX} + row.
     *
     * @param exactly gets those whose very values it names
     */
    private static BitSet named(
            SeriesReader reader, SeriesKey series, int id, MergedRows piece, BitSet exactly) {
        BitSet places = new BitSet();
        reader.startAll(
                series,
                id,
                SeriesReader.Wanted.versions(piece.time(0), piece.time(piece.size() - 1)));
        while (reader.next()) {
            MergedRows named = reader.rows();
            for (int row = 0; row < named.size(); row++) {
                int at = Arrays.binarySearch(piece.times(), 0, piece.size(), named.time(row));
                for (int lane = 0; at >= 0 && lane < named.lanes().length; lane++) {
                    if (named.has(lane, row)) {
                        Stamp stamp = named.stamps().get(named.stampOf(lane)[row]);
                        mark(named.lanes()[lane], stamp, piece, at, places, exactly);
                    }
                }
            }
        }
        return places;
    }

    /** The lanes of a merge of files are sorted. */
    private static void mark(
            Shape.Column column,
            Stamp stamp,
            MergedRows piece,
            int at,
            BitSet places,
            BitSet exactly) {
        int lane = Arrays.binarySearch(piece.lanes(), column);
        if (lane < 0 || !piece.has(lane, at)) {
            return;
        }
        int order = piece.stamps().get(piece.stampOf(lane)[at]).compareTo(stamp);
        int place = lane * MergedRows.ROWS_MAX + at;
        if (order <= 0) {
            places.set(place);
        }
        if (order == 0) {
            exactly.set(place);
        }
    }
}
