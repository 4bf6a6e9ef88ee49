package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Very many measurements, and very many fields of one. */
class ManyNamesTest {
    private static final FieldValue ONE = new FieldValue.FloatValue(1);

    private final Rows.Builder rows = Rows.builder();

    private void add(String key, long time, Map<String, FieldValue> fields) {
        rows.add(SeriesKey.ofCanonical(key), time, new Stamp(1_000, 1, 1), fields);
    }

    /** The keys of "m!" lie among those of "m". */
    @Test
    void aFileKnowsTheFieldsOfEachMeasurement() throws IOException {
        add("m", 1, Map.of("a", ONE));
        add("m!", 1, Map.of("b", ONE));
        add("m,t=1", 1, Map.of("c", ONE));
        for (int host = 0; host < 3_000; host++) {
            add(
                    "servers.long.enough.for.a.section.of.several.frames." + host,
                    1,
                    Map.of("f" + host / 1_000, ONE));
        }
        Fixture fixture = new Fixture(1, new TestOptions().build());
        fixture.store(rows.build());
        fixture.shard.flush();
        fixture.restart();
        try (var view = fixture.shard.view()) {
            assertThat(view.fields("m")).containsOnlyKeys("a", "c");
            assertThat(view.fields("m!")).containsOnlyKeys("b");
            assertThat(view.fields("servers.long.enough.for.a.section.of.several.frames.2999"))
                    .containsOnlyKeys("f2");
        }
    }

    @Test
    void eachValueStaysInItsFieldWhereShapesHaveFewOfThem() throws IOException {
        for (int row = 0; row < 900; row++) {
            add(
                    "jobs",
                    row,
                    Map.of(
                            "seconds" + row % 300, new FieldValue.FloatValue(row),
                            "state" + row % 150, new FieldValue.StringValue("s" + row)));
        }
        Fixture fixture = new Fixture(1, new TestOptions().build());
        fixture.store(rows.build());
        fixture.assertHolds();
        fixture.shard.flush();
        fixture.assertHolds();
    }
}
