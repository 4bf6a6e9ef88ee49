package io.annealdb.storage.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RowCacheTest {
    private static final SeriesKey KEY = SeriesKey.of("m", Map.of("host", "0"));

    /** Writes a row to each series, whose number is that of its host. */
    private static RowCache written(RowCache cache, int from, int to) {
        Rows.Builder rows = Rows.builder();
        for (int host = from; host < to; host++) {
            rows.add(
                    SeriesKey.of("m", Map.of("host", String.valueOf(host))),
                    1,
                    new Stamp(1, 1, 1),
                    Map.of("v", new FieldValue.IntegerValue(1)));
        }
        append(cache, rows.build());
        return cache;
    }

    @Test
    void onlySeriesThatAreNewToTheShardMakeAFlushWorthMore() {
        RowCache first = written(new RowCache(), 0, 100);
        RowCache same = written(first.successor().successor(), 0, 100);
        RowCache others = written(same.successor(), 100, 200);

        assertThat(same.size().heap()).isEqualTo(first.size().heap());
        assertThat(same.size().freed()).isLessThan(first.size().freed());
        assertThat(same.size().backlog()).isZero();
        assertThat(others.size().freed()).isEqualTo(first.size().freed());
        assertThat(others.size().backlog()).isEqualTo(first.size().backlog()).isPositive();
    }

    @Test
    void keysOfALogAreFoundInWhateverOrderTheyCome() {
        int[] hosts = {0, 1, 10, 2, 0, 1, 10, 2, 3, 0, 10, 1, 1, 4, 2, 3, 4};
        ByteWriter log = new ByteWriter(0);
        for (int host : hosts) {
            log.writeBlock(SeriesKey.ofCanonical("m,host=" + host).bytes());
        }
        ByteReader in = new ByteReader(log.toBytes(), 0, log.toBytes().length);
        RowCache cache = new RowCache();
        ReplayedSeries replayed = cache.beginReplay();

        var read = IntStream.of(hosts).mapToObj(host -> replayed.read(in)).toList();
        replayed.finish(new int[] {0, 1, 10, 2, 3, 4});

        for (int at = 0; at < hosts.length; at++) {
            assertThat(read.get(at).key().tag("host")).isEqualTo("" + hosts[at]);
            assertThat(read.get(at)).isSameAs(cache.held(hosts[at]));
        }
        assertThat(cache.held(5)).isNull();
        assertThat(cache.held(16)).isNull();
        in.end();
        assertThat(cache.seriesByKey()).hasSize(6);
    }

    @Test
    void valuesOfEveryWidthAreReadAsTheyWereWrittenWhileTheirColumnsWiden() {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            Shape shape = shapeOf(random, 1 + random.nextInt(20));
            RowCache cache = new RowCache();
            long[][] written = new long[shape.size()][300];
            for (int from = 0; from < 300; from += 30) {
                Rows.Builder rows = Rows.builder();
                for (int row = from; row < from + 30; row++) {
                    Stamp stamp = new Stamp(row + 1, 1, 1);
                    rows.row(rows.series(KEY), row, rows.shape(shape), rows.stamp(stamp));
                    for (int column = 0; column < shape.size(); column++) {
                        written[column][row] = valueOf(random, shape.type(column), row / 4);
                        rows.value(written[column][row]);
                    }
                }
                append(cache, rows.build());
            }

            long[] places = places(cache, 300);
            for (int column = 0; column < shape.size(); column++) {
                long[] read = new long[places.length];
                cache.chunks().values(places, column, read);
                assertThat(read).as("seed %d, column %d", seed, column).isEqualTo(written[column]);
            }
            for (int row = 0; row < places.length; row++) {
                assertThat(cache.chunks().time(places[row])).isEqualTo(row);
                assertThat(cache.chunks().stamps().hlc(cache.chunks().stampNumber(places[row])))
                        .isEqualTo(row + 1);
                assertThat(cache.chunks().shape(cache.chunks().shapeNumber(places[row])))
                        .isEqualTo(shape);
            }
        }
    }

    @Test
    void smallValuesTakeLessHeapButOnlyFewRowsOfASeriesPutOffItsFlush() {
        RowCache wide = tenFields(1, 20_000, Long.MAX_VALUE);
        RowCache small = tenFields(1, 20_000, 100);

        assertThat(small.size().heap()).isLessThan(wide.size().heap() / 2);
        assertThat(small.size().backlog()).isCloseTo(wide.size().backlog(), withinPercentage(20));
        assertThat(tenFields(4_000, 5, 100).size().backlog()).isLessThan(wide.size().backlog() / 2);
    }

    @Test
    void combinationsOfOptionalFieldsGetNoLayoutsButAShapeThatComesAgainDoes() {
        Random random = new Random(1);
        RowCache cache = new RowCache();
        Rows.Builder optional = Rows.builder();
        for (int row = 0; row < 10_000; row++) {
            optional.add(KEY, row, new Stamp(1, 1, 1), fields(random.ints(10, 0, 80)));
        }
        Rows rows = optional.build();
        append(cache, rows);

        assertThat(cache.size().heap()).isLessThan(200L * rows.size());
        long[] places = places(cache, rows.size());
        for (int row = 0; row < places.length; row++) {
            assertThat(cache.chunks().shapeAt(places[row])).isEqualTo(rows.shape(row));
        }
        for (int row = 0; row < 2; row++) {
            append(
                    cache,
                    Rows.builder()
                            .add(KEY, row, new Stamp(2, 1, 1), fields(IntStream.range(0, 30)))
                            .build());
            assertThat(cache.chunks().isSparse(cache.held(KEY).tail())).isEqualTo(row == 0);
        }
    }

    private static Map<String, FieldValue> fields(IntStream numbers) {
        Map<String, FieldValue> fields = new HashMap<>();
        numbers.forEach(field -> fields.put("f" + field, new FieldValue.IntegerValue(field)));
        return fields;
    }

    private static RowCache tenFields(int hosts, int rowsEach, long value) {
        Map<String, FieldValue> fields = new HashMap<>();
        for (int field = 0; field < 10; field++) {
            fields.put("f" + field, new FieldValue.IntegerValue(value));
        }
        Rows.Builder rows = Rows.builder();
        for (int row = 0; row < hosts * rowsEach; row++) {
            SeriesKey key = SeriesKey.of("m", Map.of("host", String.valueOf(row % hosts)));
            rows.add(key, row, new Stamp(1, 1, 1), fields);
        }
        RowCache cache = new RowCache();
        append(cache, rows.build());
        return cache;
    }

    private static void append(RowCache cache, Rows batch) {
        cache.append(batch, cache.prepare(batch, key -> Integer.parseInt(key.tag("host"))));
    }

    private static Shape shapeOf(Random random, int columns) {
        FieldType[] types = {FieldType.FLOAT, FieldType.INTEGER, FieldType.UNSIGNED};
        return new Shape(
                IntStream.range(0, columns)
                        .mapToObj(i -> new Shape.Column("f" + (10 + i), types[random.nextInt(3)]))
                        .toList());
    }

    /** Of at most so many significant bits, often the least or the greatest of these. */
    private static long valueOf(Random random, FieldType type, int bitsMax) {
        int unused = Long.SIZE - 1 - random.nextInt(Math.min(Long.SIZE, bitsMax + 1));
        long[] some = {Long.MIN_VALUE, Long.MAX_VALUE, -1, random.nextLong()};
        long bits = some[random.nextInt(some.length)] >> unused;
        return type == FieldType.FLOAT ? bits << unused : bits;
    }

    private static long[] places(RowCache cache, int rows) {
        long[] places = new long[rows];
        long place = cache.held(KEY).tail();
        for (int row = rows - 1; row >= 0; row--) {
            places[row] = place;
            place = cache.chunks().before(place);
        }
        assertThat(place).isEqualTo(CachedSeries.NO_ROW);
        return places;
    }
}
