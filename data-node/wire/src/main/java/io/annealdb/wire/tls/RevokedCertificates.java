package io.annealdb.wire.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The certificates that authorities have revoked, by the lists in a file (CRL, RFC 5280). A list
 * whose successor is due stays in use: who was revoked stays revoked, and nobody else is refused.
 */
public record RevokedCertificates(List<X509CRL> lists) {
    static final RevokedCertificates NONE = new RevokedCertificates(List.of());

    /**
     * @param authorities a list of one of them has to be signed by it
     * @throws IOException if the file cannot be used; the message is for the operator
     */
    public static RevokedCertificates read(Path file, List<X509Certificate> authorities)
            throws IOException {
        try {
            List<X509CRL> lists =
                    CertificateFactory.getInstance("X.509")
                            .generateCRLs(new ByteArrayInputStream(Files.readAllBytes(file)))
                            .stream()
                            .map(X509CRL.class::cast)
                            .toList();
            if (lists.isEmpty()) {
                throw new IOException(file + " holds no list of revoked certificates (CRL)");
            }
            for (X509CRL list : lists) {
                check(file, list, authorities);
            }
            return new RevokedCertificates(lists);
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    file + " holds no list of revoked certificates (CRL): " + e.getMessage(), e);
        } catch (java.nio.file.FileSystemException e) {
            throw new IOException(file + " cannot be read: " + e, e);
        }
    }

    /** Those of authorities that are not known, such as a former one, bear on nobody. */
    private static void check(Path file, X509CRL list, List<X509Certificate> authorities)
            throws IOException {
        List<X509Certificate> issuers =
                authorities.stream()
                        .filter(each ->
                                each.getSubjectX500Principal()
                                        .equals(list.getIssuerX500Principal()))
                        .toList();
        if (!issuers.isEmpty() && issuers.stream().noneMatch(each -> isSignedBy(list, each))) {
            throw new IOException(
                    file
                            + " holds a list that names "
                            + list.getIssuerX500Principal()
                            + " and is not signed by it");
        }
    }

    private static boolean isSignedBy(X509CRL list, X509Certificate authority) {
        try {
            list.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** When one of a chain was revoked; empty if none was. */
    Optional<Instant> since(X509Certificate... chain) {
        return lists.isEmpty()
                ? Optional.empty()
                : Stream.of(chain)
                        .flatMap(each ->
                                lists.stream().map(list -> list.getRevokedCertificate(each)))
                        .filter(Objects::nonNull)
                        .map(X509CRLEntry::getRevocationDate)
                        .map(Date::toInstant)
                        .findFirst();
    }

    /** Until when an authority has promised the next list; empty if none has. */
    Optional<Instant> nextDue() {
        return lists.stream()
                .map(X509CRL::getNextUpdate)
                .filter(Objects::nonNull)
                .map(Date::toInstant)
                .min(Instant::compareTo);
    }
}
