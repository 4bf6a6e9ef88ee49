package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Longs;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Spill;
import io.annealdb.query.SpillFolder;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ColumnRef;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Listed, counted, on disk, saved or sent: the results are those of all values sorted. */
class QuantilePartialTest {
    @TempDir private Path folder;

    private static Aggregate call(String function, FieldType type, double rank) {
        return new Aggregate(function, new ColumnRef("v", type, false), rank, List.of(), 0);
    }

    private static SeriesColumns run(FieldType type, long[] bits) {
        Column[] columns = {new Column(type, bits, null, null)};
        return new SeriesColumns(SeriesKey.ofCanonical("m"), new long[bits.length], columns);
    }

    /** Few different ones, many, one that outnumbers the others, or from all over the range. */
    private static long[] numbers(Random random) {
        int count = 1 + random.nextInt(random.nextBoolean() ? 30 : 9_000);
        int different = 1 << random.nextInt(18);
        return switch (random.nextInt(4)) {
            case 0 -> random.longs(count).toArray();
            case 1 -> random.longs(count).map(any -> any % 9 == 0 ? any : 7).toArray();
            default -> random.longs(count, -different, different).toArray();
        };
    }

    private static List<Object> sorted(Aggregate call, List<Long> all) {
        List<Long> sorted = all.stream().sorted().toList();
        boolean floats = call.argument().type() == FieldType.FLOAT;
        int size = sorted.size();
        if (call.function().equals("median")) {
            double below = sorted.get((size - 1) / 2);
            return List.of(below + ((double) sorted.get(size / 2) - below) / 2);
        }
        int place = (int) Math.floor(size * call.parameter() / 100 + 0.5) - 1;
        if (place < 0) {
            return List.of();
        }
        return List.of(floats ? (Object) sorted.get(place).doubleValue() : sorted.get(place));
    }

    @Test
    void resultsAreThoseOfSortedValues() {
        for (long seed = 0; seed < 150; seed++) {
            Random random = new Random(seed);
            FieldType type = random.nextBoolean() ? FieldType.FLOAT : FieldType.INTEGER;
            Aggregate call =
                    call(random.nextBoolean() ? "median" : "percentile", type, random.nextInt(101));
            List<Long> all = new ArrayList<>();
            try (Spill spill = new Spill(new SpillFolder(folder, 0), 2_000, () -> 0)) {
                PartialAggregate whole = new QuantilePartial(call);
                for (int parts = 1 + random.nextInt(5); parts > 0; parts--) {
                    long[] numbers = numbers(random);
                    all.addAll(Longs.asList(numbers));
                    whole = with(whole, call, numbers, random, spill);
                }
                assertThat(whole.results(1).stream().map(PartialAggregate.Result::value))
                        .as("%s, seed %d", call, seed)
                        .isEqualTo(sorted(call, all));
                assertThat(whole.results(0)).isEmpty();
            }
        }
    }

    @Test
    void severalResultsOfOneSearchAreThoseOfSortedValues() {
        for (long seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            FieldType type = random.nextBoolean() ? FieldType.FLOAT : FieldType.INTEGER;
            Aggregate median = call("median", type, 0);
            List<Aggregate> calls = new ArrayList<>(List.of(median));
            random.ints(random.nextInt(1, 8), 0, 101)
                    .forEach(rank -> calls.add(call("percentile", type, rank)));
            List<Long> all = new ArrayList<>();
            try (Spill spill = new Spill(new SpillFolder(folder, 0), 2_000, () -> 0)) {
                PartialAggregate whole = new QuantilePartial(median);
                for (int parts = 1 + random.nextInt(seed % 4 == 0 ? 40 : 4); parts > 0; parts--) {
                    long[] numbers = numbers(random);
                    all.addAll(Longs.asList(numbers));
                    whole = with(whole, median, numbers, random, spill);
                }
                all.sort(null);
                assertThat(results((QuantilePartial) whole, 1, calls))
                        .as("seed %d", seed)
                        .containsExactly(
                                calls.stream()
                                        .map(call -> Iterables.getFirst(sorted(call, all), null))
                                        .toArray());
            }
        }
    }

    private static Object[] results(QuantilePartial state, int slot, List<Aggregate> calls) {
        QuantileCalls together = new QuantileCalls(calls);
        state.compute(slot, together);
        Object[] results = new Object[calls.size()];
        for (int call = 0; call < results.length; call++) {
            if (together.hasResult(call)) {
                results[call] = Values.of(calls.get(call).resultType(), together.bits(call), null);
            }
        }
        return results;
    }

    /** Adds numbers in one of the ways in which they come. */
    private static PartialAggregate with(
            PartialAggregate whole, Aggregate call, long[] numbers, Random random, Spill spill) {
        FieldType type = call.argument().type();
        long[] bits =
                Arrays.stream(numbers)
                        .map(n -> type == FieldType.FLOAT ? Double.doubleToLongBits(n) : n)
                        .toArray();
        if (random.nextBoolean()) {
            whole.add(1, run(type, bits), 0, 0, bits.length);
        } else {
            QuantilePartial sent = new QuantilePartial(call);
            sent.add(0, run(type, bits), 0, 0, bits.length);
            ByteWriter out = new ByteWriter(64);
            if (random.nextBoolean()) {
                sent.send(0, out);
            } else {
                sent.sendWithCounters(0, out);
            }
            PartialAggregate received = new QuantilePartial(call);
            received.receive(2, new ByteReader(out.array(), 0, out.size()));
            whole.merge(1, received, 2);
        }
        if (random.nextInt(3) == 0) {
            whole.spill(1, spill);
            assertThat(whole.spillable(1)).isZero();
        }
        if (random.nextInt(3) > 0) {
            return whole;
        }
        ByteWriter out = new ByteWriter(64);
        whole.save(1, out);
        PartialAggregate loaded = new QuantilePartial(call);
        loaded.load(0, new ByteReader(out.array(), 0, out.size()), spill);
        PartialAggregate merged = new QuantilePartial(call);
        merged.merge(1, loaded, 0);
        return merged;
    }

    /** A gauge that drifts, and now and then a value that is far off or has more decimals. */
    private static long[] gauge(Random random) {
        double[] odd = {
            -0.0, 1 / 3.0, 0.1 + 0.2, -1e300, 1e18, 0x1p53, 12345.678, Double.MIN_VALUE
        };
        double scale = Math.pow(10, random.nextInt(6));
        int step = 1 << random.nextInt(5);
        long units = random.nextInt(2_000) - 1_000;
        long[] bits = new long[random.nextInt(20_000)];
        for (int row = 0; row < bits.length; row++) {
            units += random.nextInt(2 * step + 1) - step;
            boolean isOdd = random.nextInt(1_500) == 0;
            bits[row] =
                    Double.doubleToLongBits(
                            isOdd ? odd[random.nextInt(odd.length)] : units / scale);
        }
        return bits;
    }

    @Test
    void decimalsKeepAllTheirBits() {
        for (long seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            long[][] parts = {gauge(random), gauge(random), gauge(random)};
            double[] all =
                    Arrays.stream(Longs.concat(parts))
                            .mapToDouble(Double::longBitsToDouble)
                            .sorted()
                            .toArray();
            KeyBag whole = new KeyBag(true);
            for (long[] part : parts) {
                KeyBag bag = new KeyBag(true);
                bag.add(part, 0, part.length / 2);
                whole.add(part, part.length / 2, part.length);
                whole.addAll(bag);
            }
            int zero =
                    Math.min(all.length - 1, (int) Arrays.stream(all).filter(v -> v < 0).count());
            for (int place : new int[] {0, zero, random.nextInt(all.length), all.length - 1}) {
                assertThat(Values.ordered(true, whole.keyAt(place)))
                        .as("seed %d, place %d", seed, place)
                        .isEqualTo(Double.doubleToLongBits(all[place]));
            }
        }
    }

    @Test
    void valuesThatRepeatTakeNoRoomOfTheirOwn() {
        QuantilePartial state = new QuantilePartial(call("median", FieldType.INTEGER, 0));
        long[] bits = new Random(1).longs(500_000, 0, 1_000).toArray();
        state.add(0, run(FieldType.INTEGER, bits), 0, 0, bits.length);
        assertThat(state.valueBytes()).isLessThan(40_000);
    }

    @Test
    void anotherNodeCannotNameItsDisk() {
        Aggregate call = call("median", FieldType.INTEGER, 0);
        QuantilePartial state = new QuantilePartial(call);
        state.add(0, run(FieldType.INTEGER, new long[] {1, 2}), 0, 0, 2);
        ByteWriter out = new ByteWriter(64);
        try (Spill spill = new Spill(new SpillFolder(folder, 0), 2_000, () -> 0)) {
            state.spill(0, spill);
            state.save(0, out);
        }
        ByteReader in = new ByteReader(out.array(), 1, out.size());
        assertThatThrownBy(() -> new QuantilePartial(call).receive(0, in))
                .isInstanceOf(MalformedException.class);
    }
}
