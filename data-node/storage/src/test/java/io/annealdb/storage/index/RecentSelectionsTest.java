package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.storage.disk.SimulatedDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.RoaringBitmap;

/** What the shards of a statement share stays right while the index changes. */
class RecentSelectionsTest {
    private static final int SERIES = 40;
    private static final RoaringBitmap ALL = RoaringBitmap.bitmapOfRange(0, SERIES);

    private final SeriesPredicate host = new SeriesPredicate.TagIs("host", "h1");
    private SeriesIndex index;

    private static SeriesKey key(int number) {
        return SeriesKey.ofCanonical("m,host=h" + number % 20 + ",pod=p" + number);
    }

    @BeforeEach
    void manyShardsHaveAsked() throws IOException {
        index = TestIndexes.open(new SimulatedDirectory(new Random(1)), "series/db");
        ALL.forEach((int number) -> index.idOf(key(number)));
        index.pack();
        askForManyShards(host);
    }

    private void askForManyShards(SeriesPredicate predicate) {
        for (int shard = 0; shard < 10; shard++) {
            index.catalog().select(predicate, RoaringBitmap.bitmapOf(shard));
        }
    }

    private void keepOnly(int number) {
        index.beginSweep();
        index.endSweep(RoaringBitmap.bitmapOf(number));
    }

    @Test
    void eachShardGetsItsOwnBitmap() {
        index.catalog().select(host).clear();
        index.catalog().select(host, ALL).clear();
        assertThat(index.catalog().select(host, RoaringBitmap.bitmapOf(20, 21)))
                .containsExactly(21);
        assertThat(index.catalog().select(host)).containsExactly(1, 21);
    }

    @Test
    void aNewSeriesIsFound() {
        int added = index.idOf(key(41));
        assertThat(index.catalog().select(host, RoaringBitmap.bitmapOf(1, added)))
                .containsExactly(1, added);
        assertThat(index.catalog().select(host)).containsExactly(1, 21, added);
    }

    @Test
    void aSeriesGoesAndComesBack() {
        keepOnly(1);
        SeriesPredicate later = new SeriesPredicate.All(List.of(host));
        askForManyShards(later);
        assertThat(index.catalog().select(host)).containsExactly(1);
        index.idOf(key(21));
        assertThat(index.catalog().select(later)).containsExactly(1, 21);
    }

    @Test
    void aSeriesThatHasLeftTheFilesIsNotFound() throws IOException {
        keepOnly(1);
        index.forgetGone(new RoaringBitmap());
        assertThat(index.catalog().select(host)).containsExactly(1);
    }

    @Test
    void anEntryInUseOutlastsThoseThatAreUsedOnce() {
        RecentSelections recent = new RecentSelections(null);
        RecentSelections.Entry first = recent.of(host);
        for (int other = 0; other < 50; other++) {
            assertThat(recent.of(new SeriesPredicate.TagIs("host", "h1"))).isNotSameAs(first);
            assertThat(recent.of(host)).isSameAs(first);
        }
    }
}
