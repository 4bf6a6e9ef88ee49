package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Page;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.ModelShard;
import io.annealdb.storage.testing.RandomRows;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With so many series that they are not looked at one by one. */
class VisibleSeriesTest {
    private static final SeriesPredicate EVERY = new SeriesPredicate.Every();
    private static final int TIMES = 40;

    private final Random random = new Random();
    private final RandomRows stamps = new RandomRows(random);

    private Stamp stamp() {
        return random.nextInt(4) == 0 ? stamps.anyStamp() : stamps.nextStamp();
    }

    private Rows rows() {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = stamp();
        for (int host = random.nextInt(300), end = host + 300; host < end; host++) {
            SeriesKey series = SeriesKey.ofCanonical("m,dc=d" + host % 5 + ",host=h" + host);
            int first = random.nextInt(TIMES);
            for (int time = first + random.nextInt(3) * 4; time >= first; time -= 4) {
                rows.add(series, time, stamp, Map.of("v", new FieldValue.IntegerValue(time)));
            }
        }
        return rows.build();
    }

    private Delete delete() {
        SeriesPredicate series =
                random.nextInt(3) == 0
                        ? EVERY
                        : new SeriesPredicate.TagIs("dc", "d" + random.nextInt(5));
        long first = random.nextInt(TIMES);
        return random.nextInt(3) == 0
                ? new Delete(stamp(), series, Long.MIN_VALUE, Long.MAX_VALUE)
                : new Delete(stamp(), series, first, first + random.nextInt(TIMES));
    }

    private static List<SeriesKey> between(ModelShard model, long first, long last) {
        return model.visible().keySet().stream()
                .filter(place -> first <= place.time() && place.time() <= last)
                .map(ModelShard.Place::series)
                .distinct()
                .toList();
    }

    /** The few are looked at by themselves; what is found for them must not count for the file. */
    @Test
    void fewSeriesOfALargeFileAndThenAllOfThemAreThoseWithALaterRow() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().build());
        Rows.Builder rows = Rows.builder();
        Stamp stamp = stamps.nextStamp();
        for (int host = 0; host < 70_000; host++) {
            SeriesKey series = SeriesKey.ofCanonical("m,dc=d" + host % 25 + ",host=h" + host);
            rows.add(series, host / 25 % TIMES, stamp, Map.of("v", new FieldValue.IntegerValue(1)));
        }
        fixture.store(rows.build());
        fixture.shard.flush();
        fixture.shard.store(new Delete(stamps.nextStamp(), EVERY, 0, TIMES / 4 - 1));

        try (ShardView view = fixture.shard.view()) {
            assertThat(view.series(new SeriesPredicate.TagIs("dc", "d3"))).hasSize(2_100);
            assertThat(view.count(EVERY, true).exact()).isEqualTo(52_500);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void theyAreThoseOfTheModel(long seed) throws IOException {
        random.setSeed(seed);
        Fixture fixture = new Fixture(seed, new TestOptions().build());
        fixture.store(rows());
        for (int step = 0; step < 20; step++) {
            switch (random.nextInt(5)) {
                case 0, 1 -> fixture.store(rows());
                case 2, 3 -> {
                    Delete delete = delete();
                    fixture.shard.store(delete);
                    fixture.model.store(delete);
                }
                default -> fixture.shard.flush();
            }
            long first = random.nextInt(TIMES);
            try (ShardView view = fixture.shard.view()) {
                assertThat(view.series(EVERY)).isEqualTo(between(fixture.model, 0, Long.MAX_VALUE));
                assertThat(
                                view.namesBetween(first, first + 2)
                                        .series(EVERY, Page.Wanted.all())
                                        .names())
                        .isEqualTo(between(fixture.model, first, first + 2));
            }
        }
    }
}
