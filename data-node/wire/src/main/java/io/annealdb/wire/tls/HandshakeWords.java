package io.annealdb.wire.tls;

import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Why two sides did not agree on TLS, for the operator of either. */
public final class HandshakeWords {
    private static final String ALERT = "fatal alert: ";
    private static final int CAUSES_MAX = 20;

    private HandshakeWords() {}

    /** Empty if it did not fail for a certificate or for want of TLS, but for a lost connection. */
    public static Optional<String> of(Throwable failure) {
        return causes(failure)
                .filter(each ->
                        each instanceof RefusedCertificateException || each instanceof SSLException)
                .reduce((outer, inner) -> inner)
                .map(HandshakeWords::words)
                .filter(words -> !words.isEmpty());
    }

    private static String words(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof RefusedCertificateException) {
            return message;
        }
        if (message.contains("Empty client certificate chain")) {
            return "it shows no certificate. Nodes have theirs by [tls] certificate, commands by"
                    + " --tls FOLDER or ANNEAL_TLS";
        }
        if (message.contains("not an SSL/TLS record")
                || message.contains("unrecognized SSL message")) {
            return "the other side speaks no TLS. Set [tls] mode there; commands leave out --tls and"
                    + " ANNEAL_TLS";
        }
        if (message.contains(ALERT)) {
            String alert = message.substring(message.indexOf(ALERT) + ALERT.length());
            return switch (alert) {
                case "certificate_expired" ->
                        "the other side refuses this one's certificate: it has expired. Renew it"
                                + " with anneal certs";
                case "certificate_revoked" ->
                        "the other side refuses this one's certificate: it was revoked. Make"
                                + " another with anneal certs";
                case "bad_certificate",
                        "certificate_required",
                        "certificate_unknown",
                        "unknown_ca" ->
                        "the other side refuses this one's certificate, or misses it ("
                                + alert
                                + "): it takes those of its own [tls] authority that have neither"
                                + " expired nor been revoked. Its log says more";
                default -> "the other side ends the handshake: " + alert;
            };
        }
        return message.contains("closed") ? "" : message;
    }

    static String ofCertificate(X509Certificate[] chain, CertificateException why, Path authority) {
        X509Certificate own = chain[0];
        String whose = "the certificate of " + own.getSubjectX500Principal();
        if (hasCause(why, CertificateExpiredException.class::isInstance)) {
            return whose + " has expired at " + expired(chain) + ". Renew it with anneal certs";
        }
        if (hasCause(why, CertificateNotYetValidException.class::isInstance)) {
            return whose
                    + " is valid from "
                    + own.getNotBefore().toInstant()
                    + " on. Compare the clocks of the two machines";
        }
        String message = String.valueOf(why.getMessage());
        if (message.contains("subject alternative") || message.contains("No name matching")) {
            return whose
                    + " does not name the address at which it was called ("
                    + message
                    + "). Make one that does with anneal certs";
        }
        return whose
                + " is signed by "
                + chain[chain.length - 1].getIssuerX500Principal()
                + ", which is no authority in "
                + authority
                + " ("
                + message
                + ")";
    }

    private static String expired(X509Certificate[] chain) {
        return Stream.of(chain)
                .map(each -> each.getNotAfter().toInstant())
                .min(Instant::compareTo)
                .orElseThrow()
                .toString();
    }

    static boolean hasCause(Throwable failure, Predicate<Throwable> looked) {
        return causes(failure).anyMatch(looked);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, each -> each != null, Throwable::getCause).limit(CAUSES_MAX);
    }
}
