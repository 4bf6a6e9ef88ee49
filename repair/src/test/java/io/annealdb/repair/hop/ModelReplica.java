package io.annealdb.repair.hop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldType;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.points.TimeRange;
import io.annealdb.points.codec.DeleteCodec;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.HashKey;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.compare.ShardReplica;
import io.annealdb.repair.message.Cell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** A shard's copy as a map in memory, with the rules of stamps and deletes and nothing else. */
public final class ModelReplica implements ShardReplica {
    private int losses;
    public static final GridGeometry GRID =
            new GridGeometry(new TimeRange(0, 64_000_000_000L), new HashKey(0x1234, 0x9876));

    private static final ItemHash HASH = new ItemHash(GRID.key());

    /** What a value stands under. */
    public record Place(SeriesKey series, long time, Shape.Column column)
            implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int bySeries = series.compareTo(other.series);
            int byTime = bySeries != 0 ? bySeries : Long.compare(time, other.time);
            return byTime != 0 ? byTime : column.compareTo(other.column);
        }
    }

    /** A value: the bits of a number, or the bytes of a string in hex. */
    public record Held(Stamp stamp, String bits) {
        private static final Comparator<Held> ORDER =
                Comparator.comparing(Held::stamp).thenComparing(Held::bits);
    }

    private final NavigableMap<Place, Held> values = new TreeMap<>();
    private final Set<Delete> deletes = new LinkedHashSet<>();
    private ReplicaHealth health = ReplicaHealth.WHOLE;
    private SettledCells settled = SettledCells.NONE;
    private long textBytesAtOnce;
    private int subcellBits;

    /** Sums subcells so finely from here on, as a shard with very many series does. */
    void sumSubcells(int bits) {
        subcellBits = bits;
    }

    @Override
    public GridGeometry grid() {
        return GRID;
    }

    @Override
    public ReplicaHealth health() {
        return health;
    }

    /** All cells have settled at that clock value. */
    public void settle(long hlc) {
        settled = SettledCells.NONE.adopt(hlc, CellSet.NONE);
    }

    /** Each cell that is not open has settled at least there. */
    void settle(long hlc, CellSet open) {
        settled = settled.adopt(hlc, open);
    }

    public void become(ReplicaHealth next) {
        health = next;
    }

    /** The folder is gone. */
    public void lose() {
        losses++;
        values.clear();
        deletes.clear();
        health = ReplicaHealth.MISSING;
    }

    /** How often it has lost what it held. */
    public int losses() {
        return losses;
    }

    public void store(Rows rows) {
        for (int row = 0; row < rows.size(); row++) {
            Shape shape = rows.shape(row);
            for (int column = 0; column < shape.size(); column++) {
                long bits = rows.bits(row, column);
                String text =
                        shape.type(column) == FieldType.STRING
                                ? new String(rows.text(bits), UTF_8)
                                : HexFormat.of().toHexDigits(bits);
                put(
                        new Place(rows.series(row), rows.time(row), shape.columns().get(column)),
                        new Held(rows.stamp(row), text));
            }
        }
    }

    public void put(Place place, Held held) {
        values.merge(place, held, BinaryOperator.maxBy(Held.ORDER));
    }

    public void remove(Place place) {
        values.remove(place);
    }

    @Override
    public void store(Delete delete) {
        deletes.add(delete);
    }

    /** Forgets deletes, and what they hide. */
    public void purge(Predicate<Delete> settled) {
        List<Delete> gone = deletes.stream().filter(settled).toList();
        values.entrySet()
                .removeIf(entry ->
                        gone.stream()
                                .anyMatch(delete ->
                                        delete.hides(
                                                entry.getKey().series,
                                                entry.getKey().time,
                                                entry.getValue().stamp)));
        gone.forEach(deletes::remove);
    }

    public Set<Delete> allDeletes() {
        return Set.copyOf(deletes);
    }

    public void copyFrom(ModelReplica other) {
        other.values.forEach(this::put);
        deletes.addAll(other.deletes);
    }

    /** Values that no delete hides. */
    public NavigableMap<Place, Held> visible() {
        if (deletes.isEmpty()) {
            return new TreeMap<>(values);
        }
        NavigableMap<Place, Held> visible = new TreeMap<>();
        values.forEach((place, held) -> {
            if (deletes.stream().noneMatch(d -> d.hides(place.series, place.time, held.stamp))) {
                visible.put(place, held);
            }
        });
        return visible;
    }

    public ShardRoot root() {
        return snapshot().root(SettledCells.NONE);
    }

    /** The root of all cells but these. */
    public ShardRoot rootWithout(CellSet cells) {
        CellDigest content = snapshot().digest().totalWithout(cells);
        return new ShardRoot(content, root().deletes());
    }

    @Override
    public Snapshot snapshot() {
        return new Snapshot(
                visible(),
                List.copyOf(deletes),
                settled,
                subcellBits,
                bytes -> textBytesAtOnce = Math.max(textBytesAtOnce, bytes));
    }

    /** The most bytes of strings that one read of versions has given. */
    public long textBytesAtOnce() {
        return textBytesAtOnce;
    }

    private record Name(SeriesKey series, int window) {}

    /** Refuses to read the same slices of a cell twice. */
    static final class Snapshot extends ListedSnapshot {
        private final Map<Name, NavigableMap<Place, Held>> leaves = new HashMap<>();
        private final Map<Cell, Map<SeriesKey, CellDigest>> cells = new HashMap<>();
        private final DigestGrid grid = new DigestGrid();
        private final List<Delete> deletes;
        private final SettledCells settled;
        private final LongConsumer textRead;
        private final Set<List<Object>> readCells = new LinkedHashSet<>();
        private final SubcellSums subcells; // null if it has none
        private SubcellSet narrowed = SubcellSet.ALL;

        Snapshot(
                NavigableMap<Place, Held> visible,
                List<Delete> deletes,
                SettledCells settled,
                int subcellBits,
                LongConsumer textRead) {
            super(GRID);
            this.textRead = textRead;
            this.subcells = subcellBits == 0 ? null : SubcellSums.ofBits(subcellBits);
            this.deletes = deletes;
            this.settled = settled;
            visible.forEach((place, held) -> {
                int window = GRID.window(place.time);
                var series = HASH.series(place.series);
                leaves.computeIfAbsent(new Name(place.series, window), n -> new TreeMap<>())
                        .put(place, held);
                CellDigest digest = digest(place, held, series);
                if (subcells != null) {
                    subcells.add(window, series.high(), digest.version());
                }
                Cell cell = new Cell(window, GridGeometry.bucket(series));
                cells.computeIfAbsent(cell, c -> new TreeMap<>())
                        .merge(place.series, digest, CellDigest::plus);
                grid.set(
                        cell.window(),
                        cell.bucket(),
                        grid.cell(cell.window(), cell.bucket()).plus(digest));
            });
        }

        private static CellDigest digest(Place place, Held held, ItemHash.SeriesHash series) {
            boolean text = place.column.type() == FieldType.STRING;
            long bits =
                    text
                            ? HASH.text(held.bits.getBytes(UTF_8))
                            : Long.parseUnsignedLong(held.bits, 16);
            long item =
                    ItemHash.item(
                            ItemHash.row(series, place.time),
                            HASH.field(place.column.name(), place.column.type()),
                            bits);
            return new CellDigest(
                    item,
                    ItemHash.upper(item, series),
                    ItemHash.version(item, HASH.stamp(held.stamp)),
                    1);
        }

        @Override
        public DigestGrid digest() {
            return grid;
        }

        @Override
        public SettledCells settled() {
            return settled;
        }

        @Override
        public ShardRoot root(SettledCells others) {
            long sum = 0;
            for (Delete delete : deletes(others)) {
                sum += HASH.delete(DeleteCodec.encode(delete));
            }
            return new ShardRoot(grid.total(), sum);
        }

        @Override
        public List<Delete> deletes(SettledCells others) {
            SettledCells higher = settled.max(others);
            return deletes.stream()
                    .filter(delete -> !higher.reach(delete.stamp().hlc(), GRID.cellsOf(delete)))
                    .toList();
        }

        @Override
        public SeriesSums seriesSums(int window, int bucket, SliceSet slices) {
            Cell cell = new Cell(window, bucket);
            if (!readCells.add(List.of(cell, slices))) {
                throw new AssertionError(cell + " read twice in one exchange");
            }
            return super.seriesSums(window, bucket, slices);
        }

        @Override
        Map<SeriesKey, CellDigest> series(int window, int bucket) {
            Cell cell = new Cell(window, bucket);
            Map<SeriesKey, CellDigest> sums =
                    new TreeMap<>(cells.getOrDefault(cell, new TreeMap<>()));
            if (!narrowed.isWhole(window, bucket)) {
                sums.keySet().removeIf(series -> !narrowed.contains(window, prefix(series)));
            }
            return sums;
        }

        private int prefix(SeriesKey series) {
            return (int) (HASH.series(series).high() >>> Long.SIZE - narrowed.bits());
        }

        @Override
        public Optional<SubcellSums> subcellSums(long windows) {
            return Optional.ofNullable(subcells);
        }

        @Override
        public void narrow(SubcellSet some) {
            narrowed = some;
        }

        @Override
        public Rows versions(
                SeriesKey series, long first, long last, int rowsMax, long textBytesMax) {
            Rows rows = rows(series, first, last, rowsMax, textBytesMax);
            textRead.accept(rows.textBytes());
            return rows;
        }

        @Override
        Rows rows(SeriesKey series, long first, long last, int rowsMax, long textBytesMax) {
            record Row(long time, Stamp stamp) {}
            Map<Row, List<Place>> rows =
                    new TreeMap<>(Comparator.comparing(Row::time).thenComparing(Row::stamp));
            NavigableMap<Place, Held> leaf = new TreeMap<>();
            for (int window = GRID.window(first); window <= GRID.window(last); window++) {
                leaf.putAll(
                        leaves.getOrDefault(
                                new Name(series, window), Collections.emptyNavigableMap()));
            }
            leaf.forEach((place, held) -> {
                if (first <= place.time && place.time <= last) {
                    rows.computeIfAbsent(new Row(place.time, held.stamp), r -> new ArrayList<>())
                            .add(place);
                }
            });
            Rows.Builder out = Rows.builder();
            long lastTime = first;
            for (Map.Entry<Row, List<Place>> each : rows.entrySet()) {
                Row row = each.getKey();
                boolean full = out.size() >= rowsMax || out.textBytes() >= textBytesMax;
                if (full && row.time > lastTime) {
                    break;
                }
                lastTime = row.time;
                List<Place> places = each.getValue();
                Shape shape = new Shape(places.stream().map(Place::column).toList());
                out.row(out.series(series), row.time, out.shape(shape), out.stamp(row.stamp));
                for (Place place : places) {
                    String bits = leaf.get(place).bits;
                    out.value(
                            place.column.type() == FieldType.STRING
                                    ? out.text(bits.getBytes(UTF_8))
                                    : Long.parseUnsignedLong(bits, 16));
                }
            }

            return out.build();
        }

        @Override
        public void close() {}
    }

    /** A stamp for tests. */
    public static Stamp stamp(long millis, int node) {
        return new Stamp(Stamp.hlcOf(millis, 0), new NodeId(node).value(), 1);
    }
}
