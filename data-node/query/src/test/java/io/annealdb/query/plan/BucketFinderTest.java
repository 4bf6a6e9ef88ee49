package io.annealdb.query.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BucketFinderTest {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();
    private static final long[] MINUTES = {1, 7, 30, 45, 60, 90, 720, 1_440, 10_080, 600_000};

    /**
     * Apia left out a day in 2011; Lord Howe moves by half an hour; Casablanca four times a year.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "UTC",
                "Etc/GMT+5",
                "Asia/Kathmandu",
                "Europe/Berlin",
                "Pacific/Apia",
                "Australia/Lord_Howe",
                "Africa/Casablanca"
            })
    @Tag("long")
    void bucketsAreThoseOfTheZonesRules(String name) {
        ZoneId zone = ZoneId.of(name);
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            long interval = MINUTES[round % MINUTES.length] * MINUTE;
            TimeBuckets buckets =
                    new TimeBuckets(
                            interval,
                            round % 3 * random.nextLong(-interval / 2, interval / 2),
                            zone);
            BucketFinder finder = new BucketFinder(buckets);
            BucketCursor cursor = new BucketCursor(buckets);
            Instant year = Instant.ofEpochSecond(random.nextLong(1_280_000_000, 1_400_000_000));
            ZoneOffsetTransition transition = zone.getRules().nextTransition(year);
            long middle =
                    (transition == null ? year : transition.getInstant()).toEpochMilli()
                            * 1_000_000;
            long span = 4 * (interval + (round % 4 == 0 ? 1_440 : 60) * MINUTE);
            for (int each = 0; each < 100; each++) {
                long time = middle + random.nextLong(-span, span) / MINUTE * MINUTE - each % 2;
                TimeBuckets near = finder.around(time);
                assertThat(new long[] {near.start(time), near.end(time)})
                        .as("%d of %s", time, buckets)
                        .containsExactly(buckets.start(time), buckets.end(time));
                cursor.moveTo(time);
                assertThat(new long[] {cursor.start(), cursor.end()})
                        .as("a cursor at %d of %s", time, buckets)
                        .containsExactly(buckets.start(time), buckets.end(time));
            }
        }
    }

    @Test
    void farFromATransitionNoRulesAreNeeded() {
        BucketFinder finder =
                new BucketFinder(new TimeBuckets(MINUTE, 0, ZoneId.of("Europe/Berlin")));
        long july = Instant.parse("2019-07-01T00:00:00Z").toEpochMilli() * 1_000_000;
        assertThat(finder.around(july).zone()).isEqualTo(ZoneOffset.UTC);
        assertThat(finder.around(july + MINUTE)).isSameAs(finder.around(july));
    }
}
