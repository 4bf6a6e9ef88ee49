package io.annealdb.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ByNameTest {
    @Test
    void aLongListIsGoneThroughAFewTimesOnly() {
        List<Integer> all = IntStream.range(0, 1_000).boxed().toList();
        AtomicInteger looks = new AtomicInteger();
        ByName<Integer> names =
                new ByName<>(
                        all,
                        each -> {
                            looks.incrementAndGet();
                            return "n" + each;
                        });
        for (int each : all) {
            assertThat(names.find("n" + each)).contains(each);
            assertThat(names.find("other")).isEmpty();
        }
        assertThat(names.find(null)).isEmpty();
        assertThat(looks.get()).isLessThan(10 * all.size());
    }
}
