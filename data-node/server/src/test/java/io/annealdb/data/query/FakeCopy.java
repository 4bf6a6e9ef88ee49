package io.annealdb.data.query;

import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.points.FieldType;
import io.annealdb.points.NodeId;
import io.annealdb.points.Page;
import io.annealdb.points.RowSink;
import io.annealdb.points.ScanCost;
import io.annealdb.points.ScanEstimate;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.TagValue;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.Question;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A node's copies in memory, one float field {@code v}: it can be broken in every way. */
final class FakeCopy implements ShardReads {
    final NodeId node;
    final SortedMap<SeriesKey, SortedMap<Long, Double>> points = new TreeMap<>();
    int runRows = 3;

    /** Null for a whole copy. */
    String trouble;

    boolean unreachable;
    boolean ownsNothing;

    /** Whether every question costs it too much. */
    boolean overloaded;

    /** Runs that a scan delivers before the node dies; -1 for all. */
    int diesAfterRuns = -1;

    /** Runs at the start of each call. */
    Runnable onCall = () -> {};

    int calls;
    int openScans;
    Runnable checkpoint; // of the last scan

    /** In the order of their short reads, where one may leave out what another has given. */
    final List<ShardId> limitedAcross = new ArrayList<>();

    FakeCopy(int node) {
        this.node = new NodeId(node);
    }

    FakeCopy point(String series, long time, double value) {
        points.computeIfAbsent(SeriesKey.ofCanonical(series), s -> new TreeMap<>())
                .put(time, value);
        return this;
    }

    private void check(boolean asItIs) {
        calls++;
        onCall.run();
        if (unreachable) {
            throw new PeerException(node, PeerException.Kind.UNREACHABLE, "nobody listens");
        }
        if (overloaded) {
            throw new PeerException(node, PeerException.Kind.TOO_COSTLY, "memory nearly full");
        }
        if (ownsNothing) {
            throw new PeerException(node, PeerException.Kind.NOT_OWNER, "does not own it");
        }
        if (trouble != null && !asItIs) {
            throw new RefusedException(trouble);
        }
    }

    @Override
    public ColumnStream scan(ShardId shard, ShardContent.Scan scan, boolean asItIs) {
        check(asItIs);
        openScans++;
        return new Runs(runs(scan).iterator());
    }

    private List<SeriesColumns> runs(ShardContent.Scan scan) {
        List<SeriesColumns> runs = new ArrayList<>();
        points.forEach((key, values) -> {
            List<Long> times =
                    new ArrayList<>(
                            values.keySet().stream()
                                    .filter(t -> t >= scan.minTime() && t <= scan.maxTime())
                                    .toList());
            if (!scan.ascending()) {
                Collections.reverse(times);
            }
            for (int from = 0; from < times.size(); from += runRows) {
                runs.add(
                        run(
                                key,
                                times.subList(from, Math.min(times.size(), from + runRows)),
                                values));
            }
        });
        runs.removeIf(run -> !scan.series().matches(run.series()));
        return runs;
    }

    private static SeriesColumns run(
            SeriesKey key, List<Long> times, SortedMap<Long, Double> values) {
        long[] bits =
                times.stream()
                        .mapToLong(time -> Double.doubleToRawLongBits(values.get(time)))
                        .toArray();
        return new SeriesColumns(
                key,
                times.stream().mapToLong(time -> time).toArray(),
                new SeriesColumns.Column[] {
                    new SeriesColumns.Column(FieldType.FLOAT, bits, null, null)
                });
    }

    private final class Runs implements ColumnStream {
        @Override
        public void setCheckpoint(Runnable given) {
            checkpoint = given;
        }

        private final Iterator<SeriesColumns> runs;
        private int delivered;
        private boolean closed;

        Runs(Iterator<SeriesColumns> runs) {
            this.runs = runs;
        }

        @Override
        public boolean hasNext() {
            if (delivered == diesAfterRuns) {
                unreachable = true;
            }
            check(true);
            return runs.hasNext();
        }

        @Override
        public SeriesColumns next() {
            delivered++;
            return runs.next();
        }

        @Override
        public void close() {
            openScans -= closed ? 0 : 1;
            closed = true;
        }
    }

    @Override
    public <A> A ask(ShardId shard, Question<A> question, boolean asItIs, Holding holding) {
        check(asItIs);
        if (question instanceof ColumnQuestion.PlannedScan planned
                && planned.scan().progress().isPresent()) {
            limitedAcross.add(shard);
        }
        return question.answer(new Content(), Question.Means.ALONE);
    }

    private final class Content implements ShardContent {
        @Override
        public SortedSet<String> measurements(SeriesPredicate where) {
            return points.keySet().stream()
                    .filter(where::matches)
                    .map(SeriesKey::measurement)
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        @Override
        public Page<SeriesKey> series(SeriesPredicate where, Page.Wanted<SeriesKey> wanted) {
            Page.Builder<SeriesKey> page = new Page.Builder<>(wanted);
            points.keySet().stream().filter(where::matches).forEach(page::add);
            return page.build();
        }

        @Override
        public Map<String, Set<FieldType>> fields(String measurement) {
            return points.keySet().stream().anyMatch(key -> key.measurement().equals(measurement))
                    ? Map.of("v", Set.of(FieldType.FLOAT))
                    : Map.of();
        }

        @Override
        public SortedMap<String, SortedSet<String>> tagKeys(SeriesPredicate where) {
            SortedMap<String, SortedSet<String>> tags = new TreeMap<>();
            for (SeriesKey key : series(where, Page.Wanted.all()).names()) {
                tags.computeIfAbsent(key.measurement(), name -> new TreeSet<>())
                        .addAll(key.tags().keySet());
            }
            return tags;
        }

        @Override
        public Page<TagValue> tagValues(
                SeriesPredicate where, Set<String> keys, Page.Wanted<TagValue> wanted) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ScanCost cost(SeriesPredicate where, long minTime, long maxTime) {
            return new ScanCost(points.size(), 0, 1, points.size(), 0);
        }

        @Override
        public Optional<ScanEstimate> estimate(Scan scan, int seriesMax) {
            long rows = points.values().stream().mapToLong(Map::size).sum();
            return Optional.of(new ScanEstimate(points.size(), points.size(), 0, rows))
                    .filter(estimate -> estimate.series() <= seriesMax);
        }

        @Override
        public List<Part> parts(Scan scan, int partsMax) {
            return List.of(
                    new Part() {
                        @Override
                        public void read(RowSink sink) {
                            runs(scan).forEach(sink::take);
                        }

                        @Override
                        public Iterator<SeriesColumns> rows() {
                            return runs(scan).iterator();
                        }
                    });
        }
    }
}
