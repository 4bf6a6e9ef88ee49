package io.annealdb.storage.shard.state;

import io.annealdb.points.AppendOnlyTable;
import io.annealdb.points.ByteHash;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Which measurement has which shapes in a batch: few pairs in thousands of rows, each told by the
 * first row that has it.
 */
public final class BatchMeasurements {
    private final int[] numberOfSeries;
    private final List<String> names = new ArrayList<>();
    private final int[] firstRows;

    public BatchMeasurements(Rows rows) {
        numberOfSeries = new int[rows.seriesCount()];
        Map<String, Integer> numbers = new HashMap<>();
        AppendOnlyTable<Spelling> spellings = new AppendOnlyTable<>();
        Spelling last = null;
        for (int series = 0; series < numberOfSeries.length; series++) {
            SeriesKey key = rows.seriesAt(series);
            if (last == null || !last.begins(key.bytes())) {
                last = spelling(key, spellings, numbers);
            }
            numberOfSeries[series] = last.number;
        }
        firstRows = firstRows(rows);
    }

    /** How a key begins, and the number of its measurement. */
    private record Spelling(byte[] key, int length, int number) {
        boolean begins(byte[] other) {
            return (other.length == length
                            || other.length > length
                                    && other[length] == ','
                                    && key[length - 1] != '\\')
                    && Arrays.equals(key, 0, length, other, 0, length);
        }
    }

    /** Makes no object for a measurement that the batch has had, as each scrape has in turn. */
    private Spelling spelling(
            SeriesKey key, AppendOnlyTable<Spelling> known, Map<String, Integer> numbers) {
        byte[] bytes = key.bytes();
        int length = SeriesKey.partEnd(bytes, 0);
        int hash = ByteHash.of(bytes, 0, length);
        Spelling found = known.first(hash);
        if (found != null && found.begins(bytes)) {
            return found;
        }
        Spelling made = new Spelling(bytes, length, number(key.measurement(), numbers));
        if (found == null) {
            known.add(hash, made);
        }
        return made;
    }

    private int number(String name, Map<String, Integer> numbers) {
        Integer number = numbers.putIfAbsent(name, names.size());
        if (number == null) {
            names.add(name);
            return names.size() - 1;
        }
        return number;
    }

    private int[] firstRows(Rows rows) {
        Pairs seen = new Pairs(names.size(), rows.shapeCount());
        IntStream.Builder first = IntStream.builder();
        for (int row = 0; row < rows.size(); row++) {
            if (seen.add(numberOfSeries[rows.seriesIndex(row)], rows.shapeIndex(row))) {
                first.add(row);
            }
        }
        return first.build().toArray();
    }

    /**
     * A set of pairs whose heap goes with their number, not with all that are possible. Nearly each
     * is the first of its measurement or of its shape.
     */
    private static final class Pairs {
        // Numbers plus one; 0 while there is none.
        private final int[] firstShapes;
        private final int[] firstMeasurements;
        private final Set<Long> others = new HashSet<>();

        Pairs(int measurements, int shapes) {
            firstShapes = new int[measurements];
            firstMeasurements = new int[shapes];
        }

        /** Whether it is new. */
        boolean add(int measurement, int shape) {
            if (firstShapes[measurement] == shape + 1
                    || firstMeasurements[shape] == measurement + 1) {
                return false;
            }
            if (firstShapes[measurement] == 0) {
                firstShapes[measurement] = shape + 1;
            } else if (firstMeasurements[shape] == 0) {
                firstMeasurements[shape] = measurement + 1;
            } else {
                return others.add((long) measurement * firstMeasurements.length + shape);
            }
            return true;
        }
    }

    /** The first row of each pair of a measurement and a shape, in order. */
    int[] firstRows() {
        return firstRows;
    }

    /** A number for the measurement and the shape of a row, together. */
    long pair(Rows rows, int row) {
        return (long) numberOfSeries[rows.seriesIndex(row)] * rows.shapeCount()
                + rows.shapeIndex(row);
    }

    String name(Rows rows, int row) {
        return names.get(numberOfSeries[rows.seriesIndex(row)]);
    }
}
