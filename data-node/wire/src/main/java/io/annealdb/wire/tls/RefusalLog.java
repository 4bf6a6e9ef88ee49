package io.annealdb.wire.tls;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs who is refused, and who refuses this node, and why: once a minute for each host and reason,
 * so that somebody who keeps trying does not fill the disk. Any thread may use it.
 */
public final class RefusalLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final int REMEMBERED_MAX = 1_000;

    private final String port;

    /** Made at the first refusal: most commands see none. */
    private final Supplier<Cache<String, Boolean>> said =
            Suppliers.memoize(() ->
                    CacheBuilder.newBuilder()
                            .maximumSize(REMEMBERED_MAX)
                            .expireAfterWrite(Duration.ofMinutes(1))
                            .build());

    /**
     * @param port what the connections are for, in words
     */
    public RefusalLog(String port) {
        this.port = port;
    }

    /** Says why a handshake has failed; nothing, if the other side has merely gone. */
    public void refused(SocketAddress who, Throwable failure) {
        HandshakeWords.of(failure).ifPresent(why -> refused(who, why));
    }

    public void refused(SocketAddress who, String why) {
        if (isNew(host(who), why)) {
            LOG.warn("{} is refused at the port for {}: {}.", host(who), port, why);
        }
    }

    /** The same for a node that was called, whichever side did not agree. */
    public void failed(SocketAddress whom, Throwable failure) {
        HandshakeWords.of(failure).ifPresent(why -> failed(String.valueOf(whom), why));
    }

    public void failed(String whom, String why) {
        if (isNew(whom, why)) {
            LOG.warn("No connection for {} to {}: {}.", port, whom, why);
        }
    }

    private boolean isNew(String who, String why) {
        return said.get().asMap().putIfAbsent(who + " " + why, true) == null;
    }

    private static String host(SocketAddress who) {
        return who instanceof InetSocketAddress address
                ? address.getAddress().getHostAddress()
                : String.valueOf(who);
    }
}
