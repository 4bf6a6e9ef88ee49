package io.annealdb.storage;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.RowPicker;
import io.annealdb.points.RowSink;
import io.annealdb.points.Rows;
import io.annealdb.points.ScanProgress;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.Stamp;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shard leaves out the series that others have answered for a scan, and no others. */
class ScanProgressTest {
    private static final List<String> FIELDS = List.of("a", "b", "t");

    private final Fixture fixture = new Fixture(1);
    private int shards;

    ScanProgressTest() throws IOException {}

    /** A row is a series, its fields (a, b; t a text, T the same field as a number) and a time. */
    private Shard shard(String... lines) throws IOException {
        Rows.Builder rows = Rows.builder();
        for (String line : lines) {
            String[] parts = line.split(" ");
            Map<String, FieldValue> fields = new HashMap<>();
            for (String field : parts[1].split("")) {
                fields.put(
                        field.equals("T") ? "t" : field,
                        field.equals("t")
                                ? new FieldValue.StringValue("text")
                                : new FieldValue.IntegerValue(1));
            }
            byte[] key = parts[0].getBytes(StandardCharsets.ISO_8859_1);
            rows.add(
                    SeriesKey.ofCanonical(key, 0, key.length),
                    Long.parseLong(parts[2]),
                    new Stamp(1, 1, 1),
                    fields);
        }
        Shard shard = fixture.engine.openOrCreate(TestEngine.spec(100 + shards++));
        shard.store(rows.build());
        return shard;
    }

    private static ShardView.Scan newestValues() {
        return newestValues(Optional.empty());
    }

    private static ShardView.Scan newestValues(Optional<List<String>> groupTags) {
        return new ShardView.Scan(
                new SeriesPredicate.Every(),
                FIELDS,
                0,
                1_000,
                true,
                Long.MAX_VALUE,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new ScanProgress(false, groupTags)),
                Set.of());
    }

    private static ShardView.Scan rows(boolean ascending, int limit) {
        return new ShardView.Scan(
                        new SeriesPredicate.Every(), FIELDS, 0, 1_000, ascending, limit, List.of())
                .limitedAcrossShards();
    }

    /** The series that a shard gives. */
    private static Set<String> read(Shard shard, ShardView.Scan scan) throws IOException {
        Seen seen = new Seen();
        try (ShardView view = shard.view()) {
            for (ShardView.Part part : view.parts(scan, 4)) {
                if (scan.filteredRowsMax() == Long.MAX_VALUE) {
                    part.read(seen);
                } else {
                    part.rows().forEachRemaining(seen::take);
                }
            }
        }
        return seen.series;
    }

    private static final class Seen implements RowSink {
        private final Set<String> series = new TreeSet<>();

        @Override
        public boolean takes(SeriesSummary summary) {
            series.add(summary.series().toString());
            return true;
        }

        @Override
        public void take(SeriesColumns rows) {
            series.add(rows.series().toString());
        }
    }

    /** Picks all rows; those with the field b count to the limit. */
    private static final class CountsB implements RowPicker {
        @Override
        public SeriesColumns pick(SeriesColumns run) {
            return run;
        }

        @Override
        public int countToLimit(SeriesColumns picked) {
            return (int) IntStream.range(0, picked.size()).filter(picked.columns()[1]::has).count();
        }

        @Override
        public byte[] encode() {
            return new byte[0];
        }
    }

    @Test
    void aSeriesIsAnsweredByTheRowsThatItsFilterCounts() throws IOException {
        ShardView.Scan scan =
                new ShardView.Scan(
                                new SeriesPredicate.Every(),
                                FIELDS,
                                0,
                                1_000,
                                false,
                                Long.MAX_VALUE,
                                List.of(),
                                Optional.empty(),
                                Optional.of(
                                        new ShardView.Filter(new CountsB(), 1, Optional.empty())))
                        .limitedAcrossShards();

        assertThat(read(shard("m,s=1 a 31", "m,s=1 b 30", "m,s=2 a 30"), scan)).hasSize(2);
        assertThat(read(shard("m,s=1 ab 20", "m,s=2 ab 20"), scan)).containsExactly("m,s=2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void olderShardsGiveTheSeriesThatMissAValue(boolean flushed) throws IOException {
        Shard newest = shard("m,s=all ab 30", "m,s=apart a 31", "m,s=apart b 32", "m,s=half a 30");
        Shard older = shard("m,s=all ab 20", "m,s=apart ab 20", "m,s=half ab 20", "m,s=gone ab 20");
        Shard oldest = shard("m,s=all ab 10", "m,s=half ab 10", "m,s=gone ab 10", "m,s=old a 10");
        for (Shard shard : flushed ? List.of(newest, older, oldest) : List.<Shard>of()) {
            shard.flush();
        }
        ShardView.Scan scan = newestValues();

        assertThat(read(newest, scan)).hasSize(3);
        assertThat(read(older, scan)).containsExactly("m,s=gone", "m,s=half");
        assertThat(read(oldest, scan)).containsExactly("m,s=old");
    }

    @Test
    void aFieldOrATypeThatNewerShardsDoNotHaveIsReadOnce() throws IOException {
        ShardView.Scan scan = newestValues();

        assertThat(read(shard("m at 60", "n b 60"), scan)).containsExactly("m", "n");
        assertThat(read(shard("m a 50"), scan)).isEmpty();
        assertThat(read(shard("m ab 40"), scan)).containsExactly("m");
        assertThat(read(shard("m ab 30"), scan)).isEmpty();
        assertThat(read(shard("m aT 20"), scan)).containsExactly("m");
        assertThat(read(shard("m T 10"), scan)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSeriesIsAnsweredByAsManyRowsAsTheLimit(boolean ascending) throws IOException {
        Shard middle = shard("m,s=1 a 20", "m,s=2 a 20", "m,s=2 b 21");
        Shard older = shard("m,s=1 a 10", "m,s=2 a 10");
        Shard newer = shard("m,s=1 a 30", "m,s=2 a 30");
        ShardView.Scan scan = rows(ascending, 2);

        assertThat(read(middle, scan)).hasSize(2);
        assertThat(read(ascending ? newer : older, scan)).containsExactly("m,s=1");
        assertThat(read(ascending ? older : newer, scan)).hasSize(2);
        assertThat(read(middle, scan)).as("asked again").hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shardsWhoseTimesOverlapAnswerNothingForEachOther(boolean flushed) throws IOException {
        Shard one = shard("m,s=1 a 20", "m,s=2 a 30");
        Shard other = shard("m,s=1 a 20", "m,s=2 a 15");
        if (flushed) {
            one.flush();
            other.flush();
        }
        ShardView.Scan scan = rows(false, 1);

        assertThat(read(one, scan)).hasSize(2);
        assertThat(read(other, scan)).hasSize(2);
    }

    @Test
    void rowsThatAreDeletedOrOutOfRangeAnswerNothing() throws IOException {
        Shard newer = shard("m,s=deleted a 20", "m,s=late a 2000", "m,s=there a 20");
        SeriesPredicate deleted = new SeriesPredicate.TagIs("s", "deleted");
        newer.store(new Delete(new Stamp(2, 1, 1), deleted, 0, 100));
        Shard older = shard("m,s=deleted a 10", "m,s=late a 10", "m,s=there a 10");

        for (ShardView.Scan scan : List.of(newestValues(), rows(false, 1))) {
            assertThat(read(newer, scan)).containsExactly("m,s=there");
            assertThat(read(older, scan)).containsExactly("m,s=deleted", "m,s=late");
        }
    }

    @Test
    void aShardThatIsNotReadToItsEndAnswersNothing() throws IOException {
        Shard newer = shard(manySeries(20));
        Shard older = shard(manySeries(10));
        ShardView.Scan scan = rows(false, 1);
        try (ShardView view = newer.view()) {
            List<ShardView.Part> parts = view.parts(scan, 2);
            assertThat(parts).hasSize(2);
            parts.get(0).rows().forEachRemaining(run -> {});
        }

        assertThat(read(older, scan)).hasSize(2_000);
        assertThat(read(shard(manySeries(5)), scan)).isEmpty();
    }

    private static String[] manySeries(int time) {
        return IntStream.range(0, 2_000)
                .mapToObj(s -> "m,s=" + s + " a " + time)
                .toArray(String[]::new);
    }

    @Test
    void theRowsOfSeveralShardsAddUpToTheLimit() throws IOException {
        ShardView.Scan scan = rows(false, 3);
        assertThat(read(shard("m,s=1 a 51", "m,s=1 a 50", "m,s=2 a 50"), scan)).hasSize(2);
        assertThat(read(shard("m,s=1 a 40", "m,s=2 a 40", "m,s=3 a 40"), scan)).hasSize(3);
        assertThat(read(shard("m,s=1 a 30", "m,s=2 a 30", "m,s=3 a 30"), scan))
                .containsExactly("m,s=2", "m,s=3");
        assertThat(read(shard("m,s=1 a 20", "m,s=2 a 20", "m,s=3 a 20"), scan))
                .containsExactly("m,s=3");
        assertThat(read(shard("m,s=1 a 45"), scan)).as("newer than a row that counted").hasSize(1);
    }

    /** Of each group 300 pods, whose names are those of this time alone. */
    private Shard pods(int time, String... groupsAndFields) throws IOException {
        return shard(
                Stream.of(groupsAndFields)
                        .flatMap(group ->
                                IntStream.range(0, 300)
                                        .mapToObj(pod -> ",pod=" + time + "-" + pod + " ")
                                        .map(pod -> group.replace(" ", pod) + " " + time))
                        .toArray(String[]::new));
    }

    private static Set<String> groups(Shard shard, ShardView.Scan scan) throws IOException {
        return read(shard, scan).stream().map(key -> key.split(",pod")[0]).collect(toSet());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSeriesAnswersForItsGroup(boolean flushed) throws IOException {
        Shard newest = pods(30, "m,app=x ab", "m,app=half a", "m ab");
        Shard older = pods(20, "m,app=x ab", "m,app=half ab", "m ab", "n,app=x ab");
        Shard oldest = pods(10, "m,app=x ab", "m,app=half ab", "n,app=x ab", "n ab");
        for (Shard shard : flushed ? List.of(newest, older, oldest) : List.<Shard>of()) {
            shard.flush();
            ((HeldShard) shard).index().pack();
        }
        ShardView.Scan scan = newestValues(Optional.of(List.of("app")));

        assertThat(groups(newest, scan)).hasSize(3);
        assertThat(groups(older, scan)).containsOnly("m,app=half", "n,app=x");
        assertThat(groups(oldest, scan)).containsOnly("n");
    }

    @Test
    void aGroupIsReadForAFieldThatItsAnswerIsMissing() throws IOException {
        ShardView.Scan scan = newestValues(Optional.of(List.of("app")));
        read(pods(30, "m,app=x a"), scan);

        assertThat(groups(pods(20, "m,app=x ab"), scan)).containsOnly("m,app=x");
        assertThat(groups(pods(10, "m,app=x ab"), scan)).isEmpty();
    }

    @Test
    void aGroupIsAnsweredByASeriesWithAsManyRowsAsTheLimit() throws IOException {
        ShardView.Scan scan = rows(false, 2).limitedAcrossShards(Optional.of(List.of("app")));
        read(shard("m,app=x a 31", "m,app=x a 30", "m,app=y a 30"), scan);

        assertThat(groups(pods(20, "m,app=x a", "m,app=y a"), scan)).containsOnly("m,app=y");
    }

    @Test
    void aGroupIsAnsweredByAsManySeriesWithARowAsTheLimit() throws IOException {
        ShardView.Scan scan = rows(false, 301).limitedAcrossShards(Optional.of(List.of("app")));
        Shard newest = pods(30, "m,app=x a", "m,app=y a");
        read(newest, scan);
        read(newest, scan); // no series counts twice

        assertThat(groups(pods(20, "m,app=x a"), scan)).containsOnly("m,app=x");
        assertThat(groups(pods(10, "m,app=x a", "m,app=y a"), scan)).containsOnly("m,app=y");
    }

    @Test
    void namesThatDifferInBytesWhichAreNotUtf8AreDifferentGroups() throws IOException {
        ShardView.Scan scan = newestValues(Optional.of(List.of("app")));
        read(pods(30, "m,app=\u00fe a"), scan);

        assertThat(read(pods(20, "m,app=\u00ff a"), scan)).hasSize(300);
    }

    @Test
    void noRowCountsTwice() throws IOException {
        ShardView.Scan scan = rows(true, 2);
        Shard first = shard("m a 10");
        read(first, scan);
        read(first, scan);
        read(shard("m a 10"), scan);
        assertThat(read(shard("m a 20"), scan)).containsExactly("m");
        assertThat(read(shard("m a 30"), scan)).isEmpty();
    }
}
