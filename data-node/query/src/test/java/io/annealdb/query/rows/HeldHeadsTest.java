package io.annealdb.query.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.exec.GroupKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeldHeadsTest {
    private static final List<String> TAGS = List.of("host");

    /** Each begins as another one does, some with the byte that ends a group's parts. */
    private static final List<String> HOSTS = List.of("", "\0", "a", "a\0", "a\0\0", "a\1", "ab");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void groupsAreSortedAndTheirRunsStayInOrderOfArrival(boolean ascending) {
        FieldType[] types = {FieldType.INTEGER};
        StoredColumns columns = new StoredColumns(new String[1], null, new int[1], types);
        HeldHeads held =
                new HeldHeads(
                        TAGS, new HeadForm(columns, types, null, ascending, Long.MAX_VALUE, true));
        NavigableMap<GroupKey, List<Long>> expected = new TreeMap<>();
        Random random = new Random(1);
        for (long time = 0; time < 5_000; time++) {
            GroupKey group =
                    GroupKey.of("m", TAGS, List.of(HOSTS.get(random.nextInt(HOSTS.size()))));
            expected.computeIfAbsent(group, _ -> new ArrayList<>()).add(time);
            held.add(group, row(time), 1);
            if (time == 2_000) {
                held.sort(); // as when memory is short
            }
        }

        List<Map.Entry<GroupKey, List<Long>>> found = new ArrayList<>();
        for (held.sort(); held.hasNext(); ) {
            GroupKey group = held.next();
            var runs = held.runs(Long.MAX_VALUE).orElseThrow();
            found.add(Map.entry(group, runs.stream().map(run -> run.times()[0]).toList()));
        }

        assertThat(found)
                .containsExactlyElementsOf(
                        (ascending ? expected : expected.descendingMap()).entrySet());
    }

    private static SeriesColumns row(long time) {
        var value = new SeriesColumns.Column(FieldType.INTEGER, new long[1], null, null);
        return new SeriesColumns(
                SeriesKey.ofCanonical("m"), new long[] {time}, new SeriesColumns.Column[] {value});
    }
}
