package io.annealdb.data.subscriber;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubscriptionUrlsTest {
    @ParameterizedTest
    @ValueSource(strings = {"http://u:50%25|@h:1/a?b", "udp://[::1]:65535", "udp://:12"})
    void requestsCanBeSentTo(String url) {
        assertThat(SubscriptionUrls.isUsable(url)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://u:50%off@h:1", "http://[1.2]:1", "udp://h:65536", "h:1"})
    void noRequestCanBeSentTo(String url) {
        assertThat(SubscriptionUrls.isUsable(url)).isFalse();
    }
}
