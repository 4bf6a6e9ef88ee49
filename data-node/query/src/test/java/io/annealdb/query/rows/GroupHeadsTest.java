package io.annealdb.query.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryLimits;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.StoredRun;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.Schema;
import io.annealdb.query.plan.SubqueryColumns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first rows of groups are the same, however little memory there is for them. */
class GroupHeadsTest {
    private static final Set<String> TAGS = Set.of("host", "room");

    private static List<TimesSource> sources(Random random) {
        return sources(random, 5);
    }

    private static List<TimesSource> sources(Random random, int rowsEnd) {
        List<TimesSource> sources = List.of(new TimesSource(), new TimesSource());
        for (int host = 0; host < 60; host++) {
            SeriesKey key =
                    SeriesKey.of("m", Map.of("host", "h" + host, "room", "r" + random.nextInt(9)));
            for (TimesSource source : sources) {
                for (int row = random.nextInt(rowsEnd); row > 0; row--) {
                    source.points
                            .computeIfAbsent(key, k -> new TreeSet<>())
                            .add((long) random.nextInt(1_000));
                }
            }
        }
        return sources;
    }

    private static GroupHeads heads(
            List<TimesSource> sources, String statement, Set<GroupKey> wanted, long bytesMax) {
        CompiledSelect select = TimesSource.compiled(statement);
        Schema schema =
                new Schema(
                        TimesSource.FIELDS, () -> new TreeSet<>(TAGS), false, SubqueryColumns.NONE);
        return new GroupHeads(
                List.of(TimesSource.read(sources, select)),
                BoundSelect.bind(select, schema),
                wanted,
                null,
                new FieldType[] {FieldType.INTEGER},
                RowOrder.byTime(select.ascending()),
                select.limit(),
                new QueryContext(
                        "db",
                        null,
                        0,
                        QueryLimits.NONE,
                        () -> false,
                        new QueryMemory(Long.MAX_VALUE, bytesMax).enter(),
                        note -> {}));
    }

    /** The first rows of each group, as a LIMIT shows them. */
    private static List<String> rows(GroupHeads heads, boolean ascending, int limit) {
        assertThat(heads.read()).isTrue();
        List<String> rows = new ArrayList<>();
        while (heads.hasNext()) {
            GroupKey group = heads.next();
            List<Row> all = new ArrayList<>();
            for (StoredRun run : heads.runs()) {
                Arrays.stream(run.times()).forEach(time -> all.add(new Row(time, run.series())));
            }
            Comparator<Row> order = Comparator.comparing(Row::time);
            order = order.thenComparing(Row::series);
            all.sort(ascending ? order : order.reversed());
            all.stream().limit(limit).forEach(row -> rows.add(group + " " + row));
        }
        return rows;
    }

    private record Row(long time, SeriesKey series) {}

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void groupsThatFindNoRoomAreReadLater(long seed) {
        Random random = new Random(seed);
        List<TimesSource> sources = sources(random);
        boolean ascending = random.nextBoolean();
        int limit = 1 + random.nextInt(4);
        String statement =
                "SELECT v FROM m GROUP BY "
                        + List.of("host", "room", "room, host").get(random.nextInt(3))
                        + (ascending ? "" : " ORDER BY time DESC")
                        + " LIMIT "
                        + limit;
        GroupHeads roomy = heads(sources, statement, null, Long.MAX_VALUE);
        List<String> all = rows(roomy, ascending, limit);
        assertThat(all).isNotEmpty();
        int scans = sources.get(0).givenByScan.size();
        GroupHeads little = heads(sources, statement, null, 4_000);
        assertThat(rows(little, ascending, limit)).isEqualTo(all);
        assertThat(sources.get(0).givenByScan).hasSizeGreaterThan(scans + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ORDER BY time DESC"})
    void ofASingleGroupThatFindsNoRoomTheFirstRowsAreHeld(String order) {
        List<TimesSource> sources = sources(new Random(9));
        String statement = "SELECT v FROM m" + order + " LIMIT 3";
        List<Long> all = times(heads(sources, statement, null, Long.MAX_VALUE), order.isEmpty());
        List<Long> few = times(heads(sources, statement, null, 4_000), order.isEmpty());
        assertThat(few).startsWith(all.subList(0, 3).toArray(Long[]::new));
        assertThat(few).hasSizeLessThan(all.size() / 2);
    }

    private static List<Long> times(GroupHeads heads, boolean ascending) {
        assertThat(heads.read()).isTrue();
        heads.next();
        assertThat(heads.hasNext()).isFalse();
        return heads.runs().stream()
                .flatMapToLong(run -> Arrays.stream(run.times()))
                .boxed()
                .sorted(ascending ? Comparator.naturalOrder() : Comparator.reverseOrder())
                .toList();
    }

    @Test
    void manyRowsOfGroupsThatFindNoRoomAreNotReadInVain() {
        List<TimesSource> sources = sources(new Random(7), 60);
        String statement = "SELECT v FROM m GROUP BY host LIMIT 100";
        assertThat(heads(sources, statement, null, Long.MAX_VALUE).read()).isTrue();
        assertThat(heads(sources, statement, null, 4_000).read()).isFalse();
    }

    @Test
    void groupsThatNobodyWantsAreLeftOut() {
        GroupKey wanted = GroupKey.of("m", List.of("room"), List.of("r3"));
        GroupHeads heads =
                heads(
                        sources(new Random(8)),
                        "SELECT v FROM m GROUP BY room LIMIT 2",
                        Set.of(wanted),
                        Long.MAX_VALUE);
        assertThat(heads.read()).isTrue();
        assertThat(heads.next()).isEqualTo(wanted);
        assertThat(heads.hasNext()).isFalse();
    }
}
