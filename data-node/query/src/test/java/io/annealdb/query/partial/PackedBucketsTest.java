package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Buckets that grow, move, shrink and go in one array keep their own keys. */
class PackedBucketsTest {
    private static final Quantiles WANTED = new Quantiles(List.of(95.0), true);

    @Test
    void eachBucketHasItsKeysAfterAnyChanges() {
        for (long seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            PackedBuckets packed = new PackedBuckets(false);
            if (random.nextBoolean()) {
                packed.expectPicks();
            }
            Map<Integer, List<Long>> expected = new HashMap<>();
            int slot = 0;
            for (int step = 0; step < 400; step++) {
                slot = random.nextInt(3) == 0 ? slot : random.nextInt(40);
                change(packed, slot, expected, random);
            }
            assertThat(packed.values())
                    .isEqualTo(expected.values().stream().mapToLong(List::size).sum());
            assertHas(packed, expected);
            assertHas(copied(packed, expected, random), expected);
        }
    }

    private static void change(
            PackedBuckets packed, int slot, Map<Integer, List<Long>> expected, Random random) {
        int kind = packed.has(slot) ? random.nextInt(6) : 2;
        if (kind == 0) {
            packed.remove(slot);
            expected.remove(slot);
        } else if (kind == 1) {
            packed.pick(slot, WANTED);
        } else {
            long[] keys = random.longs(1 + random.nextInt(1 << random.nextInt(9))).toArray();
            PackedBuckets others = new PackedBuckets(false);
            boolean added =
                    random.nextBoolean()
                            ? packed.add(slot, keys, 0, keys.length)
                            : others.add(7, keys, 0, keys.length) && packed.addAll(slot, others, 7);
            if (added) {
                LongStream.of(keys)
                        .forEach(expected.computeIfAbsent(slot, any -> new ArrayList<>())::add);
            }
        }
    }

    /** By each of the ways in which buckets come into other states. */
    private static PackedBuckets copied(
            PackedBuckets packed, Map<Integer, List<Long>> expected, Random random) {
        PackedBuckets copy = new PackedBuckets(false);
        for (int slot : expected.keySet()) {
            switch (random.nextInt(3)) {
                case 0 -> assertThat(copy.addAll(slot, packed, slot)).isTrue();
                case 1 -> {
                    if (!copy.pack(slot, packed.unpacked(slot))) {
                        assertThat(packed.isPicked(slot)).isFalse();
                        copy.addAll(slot, packed, slot);
                    }
                }
                default -> {
                    ByteWriter out = new ByteWriter(64);
                    packed.save(slot, out);
                    ByteReader in = new ByteReader(out.array(), 0, out.size());
                    copy.load(slot, in);
                    in.end();
                }
            }
        }
        return copy;
    }

    private static void assertHas(PackedBuckets packed, Map<Integer, List<Long>> expected) {
        for (int slot = 0; slot < packed.slots(); slot++) {
            List<Long> sorted = expected.getOrDefault(slot, List.of()).stream().sorted().toList();
            assertThat(packed.count(slot)).isEqualTo(sorted.size());
            if (!sorted.isEmpty()) {
                long[] places = WANTED.places(sorted.size());
                long[] keys = new long[places.length];
                assertThat(packed.keysAt(slot, places, keys)).isTrue();
                assertThat(keys)
                        .isEqualTo(LongStream.of(places).map(at -> sorted.get((int) at)).toArray());
            }
        }
    }

    @Test
    void pickedBucketTakesNoMoreKeysAndGivesNoOthers() {
        PackedBuckets packed = new PackedBuckets(false);
        long[] keys = LongStream.range(0, 40).toArray();
        packed.add(0, keys, 0, keys.length);
        packed.add(1, keys, 0, 2);
        packed.pick(0, WANTED);
        assertThat(packed.add(0, keys, 0, 1)).isFalse();
        assertThat(packed.addAll(0, packed, 1)).isFalse();
        assertThat(packed.addAll(1, packed, 0)).isFalse();
        assertThat(packed.keysAt(0, new long[] {3}, new long[1])).isFalse();
    }

    @Test
    void roomOfKeysThatWereNotPickedIsUsedAgain() {
        PackedBuckets packed = new PackedBuckets(false);
        long[] keys = LongStream.range(0, 100).toArray();
        for (int slot = 0; slot < 10_000; slot++) {
            packed.add(slot, keys, 0, keys.length);
            packed.pick(slot, new Quantiles(List.of(95.0), false));
        }
        assertThat(packed.heapBytes()).isLessThan(10_000 * 48);
    }
}
