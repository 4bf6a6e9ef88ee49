package io.annealdb.cli.certs;

import io.annealdb.wire.tls.KeyFiles;
import io.annealdb.wire.tls.RevokedCertificates;
import io.annealdb.wire.tls.TlsSettings;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What an authority has revoked, in {@code revoked.crl}, and the certificates that others have
 * replaced, in {@code replaced.crt}: a renewal keeps the key, so who has stolen that may show the
 * former ones as well.
 */
final class Revocations {
    private final Path list;
    private final Path replaced;
    private final Authority authority;

    Revocations(Path folder, Authority authority) {
        this.list = folder.resolve(TlsSettings.REVOKED);
        this.replaced = folder.resolve("replaced.crt");
        this.authority = authority;
    }

    /** Makes a list of nobody, if there is none. */
    void begin(Instant now) throws IOException {
        if (!Files.exists(list)) {
            PemFile.write(list, false, authority.revoke(Map.of(), now));
        }
    }

    /** Keeps a certificate that may still be shown after another has taken its place. */
    void replaced(X509Certificate former, Instant now) throws IOException {
        List<X509Certificate> kept = new ArrayList<>(replaced());
        kept.add(former);
        kept.removeIf(each -> each.getNotAfter().toInstant().isBefore(now));
        PemFile.write(replaced, false, kept.toArray());
    }

    private List<X509Certificate> replaced() throws IOException {
        return Files.exists(replaced) && Files.size(replaced) > 0
                ? KeyFiles.certificates(replaced)
                : List.of();
    }

    /** Adds all certificates of a name, and of its key, to the list. */
    Path revoke(X509Certificate newest, Instant now) throws IOException {
        X509CRL former =
                RevokedCertificates.read(list, List.of(authority.certificate())).lists().get(0);
        TreeMap<BigInteger, Instant> revoked = new TreeMap<>();
        Set<? extends X509CRLEntry> entries = former.getRevokedCertificates();
        if (entries != null) {
            entries.forEach(each ->
                    revoked.put(each.getSerialNumber(), each.getRevocationDate().toInstant()));
        }
        Stream.concat(Stream.of(newest), replaced().stream())
                .filter(each ->
                        each.getPublicKey().equals(newest.getPublicKey())
                                || each.getSubjectX500Principal()
                                        .equals(newest.getSubjectX500Principal()))
                .forEach(each -> revoked.putIfAbsent(each.getSerialNumber(), now));
        PemFile.write(list, false, authority.revoke(revoked, now));
        return list;
    }
}
