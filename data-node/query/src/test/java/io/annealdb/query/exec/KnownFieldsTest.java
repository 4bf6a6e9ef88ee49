package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KnownFieldsTest {
    private static final long FIRST = 1;

    private final KnownFields known = new KnownFields(1 << 20);

    private static Map<String, Set<FieldType>> fields(int count) {
        Map<String, Set<FieldType>> fields = new HashMap<>();
        for (int field = 0; field < count; field++) {
            fields.put("f" + field, Set.of(FieldType.FLOAT));
        }
        return fields;
    }

    private KnownFields.OfMeasurement of(String measurement) {
        return known.of(measurement, FieldChoice.ALL);
    }

    private static Map<String, Set<FieldType>> note(
            KnownFields.OfMeasurement in, long shard, Map<String, Set<FieldType>> fields) {
        return in.note(shard, ColumnQuestion.MeasurementColumns.of(fields), false).fields();
    }

    private void note(String measurement, int shards, int fields) {
        KnownFields.OfMeasurement noted = of(measurement);
        for (int shard = 1; shard <= shards; shard++) {
            note(noted, shard, fields(fields));
        }
        noted.keep();
    }

    @Test
    void shardsWithTheSameFieldsShareThem() {
        for (int measurement = 0; measurement < 50; measurement++) {
            note("m" + measurement, 156, 50);
        }
        assertThat(of("m0").fields(FIRST)).contains(fields(50));
    }

    @Test
    void aMapThatWasSeenIsNotComparedAgainAndAnotherOneIs() {
        int[] reads = {0};
        Map<String, Set<FieldType>> plain = fields(50);
        Map<String, Set<FieldType>> counting =
                new AbstractMap<>() {
                    @Override
                    public Set<Entry<String, Set<FieldType>>> entrySet() {
                        reads[0]++;
                        return plain.entrySet();
                    }
                };
        KnownFields.OfMeasurement noted = of("m");
        List.of(1, 2).forEach(shard -> note(noted, shard, counting));
        reads[0] = 0;

        List.of(1, 2).forEach(shard -> note(noted, shard, counting));
        assertThat(reads[0]).isZero();

        assertThat(note(noted, 1, fields(51))).hasSize(51);
        assertThat(note(noted, 1, counting)).isEqualTo(plain);
        assertThat(noted.fields(1)).contains(plain);
    }

    @Test
    void theLeastRecentlyUsedGoWhenTheRoomIsFull() {
        for (int measurement = 0; measurement < 100; measurement++) {
            note("m" + measurement, 156, 50);
        }
        assertThat(of("m0").fields(FIRST)).isEmpty();
        assertThat(of("m99").fields(FIRST)).isPresent();
    }

    @Test
    void fieldsThatNoShardHasAnyMoreTakeNoRoom() {
        note("other", 1, 1);
        for (int fields = 1; fields <= 300; fields++) {
            note("growing", 1, fields);
        }
        assertThat(of("growing").fields(FIRST)).contains(fields(300));
        assertThat(of("other").fields(FIRST)).isPresent();
    }
}
