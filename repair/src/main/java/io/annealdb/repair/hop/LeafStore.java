package io.annealdb.repair.hop;

import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.Cell;
import io.annealdb.repair.message.LeafAnswer;
import io.annealdb.repair.message.LeafQuestion;
import io.annealdb.repair.message.LeafRef;
import io.annealdb.repair.message.PointKeysCodec;
import io.annealdb.repair.message.Slice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A successor's cells and leaves, read once each and kept as long as they are asked about, within
 * bounds of memory: a source goes through cells in batches no larger than these.
 */
final class LeafStore {
    /** About 250 bytes each. */
    private static final long SERIES_MAX = 2 * SeriesExchange.BATCH_SERIES;

    private static final long VALUE_BYTES = 150; // about, without strings

    private static final long VALUES_MAX = 2L * LeafReader.LEAF_VALUES_MAX;

    /** Series of a cell, and the place of one that has a tag. */
    private record CellSeries(
            SeriesSums sums, Map<Integer, Integer> byTag, Set<Integer> sharedTags) {
        /** The place of a series, -1 if the cell has nothing of it. */
        int place(long name) {
            int tag = LeafRef.tag(name);
            if (!sharedTags.contains(tag)) {
                int place = byTag.getOrDefault(tag, -1);
                return place >= 0 && sums.name(place) == name ? place : -1;
            }
            return IntStream.range(0, sums.size())
                    .filter(place -> sums.name(place) == name)
                    .findFirst()
                    .orElse(-1);
        }
    }

    private record CellName(Cell cell, SliceSet within) {}

    private record LeafName(SeriesKey series, int window, Slice slice, SliceSet within) {}

    private final ReplicaSnapshot snapshot;
    private final ItemHash hash;
    private final LeafReader reader;
    private final BoundedCache<CellName, CellSeries> cells = new BoundedCache<>(SERIES_MAX);
    private final BoundedCache<LeafName, Leaf> leaves = new BoundedCache<>(VALUES_MAX);

    LeafStore(ReplicaSnapshot snapshot, GridGeometry grid, ItemHash hash) {
        this.snapshot = snapshot;
        this.hash = hash;
        this.reader = new LeafReader(snapshot, grid, hash, Findings.IGNORED, List.of());
    }

    SeriesSums series(Cell cell, SliceSet within) throws IOException {
        return load(cell, within).sums;
    }

    /** The answer to a question about a leaf; an empty leaf if the series is not there. */
    LeafAnswer answer(LeafQuestion asked, SliceSet within, int salt) throws IOException {
        LeafRef ref = asked.leaf();
        CellSeries cell = load(ref.cell(), within);
        if (ref.key() == null && cell.sharedTags.contains(ref.tag())) {
            return new LeafAnswer.SendAll();
        }
        int place =
                ref.key() == null
                        ? cell.byTag.getOrDefault(ref.tag(), -1)
                        : cell.place(hash.series(ref.key()).low());
        SeriesKey series = ref.key() == null && place >= 0 ? cell.sums.key(place) : ref.key();
        CellDigest sum = place < 0 ? null : cell.sums.sum(place);
        if (asked instanceof LeafQuestion.Slices slices) {
            return slices(slices, series, within, salt);
        }
        if (sum == null) {
            Rows none = Rows.builder().build();
            return LeafWitness.answer(
                    asked, new Leaf(SeriesKey.ofCanonical(""), none, hash, List.of()), salt);
        }
        if (ref.slice().equals(Slice.WHOLE) && sum.values() > LeafReader.LEAF_VALUES_MAX) {
            return new LeafAnswer.TooLarge(sum.values());
        }
        Optional<Leaf> leaf = leaf(series, ref, within);
        if (leaf.isEmpty() && ref.slice().log() < Slice.LOG_MAX) {
            return new LeafAnswer.TooLarge(sum.values());
        }
        return leaf.isEmpty() || leaf.get().size() > PointKeysCodec.POINTS_MAX
                ? new LeafAnswer.SendAll() // all at one time, as it were: no slice is that dense
                : LeafWitness.answer(asked, leaf.get(), salt);
    }

    private LeafAnswer slices(
            LeafQuestion.Slices asked, SeriesKey series, SliceSet within, int salt)
            throws IOException {
        LeafRef ref = asked.leaf();
        List<Answer.Sum> sums = new ArrayList<>();
        for (int child = 0; child < 1 << asked.log(); child++) {
            CellDigest sum =
                    series == null
                            ? CellDigest.EMPTY
                            : reader.within(within)
                                    .sum(
                                            series,
                                            ref.cell().window(),
                                            ref.slice().child(asked.log(), child));
            sums.add(Salted.sum(sum, salt));
        }
        return new LeafAnswer.Slices(sums);
    }

    private Optional<Leaf> leaf(SeriesKey series, LeafRef ref, SliceSet within) throws IOException {
        LeafName name = new LeafName(series, ref.cell().window(), ref.slice(), within);
        Leaf known = leaves.get(name);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<Leaf> read = reader.within(within).read(series, name.window, name.slice);
        read.ifPresent(leaf ->
                leaves.put(
                        name, leaf, leaf.valueCount() + 1 + leaf.rows().textBytes() / VALUE_BYTES));
        return read;
    }

    private CellSeries load(Cell cell, SliceSet within) throws IOException {
        CellName name = new CellName(cell, within);
        CellSeries known = cells.get(name);
        if (known == null) {
            SeriesSums sums = snapshot.seriesSums(cell.window(), cell.bucket(), within);
            Map<Integer, Integer> byTag = new HashMap<>();
            Set<Integer> shared = new HashSet<>();
            for (int place = 0; place < sums.size(); place++) {
                int tag = LeafRef.tag(sums.name(place));
                if (byTag.put(tag, place) != null) {
                    shared.add(tag);
                }
            }
            known = new CellSeries(sums, byTag, shared);
            cells.put(name, known, sums.size() + 1L);
        }
        return known;
    }

    /** Keeps what was used last, up to a weight in all; the newest entry always stays. */
    private static final class BoundedCache<K, V> {
        private record Entry<V>(V value, long weight) {}

        private final long weightMax;
        private final LinkedHashMap<K, Entry<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
        private long weight;

        BoundedCache(long weightMax) {
            this.weightMax = weightMax;
        }

        /** The value, or null. */
        V get(K key) {
            Entry<V> entry = entries.get(key);
            return entry == null ? null : entry.value;
        }

        void put(K key, V value, long itsWeight) {
            Entry<V> old = entries.put(key, new Entry<>(value, itsWeight));
            weight += itsWeight - (old == null ? 0 : old.weight);
            Iterator<Map.Entry<K, Entry<V>>> eldest = entries.entrySet().iterator();
            while (weight > weightMax && entries.size() > 1) {
                weight -= eldest.next().getValue().weight;
                eldest.remove();
            }
        }
    }
}
