package io.annealdb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.cli.certs.CertificateFolder;
import io.annealdb.wire.tls.KeyFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertsCommandTest {
    @TempDir private Path dir;

    private KeyFiles.Content read(String name) throws IOException {
        return new KeyFiles(dir.resolve(name + ".pem"), dir.resolve(name + ".key")).read();
    }

    @Test
    void aNodeIsKnownByItsAddressesAndItsName() throws Exception {
        CommandLineRun run =
                CommandLineRun.of("certs", dir.toString(), "data-1=10.0.0.1,db.example.com");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("data-1.pem", "operator.pem", "10.0.0.1, db.example.com");
        assertThat(read("data-1").chain().get(0).getSubjectAlternativeNames())
                .extracting(name -> name.get(1).toString())
                .contains("10.0.0.1", "db.example.com", "data-1", "localhost", "127.0.0.1");
        assertThat(read("operator").chain().get(0).getSubjectAlternativeNames()).isNull();
        for (String key : new String[] {"authority.key", "data-1.key", "operator.key"}) {
            assertThat(Files.getPosixFilePermissions(dir.resolve(key)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void aRenewalKeepsAuthorityKeysAndNames() throws Exception {
        CommandLineRun.of("certs", dir.toString(), "data-1=10.0.0.1", "--days", "3");
        KeyFiles.Content authority = read("authority");
        KeyFiles.Content before = read("data-1");
        assertThat(CommandLineRun.of("certs", dir.toString()).exitCode()).isZero();
        assertThat(read("authority")).isEqualTo(authority);
        assertThat(read("data-1").key()).isEqualTo(before.key());
        assertThat(read("data-1").chain().get(0).getSubjectAlternativeNames())
                .containsExactlyElementsOf(before.chain().get(0).getSubjectAlternativeNames());
        assertThat(read("data-1").chain().get(0).getNotAfter())
                .isAfter(before.chain().get(0).getNotAfter());
    }

    @Test
    void whoIsRevokedGetsAnotherKey() throws Exception {
        CommandLineRun.of("certs", dir.toString(), "data-1=10.0.0.1");
        KeyFiles.Content former = read("data-1");
        CommandLineRun run = CommandLineRun.of("certs", dir.toString(), "--revoke", "data-1");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("revoked.crl  revokes data-1");
        CommandLineRun again = CommandLineRun.of("certs", dir.toString(), "--revoke", "data-1");
        assertThat(again.exitCode()).isEqualTo(1);
        assertThat(again.err()).contains("data-1 is not revoked", "data-1.pem is not there");
        CommandLineRun.of("certs", dir.toString(), "data-1=10.0.0.1");
        assertThat(read("data-1").key()).isNotEqualTo(former.key());
    }

    @Test
    void allCertificatesOfARevokedKeyAreListed() throws Exception {
        CertificateFolder folder = folder(dir);
        folder.node("data-1", List.of());
        X509Certificate former = read("data-1").chain().get(0);
        folder.renewed();
        KeyFiles.Content newest = read("data-1");
        folder.revoke("data-1");
        folder.revoke("operator");
        folder.node("data-1", List.of());

        X509Certificate authority = read("authority").chain().get(0);
        X509CRL list;
        try (InputStream in = Files.newInputStream(dir.resolve("revoked.crl"))) {
            list = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(in);
        }
        list.verify(authority.getPublicKey());
        assertThat(list.getNextUpdate()).isEqualTo(authority.getNotAfter());
        assertThat(list.isRevoked(former)).isTrue();
        assertThat(list.isRevoked(newest.chain().get(0))).isTrue();
        assertThat(list.getRevokedCertificates()).hasSize(3);
        assertThat(list.isRevoked(read("data-1").chain().get(0))).isFalse();
    }

    @Test
    void aCertificateWhoseKeyWasMovedAwayIsRevokedWithItsSuccessor() throws Exception {
        CertificateFolder folder = folder(dir);
        folder.node("data-1", List.of());
        X509Certificate moved = read("data-1").chain().get(0);
        Files.delete(dir.resolve("data-1.key"));
        folder.node("data-1", List.of());
        folder.revoke("data-1");
        try (InputStream in = Files.newInputStream(dir.resolve("revoked.crl"))) {
            assertThat(CertificateFactory.getInstance("X.509").generateCRL(in).isRevoked(moved))
                    .isTrue();
        }
    }

    private static CertificateFolder folder(Path dir) throws IOException {
        return CertificateFolder.open(
                dir, InstantSource.system(), new Random(1), Duration.ofDays(1));
    }

    @Test
    void aFileSystemWithoutModesWillDo() throws Exception {
        try (FileSystem zip =
                FileSystems.newFileSystem(dir.resolve("certs.zip"), Map.of("create", "true"))) {
            Path folder = zip.getPath("/certs");
            folder(folder).node("data-1", List.of());
            KeyFiles files =
                    new KeyFiles(folder.resolve("data-1.pem"), folder.resolve("data-1.key"));
            assertThat(files.read().chain()).hasSize(1);
        }
    }

    @Test
    void aNodeCannotBeCalledAsTheAuthorityIs() {
        CommandLineRun run = CommandLineRun.of("certs", dir.toString(), "authority=10.0.0.1");
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("write it as NAME or NAME=ADDRESS,ADDRESS");
        assertThat(dir).isEmptyDirectory();
    }
}
