package io.annealdb.query;

import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.NameSource;
import io.annealdb.points.Page;
import io.annealdb.points.RowSink;
import io.annealdb.points.ScanCost;
import io.annealdb.points.ScanEstimate;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesMatcher;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSketch;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.ShardContent;
import io.annealdb.points.TagValue;
import io.annealdb.points.TimeRange;
import io.annealdb.points.codec.PredicateCodec;
import io.annealdb.query.exec.HashSlot;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.exec.TotalsQuestion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A shard in memory. Runs are kept short, so that queries meet their seams. */
final class FakeShard implements ShardSource, ShardContent {
    private static final int PAGE_BYTES = 150;

    private final long id;
    private final TimeRange times;
    private final int runLength;
    private final SortedMap<SeriesKey, NavigableMap<Long, Map<String, FieldValue>>> points =
            new TreeMap<>();
    private final FakePeer peer = new FakePeer();
    private HashSlot slot = HashSlot.ALL;
    private int opened;
    private int closed;
    private int scans;
    private int rowsScanned;
    private int openScans;
    private int questions;
    private int passes;
    private boolean countsExactly = true;
    private boolean large;
    private long pagesBytes;
    private int widestScan;

    FakeShard(long id, TimeRange times, int runLength) {
        this.times = times;
        this.id = id;
        this.runLength = runLength;
    }

    FakeShard in(HashSlot ofGroup) {
        slot = ofGroup;
        return this;
    }

    @Override
    public HashSlot slot() {
        return slot;
    }

    void put(SeriesKey series, long time, Map<String, FieldValue> fields) {
        points.computeIfAbsent(series, key -> new TreeMap<>())
                .computeIfAbsent(time, at -> new TreeMap<>())
                .putAll(fields);
    }

    FakeShard open() {
        opened++;
        return this;
    }

    boolean isClosed() {
        return opened == closed;
    }

    int questions() {
        return questions;
    }

    FakePeer peer() {
        return peer;
    }

    int openScans() {
        return openScans;
    }

    int rowsScanned() {
        return rowsScanned;
    }

    /** The most fields that a scan has asked for. */
    int widestScan() {
        return widestScan;
    }

    int scans() {
        return scans;
    }

    @Override
    public long shard() {
        return id;
    }

    @Override
    public TimeRange times() {
        return times;
    }

    @Override
    public SortedSet<String> measurements(SeriesPredicate where) {
        SortedSet<String> names = new TreeSet<>();
        series(where).forEach(key -> names.add(key.measurement()));
        return names;
    }

    @Override
    public SortedSet<String> measurements(SeriesPredicate where, MeasurementRange range) {
        return new TreeSet<>(
                measurements(where).stream()
                        .filter(name -> !range.isBefore(name))
                        .limit(range.max())
                        .toList());
    }

    @Override
    public List<SeriesKey> series(SeriesPredicate predicate) {
        return points.keySet().stream().filter(SeriesMatcher.of(predicate)).toList();
    }

    @Override
    public Map<String, Set<FieldType>> fields(String measurement) {
        Map<String, Set<FieldType>> fields = new TreeMap<>();
        points.forEach((key, rows) -> {
            if (key.measurement().equals(measurement)) {
                rows.values().forEach(row -> note(row, fields));
            }
        });
        return fields;
    }

    private static void note(Map<String, FieldValue> row, Map<String, Set<FieldType>> fields) {
        row.forEach((name, value) ->
                fields.computeIfAbsent(name, n -> new TreeSet<>()).add(value.type()));
    }

    @Override
    public Iterator<SeriesColumns> scan(Scan scan) {
        scans++;
        widestScan = Math.max(widestScan, scan.fields().size());
        checkSize(scan.series());
        return new CountedScan(runs(scan).iterator());
    }

    /** As a node of the first release would. */
    private static void checkSize(SeriesPredicate predicate) {
        if (PredicateCodec.encode(predicate).length > PredicateCodec.BYTES_MAX) {
            throw new IllegalArgumentException("the predicate is too long");
        }
    }

    private final class CountedScan implements OpenScan {
        private final Iterator<SeriesColumns> runs;
        private boolean open = true;
        private boolean abandoned;

        CountedScan(Iterator<SeriesColumns> runs) {
            this.runs = runs;
            openScans++;
        }

        @Override
        public boolean hasNext() {
            if (abandoned) {
                throw new IllegalStateException("read after it was abandoned");
            }
            if (!runs.hasNext()) {
                end();
            }
            return open;
        }

        @Override
        public SeriesColumns next() {
            return runs.next();
        }

        @Override
        public void abandon() {
            abandoned = open;
            end();
        }

        private void end() {
            openScans -= open ? 1 : 0;
            open = false;
        }
    }

    private List<SeriesColumns> runs(Scan scan) {
        List<String> fields = scan.fields();
        List<SeriesColumns> runs = new ArrayList<>();
        for (SeriesKey key : series(scan.series())) {
            NavigableMap<Long, Map<String, FieldValue>> rows =
                    points.get(key).subMap(scan.minTime(), true, scan.maxTime(), true);
            List<Map.Entry<Long, Map<String, FieldValue>>> run = new ArrayList<>();
            long left = scan.rowsMax();
            for (var row : (scan.ascending() ? rows : rows.descendingMap()).entrySet()) {
                if (left == 0) {
                    break;
                }
                if (fields.stream().anyMatch(row.getValue()::containsKey)
                        && scan.ranges().stream()
                                .allMatch(range -> keepsTo(range, row.getValue()))) {
                    run.add(row);
                    rowsScanned++;
                    left--;
                }
                if (run.size() == runLength) {
                    runs.add(columns(key, run, fields));
                    run = new ArrayList<>();
                }
            }
            if (!run.isEmpty()) {
                runs.add(columns(key, run, fields));
            }
        }
        return runs;
    }

    private static boolean keepsTo(FieldRange range, Map<String, FieldValue> row) {
        FieldValue value = row.get(range.field());
        if (value instanceof FieldValue.IntegerValue whole) {
            return range.holds(whole.value());
        }
        return value instanceof FieldValue.FloatValue number && range.holds(number.value());
    }

    @Override
    public SortedMap<String, SortedSet<String>> tagKeys(SeriesPredicate where) {
        checkSize(where);
        SortedMap<String, SortedSet<String>> keys = new TreeMap<>();
        series(where)
                .forEach(key ->
                        keys.computeIfAbsent(key.measurement(), m -> new TreeSet<>())
                                .addAll(key.tags().keySet()));
        return keys;
    }

    /** In one pass: counting by its short pages takes minutes for thousands of series. */
    @Override
    public Optional<ScanEstimate> estimate(Scan scan, int seriesMax) {
        ScanCost cost = cost(scan.series(), scan.minTime(), scan.maxTime());
        return Optional.of(new ScanEstimate(cost.series(), 0, cost.cachedRows(), cost.cachedRows()))
                .filter(estimate ->
                        (!large || peer.isBusy()) && series(scan.series()).size() <= seriesMax);
    }

    /** From here on it answers no short read. */
    void seemLarge() {
        large = true;
    }

    void countInexactly() {
        countsExactly = false;
    }

    @Override
    public SeriesSketch count(SeriesPredicate where, boolean alone) {
        return countsExactly ? ShardContent.super.count(where, alone) : new SeriesSketch(-1);
    }

    /** Pages are kept short too. */
    @Override
    public Page<SeriesKey> series(SeriesPredicate where, Page.Wanted<SeriesKey> wanted) {
        pagesBytes += wanted.bytesMax();
        Page.Builder<SeriesKey> page = new Page.Builder<>(shortened(wanted));
        series(where).forEach(page::add);
        return page.build();
    }

    @Override
    public void forEachSeries(SeriesPredicate where, Consumer<SeriesKey> each) {
        passes++;
        series(where).forEach(each);
    }

    /** Of all pages of series that it was asked for. */
    long pagesBytes() {
        return pagesBytes;
    }

    /** How often all series that match were gone through. */
    int passes() {
        return passes;
    }

    private static <T extends Page.Name<T>> Page.Wanted<T> shortened(Page.Wanted<T> wanted) {
        return new Page.Wanted<>(wanted.after(), Math.min(wanted.bytesMax(), PAGE_BYTES));
    }

    @Override
    public Page<TagValue> tagValues(
            SeriesPredicate where, Set<String> keys, Page.Wanted<TagValue> wanted) {
        Page.Builder<TagValue> page = new Page.Builder<>(shortened(wanted));
        for (SeriesKey series : series(where)) {
            for (String key : keys) {
                if (!series.tag(key).isEmpty()) {
                    page.add(new TagValue(series.measurement(), key, series.tag(key)));
                }
            }
        }
        return page.build();
    }

    /** What comes of rows is sent over a wire. */
    @Override
    @SuppressWarnings("unchecked") // totals for totals
    public <A> A ask(Question<A> question) {
        questions++;
        return question instanceof TotalsQuestion asked
                ? (A) peer.answer(asked, this)
                : question.answer(this, Question.Means.ALONE);
    }

    /** Counts as no scan: the engine knows it from its indexes. */
    @Override
    public NameSource namesBetween(long minTime, long maxTime) {
        FakeShard within = new FakeShard(id, times, runLength);
        points.forEach((series, rows) ->
                rows.forEach((time, fields) -> {
                    if (minTime <= time && time <= maxTime) {
                        within.put(series, time, fields);
                    }
                }));
        return within;
    }

    @Override
    public Scan nearEdge(Scan scan, boolean earliest, Predicate<Iterator<SeriesColumns>> suffices) {
        if (scan.series().onlyMeasurement().isEmpty()) {
            return scan;
        }
        TreeSet<Long> times = new TreeSet<>();
        runs(scan).forEach(run -> Arrays.stream(run.times()).forEach(times::add));
        return (earliest ? times : times.descendingSet())
                .stream()
                        .limit(3)
                        .map(time ->
                                earliest
                                        ? scan.between(scan.minTime(), time)
                                        : scan.between(time, scan.maxTime()))
                        .filter(shorter ->
                                suffices.test(
                                        runs(shorter).stream()
                                                .map(run ->
                                                        scan.filter()
                                                                .map(filter ->
                                                                        filter.picker().pick(run))
                                                                .orElse(run))
                                                .iterator()))
                        .findFirst()
                        .orElse(scan);
    }

    /** One part, whose runs are offered as summaries first, as blocks are. */
    @Override
    public List<Part> parts(Scan scan, int partsMax) {
        return List.of(
                new Part() {
                    @Override
                    public void read(RowSink sink) {
                        List<SeriesColumns> runs = Lists.newArrayList(scan(scan));
                        Set<SeriesKey> taken = offerEdges(runs, scan.ascending(), sink);
                        Set<SeriesKey> begun = new HashSet<>();
                        Iterators.filter(runs.iterator(), run -> !taken.contains(run.series()))
                                .forEachRemaining(run -> {
                                    SeriesSummary summary =
                                            FakeStatistics.of(run, begun.add(run.series()));
                                    if (summary == null || !sink.takes(summary)) {
                                        sink.take(run);
                                    }
                                });
                    }

                    @Override
                    public Iterator<SeriesColumns> rows() {
                        return scan(scan);
                    }
                });
    }

    /** The series of which the sink needs no other row. */
    private Set<SeriesKey> offerEdges(List<SeriesColumns> runs, boolean ascending, RowSink sink) {
        if (sink.edge() == RowSink.Edge.NONE) {
            return Set.of();
        }
        boolean comesFirst = ascending == (sink.edge() == RowSink.Edge.FIRST);
        Map<SeriesKey, SeriesColumns> edges = new LinkedHashMap<>();
        runs.forEach(run ->
                edges.merge(
                        run.series(),
                        run.rows(new int[] {comesFirst ? 0 : run.size() - 1}, 1),
                        (earlier, later) -> comesFirst ? earlier : later));
        edges.values().removeIf(row -> !sink.takesEdge(row));
        return edges.keySet();
    }

    private static SeriesColumns columns(
            SeriesKey key,
            List<Map.Entry<Long, Map<String, FieldValue>>> rows,
            List<String> fields) {
        long[] times = rows.stream().mapToLong(Map.Entry::getKey).toArray();
        Column[] columns =
                fields.stream()
                        .map(field ->
                                column(field, rows.stream().map(Map.Entry::getValue).toList()))
                        .toArray(Column[]::new);
        return new SeriesColumns(key, times, columns);
    }

    private static Column column(String field, Collection<Map<String, FieldValue>> rows) {
        FieldType type = null;
        for (Map<String, FieldValue> row : rows) {
            FieldValue value = row.get(field);
            if (value != null && (type == null || value.type().compareTo(type) < 0)) {
                type = value.type();
            }
        }
        long[] bits = new long[rows.size()];
        boolean[] present = new boolean[rows.size()];
        List<byte[]> texts = new ArrayList<>();
        int at = 0;
        for (Map<String, FieldValue> row : rows) {
            FieldValue value = row.get(field);
            if (value instanceof FieldValue.FloatValue number) {
                bits[at] = Double.doubleToRawLongBits(number.value());
                present[at] = true;
            } else if (value instanceof FieldValue.IntegerValue number) {
                bits[at] =
                        type == FieldType.FLOAT
                                ? Double.doubleToRawLongBits(number.value())
                                : number.value();
                present[at] = true;
            } else if (value instanceof FieldValue.BooleanValue truth) {
                bits[at] = truth.value() ? 1 : 0;
                present[at] = type == FieldType.BOOLEAN;
            } else if (value instanceof FieldValue.StringValue text) {
                bits[at] = texts.size();
                texts.add(text.value().getBytes(StandardCharsets.UTF_8));
                present[at] = type == FieldType.STRING;
            }
            at++;
        }
        boolean all = true;
        for (boolean here : present) {
            all &= here;
        }
        return new Column(
                type,
                bits,
                all ? null : present,
                type == FieldType.STRING ? texts.toArray(byte[][]::new) : null);
    }

    @Override
    public ScanCost cost(SeriesPredicate series, long minTime, long maxTime) {
        long rows = 0;
        long found = 0;
        for (SeriesKey key : series(series)) {
            int here = points.get(key).subMap(minTime, true, maxTime, true).size();
            rows += here;
            found += here > 0 ? 1 : 0;
        }
        return new ScanCost(found, rows, 0, 0, 0);
    }

    @Override
    public void close() {
        closed++;
    }

    @Override
    public boolean mayHold(long minTime, long maxTime) {
        return !isOutside(minTime, maxTime);
    }
}
