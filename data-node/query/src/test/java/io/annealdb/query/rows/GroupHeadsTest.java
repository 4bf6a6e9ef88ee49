package io.annealdb.query.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryLimits;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.SpillFolder;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.Schema;
import io.annealdb.query.plan.SourceTags;
import io.annealdb.query.plan.SubqueryColumns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first rows of groups are the same, however little memory there is for them. */
class GroupHeadsTest {
    private static final Set<String> TAGS = Set.of("host", "room");

    private final List<QueryMemory.Room> rooms = new ArrayList<>();

    @TempDir Path folder;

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

    private Optional<SortedGroups> heads(
            List<TimesSource> sources,
            String statement,
            Set<GroupKey> wanted,
            long bytesMax,
            SpillFolder spill) {
        CompiledSelect select = TimesSource.compiled(statement);
        Schema schema =
                new Schema(
                        TimesSource.FIELDS,
                        () -> new SourceTags(new TreeSet<>(TAGS)),
                        false,
                        SubqueryColumns.NONE);
        QueryMemory.Room room = new QueryMemory(Long.MAX_VALUE, bytesMax, spill).enter();
        rooms.add(room);
        return new GroupHeads(
                        List.of(TimesSource.read(sources, select)),
                        SeriesGroups.sortedDimensions(BoundSelect.bind(select, schema)),
                        group -> wanted == null || wanted.contains(group),
                        new HeadForm(
                                null,
                                new FieldType[] {FieldType.INTEGER},
                                RowOrder.byTime(select.ascending()),
                                select.ascending(),
                                select.limit(),
                                false),
                        new QueryContext(
                                "db", null, 0, QueryLimits.NONE, () -> false, room, note -> {}))
                .read();
    }

    private Optional<SortedGroups> heads(
            List<TimesSource> sources, String statement, long bytesMax) {
        return heads(sources, statement, null, bytesMax, new SpillFolder(folder, 0));
    }

    @AfterEach
    void closeRooms() {
        rooms.forEach(QueryMemory.Room::close);
    }

    /** The first rows of each group, as a LIMIT shows them. */
    private static List<String> rows(Optional<SortedGroups> read, int limit) {
        SortedGroups groups = read.orElseThrow();
        List<String> rows = new ArrayList<>();
        while (groups.hasNext()) {
            GroupKey group = groups.next();
            OrderedRows merged = groups.rows();
            for (int row = 0; row < limit && merged.head() != null; row++, merged.advance()) {
                rows.add(group + " " + merged.head().time() + " " + merged.head().run().series());
            }
        }
        return rows;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void groupsThatFindNoRoomAreStillReadByOneScan(long seed) {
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
        List<String> all = rows(heads(sources, statement, Long.MAX_VALUE), limit);
        assertThat(all).isNotEmpty();
        assertThat(rows(heads(sources, statement, 4_000), limit)).isEqualTo(all);
        assertThat(rows(heads(sources, statement, 1), limit)).isEqualTo(all);
        assertThat(rows(heads(sources, statement, null, 4_000, SpillFolder.NONE), limit))
                .isEqualTo(all);
        assertThat(sources.get(0).givenByScan).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ORDER BY time DESC"})
    void ofASingleGroupThatFindsNoRoomTheFirstRowsAreHeld(String order) {
        List<TimesSource> sources = sources(new Random(9));
        String statement = "SELECT v FROM m" + order + " LIMIT 3";
        List<String> all = rows(heads(sources, statement, Long.MAX_VALUE), Integer.MAX_VALUE);
        List<String> few = rows(heads(sources, statement, 4_000), Integer.MAX_VALUE);
        assertThat(few).startsWith(all.subList(0, 3).toArray(String[]::new));
        assertThat(few).hasSizeLessThan(all.size() / 2);
    }

    @Test
    void groupsOfManyRowsThatFindNoRoomAreLeftToBeReadOneByOne() {
        List<TimesSource> sources = sources(new Random(7), 60);
        String statement = "SELECT v FROM m GROUP BY host LIMIT 100";
        assertThat(heads(sources, statement, Long.MAX_VALUE)).isPresent();
        assertThat(heads(sources, statement, 4_000)).isEmpty();
    }

    @Test
    void groupsThatNobodyWantsAreLeftOut() {
        GroupKey wanted = GroupKey.of("m", List.of("room"), List.of("r3"));
        Optional<SortedGroups> heads =
                heads(
                        sources(new Random(8)),
                        "SELECT v FROM m GROUP BY room LIMIT 2",
                        Set.of(wanted),
                        Long.MAX_VALUE,
                        SpillFolder.NONE);
        assertThat(heads.orElseThrow()).toIterable().containsExactly(wanted);
    }
}
