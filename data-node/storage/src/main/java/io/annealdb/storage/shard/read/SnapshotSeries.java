package io.annealdb.storage.shard.read;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.index.KeysInMemory;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.merge.RareFields;
import io.annealdb.storage.series.Selection;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.roaringbitmap.RoaringBitmap;

/** Which series of a snapshot match a predicate, and their order. For one thread. */
final class SnapshotSeries {
    /** So few series are looked for one by one, rather than all that the snapshot holds listed. */
    static final int LISTED_MIN = 256;

    /** The keys of more series are not held: a statement may have the scans of years open. */
    private static final int KEYS_HELD_MAX = 128;

    /** Fewer are read without asking whether their time is that of the scan. */
    static final int PRUNED_MIN = 2_048;

    /** Fewer are read without asking whether they have one of the scan's fields. */
    private static final int BY_FIELDS_MIN = 32;

    /** So many times too many series are worth asking which of them live in a scan's time. */
    private static final int PRUNED_FACTOR = 32;

    /** Each scan selects the series of deletes anew, so that must be a small part of its cost. */
    private static final int SERIES_PER_DELETE = 512;

    private Snapshot snapshot; // replaced by equal ones that know undeleted series
    private final SeriesIndex index;
    private final Function<String, Map<String, Set<FieldType>>> types;
    private volatile KeysInMemory newestKeys; // null until series are listed by them
    private volatile KeySources keySources; // null until it is needed
    private RoaringBitmap ids;
    private SeriesPredicate lastPredicate; // null before the first
    private List<String> lastFields; // of the scan that they were pruned for; null for none
    private RoaringBitmap lastNumbers;
    private KeyedCandidates lastCandidates; // of these; null until asked for
    private long lastFrom;
    private long lastTo;

    /**
     * @param types the fields of a measurement in the shard
     */
    SnapshotSeries(
            Snapshot snapshot,
            SeriesIndex index,
            Function<String, Map<String, Set<FieldType>>> types) {
        this.types = types;
        this.snapshot = snapshot;
        this.index = index;
    }

    Snapshot snapshot() {
        return snapshot;
    }

    /**
     * Series that match: all that the snapshot holds, and perhaps others. The index has the series
     * of all shards; it is given those of this one where that saves more than it costs to list
     * them.
     */
    RoaringBitmap select(SeriesPredicate predicate) {
        snapshot.loadIds();
        return !snapshot.hasCachedRows() || Selection.searches(predicate)
                ? index.catalog().select(predicate, held(), snapshot.checkpoint())
                : index.catalog().select(predicate);
    }

    /** As {@link #select(SeriesPredicate)}; none if the shard has none of the scan's fields. */
    RoaringBitmap select(ShardView.Scan scan) {
        Optional<Map<String, Set<FieldType>>> held = scan.series().onlyMeasurement().map(types);
        return held.isPresent() && !Iterables.any(scan.fields(), held.get()::containsKey)
                ? new RoaringBitmap()
                : select(scan.series());
    }

    /** Of many series, those that may have a visible row in a range of time, both ends included. */
    private RoaringBitmap pruned(RoaringBitmap found, long from, long to) {
        if (found.getCardinality() < PRUNED_MIN) {
            return found;
        }
        boolean allTimes = from <= snapshot.minTime() && snapshot.maxTime() <= to;
        return surviving(allTimes ? found : snapshot.idsBetween(found, from, to), from, to);
    }

    /** Of many series, those that may have a value of a scan's fields. */
    RoaringBitmap withFields(RoaringBitmap found, ShardView.Scan scan) {
        if (found.getCardinality() < BY_FIELDS_MIN) {
            return found;
        }
        return scan.series()
                .onlyMeasurement()
                .flatMap(name -> RareFields.of(scan.fields(), types.apply(name)))
                .map(fields -> snapshot.idsWith(found, fields))
                .orElse(found);
    }

    /** Those that match and have a visible row in a range of time; among many, others too. */
    RoaringBitmap around(SeriesPredicate predicate, long from, long to) {
        RoaringBitmap found = select(predicate);
        if (found.getCardinality() >= PRUNED_MIN) {
            found = pruned(RoaringBitmap.and(found, held()), from, to);
        }
        return found.getCardinality() < PRUNED_MIN
                ? new SeriesInTime(snapshot, index, from, to).among(found)
                : found;
    }

    /** Without series that are deleted in a range of time, where finding these pays. */
    RoaringBitmap surviving(RoaringBitmap found, long from, long to) {
        if (snapshot.kept().size() == 0 || !selectsDeletesFor(found.getCardinality())) {
            return found;
        }
        SurvivingSeries surviving =
                SurvivingSeries.of(snapshot, index, RoaringBitmap.and(found, held()), from, to);
        snapshot = surviving.snapshot();
        return surviving.ids();
    }

    /** Whether it pays a scan of so many series to select those that deletes name. */
    boolean selectsDeletesFor(int series) {
        return series / SERIES_PER_DELETE >= snapshot.kept().size();
    }

    /** Those that a scan of any fields reads; not to be changed. Those of the last call stay. */
    RoaringBitmap numbers(SeriesPredicate predicate, long from, long to) {
        if (!isLast(predicate, null, from, to)) {
            remember(predicate, null, from, to, pruned(select(predicate), from, to));
        }
        return lastNumbers;
    }

    KeyedCandidates candidates(SeriesPredicate predicate, long from, long to) {
        return inOrder(numbers(predicate, from, to));
    }

    /** Whether the scan's series were just selected, and are too few to be pruned. */
    boolean isKnownToBeSmall(ShardView.Scan scan) {
        return isLast(scan) && lastNumbers.getCardinality() < PRUNED_MIN;
    }

    private boolean isLast(ShardView.Scan scan) {
        return isLast(scan.series(), scan.fields(), scan.minTime(), scan.maxTime());
    }

    private boolean isLast(SeriesPredicate predicate, List<String> fields, long from, long to) {
        return predicate == lastPredicate
                && from == lastFrom
                && to == lastTo
                && (lastFields == null || lastFields.equals(fields));
    }

    private void remember(ShardView.Scan scan, RoaringBitmap found) {
        remember(scan.series(), scan.fields(), scan.minTime(), scan.maxTime(), found);
    }

    private void remember(
            SeriesPredicate predicate,
            List<String> fields,
            long from,
            long to,
            RoaringBitmap found) {
        lastFields = fields;
        lastNumbers = readable(found);
        lastCandidates = null;
        lastPredicate = predicate;
        lastFrom = from;
        lastTo = to;
    }

    private static boolean hasAnswers(ShardProgress progress) {
        return progress != null && progress.hasAnswers();
    }

    /**
     * The series of a scan that no other shard has answered; not to be changed.
     *
     * @param progress null unless the scan has one
     */
    RoaringBitmap unanswered(ShardView.Scan scan, ShardProgress progress) {
        if (!hasAnswers(progress)) {
            if (!isLast(scan)) {
                remember(scan, pruned(select(scan), scan));
            }
            return lastNumbers;
        }
        RoaringBitmap found = select(scan);
        progress.removeAnswered(found);
        return readable(pruned(found, scan));
    }

    private RoaringBitmap pruned(RoaringBitmap found, ShardView.Scan scan) {
        return pruned(withFields(found, scan), scan.minTime(), scan.maxTime());
    }

    private RoaringBitmap readable(RoaringBitmap found) {
        if (!isLookedFor(found)) {
            keepHeld(found);
        }
        return found;
    }

    /**
     * @param some that a scan reads; not to be changed from here on
     */
    KeyedCandidates inOrder(RoaringBitmap some) {
        if (some != lastNumbers) {
            return sorted(some);
        }
        if (lastCandidates == null) {
            lastCandidates = sorted(some);
        }
        return lastCandidates;
    }

    /** The key of any series of the snapshot, by its number; for any thread. */
    IntFunction<SeriesKey> keys() {
        return keySources().listing()::key;
    }

    private KeyedCandidates sorted(RoaringBitmap found) {
        KeysInMemory known = index.keysInMemory();
        if (known.hasAll(found)) {
            newestKeys = known;
            int[] ids = known.inOrder(found);
            // Searches in files ask for the keys of other series too, which may be older.
            return new ListedCandidates(
                    ids, id -> known.has(id) ? known.key(id) : index.key(id), found);
        }
        KeySources keys = keySources();
        if (!found.cardinalityExceeds(KEYS_HELD_MAX)) {
            return ListedCandidates.of(keys.listing().keysOfFew(found), keys.listing()::key);
        }
        return new WalkedCandidates(
                index, keys.listing(), found, keys.inOrder(found, snapshot.files()));
    }

    /** Not older than what was selected before. */
    private KeySources keySources() {
        if (keySources == null) {
            keySources = new KeySources(index.catalog().listing(), index.scanKeyBytes());
        }
        return keySources;
    }

    /** Numbers of the series that the snapshot holds something of; not to be changed. */
    RoaringBitmap held() {
        if (ids == null) {
            boolean oneFile = snapshot.files().size() == 1 && !snapshot.hasCachedRows();
            ids = oneFile ? snapshot.files().get(0).file().ids() : snapshot.ids();
        }
        return ids;
    }

    /** Whether series are looked for in caches by their keys, because listing these costs more. */
    boolean isLookedFor(RoaringBitmap series) {
        return series.getCardinality() < LISTED_MIN && snapshot.hasCachedRows();
    }

    /** Of series that {@link #select} gave, leaves out those that the snapshot holds nothing of. */
    void keepHeld(RoaringBitmap series) {
        if (snapshot.hasCachedRows()) {
            series.and(held());
        }
    }

    /**
     * The numbers of {@link #unanswered}, not to be changed; empty if they are more than so many.
     * Those that are not too many stay for the scan, which is read next.
     */
    Optional<RoaringBitmap> atMost(ShardView.Scan scan, ShardProgress progress, int max) {
        RoaringBitmap found = select(scan);
        if (hasAnswers(progress)) {
            progress.removeAnswered(found);
        }
        if (found.isEmpty()) {
            return Optional.of(found);
        }
        if (found.getCardinality() > Math.min(max, LISTED_MIN)) {
            keepHeld(found);
        }
        found = withFields(found, scan);
        if (found.getCardinality() <= (long) PRUNED_FACTOR * max) {
            found = pruned(found, scan.minTime(), scan.maxTime());
        }
        if (found.getCardinality() > max) {
            return Optional.empty();
        }
        if (!hasAnswers(progress)) {
            remember(scan, found);
        }
        return Optional.of(found);
    }

    /**
     * Heap of the keys that it holds and that have been written to a file since; for any thread.
     */
    long outdatedBytes() {
        KeysInMemory keys = newestKeys;
        KeySources listed = keySources;
        return (keys == null ? 0 : keys.writtenBytes())
                + (listed == null ? 0 : listed.listing().writtenBytes());
    }

    /** Leaves the snapshot open. */
    void close() {
        if (keySources != null) {
            keySources.close();
        }
    }
}
