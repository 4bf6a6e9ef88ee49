package io.annealdb.cli.node;

import java.security.Security;

/**
 * How long a node keeps what DNS has said. A container or pod has another IP address after each
 * start, and by the JDK's defaults its peers would call the old one for half a minute: long enough
 * for a rolling restart to take the next node, and the quorum with it.
 */
public final class NameCache {
    /** The JDK reads it among its security properties, gRPC among the system's. */
    private static final String FOUND = "networkaddress.cache.ttl";

    private static final String NOT_FOUND = "networkaddress.cache.negative.ttl";
    private static final String SECONDS = "2";

    private NameCache() {}

    /** To be called before any name is resolved. A system property of either name is obeyed. */
    public static void shorten() {
        for (String key : new String[] {FOUND, NOT_FOUND}) {
            System.getProperties().putIfAbsent(key, SECONDS);
            Security.setProperty(key, System.getProperty(key));
        }
    }
}
