package io.annealdb.transfer.lines;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A tally on the heap. For one thread. */
public final class MemoryTally implements Tally {
    private static final int DAY_BYTES = 104;
    private static final int NAME_BYTES = 200;

    private final Map<Name, Measurement> measurements = new HashMap<>();
    private long heapBytes;

    @Override
    public Day day(Name name, long time) {
        return measurements
                .computeIfAbsent(name, this::newMeasurement)
                .days()
                .computeIfAbsent(Math.floorDiv(time, DAY), this::newDay);
    }

    private Measurement newMeasurement(Name name) {
        heapBytes += NAME_BYTES + 2L * name.measurement().length();
        return new Measurement(name, new TreeMap<>());
    }

    private Day newDay(long number) {
        heapBytes += DAY_BYTES;
        return new Day();
    }

    /** An estimate; 0 if it is empty. */
    public long heapBytes() {
        return heapBytes;
    }

    /** By name. */
    public Stream<Measurement> sorted() {
        return measurements.values().stream().sorted(Comparator.comparing(Measurement::name));
    }
}
