package io.annealdb.data.subscriber;

import io.annealdb.image.SubscriptionInfo;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;

/** Makes destinations of the URLs of subscriptions. */
final class Destinations {
    private final Supplier<HttpClient> client;
    private final Duration timeout;

    Destinations(Supplier<HttpClient> client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
    }

    /**
     * @param url one of the subscription's; earlier releases accepted some that cannot be used
     */
    Destination of(SubscriptionInfo subscription, String url) {
        if (!SubscriptionUrls.isUsable(url)) {
            return lines -> {
                throw new IOException(
                        "its URL is invalid: drop the subscription and create it anew");
            };
        }
        Matcher parts = SubscriptionInfo.DESTINATION.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException("invalid subscription URL: " + url);
        }
        String scheme = parts.group("scheme").toLowerCase(Locale.ROOT);
        String host = parts.group("host").isEmpty() ? "localhost" : parts.group("host");
        int port = Integer.parseInt(parts.group("port"));
        if (scheme.equals("udp")) {
            return new UdpDestination(host, port);
        }
        String address = scheme + "://" + host + ":" + port;
        return new HttpDestination(
                client.get(),
                URI.create(address + pathAndQuery(subscription, parts.group("rest"))),
                Optional.ofNullable(parts.group("user")).map(Destinations::basic),
                timeout);
    }

    /** What stands in the URL stays: {@code /pre?x=1} becomes {@code /pre/write?db=…&x=1}. */
    private static String pathAndQuery(SubscriptionInfo subscription, String rest) {
        String known = rest.replaceFirst("#.*", "");
        int question = known.indexOf('?');
        String path = question < 0 ? known : known.substring(0, question);
        String query = question < 0 ? "" : "&" + known.substring(question + 1);
        return path.replaceFirst("/$", "")
                + "/write?consistency=&db="
                + encoded(subscription.database())
                + "&precision=ns&rp="
                + encoded(subscription.policy())
                + query;
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String basic(String user) {
        String pair = URLDecoder.decode(user.replace("+", "%2B"), StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }
}
