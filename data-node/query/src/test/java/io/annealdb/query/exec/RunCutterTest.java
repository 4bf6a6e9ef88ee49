package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import io.annealdb.query.plan.Times;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunCutterTest {
    private static final long MINUTE = 60_000_000_000L;
    private static final long[] STEPS = {0, 1, 1, 7, 60, 1_440};

    /** Around the end of summer time, and at the end of all time. */
    @ParameterizedTest
    @ValueSource(strings = {"Z", "Europe/Berlin"})
    void eachRowHasTheOneSlotOfItsGroupAndBucket(String zone) {
        Random random = new Random(1);
        long change = Instant.parse("2026-10-25T01:00:00Z").toEpochMilli() * 1_000_000;
        for (int round = 0; round < 100; round++) {
            long interval = STEPS[1 + round % 5] * MINUTE;
            TimeBuckets rules =
                    new TimeBuckets(interval, random.nextInt(2) * MINUTE / 2, ZoneId.of(zone));
            boolean ascending = random.nextBoolean();
            RunCutter cutter =
                    new RunCutter(
                            new ReadTimes(Times.MIN, Times.MAX, rules, ascending, 0),
                            round % 2 == 0);
            Buckets buckets = new Buckets(ascending);
            Map<List<Long>, Integer> slots = new HashMap<>();
            long last = zone.equals("Z") && round % 3 == 0 ? Times.MAX : change + 30 * interval;
            for (int run = 0; run < 12; run++) {
                int group = random.nextInt(3);
                long[] times = times(random, last, ascending == random.nextInt(8) > 0);
                cutter.cut(times, buckets, group);

                int[] found = cutter.slotsByRow();
                for (int row = 0; row < times.length; row++) {
                    long start = rules.start(times[row]);
                    slots.putIfAbsent(List.of((long) group, start), found[row]);
                    assertThat(buckets.start(found[row])).isEqualTo(start);
                    assertThat(found[row]).isEqualTo(slots.get(List.of((long) group, start)));
                }
            }
            assertThat(buckets.size()).isEqualTo(slots.size());
            assertThat(buckets.of(0).length + buckets.of(1).length + buckets.of(2).length)
                    .isEqualTo(slots.size());
        }
    }

    private static long[] times(Random random, long last, boolean ascending) {
        long[] times = new long[1 + random.nextInt(80)];
        long step = STEPS[random.nextInt(STEPS.length)] * MINUTE;
        long time = last;
        for (int row = 0; row < times.length; row++) {
            time -= random.nextInt(10) == 0 ? random.nextInt(30) * step : step;
            times[ascending ? times.length - 1 - row : row] = time;
        }
        return times;
    }
}
