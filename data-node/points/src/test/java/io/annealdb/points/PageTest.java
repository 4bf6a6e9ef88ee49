package io.annealdb.points;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageTest {
    @Test
    void aSortedSourceIsStoppedAtTheFirstNameThatHasNoRoom() {
        Page.Builder<TagValue> page = new Page.Builder<>(new Page.Wanted<TagValue>(null, 1_000));
        int read = 0;
        TagValue value;
        do {
            value = new TagValue("m", "host", "h" + (100 + read++));
            page.add(value);
        } while (!page.isLeftOut(value));
        assertThat(page.build().names()).hasSize(read - 1);
    }

    /** As the files of an index and the nodes of a cluster give them. */
    @Test
    void sortedListsAreMergedWithoutSorting() {
        List<TagValue> all =
                IntStream.range(100, 200).mapToObj(at -> new TagValue("m", "id", "" + at)).toList();
        Page.Builder<TagValue> page =
                new Page.Builder<>(Page.Wanted.<TagValue>all(), _ -> fail("names were sorted"));

        for (List<TagValue> part : List.of(all.subList(20, 90), all.subList(0, 60), all, all)) {
            page.add(new Page<>(part, false));
        }

        assertThat(page.build().names()).isEqualTo(all);
    }

    /** Each of some lists is read in pages of its own, and these make pages of all lists. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void pagesOfSomeListsGiveEveryNameOnceAndInOrder(long seed) {
        Random random = new Random(seed);
        List<List<SeriesKey>> lists = new ArrayList<>();
        SortedSet<SeriesKey> all = new TreeSet<>();
        for (int list = random.nextInt(4); list >= 0; list--) {
            List<SeriesKey> names = new ArrayList<>();
            for (int i = random.nextInt(300); i > 0; i--) {
                names.add(SeriesKey.ofCanonical("m,host=" + random.nextInt(400)));
            }
            names.subList(0, random.nextInt(names.size() + 1)).sort(null);
            lists.add(names);
            all.addAll(names);
        }
        List<SeriesKey> read = new ArrayList<>();
        Page<SeriesKey> page;
        do {
            SeriesKey last = read.isEmpty() ? null : read.get(read.size() - 1);
            Page.Builder<SeriesKey> merged = new Page.Builder<>(new Page.Wanted<>(last, 1_000));
            for (List<SeriesKey> list : lists) {
                Page.Builder<SeriesKey> part =
                        new Page.Builder<>(new Page.Wanted<>(last, 1 + random.nextInt(2_000)));
                list.forEach(part::add);
                merged.add(part.build());
            }
            page = merged.build();
            assertThat(page.names()).hasSizeLessThan(30);
            read.addAll(page.names());
        } while (page.more());
        assertThat(read).containsExactlyElementsOf(all);
    }
}
