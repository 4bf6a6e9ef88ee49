package io.annealdb.storage.shard.read;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * The first rows of each of several measurements, as scans that follow one another: a {@link
 * RankedScan} for each that has many series, and a plain one for those between them. For one
 * thread.
 */
final class RankedMeasurements extends AbstractIterator<Iterator<SeriesColumns>> {
    /** Fewer series of a measurement are all read: ranking reads some twice. */
    private static final int RANKED_MIN = 8;

    /** Series of such measurements that share a scan; few enough to be searched for in files. */
    private static final int TOGETHER_MAX = 1_024;

    private final RankedPart part;
    private final PeekingIterator<Candidate> series;
    private final RankedScan ranked;
    private final SeriesPlaces places;
    private boolean givenUp;

    RankedMeasurements(RankedPart part) {
        this.part = part;
        this.series = Iterators.peekingIterator(part.series().iterator());
        this.ranked = new RankedScan(part);
        this.places = SeriesPlaces.of(part.snapshot(), part.series());
    }

    @Override
    protected Iterator<SeriesColumns> computeNext() {
        if (givenUp || !series.hasNext()) {
            return endOfData();
        }
        List<Candidate> plain = new ArrayList<>();
        while (series.hasNext() && plain.size() < TOGETHER_MAX) {
            SeriesKey first = series.peek().key();
            Iterator<Candidate> measurement = ofMeasurement(first);
            List<Candidate> begun = new ArrayList<>();
            Iterators.addAll(begun, Iterators.limit(measurement, RANKED_MIN));
            if (begun.size() == RANKED_MIN) {
                return Iterators.concat(
                        rows(plain),
                        firstRows(first, Iterators.concat(begun.iterator(), measurement)));
            }
            begun.forEach(each -> places.find(each.id())); // it follows all series
            plain.addAll(begun);
        }
        return rows(plain);
    }

    /** Takes the series that come next, as long as they have the measurement of the first. */
    private Iterator<Candidate> ofMeasurement(SeriesKey first) {
        String name = first.measurement();
        return new AbstractIterator<>() {
            @Override
            protected Candidate computeNext() {
                return series.hasNext() && belongs(series.peek().key())
                        ? series.next()
                        : endOfData();
            }

            private boolean belongs(SeriesKey key) {
                return first.startsAs(key) || name.equals(key.measurement());
            }
        };
    }

    private Iterator<SeriesColumns> rows(List<Candidate> some) {
        return some.isEmpty()
                ? Collections.emptyIterator()
                : part.plainScan(ListedCandidates.of(some), part.scan());
    }

    private Iterator<SeriesColumns> firstRows(SeriesKey first, Iterator<Candidate> measurement) {
        RankedScan.Result result = ranked.rank(measurement, places);
        if (result.needed().isEmpty()) {
            return allFrom(first);
        }
        NeededRows needed = result.needed().get();
        SnapshotScan rows = part.plainScan(needed.among(part.ofScan()), result.narrowed());
        rows.limitTo(needed);
        return rows;
    }

    /** Ranking was given up: the other measurements are not ranked either. */
    private Iterator<SeriesColumns> allFrom(SeriesKey first) {
        givenUp = true;
        return Iterators.filter(
                part.plainScan(part.series(), part.scan()),
                run -> run.series().compareTo(first) >= 0);
    }
}
