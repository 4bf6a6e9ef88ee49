package io.annealdb.storage.shard.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.digest.GridGeometry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

class MarkedSeriesTest {
    private final List<Integer> asked = new ArrayList<>();

    private boolean isMarked(int stamp) {
        asked.add(stamp);
        return stamp % 7 == 3;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40, 1_000_000})
    void theSameSeriesAreFoundHoweverOftenTheListIsFull(int listedMax) {
        MarkedSeries marked = new MarkedSeries(this::isMarked, listedMax);
        RoaringBitmap[][] expected = new RoaringBitmap[GridGeometry.WINDOWS][];
        Arrays.setAll(expected, window -> CellMembers.emptyBuckets());
        int valuesMax = 0;
        Random random = new Random(1);
        int stamps = 0;
        for (int id = 0; id < 2_000; id++) {
            int bucket = random.nextInt(GridGeometry.BUCKETS);
            int values = random.nextInt(100_000);
            for (int left = random.nextInt(4); left > 0; left--) {
                int stamp = random.nextInt(stamps + 1);
                stamps = Math.max(stamps, stamp + 1);
                int window = random.nextInt(GridGeometry.WINDOWS);
                marked.addStamp(stamp, window);
                if (stamp % 7 == 3) {
                    expected[window][bucket].add(id);
                    valuesMax = Math.max(valuesMax, values);
                }
            }
            marked.endSeries(id, bucket, values);
        }
        marked.resolve();

        for (int window = 0; window < GridGeometry.WINDOWS; window++) {
            for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
                assertThat(marked.of(window, bucket)).isEqualTo(expected[window][bucket]);
            }
        }
        assertThat(marked.valuesMax()).isPositive().isEqualTo(valuesMax);
        assertThat(asked).hasSize(stamps).doesNotHaveDuplicates();
    }

    @Test
    void marksAreNotAskedForWhileTheListHasRoom() {
        MarkedSeries marked = new MarkedSeries(this::isMarked, 80);
        for (int id = 0; id < 10; id++) {
            assertThat(asked).isEmpty();
            marked.addStamp(id, 0);
            marked.endSeries(id, 0, 1);
        }

        assertThat(asked).hasSize(10);
    }
}
