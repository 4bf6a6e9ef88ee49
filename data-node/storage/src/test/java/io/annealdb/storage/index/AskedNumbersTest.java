package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

class AskedNumbersTest {
    private static byte[] key(int number) {
        return ("m,pod=" + number).getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 16, 40, 400, 1 << 17, 1 << 20})
    void itKeepsWhatItHasTakenWithinItsBytes(int bytesMax) {
        AskedNumbers table = new AskedNumbers(bytesMax);
        BitSet taken = new BitSet();
        for (int number = 0; number < 80_000; number++) {
            taken.set(number, table.put(key(number), number));
        }
        for (int number = 0; number < 80_000; number++) {
            assertThat(table.get(key(number))).isEqualTo(taken.get(number) ? number : -1);
        }
        assertThat(table.heapBytes()).isLessThanOrEqualTo(bytesMax);
        assertThat(table.size())
                .isEqualTo(taken.cardinality())
                .isGreaterThanOrEqualTo(bytesMax / 21 - 1);
        assertThat(table.capacity()).isEqualTo(table.size());
    }

    @Test
    void aKeyWhoseNumberWasRemovedGetsAnother() {
        AskedNumbers table = new AskedNumbers(1 << 20);
        table.put(key(1), 0);
        table.put(key(2), Integer.MAX_VALUE);
        table.remove(RoaringBitmap.bitmapOf(0));
        assertThat(table.get(key(1))).isEqualTo(-1);
        assertThat(table.get(key(2))).isEqualTo(Integer.MAX_VALUE);
        table.put(key(1), 7);
        assertThat(table.get(key(1))).isEqualTo(7);
        table.clear();
        assertThat(table.get(key(1))).isEqualTo(-1);
        assertThat(table.heapBytes()).isZero();
    }

    @Test
    void itKnowsWhenMostOfItsNumbersAreRemoved() {
        AskedNumbers table = new AskedNumbers(1 << 20);
        for (int number = 0; number < 10; number++) {
            table.put(key(number), number);
        }
        table.remove(RoaringBitmap.bitmapOfRange(0, 5));
        table.remove(RoaringBitmap.bitmapOfRange(0, 5));
        assertThat(table.isMostlyDead()).isFalse();
        table.remove(RoaringBitmap.bitmapOf(5));
        assertThat(table.isMostlyDead()).isTrue();
        table.put(key(5), 10);
        assertThat(table.isMostlyDead()).isFalse();
    }
}
