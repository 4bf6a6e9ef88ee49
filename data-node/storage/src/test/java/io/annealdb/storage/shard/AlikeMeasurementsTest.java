package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.disk.MemoryDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.storage.shard.read.LocalView;
import io.annealdb.storage.testing.RandomRows;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many measurements, nearly all with the same fields, read together as they do one by one. */
class AlikeMeasurementsTest {
    private static final List<ShardId> IDS =
            List.of(new ShardId(1), new ShardId(2), new ShardId(3));
    private static final SeriesPredicate EVERY = new SeriesPredicate.Every();
    private static final int MEASUREMENTS = 150;
    private static final List<Map<String, FieldValue>> FIELDS =
            List.of(
                    Map.of("v", new FieldValue.IntegerValue(1)),
                    Map.of("v", new FieldValue.FloatValue(2)),
                    Map.of("v", new FieldValue.BooleanValue(true)),
                    Map.of("w", new FieldValue.IntegerValue(3)));

    private final Random random = new Random();
    private final RandomRows source = new RandomRows(random);
    private LocalEngine engine;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void whileSomeChangeTheirFieldsOrAreDropped(int seed) throws IOException {
        random.setSeed(seed);
        engine =
                TestEngine.open(
                        new MemoryDirectory(), new TestOptions().build(), new StepScheduler());
        for (ShardId id : IDS) {
            fill(shard(id), FIELDS.get(id.value() == seed ? 3 : 0));
        }

        for (int step = 0; step < 20; step++) {
            HeldShard shard = shard(IDS.get(random.nextInt(IDS.size())));
            change(shard);
            assertRows(shard);
            assertThat(engine.names(IDS, () -> {}).fieldsByMeasurement(EVERY, MeasurementRange.ALL))
                    .isEqualTo(fieldsOneByOne());
        }
    }

    private HeldShard shard(ShardId id) throws IOException {
        return (HeldShard) engine.openOrCreate(TestEngine.spec(id.value()));
    }

    private void fill(HeldShard shard, Map<String, FieldValue> fields) throws IOException {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = source.nextStamp();
        for (int i = 0; i < MEASUREMENTS; i++) {
            if (random.nextInt(4) > 0) {
                rows.add(SeriesKey.ofCanonical("m" + i), 0, stamp, fields);
            }
        }
        shard.store(rows.build());
        try (LocalView view = shard.view()) {
            assertThat(view.commonFields(MEASUREMENTS)).isPresent();
        }
    }

    private void change(HeldShard shard) throws IOException {
        String name = "m" + random.nextInt(MEASUREMENTS);
        SeriesPredicate one = new SeriesPredicate.MeasurementIs(name);
        switch (random.nextInt(10)) {
            case 0 ->
                    shard.store(
                            new Delete(source.nextStamp(), one, Long.MIN_VALUE, Long.MAX_VALUE));
            case 1, 2 -> shard.flush();
            default -> {
                Rows.Builder row = Rows.builder();
                row.add(
                        SeriesKey.ofCanonical(name),
                        1 + random.nextInt(9),
                        source.nextStamp(),
                        FIELDS.get(random.nextInt(FIELDS.size())));
                shard.store(row.build());
            }
        }
    }

    private static void assertRows(HeldShard shard) throws IOException {
        try (ShardView view = shard.view()) {
            List<String> oneByOne = new ArrayList<>();
            for (String name : view.measurements(EVERY)) {
                oneByOne.addAll(values(view, new SeriesPredicate.MeasurementIs(name)));
            }
            assertThat(values(view, EVERY)).isNotEmpty().isEqualTo(oneByOne);
        }
    }

    private static List<String> values(ShardView view, SeriesPredicate series) {
        List<String> values = new ArrayList<>();
        view.scan(new ShardView.Scan(series, List.of("v", "w"), 0, 9, true))
                .forEachRemaining(run -> {
                    for (SeriesColumns.Column column : run.columns()) {
                        for (int row = 0; row < run.size(); row++) {
                            values.add(
                                    column.type() == null || !column.has(row)
                                            ? "-"
                                            : run.series()
                                                    + " "
                                                    + column.type()
                                                    + column.bits()[row]);
                        }
                    }
                });
        return values;
    }

    private Map<String, Map<String, Set<FieldType>>> fieldsOneByOne() throws IOException {
        Map<String, Map<String, Set<FieldType>>> all = new TreeMap<>();
        for (ShardId id : IDS) {
            try (ShardView view = shard(id).view()) {
                view.measurements(EVERY)
                        .forEach(name -> all.merge(name, view.fields(name), FieldType::union));
            }
        }
        return all;
    }
}
