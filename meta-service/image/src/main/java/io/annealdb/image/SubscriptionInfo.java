package io.annealdb.image;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where copies of all writes to a retention policy go.
 *
 * @param all whether each destination gets each write; else they take turns
 * @param destinations URLs of the form of {@link #DESTINATION}
 */
public record SubscriptionInfo(
        String database, String policy, String name, boolean all, List<String> destinations) {
    private static final int PORT_MAX = 65_535;
    private static final String REST = "(?:%[0-9A-Fa-f]{2}|[A-Za-z0-9._~:/?#@!$&'()*+,;=-])*";

    /**
     * {@code http://}, {@code https://} or {@code udp://}; groups: scheme, user, host, port, rest.
     */
    public static final Pattern DESTINATION =
            Pattern.compile(
                    "(?<scheme>(?i:https?|udp))://(?:(?<user>[^@/?#\\s]+)@)?"
                            + "(?<host>\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9.-]*):(?<port>\\d{1,5})"
                            + "(?<rest>(?:[/?]"
                            + REST
                            + ")?)");

    public SubscriptionInfo {
        destinations = List.copyOf(destinations);
        for (String destination : destinations) {
            if (!DESTINATION.matcher(destination).matches()) {
                throw new IllegalArgumentException("invalid subscription URL: " + destination);
            }
        }
    }

    /** Whether requests can be sent to a URL: its form allows a stray {@code %}, and more. */
    public static boolean isUsable(String url) {
        Matcher parts = DESTINATION.matcher(url);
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

    /** Whether it is about the writes to a policy. */
    public boolean isOf(String database, String policy) {
        return this.database.equals(database) && this.policy.equals(policy);
    }
}
