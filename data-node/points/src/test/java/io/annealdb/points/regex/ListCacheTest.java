package io.annealdb.points.regex;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ListCacheTest {
    private final ListCache cache =
            new ListCache(text -> TextPattern.of(text, new PatternParser(text).parse()), 100_000);

    private static String list(String name, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> name + number)
                .collect(Collectors.joining("|", "^(?:", ")$"));
    }

    @Test
    void aListIsCompiledOnce() {
        TextPattern hosts = cache.compile(list("host", 100));
        TextPattern pods = cache.compile(list("pod", 100));

        assertThat(cache.compile(list("host", 100))).isSameAs(hosts);
        assertThat(hosts.find("host17")).isTrue();
        assertThat(pods.find("host17")).isFalse();
    }

    @Test
    void anExpressionWithAnAutomatonIsNotKept() {
        String search = list("host.*", 100);

        assertThat(cache.compile(search)).isNotSameAs(cache.compile(search));
    }

    @Test
    void listsTakeNoMoreThanTheirHeap() {
        TextPattern oldest = cache.compile(list("a", 400));
        cache.compile(list("b", 400));

        assertThat(cache.compile(list("a", 400))).isNotSameAs(oldest);
        assertThat(cache.compile(list("c", 1_000))).isNotSameAs(cache.compile(list("c", 1_000)));
    }
}
