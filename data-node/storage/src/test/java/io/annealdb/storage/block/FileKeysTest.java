package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.storage.series.KeyRange;
import io.annealdb.storage.series.KeyWalk;
import io.annealdb.storage.series.SortedSeries;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.RoaringBitmap;

class FileKeysTest {
    private static final int SERIES = 700;

    /** The number of a series is its place here. */
    private final List<SeriesKey> keys =
            IntStream.range(0, SERIES)
                    .mapToObj(pod -> SeriesKey.of("m", Map.of("pod", pod + "é".repeat(pod % 90))))
                    .sorted()
                    .toList();

    private BlockFile written() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().build());
        Rows.Builder rows = Rows.builder();
        for (SeriesKey key : keys) {
            rows.add(key, 5, new Stamp(1, 1, 1), Map.of("v", new FieldValue.IntegerValue(1)));
        }
        fixture.shard.store(rows.build());
        fixture.shard.flush();
        return BlockFile.open(
                fixture.disk, fixture.blockFiles().get(0), BlockFile.Observer.NONE, keys::indexOf);
    }

    @Test
    void anyRangeHasTheWantedSeries() throws IOException {
        FileKeys file = new FileKeys(written());
        SortedSeries even =
                file.of(
                        RoaringBitmap.bitmapOf(
                                IntStream.range(0, SERIES).filter(at -> at % 2 == 0).toArray()));
        List<byte[]> cuts = even.cuts(3);
        assertThat(cuts).hasSize(3);
        List<Integer> edges = new ArrayList<>(List.of(0, SERIES - 1));
        cuts.forEach(cut -> edges.add(keys.indexOf(SeriesKey.ofCanonical(cut, 0, cut.length))));
        new Random(1).ints(5, 0, SERIES).forEach(edges::add);

        for (int from : edges) {
            for (int to : edges) {
                KeyWalk walk =
                        even.walk(new KeyRange(keys.get(from).bytes(), keys.get(to).bytes()));
                for (int number = from + from % 2; number < to; number += 2) {
                    assertThat(walk.next()).isTrue();
                    assertThat(walk.number()).isEqualTo(number);
                    assertThat(walk.series()).isEqualTo(keys.get(number));
                }
                assertThat(walk.next()).isFalse();
            }
        }
    }
}
