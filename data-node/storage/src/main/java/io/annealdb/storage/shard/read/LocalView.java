package io.annealdb.storage.shard.read;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.NameSource;
import io.annealdb.points.Rows;
import io.annealdb.points.ScanCost;
import io.annealdb.points.ScanEstimate;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.Majority;
import io.annealdb.storage.shard.state.MapSnapshot;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.roaringbitmap.RoaringBitmap;

/** A view over a snapshot. */
public final class LocalView extends IndexedNames implements ShardView {
    /** The fields of fewer measurements are looked up one by one. */
    private static final int LOOKUPS_MIN = 64;

    private final Snapshot snapshot;
    private final GridGeometry geometry;
    private final SeriesIndex index;
    private final SubcellReader subcellReader;
    private final MapSnapshot<Map<String, Set<FieldType>>> types;
    private final Map<String, Map<String, Set<FieldType>>> shownTypes = new HashMap<>();
    private final SnapshotSeries all;
    private final List<SnapshotSeries> byTime = new CopyOnWriteArrayList<>(); // with all
    private final List<GroupedScan> groupedScans = new ArrayList<>(0);
    private SeriesReader probe; // null until it is needed
    private VersionReader versions; // the same

    private ComparedCells cells; // null until asked for

    private volatile Runnable checkpoint = () -> {};
    private boolean closed;

    public LocalView(
            Snapshot snapshot,
            GridGeometry geometry,
            SeriesIndex index,
            SubcellReader subcellReader,
            MapSnapshot<Map<String, Set<FieldType>>> types) {
        super(index);
        this.snapshot = snapshot.withCheckpoint(() -> checkpoint.run());
        this.geometry = geometry;
        this.index = index;
        this.subcellReader = subcellReader;
        this.types = types;
        this.all = new SnapshotSeries(this.snapshot, index, types::get);
        byTime.add(all);
    }

    @Override
    public void setCheckpoint(Runnable checkpoint) {
        this.checkpoint = checkpoint;
    }

    private SeriesReader probe() {
        if (probe == null) {
            probe = new SeriesReader(snapshot);
        }
        return probe;
    }

    /** Whether a delete may hide something. */
    public boolean hasDeletes() {
        return !snapshot.deletes().isEmpty();
    }

    /**
     * The series of the files and caches that overlap a range of time. A scan of them skips series
     * that ended earlier, and does not load the indexes of other files.
     */
    private SnapshotSeries between(long minTime, long maxTime) {
        Snapshot part = snapshot.between(minTime, maxTime);
        if (part == snapshot) {
            return all;
        }
        for (SnapshotSeries known : byTime) {
            if (known.snapshot().hasCachedRows() == part.hasCachedRows()
                    && known.snapshot().files().equals(part.files())) {
                return known;
            }
        }
        SnapshotSeries made = new SnapshotSeries(part, index, types::get);
        byTime.add(made);
        return made;
    }

    /** Numbers of the series that the shard holds something of; not to be changed. */
    public RoaringBitmap held() {
        return all.held();
    }

    private boolean visible(Candidate series) {
        if (snapshot.deletesFor(series.key(), Long.MIN_VALUE, Long.MAX_VALUE).isEmpty()) {
            return inFile(series) || inCache(series);
        }
        probe().startAll(series.key(), series.id(), SeriesReader.Wanted.ALL_VALUES);
        return probe.next();
    }

    private boolean inFile(Candidate series) {
        return snapshot.files().stream().anyMatch(file -> file.file().ids().contains(series.id()));
    }

    private boolean inCache(Candidate series) {
        for (Snapshot.Part part : snapshot.caches()) {
            CachedSeries held = part.held(series.id());
            if (held != null && CacheRuns.any(part.cache(), held, part.mark())) {
                return true;
            }
        }
        return false;
    }

    /** Series with a visible point: one by one only few are looked at. */
    @Override
    public RoaringBitmap visible(SeriesPredicate predicate) {
        RoaringBitmap found = all.select(predicate);
        if (hasDeletes() && areMany(found.getLongCardinality())) {
            new VisibleSeries(snapshot, index).keepIn(found);
            return found;
        }
        RoaringBitmap doubtful = new RoaringBitmap();
        if (all.isLookedFor(found)) {
            doubtful.or(found);
            if (!hasDeletes()) {
                snapshot.files().forEach(file -> doubtful.andNot(file.file().ids()));
            }
        } else {
            all.keepHeld(found);
            if (hasDeletes()) {
                doubtful.or(found);
            }
        }
        index.catalog()
                .forEachKey(
                        doubtful,
                        (key, id) -> {
                            if (!visible(new Candidate(key, id))) {
                                found.remove(id);
                            }
                        });
        return found;
    }

    /** Whether it pays to apply the deletes to whole files, which is remembered. */
    private boolean areMany(long series) {
        return series >= SnapshotSeries.LISTED_MIN
                || !snapshot.hasCachedRows()
                        && series * SnapshotSeries.LISTED_MIN > held().getLongCardinality();
    }

    @Override
    public NameSource namesBetween(long minTime, long maxTime) {
        SnapshotSeries within = between(minTime, maxTime);
        SeriesInTime inTime = new SeriesInTime(within.snapshot(), index, minTime, maxTime);
        return namesOf(predicate -> inTime.among(within.select(predicate)));
    }

    @Override
    public NameSource namesAround(long minTime, long maxTime) {
        SnapshotSeries within = between(minTime, maxTime);
        return namesOf(predicate -> within.around(predicate, minTime, maxTime));
    }

    private NameSource namesOf(Function<SeriesPredicate, RoaringBitmap> series) {
        return new IndexedNames(index) {
            @Override
            public RoaringBitmap visible(SeriesPredicate predicate) {
                return series.apply(predicate);
            }

            @Override
            protected void checkpoint() {
                checkpoint.run();
            }

            @Override
            protected boolean knowsVisibleCheaply() {
                return false;
            }

            @Override
            public SortedMap<String, Map<String, Set<FieldType>>> fieldsByMeasurement(
                    SeriesPredicate predicate,
                    MeasurementRange range,
                    UnaryOperator<Map<String, Set<FieldType>>> narrow) {
                return NameSource.fieldsOf(
                        measurements(predicate, range),
                        range,
                        name -> narrow.apply(LocalView.this.fields(name)));
            }
        };
    }

    @Override
    protected void checkpoint() {
        checkpoint.run();
    }

    @Override
    protected boolean knowsVisibleCheaply() {
        return !hasDeletes();
    }

    @Override
    public boolean mayHold(long minTime, long maxTime) {
        return geometry.range().start() <= maxTime && minTime < geometry.range().end();
    }

    @Override
    public ScanCost cost(SeriesPredicate predicate, long minTime, long maxTime) {
        SnapshotSeries within = between(minTime, maxTime);
        RoaringBitmap ids = within.numbers(predicate, minTime, maxTime);
        return CostTally.exact(within.snapshot(), ids, minTime, maxTime);
    }

    @Override
    public Optional<ScanEstimate> estimate(Scan scan, int seriesMax) {
        SnapshotSeries within = between(scan.minTime(), scan.maxTime());
        return within.atMost(scan, progressOf(scan), seriesMax)
                .map(ids -> CostTally.estimate(within.snapshot(), ids, scan));
    }

    /** Null unless the scan has one. */
    private ShardProgress progressOf(Scan scan) {
        return scan.progress().isPresent()
                ? new ShardProgress(scan, snapshot, index, this::fields)
                : null;
    }

    @Override
    public Map<String, Set<FieldType>> fields(String measurement) {
        Map<String, Set<FieldType>> held = types.get(measurement);
        return mayHideTypes(held) ? shownTypes.computeIfAbsent(measurement, this::shown) : held;
    }

    private boolean mayHideTypes(Map<String, Set<FieldType>> held) {
        return hasDeletes() && Iterables.any(held.values(), of -> of.size() > 1);
    }

    /**
     * The {@link #fields} of nearly all measurements, as where Prometheus or Graphite write.
     *
     * @param lookups that it could save
     * @return empty if there are none, or it does not pay
     */
    public Optional<Majority<Map<String, Set<FieldType>>>> commonFields(int lookups) {
        return lookups < LOOKUPS_MIN
                ? Optional.empty()
                : types.majority()
                        .filter(most -> most.exceptions().size() < lookups)
                        .filter(most -> !mayHideTypes(most.value()));
    }

    /**
     * A type all of whose values are deleted must not decide what reads take: another replica may
     * have dropped them already. Only where a field has several types, and deletes exist, is it
     * worth a look.
     */
    private Map<String, Set<FieldType>> shown(String measurement) {
        Map<String, Set<FieldType>> held = types.get(measurement);
        Map<String, Set<FieldType>> shown = new TreeMap<>();
        held.forEach((field, of) -> {
            Set<FieldType> visible = EnumSet.copyOf(of);
            if (of.size() > 1) {
                visible.removeIf(type -> !anyVisible(measurement, field, type));
            }
            if (!visible.isEmpty()) {
                shown.put(field, visible);
            }
        });
        return Collections.unmodifiableMap(shown);
    }

    private boolean anyVisible(String measurement, String field, FieldType type) {
        Shape.Column[] lane = {new Shape.Column(field, type)};
        for (Candidate series :
                all.candidates(
                        new SeriesPredicate.MeasurementIs(measurement),
                        Long.MIN_VALUE,
                        Long.MAX_VALUE)) {
            probe().start(lane, series.key(), series.id(), SeriesReader.Wanted.ALL_VALUES);
            if (probe.next()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Iterator<SeriesColumns> scan(Scan scan) {
        List<Part> whole = parts(scan, 1);
        return whole.isEmpty() ? Collections.emptyIterator() : whole.get(0).rows();
    }

    @Override
    public Scan nearEdge(Scan scan, boolean earliest, Predicate<Iterator<SeriesColumns>> suffices) {
        SnapshotSeries within = between(scan.minTime(), scan.maxTime());
        if (!EdgeSearch.fits(scan) || within.isKnownToBeSmall(scan)) {
            return scan;
        }
        RoaringBitmap series = within.withFields(within.select(scan), scan);
        if (scan.progress().isPresent()) {
            new ShardProgress(scan, snapshot, index, this::fields).removeAnswered(series);
        }
        if (series.getCardinality() < SnapshotSeries.PRUNED_MIN) {
            return scan;
        }
        return new EdgeSearch(within.snapshot(), scan, earliest)
                .narrow(
                        within.surviving(series, scan.minTime(), scan.maxTime()),
                        this::scan,
                        suffices);
    }

    @Override
    public List<Part> parts(Scan scan, int partsMax) {
        Scan needed =
                scan.ranksMeasurements()
                        ? nearEdge(
                                scan,
                                scan.ascending(),
                                runs -> EdgeSearch.hasRows(runs, scan.filteredRowsMax()))
                        : scan;
        return allParts(needed, partsMax);
    }

    private List<Part> allParts(Scan scan, int partsMax) {
        if (scan.minTime() > scan.maxTime()) {
            return List.of();
        }
        ShardProgress progress = progressOf(scan);
        SnapshotSeries within = between(scan.minTime(), scan.maxTime());
        KeyedCandidates series = within.inOrder(within.unanswered(scan, progress));
        return parts(scan, within.snapshot(), series, progress, partsMax);
    }

    @Override
    public List<Part> partsByTags(Scan scan, Grouping grouping, int partsMax) {
        if (scan.minTime() > scan.maxTime()) {
            return List.of();
        }
        ShardProgress progress = progressOf(scan);
        SnapshotSeries within = between(scan.minTime(), scan.maxTime());
        RoaringBitmap series = within.unanswered(scan, progress);
        Optional<GroupedScan> grouped = GroupedScan.of(within, index, scan, series, grouping);
        if (grouped.isEmpty()) {
            return parts(scan, within.snapshot(), within.inOrder(series), progress, partsMax);
        }
        groupedScans.add(grouped.get());
        LanesByMeasurement lanes =
                lanes(scan, series.getCardinality(), grouped.get()::measurements, progress);
        return grouped.get().parts(lanes, progress, partsMax);
    }

    @Override
    public List<Part> partsAfter(Scan scan, SeriesKey series, long time, int partsMax) {
        List<Part> parts = new ArrayList<>(parts(scan.restOf(series, time), 1));
        SnapshotSeries within = between(scan.minTime(), scan.maxTime());
        KeyedCandidates later =
                within.candidates(scan.series(), scan.minTime(), scan.maxTime()).after(series);
        parts.addAll(parts(scan.unranked(), within.snapshot(), later, null, partsMax));
        return parts;
    }

    @Override
    public long outdatedBytes() {
        return Each.sum(snapshot.caches(), part -> part.cache().flushedBytes())
                + byTime.stream().mapToLong(SnapshotSeries::outdatedBytes).max().orElse(0);
    }

    /**
     * @param progress null unless the scan has one
     */
    private List<Part> parts(
            Scan scan,
            Snapshot within,
            KeyedCandidates series,
            ShardProgress progress,
            int partsMax) {
        if (series.size() == 0) {
            return List.of();
        }
        LanesByMeasurement lanes = lanes(scan, series.size(), series::measurements, progress);
        int count = PartCount.ranked(scan, series, partsMax);
        boolean ranked = RankingGain.pays(scan, within, series, count, index.catalog());
        count = ranked ? count : PartCount.of(scan, within, series, partsMax);
        List<Part> parts = new ArrayList<>(count);
        for (Candidates some : series.parts(count)) {
            parts.add(
                    ranked
                            ? new RankedPart(
                                    within,
                                    some,
                                    series,
                                    lanes,
                                    scan,
                                    index.scanKeyBytes(),
                                    progress)
                            : new SnapshotPart(within, some, lanes, scan, progress));
        }
        if (progress != null) {
            progress.start(parts.size());
        }
        return parts;
    }

    /**
     * @param series how many are read
     * @param ofSeries lists their measurements, for which it passes over all
     * @param progress null unless the scan has one; is notified of the measurements
     */
    private LanesByMeasurement lanes(
            Scan scan, int series, Supplier<Set<String>> ofSeries, ShardProgress progress) {
        Supplier<Set<String>> measurements =
                Suppliers.memoize(
                        () -> scan.series().onlyMeasurements(2L * series).orElseGet(ofSeries));
        if (progress != null) {
            progress.reads(measurements);
        }
        boolean namesFew = scan.series().onlyMeasurements(LOOKUPS_MIN).isPresent();
        return commonFields(namesFew ? 0 : series)
                .map(most -> LanesByMeasurement.of(scan, most, this::fields))
                .orElseGet(() -> LanesByMeasurement.of(scan, measurements.get(), this::fields));
    }

    @Override
    public SeriesSums seriesSums(int window, int bucket, SliceSet slices) {
        return cells().in(window).of(window, bucket, slices);
    }

    @Override
    public List<CellDigest> sliceSums(int window, int bucket) {
        return cells().in(window).bySlice(window, bucket);
    }

    @Override
    public Optional<StampSums> stampSums(StampSums.Scope scope, Predicate<Stamp> marks) {
        return cells().in(scope.firstWindow(), scope.lastWindow()).byStamp(scope, marks);
    }

    @Override
    public SeriesPass pass(SeriesPass.Scope scope) {
        SurvivingSeries series =
                cells().in(scope.firstWindow(), scope.lastWindow()).seriesOf(scope);
        SnapshotSeries within =
                between(
                        geometry.windowStart(scope.firstWindow()),
                        geometry.windowLast(scope.lastWindow()));
        return new SnapshotPass(series.snapshot(), geometry, scope, within.inOrder(series.ids()));
    }

    private ComparedCells cells() {
        if (cells == null) {
            cells = new ComparedCells(snapshot, geometry, index, subcellReader);
        }
        return cells;
    }

    @Override
    public Optional<SubcellSums> subcellSums(long windows) {
        return cells().subcellSums(windows);
    }

    @Override
    public void narrow(SubcellSet some) {
        cells().narrow(some);
    }

    @Override
    public Rows versions(SeriesKey series, long first, long last, int rowsMax, long textBytesMax) {
        int id = idOf(series);
        return id < 0
                ? Rows.builder().build()
                : versions().read(series, id, first, last, rowsMax, textBytesMax);
    }

    @Override
    public CellDigest versionSum(SeriesKey series, long first, long last) {
        int id = idOf(series);
        return id < 0 ? CellDigest.EMPTY : versions().sum(series, id, first, last);
    }

    /** Negative if the shard's database has no such series. */
    private int idOf(SeriesKey series) {
        snapshot.loadIds(); // the series of a copied file are not in the index before
        return index.find(series);
    }

    private VersionReader versions() {
        if (versions == null) {
            versions = new VersionReader(new SeriesReader(snapshot), geometry);
        }
        return versions;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            groupedScans.forEach(GroupedScan::close);
            byTime.forEach(SnapshotSeries::close);
            snapshot.close();
        }
    }
}
