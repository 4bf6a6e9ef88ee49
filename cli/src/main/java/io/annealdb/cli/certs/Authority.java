package io.annealdb.cli.certs;

import io.annealdb.wire.tls.Role;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CRLConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Signs the certificates of one cluster.
 *
 * @param random draws serial numbers
 */
public record Authority(X509Certificate certificate, PrivateKey key, RandomGenerator random) {
    private static final Duration VALID = Duration.ofDays(3650);
    private static final int SERIAL_BITS = 120;
    private static final String SIGNED_BY = "SHA256withECDSA";

    /** Clocks of a cluster may differ so much. */
    private static final Duration CLOCKS_APART = Duration.ofHours(1);

    /** Makes one that signs itself. */
    public static Authority create(Instant now, RandomGenerator random) throws IOException {
        BigInteger serial = serial(random);
        KeyPair keys = newKeys();
        X500Principal name =
                new X500Principal("CN=AnnealDB cluster " + serial.toString(16).substring(0, 8));
        JcaX509v3CertificateBuilder builder =
                new JcaX509v3CertificateBuilder(
                        name,
                        serial,
                        Date.from(now.minus(CLOCKS_APART)),
                        Date.from(now.plus(VALID)),
                        name,
                        keys.getPublic());
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        builder.addExtension(
                Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return new Authority(signed(builder, keys.getPrivate()), keys.getPrivate(), random);
    }

    public static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no elliptic curves", e);
        }
    }

    /**
     * @param role missing: the certificate does not say whom it is for, as those of other
     *     authorities
     * @param addresses names and IP addresses at which the holder is called
     */
    public X509Certificate sign(
            PublicKey key,
            Role role,
            String name,
            List<String> addresses,
            Instant now,
            Duration valid)
            throws IOException {
        JcaX509v3CertificateBuilder builder =
                new JcaX509v3CertificateBuilder(
                        certificate,
                        serial(random),
                        Date.from(now.minus(CLOCKS_APART)),
                        Date.from(now.plus(valid)),
                        new X500Principal(
                                (role == Role.MISSING ? "" : "OU=" + role.unit() + ",")
                                        + "CN="
                                        + name),
                        key);
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        KeyPurposeId[] purposes =
                role == Role.OPERATOR
                        ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
                        : new KeyPurposeId[] {
                            KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                        };
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        if (!addresses.isEmpty()) {
            GeneralName[] names =
                    addresses.stream().map(Authority::generalName).toArray(GeneralName[]::new);
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
        return signed(builder, this.key);
    }

    /**
     * Signs the list of what it has revoked. It is valid as long as the authority: a list that
     * somebody has to renew in time would lock a cluster out when they forget.
     *
     * @param revoked since when, by serial numbers
     */
    public X509CRL revoke(Map<BigInteger, Instant> revoked, Instant now) throws IOException {
        JcaX509v2CRLBuilder builder = new JcaX509v2CRLBuilder(certificate, Date.from(now));
        builder.setNextUpdate(certificate.getNotAfter());
        revoked.forEach((serial, since) ->
                builder.addCRLEntry(serial, Date.from(since), CRLReason.keyCompromise));
        try {
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate));
            builder.addExtension(
                    Extension.cRLNumber,
                    false,
                    new CRLNumber(BigInteger.valueOf(now.toEpochMilli())));
            return new JcaX509CRLConverter()
                    .getCRL(builder.build(new JcaContentSignerBuilder(SIGNED_BY).build(key)));
        } catch (OperatorCreationException | GeneralSecurityException e) {
            throw cannotSign(e);
        }
    }

    private static IOException cannotSign(Exception e) {
        return new IOException(
                "the authority's key cannot sign: " + e.getMessage() + ". It has to be EC", e);
    }

    private static GeneralName generalName(String address) {
        boolean ip = address.contains(":") || address.matches("[0-9.]+");
        return new GeneralName(ip ? GeneralName.iPAddress : GeneralName.dNSName, address);
    }

    private static BigInteger serial(RandomGenerator random) {
        byte[] bytes = new byte[SERIAL_BITS / Byte.SIZE];
        random.nextBytes(bytes);
        return new BigInteger(1, bytes).setBit(SERIAL_BITS - 1);
    }

    private static X509Certificate signed(X509v3CertificateBuilder builder, PrivateKey key)
            throws IOException {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(
                            builder.build(new JcaContentSignerBuilder(SIGNED_BY).build(key)));
        } catch (OperatorCreationException | GeneralSecurityException e) {
            throw cannotSign(e);
        }
    }
}
