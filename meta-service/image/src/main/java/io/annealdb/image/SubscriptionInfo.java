package io.annealdb.image;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Where copies of all writes to a retention policy go.
 *
 * @param all whether each destination gets each write; else they take turns
 * @param destinations URLs of the form of {@link #DESTINATION}
 */
public record SubscriptionInfo(
        String database, String policy, String name, boolean all, List<String> destinations) {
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

    /** Whether it is about the writes to a policy. */
    public boolean isOf(String database, String policy) {
        return this.database.equals(database) && this.policy.equals(policy);
    }
}
