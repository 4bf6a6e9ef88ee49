package io.annealdb.wire.tls;

import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections that are open by certificates: files that change later bear on them too. Any
 * thread may use it.
 */
final class Connections {
    private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

    /**
     * One of them.
     *
     * @param chain what the other side has shown
     */
    private record Connection(X509Certificate[] chain, BooleanSupplier isOpen, Runnable close) {
        // By identity: a record's own are linked at the first call, which each command pays.
        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    private final Set<Connection> open = ConcurrentHashMap.newKeySet();

    /**
     * A new one, which may go on with a session from before the files changed.
     *
     * @param refusals why it is closed at once; empty if it is not
     */
    void add(
            X509Certificate[] chain,
            Function<X509Certificate[], Optional<String>> refusals,
            BooleanSupplier isOpen,
            Runnable close) {
        Connection added = new Connection(chain, isOpen, close);
        open.add(added);
        check(added, refusals);
    }

    /** Those that have ended are kept until then. */
    void forgetEnded() {
        open.removeIf(each -> !each.isOpen().getAsBoolean());
    }

    /** Closes those that are refused by what the files hold. */
    void check(Function<X509Certificate[], Optional<String>> refusals) {
        open.forEach(each -> check(each, refusals));
    }

    private void check(Connection each, Function<X509Certificate[], Optional<String>> refusals) {
        Optional<String> refusal = refusals.apply(each.chain());
        if (refusal.isPresent() && open.remove(each)) {
            LOG.warn("An open connection is closed: {}.", refusal.get());
            each.close().run();
        }
    }
}
