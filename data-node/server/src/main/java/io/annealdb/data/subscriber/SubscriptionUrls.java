package io.annealdb.data.subscriber;

import io.annealdb.image.SubscriptionInfo;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;

/** Tells the URLs that can be used from those that only have the form which meta asks for. */
public final class SubscriptionUrls {
    private static final int PORT_MAX = 65_535;

    private SubscriptionUrls() {}

    /**
     * False for a stray {@code %} in a password, and for a port or an IPv6 address that is none.
     */
    public static boolean isUsable(String url) {
        Matcher parts = SubscriptionInfo.DESTINATION.matcher(url);
        if (!parts.matches() || Integer.parseInt(parts.group("port")) > PORT_MAX) {
            return false;
        }
        try {
            URLDecoder.decode(Objects.toString(parts.group("user"), ""), StandardCharsets.UTF_8);
            URI.create("//" + parts.group("host") + ":1");
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
