package io.annealdb.storage.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Page;
import io.annealdb.points.RowSink;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.points.TagValue;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.storage.Forgetting;
import io.annealdb.storage.RewritePace;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Reads a shard through its public face and compares it with the model. */
public final class ShardReads {
    private ShardReads() {}

    /** Content, versions, digests and reads both ways are the model's. */
    public static void assertHolds(Shard shard, ModelShard model, List<String> fields)
            throws IOException {
        var visible = model.visible();
        var rows = model.read(fields);
        try (ShardView view = shard.view()) {
            assertThat(versions(view)).isEqualTo(visible);
            assertSlicesAddUp(view, visible);
            assertThat(read(view, fields, true)).isEqualTo(rows);
            assertThat(read(view, fields, false)).isEqualTo(rows);
            assertThat(firstRows(view, fields, true)).isEqualTo(ends(rows, TreeMap::firstEntry));
            assertThat(firstRows(view, fields, false)).isEqualTo(ends(rows, TreeMap::lastEntry));
            assertThat(tallies(view, fields, true)).isEqualTo(tallies(view, fields, false));
            assertEdges(view, fields);
            assertScanGoesOn(view, fields, visible.size() % 2 == 0);
            assertTagsAreThoseOfSeries(view);
            assertSeriesInTime(view, visible.keySet());
            assertThat(view.series(new SeriesPredicate.Every()))
                    .containsExactlyElementsOf(
                            visible.keySet().stream()
                                    .map(ModelShard.Place::series)
                                    .distinct()
                                    .toList());
        }
        assertThat(shard.root()).isEqualTo(model.root(shard.settling().settled()));
        CellReads.assertAddUp(shard, visible.keySet());
        assertSubcellsAddUp(shard);
    }

    /** Its values with their stamps, and their sum, are the model's; no other read is tried. */
    public static void assertHoldsValues(Shard shard, ModelShard model) throws IOException {
        try (ShardView view = shard.view()) {
            assertThat(versions(view)).isEqualTo(model.visible());
        }
        assertThat(shard.root()).isEqualTo(model.root(shard.settling().settled()));
    }

    /** Drops values that one witness names. */
    public static void forget(Shard shard, Rows values) throws IOException {
        try (Forgetting forgetting = shard.forgetting(1)) {
            forgetting.add(0, values, RewritePace.FREE);
            forgetting.commit(RewritePace.FREE);
        }
    }

    private record Point(SeriesKey series, long time) {}

    /** After some point, a scan has exactly those left that follow it. */
    private static void assertScanGoesOn(ShardView view, List<String> fields, boolean ascending) {
        ShardView.Scan scan =
                new ShardView.Scan(
                        new SeriesPredicate.Every(),
                        fields,
                        Long.MIN_VALUE,
                        Long.MAX_VALUE,
                        ascending);
        if (ascending) {
            assertSameByTags(view, scan, List.of("zone"), 3);
        }
        List<Point> all = points(view.parts(scan, 3));
        if (!all.isEmpty()) {
            int at = new Random(all.size()).nextInt(all.size());
            assertThat(points(view.partsAfter(scan, all.get(at).series, all.get(at).time, 3)))
                    .isEqualTo(all.subList(at + 1, all.size()));
        }
    }

    public static ShardView.Grouping by(List<String> tags) {
        return new ShardView.Grouping(tags, Integer.MAX_VALUE);
    }

    /** A reader of groups gets the same values in each, in no more parts than it has asked for. */
    public static void assertSameByTags(
            ShardView view, ShardView.Scan scan, List<String> tags, int partsMax) {
        List<ShardView.Part> parts = view.partsByTags(scan, by(tags), partsMax);
        assertThat(parts).hasSizeLessThanOrEqualTo(partsMax);
        assertThat(valuesByGroup(parts, tags)).isEqualTo(valuesByGroup(view.parts(scan, 1), tags));
    }

    private record GroupValue(List<String> group, int field, long time, Object value) {}

    private static Multiset<GroupValue> valuesByGroup(
            List<ShardView.Part> parts, List<String> tags) {
        Multiset<GroupValue> values = HashMultiset.create();
        for (ShardView.Part part : parts) {
            part.rows().forEachRemaining(run -> addValues(run, tags, values));
        }
        return values;
    }

    private static void addValues(SeriesColumns run, List<String> tags, Multiset<GroupValue> to) {
        List<String> group = new ArrayList<>(List.of(run.series().measurement()));
        tags.forEach(tag -> group.add(run.series().tag(tag)));
        for (int field = 0; field < run.columns().length; field++) {
            SeriesColumns.Column column = run.columns()[field];
            for (int row = 0; row < run.size(); row++) {
                if (column.has(row)) {
                    long bits = column.bits()[row];
                    Object value =
                            column.texts() == null
                                    ? bits
                                    : Arrays.hashCode(column.texts()[(int) bits]);
                    to.add(new GroupValue(group, field, run.times()[row], value));
                }
            }
        }
    }

    private static List<Point> points(List<ShardView.Part> parts) {
        List<Point> points = new ArrayList<>();
        for (ShardView.Part part : parts) {
            part.rows()
                    .forEachRemaining(run -> {
                        for (int row = 0; row < run.size(); row++) {
                            points.add(new Point(run.series(), run.times()[row]));
                        }
                    });
        }
        return points;
    }

    /** In a stretch of time, so that it cuts blocks. */
    private static Object tallies(ShardView view, List<String> fields, boolean summariesToo) {
        return read(
                        view,
                        fields,
                        5,
                        RandomRows.TIMES - 50,
                        new Tallies(summariesToo, RowSink.Edge.NONE))
                .all();
    }

    private static Tallies read(
            ShardView view, List<String> fields, long from, long to, Tallies tallies) {
        ShardView.Scan scan =
                new ShardView.Scan(new SeriesPredicate.Every(), fields, from, to, true);
        view.parts(scan, 3).forEach(part -> part.read(tallies));
        return tallies;
    }

    /** A sink that needs no whole rows gets the same values, and the same at either edge. */
    public static void assertSameInEachOrder(ShardView view, ShardView.Scan scan) {
        Tallies whole = new Tallies(false, RowSink.Edge.NONE);
        view.scan(scan).forEachRemaining(whole::take);
        for (RowSink.Order order : RowSink.Order.values()) {
            for (RowSink.Edge edge : RowSink.Edge.values()) {
                Tallies read =
                        new Tallies(order == RowSink.Order.ANY, edge, order, scan.ascending());
                view.parts(scan, 1).forEach(part -> part.read(read));
                if (edge == RowSink.Edge.NONE) {
                    assertThat(read.all()).as("%s", order).isEqualTo(whole.all());
                } else {
                    assertThat(read.at(edge)).as("%s %s", order, edge).isEqualTo(whole.at(edge));
                }
            }
        }
    }

    /** Of all fields and of the first alone, with and without blocks that the range cuts. */
    private static void assertEdges(ShardView view, List<String> all) {
        for (List<String> fields : List.of(all, all.subList(0, Math.min(1, all.size())))) {
            for (int cut : new int[] {-RandomRows.TIMES, 20}) {
                long to = RandomRows.TIMES - cut;
                Tallies ofRows = read(view, fields, cut, to, new Tallies(false, RowSink.Edge.NONE));
                for (RowSink.Edge edge : List.of(RowSink.Edge.FIRST, RowSink.Edge.LAST)) {
                    assertThat(read(view, fields, cut, to, new Tallies(false, edge)).at(edge))
                            .as("%s of %s", edge, fields)
                            .isEqualTo(ofRows.at(edge));
                }
            }
        }
    }

    /** Of ranges that lie within blocks, cut them, and hold whole files. */
    private static void assertSeriesInTime(ShardView view, Set<ModelShard.Place> visible) {
        Random random = new Random(visible.size());
        for (int length : new int[] {0, 2, 30, RandomRows.TIMES}) {
            long first = random.nextInt(RandomRows.TIMES) - length / 2;
            long last = first + length;
            assertThat(
                            view.namesBetween(first, last)
                                    .series(new SeriesPredicate.Every(), Page.Wanted.all())
                                    .names())
                    .isEqualTo(
                            visible.stream()
                                    .filter(place -> first <= place.time() && place.time() <= last)
                                    .map(ModelShard.Place::series)
                                    .distinct()
                                    .toList());
        }
    }

    private static void assertTagsAreThoseOfSeries(ShardView view) {
        SeriesPredicate some = new SeriesPredicate.TagIs("zone", "x");
        Map<String, Set<String>> hosts = new TreeMap<>();
        for (SeriesKey series : view.series(some)) {
            hosts.computeIfAbsent(series.measurement(), name -> new TreeSet<>())
                    .add(series.tag("host"));
        }
        assertThat(view.tagKeys(some).keySet()).isEqualTo(hosts.keySet());
        assertThat(view.tagKeys(some).values())
                .allMatch(keys -> keys.equals(Set.of("host", "zone")));
        List<TagValue> values = new ArrayList<>();
        hosts.forEach((measurement, of) ->
                of.forEach(host -> values.add(new TagValue(measurement, "host", host))));
        Set<String> keys = Set.of("host", "none");
        assertThat(ShardReads.<TagValue>pages(page -> view.tagValues(some, keys, page)))
                .isEqualTo(values);
        assertThat(ShardReads.<SeriesKey>pages(page -> view.series(some, page)))
                .isEqualTo(view.series(some));
    }

    private static <T extends Page.Name<T>> List<T> pages(Function<Page.Wanted<T>, Page<T>> view) {
        List<T> all = new ArrayList<>();
        Page<T> page;
        do {
            T last = all.isEmpty() ? null : all.get(all.size() - 1);
            page = view.apply(new Page.Wanted<>(last, 500));
            all.addAll(page.names());
        } while (page.more());
        return all;
    }

    /** The row that each series begins with, where no more is asked for. */
    private static Map<SeriesKey, Map.Entry<Long, Map<String, FieldValue>>> firstRows(
            ShardView view, List<String> fields, boolean ascending) {
        Map<SeriesKey, TreeMap<Long, Map<String, FieldValue>>> found = new TreeMap<>();
        view.scan(
                        new ShardView.Scan(
                                new SeriesPredicate.Every(),
                                fields,
                                Long.MIN_VALUE,
                                Long.MAX_VALUE,
                                ascending,
                                1,
                                List.of()))
                .forEachRemaining(run -> {
                    if (!found.containsKey(run.series())) {
                        addRow(run, 0, fields, found);
                    }
                });
        return ends(found, TreeMap::firstEntry);
    }

    private static Map<SeriesKey, Map.Entry<Long, Map<String, FieldValue>>> ends(
            Map<SeriesKey, TreeMap<Long, Map<String, FieldValue>>> rows,
            Function<
                            TreeMap<Long, Map<String, FieldValue>>,
                            Map.Entry<Long, Map<String, FieldValue>>>
                    end) {
        Map<SeriesKey, Map.Entry<Long, Map<String, FieldValue>>> found = new TreeMap<>();
        rows.forEach((series, ofSeries) -> found.put(series, end.apply(ofSeries)));
        return found;
    }

    /** All of them come to the cell; of a view narrowed to half of them the series do. */
    private static void assertSubcellsAddUp(Shard shard) throws IOException {
        DigestGrid grid = shard.digest();
        try (ShardView view = shard.view()) {
            Optional<SubcellSums> sums = view.subcellSums(-1);
            if (sums.isPresent()) {
                SubcellSums known = sums.get();
                SubcellSet.Builder half = new SubcellSet.Builder(known.bits() - 1, CellSet.ALL);
                for (int window = 0; window < GridGeometry.WINDOWS; window++) {
                    for (int prefix = 0; prefix < 1 << known.bits() - 1; prefix += 2) {
                        half.add(window, prefix);
                    }
                }
                view.narrow(half.build());
                for (int window = 0; window < GridGeometry.WINDOWS; window++) {
                    assertSubcellsAddUp(view, grid, known, window);
                }
            }
        }
    }

    private static void assertSubcellsAddUp(
            ShardView view, DigestGrid grid, SubcellSums sums, int window) {
        for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
            long all = 0;
            long narrowed = 0;
            int end = SubcellSums.first(bucket + 1, sums.bits());
            for (int i = SubcellSums.first(bucket, sums.bits()); i < end; i++) {
                all += sums.sum(window, i);
                narrowed += i / 2 % 2 == 0 ? sums.sum(window, i) : 0;
            }
            assertThat(all).isEqualTo(grid.cell(window, bucket).version());
            if (all != 0) {
                SeriesSums series = view.seriesSums(window, bucket, SliceSet.ALL);
                for (int place = 0; place < series.size(); place++) {
                    narrowed -= series.sum(place).version();
                }
                assertThat(narrowed).isZero();
            }
        }
    }

    /** Every visible value with its stamp. */
    public static TreeMap<ModelShard.Place, ModelShard.Version> versions(ShardView view) {
        TreeMap<ModelShard.Place, ModelShard.Version> found = new TreeMap<>();
        for (SeriesKey series : view.series(new SeriesPredicate.Every())) {
            long from = Long.MIN_VALUE;
            for (Rows rows = page(view, series, from); !rows.isEmpty(); ) {
                add(rows, found);
                from = rows.time(rows.size() - 1) + 1;
                rows = page(view, series, from);
            }
        }
        return found;
    }

    /** Slices that follow one another, leave a gap or go back, each read in pages or summed. */
    private static void assertSlicesAddUp(
            ShardView view, TreeMap<ModelShard.Place, ModelShard.Version> visible) {
        Random random = new Random(visible.size());
        List<ModelShard.Place> places = List.copyOf(visible.keySet());
        for (int walk = 0; walk < 3 && !places.isEmpty(); walk++) {
            SeriesKey series = places.get(random.nextInt(places.size())).series();
            List<ModelShard.Place> own =
                    places.stream().filter(place -> place.series().equals(series)).toList();
            long[] ends =
                    random.ints(8, 0, own.size())
                            .mapToLong(at -> own.get(at).time())
                            .sorted()
                            .toArray();
            long first = Long.MIN_VALUE;
            for (long last : ends) {
                long from = first;
                TreeMap<ModelShard.Place, ModelShard.Version> expected = new TreeMap<>();
                own.stream()
                        .filter(place -> from <= place.time() && place.time() <= last)
                        .forEach(place -> expected.put(place, visible.get(place)));
                if (random.nextBoolean()) {
                    assertThat(view.versionSum(series, from, last).values())
                            .isEqualTo(expected.size());
                } else {
                    assertThat(slice(view, series, from, last)).isEqualTo(expected);
                }
                first = last + (random.nextInt(4) == 0 ? random.nextInt(-3, 5) : 1);
            }
        }
    }

    private static TreeMap<ModelShard.Place, ModelShard.Version> slice(
            ShardView view, SeriesKey series, long first, long last) {
        TreeMap<ModelShard.Place, ModelShard.Version> found = new TreeMap<>();
        Rows rows = view.versions(series, first, last, 2, Long.MAX_VALUE);
        while (!rows.isEmpty()) {
            add(rows, found);
            rows = view.versions(series, rows.time(rows.size() - 1) + 1, last, 2, Long.MAX_VALUE);
        }
        return found;
    }

    private static Rows page(ShardView view, SeriesKey series, long from) {
        return view.versions(series, from, Long.MAX_VALUE, 100, Long.MAX_VALUE);
    }

    private static void add(Rows rows, TreeMap<ModelShard.Place, ModelShard.Version> found) {
        Stamp lastStamp = null;
        for (int row = 0; row < rows.size(); row++) {
            if (row > 0 && rows.time(row) == rows.time(row - 1)) {
                assertThat(rows.stamp(row)).isGreaterThan(lastStamp);
            } else if (row > 0) {
                assertThat(rows.time(row)).isGreaterThan(rows.time(row - 1));
            }
            lastStamp = rows.stamp(row);
            for (int column = 0; column < rows.shape(row).size(); column++) {
                ModelShard.Version before =
                        found.put(
                                new ModelShard.Place(
                                        rows.series(row),
                                        rows.time(row),
                                        rows.shape(row).columns().get(column)),
                                new ModelShard.Version(rows.stamp(row), rows.value(row, column)));
                assertThat(before).as("each value once").isNull();
            }
        }
    }

    private static Map<SeriesKey, TreeMap<Long, Map<String, FieldValue>>> read(
            ShardView view, List<String> fields, boolean ascending) {
        Map<SeriesKey, TreeMap<Long, Map<String, FieldValue>>> found = new TreeMap<>();
        Iterator<SeriesColumns> runs =
                view.scan(
                        new ShardView.Scan(
                                new SeriesPredicate.Every(),
                                fields,
                                Long.MIN_VALUE,
                                Long.MAX_VALUE,
                                ascending));
        SeriesKey lastSeries = null;
        long lastTime = 0;
        while (runs.hasNext()) {
            SeriesColumns run = runs.next();
            assertThat(run.size()).isBetween(1, 4096);
            for (int row = 0; row < run.size(); row++) {
                if (run.series().equals(lastSeries)) {
                    assertThat(run.times()[row] > lastTime).isEqualTo(ascending);
                    assertThat(run.times()[row]).isNotEqualTo(lastTime);
                } else if (lastSeries != null) {
                    assertThat(run.series()).isGreaterThan(lastSeries);
                }
                lastSeries = run.series();
                lastTime = run.times()[row];
                addRow(run, row, fields, found);
            }
        }
        return found;
    }

    private static void addRow(
            SeriesColumns run,
            int row,
            List<String> fields,
            Map<SeriesKey, TreeMap<Long, Map<String, FieldValue>>> found) {
        Map<String, FieldValue> values = new TreeMap<>();
        for (int field = 0; field < fields.size(); field++) {
            if (run.columns()[field].has(row)) {
                values.put(fields.get(field), run.columns()[field].value(row));
            }
        }
        assertThat(values).isNotEmpty();
        found.computeIfAbsent(run.series(), key -> new TreeMap<>()).put(run.times()[row], values);
    }
}
