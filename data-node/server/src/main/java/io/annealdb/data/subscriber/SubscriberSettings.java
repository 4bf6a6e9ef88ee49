package io.annealdb.data.subscriber;

import java.time.Duration;

/**
 * How this node serves subscriptions.
 *
 * @param httpTimeout of one request to a destination
 * @param insecureSkipVerify takes any certificate of https destinations
 * @param caCerts a PEM file of authorities for them; empty for those of the JDK
 * @param concurrency writes of one queue that are sent at the same time
 * @param bufferedMax writes of one queue that may wait
 */
public record SubscriberSettings(
        boolean enabled,
        Duration httpTimeout,
        boolean insecureSkipVerify,
        String caCerts,
        int concurrency,
        int bufferedMax) {
    public SubscriberSettings {
        if (concurrency < 1 || bufferedMax < 1) {
            throw new IllegalArgumentException(
                    "write-concurrency and write-buffer-size are at least 1");
        }
        if (httpTimeout.isZero() || httpTimeout.isNegative()) {
            throw new IllegalArgumentException("http-timeout must be longer than nothing");
        }
    }
}
