package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Longs;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The tails of several shards give the right key for a place, or none. */
class KeyTailsTest {
    private static final long[] EDGES = {Long.MIN_VALUE, -1, 0, Long.MAX_VALUE};

    /** Noise around a level, ties, a counter, or the ends of the range. */
    private static long[] values(Random random) {
        int count = random.nextInt(random.nextBoolean() ? 20 : 1_500);
        long level = random.nextInt(3_000);
        return switch (random.nextInt(4)) {
            case 0 -> random.longs(count, level, level + 2_000).toArray();
            case 1 -> random.longs(count, 2_000, 2_003).toArray();
            case 2 -> LongStream.range(level, level + count).toArray();
            default -> random.ints(count, 0, EDGES.length).mapToLong(at -> EDGES[at]).toArray();
        };
    }

    /** Of slot 1, in short and long spans and in two parts of a scan. */
    private static BucketKeys tail(long[] values, double share, long expected, Random random) {
        KeyTails[] parts = {new KeyTails(false), new KeyTails(false)};
        parts[0].begin(1, share, expected);
        parts[1].begin(1, share, expected);
        int[] slots = new int[100];
        Arrays.fill(slots, 1);
        for (int from = 0; from < values.length; from += slots.length) {
            int to = Math.min(values.length, from + slots.length);
            KeyTails part = parts[random.nextInt(parts.length)];
            if (random.nextBoolean()) {
                part.add(1, values, from, to);
            } else {
                part.add(slots, Arrays.copyOfRange(values, from, to), to - from);
            }
        }
        parts[0].addAll(1, parts[1], 1);
        BucketKeys bucket = new BucketKeys(false);
        parts[0].moveTo(1, bucket);
        ByteWriter out = new ByteWriter(64);
        bucket.send(out, true);
        return BucketKeys.load(false, new ByteReader(out.array(), 0, out.size()), Spill.NONE);
    }

    @Test
    void theGreatestAreFoundWhereverTheyLieAndOthersAreNeverWrong() {
        for (long seed = 0; seed < 150; seed++) {
            Random random = new Random(seed);
            long[][] shards = {values(random), values(random), values(random)};
            long[] all = Longs.concat(shards);
            Arrays.sort(all);
            int wanted = random.nextInt(100);
            BucketKeys merged = new BucketKeys(false);
            for (long[] shard : shards) {
                merged.addAll(tail(shard, 0.01, 100L * wanted, random));
            }

            assertThat(merged.count()).isEqualTo(all.length);
            assertThat(merged.bag().count()).isLessThanOrEqualTo(3L * (Math.max(wanted, 15) + 2));
            for (int place = all.length - 1; place >= Math.max(0, all.length - 330); place--) {
                Optional<Long> found = merged.keysAt(new long[] {place}).map(some -> some[0]);
                if (found.isPresent() || all.length - place <= wanted) {
                    assertThat(found).as("seed %d, place %d", seed, place).contains(all[place]);
                }
            }
        }
    }

    @Test
    void aBucketWithMoreValuesThanExpectedKeepsMore() {
        Random random = new Random(1);
        long[] values = random.longs(5_000).toArray();

        BucketKeys bucket = tail(values, 0.2, 10, random);

        Arrays.sort(values);
        assertThat(bucket.keysAt(new long[] {4_749}).orElseThrow()).containsExactly(values[4_749]);
    }

    @Test
    void aTailAndASampleOfOneBucketLeadToARangeThatHasThePercentile() {
        for (long seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            long[][] shards = {random.longs(4_000).toArray(), random.longs(4_000).toArray()};
            BucketKeys sampled = new BucketKeys(false);
            sampled.sample(seed);
            sampled.add(shards[1], 0, shards[1].length, new long[0]);
            BucketKeys[] both = {tail(shards[0], 0.15, 4_000, random), sampled};
            BucketKeys merged = both[(int) seed % 2];

            merged.addAll(both[1 - (int) seed % 2]);

            long[] all = Longs.concat(shards);
            Arrays.sort(all);
            KeyRanges ranges = merged.ranges(new Quantiles(List.of(95.0), false), 1).orElseThrow();
            assertThat(merged.count()).isEqualTo(all.length);
            assertThat(ranges.least(0)).isBetween(all[6_500], all[7_599]);
            assertThat(ranges.greatest(0)).isGreaterThanOrEqualTo(all[7_599]);
        }
    }
}
