package io.annealdb.cli.certs;

import io.annealdb.wire.tls.KeyFiles;
import io.annealdb.wire.tls.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/**
 * {@code authority.pem} and its key, for each node and for operators {@code NAME.pem} and {@code
 * NAME.key}, and the {@link Revocations}.
 */
public final class CertificateFolder {
    public static final String AUTHORITY = "authority";
    public static final String OPERATOR = "operator";

    private static final String CERTIFICATE = ".pem";
    private static final String KEY = ".key";

    /** Whoever is on a node's machine calls it by these. */
    private static final List<String> LOCAL = List.of("localhost", "127.0.0.1", "::1");

    /** A certificate that was signed. */
    public record Signed(Path file, List<String> addresses, Instant until) {}

    private final Path folder;
    private final Authority authority;
    private final Revocations revocations;
    private final InstantSource clock;
    private final Duration valid;

    private CertificateFolder(
            Path folder,
            Authority authority,
            Revocations revocations,
            InstantSource clock,
            Duration valid) {
        this.folder = folder;
        this.authority = authority;
        this.revocations = revocations;
        this.clock = clock;
        this.valid = valid;
    }

    /**
     * The folder, with an authority: a new one if it holds none.
     *
     * @param valid how long what is signed will be
     */
    public static CertificateFolder open(
            Path folder, InstantSource clock, RandomGenerator random, Duration valid)
            throws IOException {
        Files.createDirectories(folder);
        KeyFiles files = files(folder, AUTHORITY);
        if (Files.exists(files.chain()) || Files.exists(files.key())) {
            KeyFiles.Content found = files.read();
            return opened(
                    folder, new Authority(found.chain().get(0), found.key(), random), clock, valid);
        }
        Authority authority = Authority.create(clock.instant(), random);
        write(files.key(), authority.key());
        write(files.chain(), authority.certificate());
        return opened(folder, authority, clock, valid);
    }

    private static CertificateFolder opened(
            Path folder, Authority authority, InstantSource clock, Duration valid)
            throws IOException {
        Revocations revocations = new Revocations(folder, authority);
        revocations.begin(clock.instant());
        return new CertificateFolder(folder, authority, revocations, clock, valid);
    }

    private static KeyFiles files(Path folder, String name) {
        return new KeyFiles(folder.resolve(name + CERTIFICATE), folder.resolve(name + KEY));
    }

    /** Signs for a node that is called at these addresses, by its name, and on its own machine. */
    public Signed node(String name, List<String> addresses) throws IOException {
        Set<String> all = new LinkedHashSet<>(addresses);
        all.add(name);
        all.addAll(LOCAL);
        return sign(Role.NODE, name, List.copyOf(all));
    }

    public Signed operator() throws IOException {
        return sign(Role.OPERATOR, OPERATOR, List.of());
    }

    /** Signs again for all that there are: their keys stay as they are. */
    public List<Signed> renewed() throws IOException {
        List<String> names;
        try (Stream<Path> files = Files.list(folder)) {
            names =
                    files.map(file -> file.getFileName().toString())
                            .filter(file -> file.endsWith(CERTIFICATE))
                            .map(file -> file.substring(0, file.length() - CERTIFICATE.length()))
                            .filter(name -> !name.equals(AUTHORITY) && !name.equals(OPERATOR))
                            .sorted()
                            .toList();
        }
        List<Signed> signed = new ArrayList<>();
        for (String name : names) {
            signed.add(sign(Role.NODE, name, addresses(files(folder, name).read().chain())));
        }
        signed.add(operator());
        return signed;
    }

    /**
     * Revokes all certificates that were made for a key, and takes the key out of the folder: who
     * is signed for by this name again gets another.
     *
     * @return the list that nodes need
     * @throws IOException if there is no such certificate; the message is for the operator
     */
    public Path revoke(String name) throws IOException {
        KeyFiles files = files(folder, name);
        if (!Files.exists(files.chain())) {
            throw new IOException(
                    files.chain()
                            + " is not there: who was revoked before needs nothing more, and"
                            + " whoever has a certificate of another folder is revoked there");
        }
        Path list =
                revocations.revoke(KeyFiles.certificates(files.chain()).get(0), clock.instant());
        Files.deleteIfExists(files.key());
        Files.delete(files.chain());
        return list;
    }

    private static List<String> addresses(List<X509Certificate> chain) throws IOException {
        try {
            Collection<List<?>> names = chain.get(0).getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream().map(name -> String.valueOf(name.get(1))).toList();
        } catch (CertificateParsingException e) {
            throw new IOException(chain.get(0).getSubjectX500Principal() + ": " + e, e);
        }
    }

    private Signed sign(Role role, String name, List<String> addresses) throws IOException {
        KeyFiles files = files(folder, name);
        PublicKey key;
        if (Files.exists(files.chain())) { // also where its key was moved elsewhere
            revocations.replaced(KeyFiles.certificates(files.chain()).get(0), clock.instant());
        }
        if (Files.exists(files.key()) && Files.exists(files.chain())) {
            key = files.read().chain().get(0).getPublicKey();
        } else {
            KeyPair keys = Authority.newKeys();
            write(files.key(), keys.getPrivate());
            key = keys.getPublic();
        }
        X509Certificate signed = authority.sign(key, role, name, addresses, clock.instant(), valid);
        write(files.chain(), signed);
        return new Signed(files.chain(), addresses, signed.getNotAfter().toInstant());
    }

    private static void write(Path file, PrivateKey key) throws IOException {
        PemFile.write(file, true, new JcaPKCS8Generator(key, null));
    }

    private static void write(Path file, X509Certificate certificate) throws IOException {
        PemFile.write(file, false, certificate);
    }
}
