package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Longs;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Spill;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gauges in counters, merged and sent: each rank has the key that sorting gives. */
class DecimalCountsTest {
    private static final double[] OUTLIERS = {-0.0, 1 / 3.0, -1e300, 0x1p53, 98765.4321};

    /** Of any precision and width, with counts that carry, and up to a tenth of outliers. */
    private static long[] gauge(boolean floats, long center, Random random) {
        double scale = Math.pow(10, random.nextInt(4));
        int width = 1 << random.nextInt(13);
        int outliersIn1000 = random.nextBoolean() ? 0 : random.nextInt(100);
        long[] bits = new long[1 + random.nextInt(6_000)];
        for (int row = 0; row < bits.length; row++) {
            boolean outlier = random.nextInt(1_000) < outliersIn1000;
            long units = random.nextInt(4) == 0 ? 0 : random.nextInt(width) - width / 2;
            if (floats) {
                double usual = (center * scale + units) / scale;
                bits[row] =
                        Double.doubleToLongBits(
                                outlier ? OUTLIERS[random.nextInt(OUTLIERS.length)] : usual);
            } else {
                bits[row] = outlier ? random.nextLong() : center + units;
            }
        }
        return bits;
    }

    private static KeyBag bag(boolean floats, long[] bits) {
        KeyBag bag = new KeyBag(floats);
        bag.add(bits, 0, bits.length);
        return bag;
    }

    private static ByteReader saved(KeyBag bag, boolean counters) {
        ByteWriter out = new ByteWriter(64);
        bag.save(out, counters);
        return new ByteReader(out.array(), 0, out.size());
    }

    private static KeyBag sent(boolean floats, KeyBag bag, boolean counters) {
        ByteReader in = saved(bag, counters);
        KeyBag received = KeyBag.load(floats, in.readUnsigned(), in, Spill.NONE);
        assertThat(in.remaining()).isZero();
        return received;
    }

    @Test
    void ranksOfMergedShardsAreThoseOfSortedValues() {
        long[] centers = {0, 50, -7_000, 1_000_000_000_000L, (1L << 53) - 3, Long.MAX_VALUE - 9};
        for (long seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            boolean floats = random.nextBoolean();
            long center = centers[random.nextInt(centers.length)];
            KeyBag whole = new KeyBag(floats);
            long[] all = {};
            for (int shards = 1 + random.nextInt(5); shards > 0; shards--) {
                long[] bits = gauge(floats, random.nextInt(8) == 0 ? 3 : center, random);
                all = Longs.concat(all, bits);
                whole.addAll(sent(floats, bag(floats, bits), random.nextInt(4) > 0));
                whole = random.nextBoolean() ? whole : sent(floats, whole, true);
            }
            long[] sorted =
                    Arrays.stream(all).map(bits -> Values.ordered(floats, bits)).sorted().toArray();
            long[] ranks =
                    LongStream.concat(
                                    LongStream.of(0, sorted.length - 1),
                                    random.longs(6, 0, sorted.length))
                            .sorted()
                            .distinct()
                            .toArray();
            long[] expected = Arrays.stream(ranks).map(rank -> sorted[(int) rank]).toArray();

            assertThat(whole.keysAt(ranks)).as("seed %d", seed).isEqualTo(expected);
            assertThat(Arrays.stream(ranks).map(whole::keyAt).toArray())
                    .as("seed %d", seed)
                    .isEqualTo(expected);
        }
    }

    @Test
    void eachPossiblePercentageTakesAByteToSendAndUnderThreeOfHeap() {
        KeyBag bag =
                bag(
                        true,
                        new Random(1)
                                .ints(500_000, 0, 10_001)
                                .mapToLong(n -> Double.doubleToLongBits(n / 100.0))
                                .toArray());

        assertThat(bag.heapBytes()).isLessThan(3 * 10_001);
        assertThat(saved(bag, true).remaining()).isLessThan(10_100);
    }

    @Test
    void aCallerOfAnEarlierReleaseGetsTheCountFirstAndThenPairs() {
        ByteReader in = saved(bag(false, new Random(1).longs(5_000, 0, 10).toArray()), false);

        assertThat(in.readUnsigned()).as("values").isEqualTo(5_000);
        assertThat(in.readUnsigned()).as("segments").isZero();
        assertThat(in.readUnsigned()).as("listed").isZero();
        long counted = 0;
        for (long pairs = in.readUnsigned(); pairs > 0; pairs--) {
            assertThat(Values.ordered(false, in.readLong())).isBetween(0L, 9L);
            counted += in.readUnsigned();
        }
        assertThat(counted).isEqualTo(5_000);
        assertThat(in.remaining()).isZero();
    }

    /** One counter at 1, and one carry. */
    private static DecimalCounts load(int decimals, long least, int width, int offset, long carry) {
        ByteWriter out = new ByteWriter(64);
        out.writeUnsigned(decimals);
        out.writeZigzag(least);
        out.writeUnsigned(width);
        out.writeByte(1);
        out.writeUnsigned(1);
        out.writeUnsigned(offset);
        out.writeUnsigned(carry);
        return DecimalCounts.load(true, new ByteReader(out.array(), 0, out.size()));
    }

    @Test
    void aCarryCounts256Values() {
        assertThat(load(0, 0, 1, 0, 1).total()).isEqualTo(257);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "too many decimals, 5, 0, 1, 0, 1",
        "beyond exact doubles, 0, 9007199254740992, 1, 0, 1",
        "more counters than bytes, 0, 0, 1000000000, 0, 1",
        "a carry outside the range, 0, 0, 1, 1, 1",
        "a carry of nothing, 0, 0, 1, 0, 0",
        "a carry that overflows, 0, 0, 1, 0, 9223372036854775807"
    })
    void malformedCountersAreRefused(
            String name, int decimals, long least, int width, int offset, long carry) {
        assertThatThrownBy(() -> load(decimals, least, width, offset, carry))
                .isInstanceOf(MalformedException.class);
    }
}
