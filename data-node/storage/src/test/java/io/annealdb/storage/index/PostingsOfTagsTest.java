package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesKey;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.RoaringBitmap;

class PostingsOfTagsTest {
    @Test
    void aTagKnowsAllItsSeriesAlsoThoseOfAValueThatCameJustBefore() {
        Postings postings = new Postings();
        for (int id = 0; id < 100; id++) {
            String tags = (id % 10 == 3 ? "" : ",dc=d" + id % 2) + ",pod=p" + id;
            postings.add(SeriesKey.ofCanonical("m" + tags), id);
        }
        assertThat(postings.values("dc").ofAll()).hasSize(90).doesNotContain(3, 93);
        assertThat(postings.values("pod").ofAll()).hasSize(100);
        assertThat(postings.values("none").ofAll()).isEmpty();
    }

    @Test
    void aTagKnowsRunsOfAnyLengthWheneverItIsAsked() {
        Random random = new Random(1);
        Postings postings = new Postings();
        RoaringBitmap tagged = new RoaringBitmap();
        for (int id = 60_000; id < 70_000; id++) {
            boolean hasTag = random.nextInt(60) > 0;
            postings.add(SeriesKey.ofCanonical((hasTag ? "m,dc=d" : "m") + id), id);
            if (hasTag) {
                tagged.add(id);
            }
            if (random.nextInt(150) == 0) {
                assertThat(postings.values("dc").ofAll().toArray()).isEqualTo(tagged.toArray());
                assertThat(postings.all().getCardinality()).isEqualTo(id - 59_999);
            }
        }
    }

    @Test
    void seriesAreFoundByTheirTagsWhateverTheirCharacters() {
        List<String> texts = List.of("a", "a=b", "a,b", "a b", "\u00e4", "a\\b");
        Postings postings = new Postings();
        int id = 0;
        for (String tag : texts) {
            for (String value : texts) {
                postings.add(SeriesKey.of("m=1", Map.of(tag, value)), id++);
            }
        }

        id = 0;
        for (String tag : texts) {
            for (String value : texts) {
                assertThat(postings.values(tag).of(value)).containsExactly(id++);
            }
        }
        assertThat(postings.measurements().of("m=1")).hasSize(id);
        assertThat(postings.tags()).containsExactlyInAnyOrderElementsOf(texts);
    }
}
