package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Longs;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A bucket that has left out keys gives the right one for a place, or none. */
class BucketKeysTest {
    private static final long[] EDGES = {Long.MIN_VALUE, Long.MIN_VALUE + 1, -1, 0, Long.MAX_VALUE};
    private static final Quantiles WANTED = new Quantiles(List.of(1.0, 95.0, 99.9), true);

    private static long key(Random random) {
        return switch (random.nextInt(3)) {
            case 0 -> EDGES[random.nextInt(EDGES.length)];
            case 1 -> random.nextInt(10) - 5;
            default -> random.nextLong();
        };
    }

    private static BucketKeys sent(BucketKeys keys) {
        ByteWriter out = new ByteWriter(64);
        keys.save(out);
        ByteReader in = new ByteReader(out.array(), 0, out.size());
        BucketKeys received = BucketKeys.load(false, in, Spill.NONE);
        in.end();
        return received;
    }

    private static BucketKeys of(long[] keys, Consumer<BucketKeys> first) {
        BucketKeys bucket = new BucketKeys(false);
        first.accept(bucket);
        long[] scratch = new long[101];
        for (int from = 0; from < keys.length; from += 100) {
            bucket.add(keys, from, Math.min(keys.length, from + 100), scratch);
        }
        return bucket;
    }

    private static BucketKeys merged(long[][] parts, Consumer<BucketKeys> first) {
        BucketKeys all = new BucketKeys(false);
        for (long[] part : parts) {
            all.addAll(sent(of(part, first)));
        }
        return all;
    }

    private static long[] sorted(long[]... parts) {
        return Arrays.stream(Longs.concat(parts)).sorted().toArray();
    }

    @Test
    void aKeyIsFoundExactlyIfItIsInARange() {
        for (long seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<long[]> some = new ArrayList<>();
            for (int left = 1 + random.nextInt(3); left > 0; left--) {
                some.add(sorted(new long[] {key(random), key(random)}));
            }
            long[][] parts = new long[3][];
            Arrays.setAll(parts, any -> LongStream.generate(() -> key(random)).limit(40).toArray());
            BucketKeys keys = merged(parts, bucket -> bucket.narrow(KeyRanges.union(some)));
            long[] whole = {key(random), key(random)};
            keys.addAll(of(whole, any -> {}));

            long[] all = sorted(Longs.concat(parts), whole);
            for (int place = 0; place < all.length; place++) {
                long key = all[place];
                boolean kept = some.stream().anyMatch(ends -> ends[0] <= key && key <= ends[1]);
                assertThat(keys.keysAt(new long[] {place}).map(found -> found[0]))
                        .as("seed %d, place %d", seed, place)
                        .isEqualTo(kept ? Optional.of(key) : Optional.empty());
                long other = random.nextInt(place + 1);
                long[] both = LongStream.of(other, place).distinct().toArray();
                boolean bothKept = kept && keys.keysAt(new long[] {other}).isPresent();
                assertThat(keys.keysAt(both).orElse(null))
                        .as("seed %d, places %d and %d", seed, other, place)
                        .isEqualTo(
                                bothKept
                                        ? LongStream.of(both).map(at -> all[(int) at]).toArray()
                                        : null);
            }
        }
    }

    /** Noise, a counter, and a pattern that recurs at the step of a sample. */
    private static long[] signal(Random random) {
        int count = 500 + random.nextInt(1 << 10 + random.nextInt(7));
        long level = random.nextInt(1_000_000);
        return switch (random.nextInt(3)) {
            case 0 -> random.longs(count, level, 2 * level + 1).toArray();
            case 1 -> LongStream.range(0, count).map(row -> level + 7 * row).toArray();
            default -> LongStream.range(0, count).map(row -> row % 16 * level + row).toArray();
        };
    }

    @Test
    void samplesLeadToRangesThatHaveTheQuantilesAndLittleElse() {
        long kept = 0;
        long values = 0;
        for (long seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            long[][] parts = {signal(random), signal(random), signal(random)};
            BucketKeys first = merged(parts, bucket -> bucket.sample(random.nextLong()));
            assertThat(first.keysAt(new long[] {0})).isEmpty();
            KeyRanges ranges = first.ranges(WANTED, 1).orElseThrow();

            BucketKeys second = merged(parts, bucket -> bucket.narrow(ranges));

            long[] all = sorted(parts);
            for (long place : WANTED.places(all.length)) {
                assertThat(second.keysAt(new long[] {place}).map(found -> found[0]))
                        .as("seed %d, place %d", seed, place)
                        .contains(all[(int) place]);
            }
            kept += second.bag().count();
            values += all.length;
        }
        assertThat(kept).isLessThan(values / 4);
    }

    @Test
    void pickedKeysAreLostWithAnyMoreValues() {
        BucketKeys picked = of(LongStream.range(0, 100).toArray(), any -> {});
        picked.pick(WANTED);
        picked.addAll(new BucketKeys(false));
        assertThat(sent(picked).keysAt(new long[] {49, 50}).orElseThrow()).containsExactly(49, 50);
        assertThat(picked.ranges(WANTED, 1)).isEmpty();

        long[] one = {7};
        List<Consumer<BucketKeys>> changes =
                List.of(
                        keys -> keys.add(one, 0, 1, null),
                        keys -> keys.addEqual(7, 1),
                        keys -> keys.addAll(of(one, any -> {})),
                        keys -> keys.addAll(of(one, bucket -> bucket.sample(1))),
                        keys -> keys.addAll(picked));
        for (Consumer<BucketKeys> change : changes) {
            BucketKeys changed = sent(picked);
            change.accept(changed);
            assertThat(changed.count()).isGreaterThan(100);
            assertThat(sent(changed).keysAt(new long[] {50})).isEmpty();
            assertThat(changed.ranges(WANTED, 1)).contains(KeyRanges.ALL);
        }
    }

    @Test
    void aNarrowedBucketThatHasGrownIsSearchedAgain() {
        BucketKeys keys =
                of(LongStream.range(0, 1_000).toArray(), bucket -> bucket.narrow(KeyRanges.ALL));
        assertThat(keys.keysAt(new long[] {500}).orElseThrow()).containsExactly(500);

        keys.addEqual(-1, 100);

        assertThat(keys.keysAt(new long[] {500}).orElseThrow()).containsExactly(400);
    }

    @Test
    void keysOfOtherRangesAreRefused() {
        BucketKeys keys = of(EDGES, bucket -> bucket.narrow(KeyRanges.ALL));
        KeyRanges others = KeyRanges.union(List.of(new long[] {0, 1}));

        assertThatThrownBy(() -> keys.addAll(of(EDGES, bucket -> bucket.narrow(others))))
                .isInstanceOf(MalformedException.class);
    }
}
