package io.annealdb.query.partial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Spill;
import io.annealdb.query.SpillFolder;
import io.annealdb.query.partial.PartialAggregate.Result;
import io.annealdb.query.partial.SortedPoints.Finish;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DistinctStringsTest {
    private final Random random = new Random(1);

    /** The first is empty, and each 50th too long to be listed. */
    private static List<String> strings(int count) {
        return IntStream.range(0, count)
                .mapToObj(n -> n == 0 ? "" : "ü".repeat(n % 50 == 0 ? 300 : n % 7) + n)
                .toList();
    }

    private SeriesColumns run(List<String> strings) {
        Column column =
                new Column(
                        FieldType.STRING,
                        LongStream.range(0, strings.size()).toArray(),
                        null,
                        strings.stream().map(text -> text.getBytes(UTF_8)).toArray(byte[][]::new));
        long[] times = random.longs(strings.size(), 0, 1_000_000).sorted().toArray();
        return new SeriesColumns(SeriesKey.ofCanonical("m"), times, new Column[] {column});
    }

    private static ByteReader reader(ByteWriter out) {
        return new ByteReader(out.toBytes(), 0, out.size());
    }

    /** Each run comes from another node, and goes through the disk or stays in memory in turn. */
    private static List<Result> results(
            Supplier<PartialAggregate> state, List<SeriesColumns> runs, Spill spill) {
        PartialAggregate all = state.get();
        for (int index = 0; index < runs.size(); index++) {
            PartialAggregate sender = state.get();
            sender.add(0, runs.get(index), 0, 0, runs.get(index).size());
            ByteWriter out = new ByteWriter(64);
            sender.send(0, out);
            PartialAggregate received = state.get();
            received.receive(1, reader(out));
            if (index % 2 == 0) {
                received.spill(1, spill);
            }
            out.clear();
            received.save(1, out);
            PartialAggregate loaded = state.get();
            loaded.load(2, reader(out), spill);
            all.merge(0, loaded, 2);
            if (index == 3) {
                all.spill(0, spill);
            }
        }
        return all.results(0);
    }

    @ParameterizedTest
    @CsvSource({
        "5, 3, true, 20000",
        "3000, 1, true, 20000",
        "3000, 2, false, 20000",
        "3000, 6, true, 200",
        "500, 9, false, 1000000",
        "30000, 2, true, 100000000"
    })
    @Tag("long")
    void resultsAreThoseOfAllPoints(
            int different, int repeats, boolean ascending, long memory, @TempDir Path folder) {
        List<String> all = new ArrayList<>(strings(different));
        List<SeriesColumns> runs = new ArrayList<>();
        Map<String, Long> firstTimes = new TreeMap<>();
        SortedPoints sorted =
                new SortedPoints(Finish.MODE, FieldType.STRING, 0, PickedRow.NONE, ascending);
        for (int round = 0; round < repeats; round++) {
            Collections.shuffle(all, random);
            SeriesColumns run = run(all);
            runs.add(run);
            sorted.add(0, run, 0, 0, different);
            for (int row = 0; row < different; row++) {
                firstTimes.merge(all.get(row), run.times()[row], ascending ? Long::min : Long::max);
            }
        }
        all.sort(Comparator.<String, Long>comparing(firstTimes::get).thenComparing(text -> text));

        try (Spill spill = new Spill(new SpillFolder(folder, 0), memory, () -> 0)) {
            FieldType type = FieldType.STRING;
            assertThat(results(() -> new ModePartial(type, ascending), runs, spill))
                    .isEqualTo(sorted.results(0));
            assertThat(results(() -> new DistinctPartial(true, type, ascending), runs, spill))
                    .isEqualTo(Result.of((long) different));
            List<Result> listed =
                    results(() -> new DistinctPartial(false, type, ascending), runs, spill);
            assertThat(Lists.transform(listed, Result::value)).isEqualTo(all);
        }
    }

    private DistinctValues valuesOf(List<String> strings) {
        DistinctValues values = new DistinctValues(FieldType.STRING, true, false);
        SeriesColumns run = run(strings);
        values.add(0, run, run.columns()[0], 0, run.size());
        return values;
    }

    @Test
    void stringsAreSentWithTheHashOfEarlierReleasesAndWithinWhatIsCounted() {
        DistinctValues values = valuesOf(strings(2_000));
        ByteWriter out = new ByteWriter(64);
        values.send(0, out);
        ByteReader in = reader(out);

        assertThat((long) out.size()).isLessThan(values.heapBytes());
        assertThat(in.readByte()).isZero();
        assertThat(in.readUnsigned()).isEqualTo(2_000);
        while (in.remaining() > 0) {
            DistinctValue value = DistinctValue.read(in);
            assertThat(value.number()).isEqualTo(Arrays.hashCode(value.text()));
        }
    }

    @Test
    void stringsThatRepeatOnlyFromShardToShardAreHeldOnce() {
        DistinctValues ofShard = valuesOf(strings(2_000));
        DistinctValues merged = new DistinctValues(FieldType.STRING, true, false);
        for (int shard = 0; shard < 50; shard++) {
            merged.merge(0, ofShard, 0);
        }
        assertThat(merged.heapBytes()).isLessThan(5 * ofShard.heapBytes());
        assertThat(merged.count(0)).isEqualTo(2_000);
    }

    @Test
    void stringsAreNotTakenForNumbers() {
        ByteWriter out = new ByteWriter(64);
        valuesOf(strings(3)).send(0, out);
        DistinctValues numbers = new DistinctValues(FieldType.INTEGER, true, false);

        assertThatThrownBy(() -> numbers.load(0, reader(out), Spill.NONE))
                .isInstanceOf(MalformedException.class);
    }
}
