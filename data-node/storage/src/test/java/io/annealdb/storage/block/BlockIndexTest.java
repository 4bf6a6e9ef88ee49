package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

/** Series are found by their numbers, however those are spread. */
class BlockIndexTest {
    private static final int SERIES = 300;

    private static Fixture stored() throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int i = 0; i < SERIES; i++) {
            rows.add(
                    SeriesKey.ofCanonical("cpu,host=" + (1000 + i)),
                    i,
                    new Stamp(Stamp.hlcOf(1_000, 0), 1, 1),
                    Map.of("v", new FieldValue.IntegerValue(i)));
        }
        Fixture fixture = new Fixture(1, new TestOptions().build());
        fixture.store(rows.build());
        fixture.shard.flush();
        return fixture;
    }

    /**
     * @param spread how many numbers there are for each that the file has
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 50, 100_000})
    void everyNumberIsFoundAndNoOther(int spread) throws IOException {
        Fixture fixture = stored();
        Random random = new Random(spread);
        TreeMap<Integer, Integer> placeOf = new TreeMap<>();
        for (int place = 0; place < SERIES; place++) {
            int id = random.nextInt(SERIES * spread);
            while (placeOf.putIfAbsent(id, place) != null) {
                id = (id + 1) % (SERIES * spread);
            }
        }
        int[] ids = new int[SERIES];
        placeOf.forEach((id, place) -> ids[place] = id);
        BlockFile file =
                BlockFile.openWritten(
                        fixture.disk, fixture.blockFiles().get(0), BlockFile.Observer.NONE, ids);
        SeriesFinder finder = file.finder();
        int[] others =
                IntStream.concat(
                                random.ints(2_000, -1, SERIES * spread + 1),
                                IntStream.range(0, SERIES))
                        .toArray();
        for (int id : IntStream.concat(IntStream.of(ids), IntStream.of(others)).toArray()) {
            int place = placeOf.getOrDefault(id, -1);
            assertThat(file.place(id)).as("series %d", id).isEqualTo(place);
            assertThat(finder.place(id)).as("series %d, read in turn", id).isEqualTo(place);
        }
    }

    /** Some series are asked for in the order of keys, from one in the middle on. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 200})
    void seriesAreFollowedInTheirOrder(int step) throws IOException {
        Fixture fixture = stored();
        int[] ids = new Random(step).ints(0, 1_000_000).distinct().limit(SERIES).toArray();
        BlockFile file =
                BlockFile.openWritten(
                        fixture.disk, fixture.blockFiles().get(0), BlockFile.Observer.NONE, ids);
        RoaringBitmap asked = RoaringBitmap.bitmapOf(2_000_000);
        IntStream.range(0, SERIES)
                .filter(place -> place % step == 0)
                .forEach(place -> asked.add(ids[place]));
        for (int first : new int[] {0, 1, SERIES / 2, SERIES}) {
            SeriesFinder finder = file.finder();
            finder.follow(asked, id -> file.place(id) < first);
            for (int place = first; place < SERIES; place++) {
                if (asked.contains(ids[place])) {
                    assertThat(finder.place(1_500_000)).as("one of another file").isEqualTo(-1);
                    assertThat(finder.place(ids[place])).isEqualTo(place);
                }
            }
            assertThat(finder.place(2_000_000)).as("after the last").isEqualTo(-1);
        }
    }
}
