package io.annealdb.query.partial;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Comparators;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * The points that top() or bottom() picks, the earlier of equal ones. With tags, at most one point
 * of each combination of their values; of equal points then that of the first combination.
 */
final class ExtremesPartial extends PickingPartial<ExtremesPartial.Point> {
    /**
     * @param series null unless keys break ties
     * @param place which of equal points came first; given when it is taken
     * @param tags the values of the call's tags
     */
    record Point(
            Object value,
            double number,
            long time,
            SeriesKey series,
            long place,
            Object[] beside,
            List<String> tags)
            implements Candidate {
        long heapBytes() {
            return POINT_BYTES
                    + Values.heapBytes(value)
                    + Values.heapBytes(beside)
                    + (series == null ? 0 : series.heapBytes());
        }
    }

    /** A point, and its place in a queue. */
    private static final int POINT_BYTES = 64;

    /** A queue, and its entry in a map by tags. */
    private static final int QUEUE_BYTES = 250;

    private static final Comparator<Iterable<String>> BY_TAGS =
            Comparators.lexicographical(Comparator.<String>naturalOrder());

    /** Combinations of tags beyond those of the result that are not worth a pruning. */
    private static final int SPARE_QUEUES = 4;

    private final boolean top;
    private final int count;
    private final Aggregate call;
    private final PickedRow beside;
    private final Comparator<Point> byValueAndTime;
    private final Comparator<Point> better;
    private final Comparator<Point> worstFirst;
    private final List<Map<List<String>, Queue<Point>>> picked = new ArrayList<>();

    private long places;
    private long valueBytes;

    /** The series of the last run, which mostly has many buckets, and its values of the tags. */
    private SeriesKey lastSeries;

    private List<String> lastTags = List.of();

    ExtremesPartial(Aggregate call, PickedRow beside) {
        super((int) call.parameter());
        this.call = call;
        this.top = call.function().equals("top");
        this.count = call.per().isEmpty() ? (int) call.parameter() : 1;
        this.beside = beside;
        Comparator<Point> byValue =
                (a, b) ->
                        a.value() instanceof Long x && b.value() instanceof Long y
                                ? Long.compare(x, y)
                                : compare(a.number(), b.number());
        this.byValueAndTime = (top ? byValue.reversed() : byValue).thenComparingLong(Point::time);
        this.better =
                beside.breaksTiesByKey()
                        ? byValueAndTime.thenComparing(Point::series)
                        : byValueAndTime;
        this.worstFirst = better.thenComparingLong(Point::place).reversed();
    }

    @Override
    public void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        Column column = run.columns()[columnIndex];
        int best = bestRow(column, run.times(), from, to);
        Point floor = floor(slot);
        if (best < 0 || floor != null && !mayBeat(column.bits()[best], run.times()[best], floor)) {
            return;
        }
        List<String> tags = tagsOf(run.series());
        Queue<Point> here = at(slot).computeIfAbsent(tags, this::none);
        if (here.size() == count
                && !mayBeat(column.bits()[best], run.times()[best], here.element())) {
            return;
        }
        SeriesKey series = beside.breaksTiesByKey() ? run.series() : null;
        int end = count == 1 ? best + 1 : to;
        for (int row = count == 1 ? best : from; row < end; row++) {
            Point worst = here.size() < count ? floor : here.element();
            if (column.has(row)
                    && (worst == null || mayBeat(column.bits()[row], run.times()[row], worst))) {
                Object value = Values.of(column, row);
                double number = ((Number) value).doubleValue();
                take(
                        here,
                        new Point(value, number, run.times()[row], series, 0, null, tags),
                        run,
                        row);
            }
        }
        prune(slot);
    }

    /** A run is accepted if it cannot change the result. */
    @Override
    public boolean accepts(
            int slot, SeriesSummary run, SeriesSummary.Column column, boolean ownTime) {
        if (column.type() != FieldType.FLOAT && column.type() != FieldType.INTEGER) {
            return false;
        }
        long extreme = top ? column.max() : column.min();
        Point floor = floor(slot);
        if (floor != null && !mayBeat(extreme, run.minTime(), floor)) {
            return true;
        }
        Queue<Point> here = at(slot).get(tagsOf(run.series()));
        return here != null
                && here.size() >= count
                && !mayBeat(extreme, run.minTime(), here.element());
    }

    @Override
    public void add(int slot, SeriesSummary run, SeriesSummary.Column column) {
        // None of its points is picked.
    }

    private List<String> tagsOf(SeriesKey series) {
        if (series != lastSeries && !call.per().isEmpty()) {
            lastSeries = series;
            lastTags = Each.map(call.per(), tag -> series.tag(tag.name()));
        }
        return lastTags;
    }

    /** The first of those that no other row beats; negative if none has a value. */
    private int bestRow(Column column, long[] times, int from, int to) {
        boolean floats = column.type() == FieldType.FLOAT;
        long[] bits = column.bits();
        int best = -1;
        for (int row = from; row < to; row++) {
            if (!column.has(row)) {
                continue;
            }
            int order = best < 0 ? 0 : compare(floats, bits[row], bits[best]);
            if (best < 0 || (order == 0 ? times[row] < times[best] : order > 0 == top)) {
                best = row;
            }
        }
        return best;
    }

    private static int compare(boolean floats, long a, long b) {
        return floats
                ? compare(Double.longBitsToDouble(a), Double.longBitsToDouble(b))
                : Long.compare(a, b);
    }

    /** The two zeros are equal. */
    private static int compare(double a, double b) {
        return Double.compare(a + 0.0, b + 0.0);
    }

    /** False for most rows, which so cost no object. */
    private boolean mayBeat(long bits, long time, Point worst) {
        int order =
                worst.value() instanceof Long whole
                        ? Long.compare(bits, whole)
                        : compare(Double.longBitsToDouble(bits), worst.number());
        return order == 0 ? time <= worst.time() : order > 0 == top;
    }

    /**
     * Forgets combinations of tags that have no place in the result. The others only get better, so
     * one of these comes back with a better point or not at all.
     */
    private void prune(int slot) {
        Map<List<String>, Queue<Point>> all = at(slot);
        if (all.size() > 2 * call.parameter() + SPARE_QUEUES) {
            Map<List<String>, Queue<Point>> best = best(slot);
            picked.set(slot, best);
            valueBytes -= heapBytes(all) - heapBytes(best);
            if (best.size() == call.parameter()) {
                floor(slot, best.values().stream().map(Queue::element).max(better).orElseThrow());
            }
        }
    }

    private static long heapBytes(Map<List<String>, Queue<Point>> queues) {
        return (long) QUEUE_BYTES * queues.size() + pointBytes(queues);
    }

    private static long pointBytes(Map<List<String>, Queue<Point>> queues) {
        return queues.values().stream().flatMap(Queue::stream).mapToLong(Point::heapBytes).sum();
    }

    private Queue<Point> none(List<String> tags) {
        valueBytes += QUEUE_BYTES;
        return new PriorityQueue<>(worstFirst);
    }

    @Override
    public long valueBytes() {
        return valueBytes;
    }

    @Override
    long bestHeldBytes() {
        return valueBytes;
    }

    @Override
    int slots() {
        return picked.size();
    }

    @Override
    List<Point> held(int slot) {
        return at(slot).values().stream().flatMap(this::bestFirst).toList();
    }

    @Override
    long heldBytes(int slot) {
        return heapBytes(at(slot));
    }

    @Override
    void forgetHeld(int slot) {
        valueBytes -= heldBytes(slot);
        picked.set(slot, new HashMap<>());
    }

    private void take(Queue<Point> here, Point point, SeriesColumns run, int row) {
        if (here.size() < count || better.compare(point, here.element()) < 0) {
            insert(here, point, beside.at(run, row));
        }
    }

    private void insert(Queue<Point> here, Point point, Object[] others) {
        Point taken =
                new Point(
                        point.value(),
                        point.number(),
                        point.time(),
                        point.series(),
                        places++,
                        others,
                        point.tags());
        here.add(taken);
        valueBytes += taken.heapBytes();
        if (here.size() > count) {
            valueBytes -= here.remove().heapBytes();
        }
    }

    private Stream<Point> bestFirst(Queue<Point> points) {
        return points.stream().sorted(worstFirst.reversed());
    }

    private Map<List<String>, Queue<Point>> at(int slot) {
        while (picked.size() <= slot) {
            picked.add(new HashMap<>());
        }
        return picked.get(slot);
    }

    @Override
    void saveHeld(int slot, ByteWriter out) {
        write(at(slot), out);
    }

    @Override
    public void send(int slot, ByteWriter out) {
        write(best(slot), out);
    }

    private Map<List<String>, Queue<Point>> best(int slot) {
        Map<List<String>, Queue<Point>> best = new HashMap<>();
        bestQueues(slot).forEach(queue -> best.put(queue.getKey(), queue.getValue()));
        return best;
    }

    /** Those that the result is taken from, by their best points, then by their tags. */
    private Stream<Map.Entry<List<String>, Queue<Point>>> bestQueues(int slot) {
        return at(slot).entrySet().stream()
                .filter(queue -> !queue.getValue().isEmpty())
                .sorted(
                        Map.Entry.<List<String>, Queue<Point>>comparingByValue(
                                        Comparator.comparing(Queue::element, byValueAndTime))
                                .thenComparing(Map.Entry::getKey, BY_TAGS))
                .limit((long) call.parameter());
    }

    private void write(Map<List<String>, Queue<Point>> here, ByteWriter out) {
        out.writeUnsigned(here.size());
        here.forEach(
                (tags, points) -> {
                    tags.forEach(out::writeText);
                    out.writeUnsigned(points.size());
                    bestFirst(points).forEach(point -> write(point, out));
                });
    }

    private static void write(Point point, ByteWriter out) {
        Values.write(point.value(), out);
        out.writeLong(point.time());
        if (point.series() != null) {
            out.writeBlock(point.series().bytes());
        }
        Values.write(point.beside(), out);
    }

    private List<String> readTags(ByteReader in) {
        return call.per().isEmpty()
                ? List.of()
                : call.per().stream().map(tag -> in.readText()).toList();
    }

    private Point read(ByteReader in, List<String> tags) {
        Object value = Values.read(in);
        double number = ((Number) value).doubleValue();
        long time = in.readLong();
        SeriesKey series = beside.breaksTiesByKey() ? in.readSeries() : null;
        return new Point(value, number, time, series, 0, (Object[]) Values.read(in), tags);
    }

    @Override
    RecordForm<Point> form() {
        return new RecordForm<>() {
            @Override
            public void write(Point point, ByteWriter out) {
                point.tags().forEach(out::writeText);
                ExtremesPartial.write(point, out);
            }

            @Override
            public Point read(ByteReader in) {
                return ExtremesPartial.this.read(in, readTags(in));
            }

            @Override
            public long heapBytes(Point point) {
                long bytes = point.heapBytes();
                for (String tag : point.tags()) {
                    bytes += Values.heapBytes(tag);
                }
                return bytes;
            }
        };
    }

    @Override
    void loadHeld(int slot, ByteReader in) {
        receive(slot, in);
    }

    @Override
    public void receive(int slot, ByteReader in) {
        Map<List<String>, Queue<Point>> here = at(slot);
        for (int left = in.readCount(in.remaining(), "queues"); left > 0; left--) {
            List<String> tags = readTags(in);
            Queue<Point> points = here.computeIfAbsent(tags, this::none);
            for (int more = in.readCount(in.remaining(), "points"); more > 0; more--) {
                Point point = read(in, tags);
                insert(points, point, point.beside());
            }
        }
    }

    @Override
    void mergeHeld(int slot, PartialAggregate other, int otherSlot) {
        List<Map<List<String>, Queue<Point>>> theirs = ((ExtremesPartial) other).picked;
        if (otherSlot < theirs.size()) {
            theirs.get(otherSlot)
                    .forEach(
                            (tags, points) -> {
                                Queue<Point> here = at(slot).computeIfAbsent(tags, this::none);
                                bestFirst(points)
                                        .forEach(point -> insert(here, point, point.beside()));
                            });
            prune(slot);
        }
    }

    @Override
    List<Point> bestHeld(int slot) {
        return bestQueues(slot).flatMap(queue -> bestFirst(queue.getValue())).toList();
    }

    @Override
    Iterator<Point> ranked(Iterator<Point> candidates, RecordSort<Point> sort) {
        if (call.per().isEmpty()) {
            return sort.sorted(candidates, better);
        }
        Comparator<Point> byTags = Comparator.comparing(Point::tags, BY_TAGS);
        PeekingIterator<Point> all =
                Iterators.peekingIterator(sort.sorted(candidates, byTags.thenComparing(better)));
        Iterator<Point> bestOfEach =
                new AbstractIterator<>() {
                    @Override
                    protected Point computeNext() {
                        if (!all.hasNext()) {
                            return endOfData();
                        }
                        Point best = all.next();
                        while (all.hasNext() && all.peek().tags().equals(best.tags())) {
                            all.next();
                        }
                        return best;
                    }
                };
        return sort.sorted(bestOfEach, byValueAndTime);
    }
}
