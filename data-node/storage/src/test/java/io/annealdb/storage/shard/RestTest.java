package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.RoaringBitmap;

class RestTest {
    private static Rest withSeries(int count) {
        Rest none = Rest.EMPTY;
        int[] scattered = IntStream.range(0, count).map(id -> 3 * id).toArray();
        return new Rest(
                none.root(),
                false,
                none.fence(),
                none.settled(),
                none.highest(),
                7,
                8,
                1,
                Optional.of(Map.of("1", RoaringBitmap.bitmapOf(scattered))),
                true,
                none.pendingIndex());
    }

    @Test
    void onlyALongListOfSeriesIsForgottenForHeap() {
        assertThat(withSeries(100).light()).isEqualTo(withSeries(100));
        assertThat(withSeries(10_000).light().series()).isEmpty();
        assertThat(withSeries(10_000).light().root()).isPresent();
    }
}
