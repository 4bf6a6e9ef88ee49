package io.annealdb.wire.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has open connections follow the files, and warns once a day of what an operator has to renew. One
 * thread at a time uses it.
 */
final class TlsWatch {
    static final Duration EVERY = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(TlsWatch.class);

    /** Of those that are valid for less than three months: when a third is left. */
    private static final Duration WARNED_BEFORE = Duration.ofDays(30);

    private static final Duration WARNED_AGAIN = Duration.ofDays(1);

    private final RenewedKeys keys;
    private final TrustFiles files;
    private final Connections connections;
    private final List<Runnable> renewals;
    private final InstantSource clock;
    private List<X509Certificate> own;
    private TrustFiles.Content trusted;
    private Instant warned = Instant.MIN;

    TlsWatch(
            RenewedKeys keys,
            TrustFiles files,
            Connections connections,
            List<Runnable> renewals,
            InstantSource clock) {
        this.keys = keys;
        this.files = files;
        this.connections = connections;
        this.renewals = renewals;
        this.clock = clock;
        this.own = keys.shown();
        this.trusted = files.get();
    }

    void look() {
        List<X509Certificate> shown = keys.shown();
        TrustFiles.Content content = files.get();
        connections.forgetEnded();
        Instant now = clock.instant();
        if (shown != own || content != trusted) {
            own = shown;
            trusted = content;
            warned = Instant.MIN;
            renewals.forEach(Runnable::run);
            connections.check(files::refusal);
        }
        if (warned.isBefore(now.minus(WARNED_AGAIN))) {
            warned = now;
            warn(shown, content, now);
        }
    }

    private void warn(List<X509Certificate> shown, TrustFiles.Content content, Instant now) {
        X509Certificate leaf = shown.get(0);
        TrustFiles.revocation(content, shown.toArray(X509Certificate[]::new))
                .ifPresent(why -> LOG.warn("Other nodes refuse this one: {}.", why));
        if (Role.of(leaf) != Role.NODE) {
            LOG.warn(
                    "The certificate of {}, which this node shows, does not say that it is a"
                            + " node's. It is taken all the same. Make another with anneal certs, or"
                            + " one with OU={} in its subject.",
                    leaf.getSubjectX500Principal(),
                    Role.NODE.unit());
        }
        shown.forEach(each -> warnOfEnd(each, "Renew it with anneal certs", now));
        content.authorities()
                .forEach(each -> warnOfEnd(each, "Exchange the cluster's authority", now));
        content.revoked()
                .nextDue()
                .filter(due -> due.isBefore(now))
                .ifPresent(due ->
                        LOG.warn(
                                "The list of revoked certificates should have been replaced"
                                        + " by {}. It stays in use, but whoever was revoked"
                                        + " since is still taken.",
                                due));
    }

    private static void warnOfEnd(X509Certificate certificate, String advice, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration third = Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(3);
        Duration before = third.compareTo(WARNED_BEFORE) < 0 ? third : WARNED_BEFORE;
        if (end.isBefore(now.plus(before))) {
            LOG.warn(
                    "The certificate of {} expires at {}: from then on nodes refuse each other. {}.",
                    certificate.getSubjectX500Principal(),
                    end,
                    advice);
        }
    }
}
