package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Each bucket of each group has one slot, in whatever order they are met. */
class BucketsTest {
    @Test
    void aBucketHasOneSlot() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            boolean ascending = random.nextBoolean();
            Buckets buckets = new Buckets(ascending);
            Map<List<Long>, Integer> slots = new HashMap<>();
            Map<Integer, List<Long>> starts = new HashMap<>();
            int groups = 1 + random.nextInt(40);
            for (int series = 0; series < 60; series++) {
                int group = random.nextInt(groups);
                for (long start : someStarts(random, ascending)) {
                    int slot = buckets.slot(group, start);
                    Integer known = slots.putIfAbsent(List.of((long) group, start), slot);
                    assertThat(slot).isEqualTo(known == null ? slots.size() - 1 : known);
                    assertThat(buckets.start(slot)).isEqualTo(start);
                    if (known == null) {
                        starts.computeIfAbsent(group, g -> new ArrayList<>()).add(start);
                    }
                }
            }
            for (int group = 0; group <= groups; group++) {
                List<Long> wanted = new ArrayList<>(starts.getOrDefault(group, List.of()));
                Collections.sort(wanted);
                if (!ascending) {
                    Collections.reverse(wanted);
                }
                List<Long> found = new ArrayList<>();
                for (int slot : buckets.inOrder(group)) {
                    found.add(buckets.start(slot));
                }
                assertThat(found).isEqualTo(wanted);
            }
        }
    }

    @Test
    void shardsComeInAnyOrder() {
        for (int seed = 0; seed < 50; seed++) {
            List<Integer> shards = new ArrayList<>(List.of(0, 1, 2, 3, 4, 5));
            Collections.shuffle(shards, new Random(seed));
            Buckets buckets = new Buckets(true);
            for (int shard : shards) {
                for (int group = 0; group < 3; group++) {
                    for (int start = 20 * shard; start <= 20 * shard + 20; start++) {
                        assertThat(buckets.start(buckets.slot(group, start))).isEqualTo(start);
                    }
                }
            }
            assertThat(Arrays.stream(buckets.inOrder(seed % 3)).mapToLong(buckets::start).toArray())
                    .isEqualTo(LongStream.rangeClosed(0, 120).toArray());
        }
    }

    /** As a series has them, with gaps; now and then not in order. */
    private static List<Long> someStarts(Random random, boolean ascending) {
        List<Long> starts = new ArrayList<>();
        for (long start = 0; start < 30; start += 1 + random.nextInt(3)) {
            starts.add(start * 60);
        }
        if (!ascending) {
            Collections.reverse(starts);
        }
        if (random.nextInt(10) == 0) {
            Collections.shuffle(starts, random);
        }
        return starts;
    }
}
