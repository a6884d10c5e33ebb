package io.polarj.server.security;

import io.polarj.platform.net.tls.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** Signs X.509 certificates with an authority's ECDSA P-256 key, and returns them in PEM. */
record Certificates(X500Principal authority, KeyPair authorityKeys) {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(30 * 365);

  /** A certificate is valid at once on a host whose clock is behind by up to this much. */
  private static final Duration CLOCK_SKEW = Duration.ofDays(1);

  static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  /** Returns the private key and the certificate of a new authority, with a unique name. */
  static String newAuthority(String name) throws IOException, GeneralSecurityException {
    KeyPair keys = newKeys();
    X500Principal subject = new X500Principal("CN=%s %08x".formatted(name, RANDOM.nextInt()));
    return withKey(keys, new Certificates(subject, keys).forAuthority(AUTHORITY_VALIDITY));
  }

  /** Opens a file with the result of {@link #newAuthority}. */
  static Certificates read(Path file) throws IOException {
    Pem pem = Pem.read(file);
    X509Certificate certificate = pem.certificates().getFirst();
    return new Certificates(
        certificate.getSubjectX500Principal(),
        new KeyPair(certificate.getPublicKey(), pem.privateKey()));
  }

  static String withKey(KeyPair keys, String certificate) {
    return Pem.block(Pem.PRIVATE_KEY, keys.getPrivate().getEncoded()) + certificate;
  }

  String forAuthority(Duration validity) throws IOException, GeneralSecurityException {
    return sign(
        builder(authority, authorityKeys.getPublic(), validity)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)));
  }

  /** {@code names}: the host names and IP addresses that browsers and SQL clients verify. */
  String forHost(String host, List<String> names, PublicKey key, Duration validity)
      throws IOException, GeneralSecurityException {
    GeneralName[] alternatives =
        Stream.concat(names.stream(), Stream.of("localhost", "127.0.0.1"))
            .distinct()
            .map(name ->
                new GeneralName(
                    IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
            .toArray(GeneralName[]::new);
    KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    return sign(
        builder(new X500Principal("CN=" + host), key, validity)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
            .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
            .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives)));
  }

  private X509v3CertificateBuilder builder(X500Principal subject, PublicKey key, Duration validity)
      throws IOException, GeneralSecurityException {
    Instant now = Instant.now();
    JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
    return new JcaX509v3CertificateBuilder(
            authority,
            new BigInteger(127, RANDOM).add(BigInteger.ONE),
            Date.from(now.minus(CLOCK_SKEW)),
            Date.from(now.plus(validity)),
            subject,
            key)
        .addExtension(
            Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key))
        .addExtension(
            Extension.authorityKeyIdentifier,
            false,
            identifiers.createAuthorityKeyIdentifier(authorityKeys.getPublic()));
  }

  private String sign(X509v3CertificateBuilder certificate)
      throws IOException, GeneralSecurityException {
    try {
      var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(authorityKeys.getPrivate());
      return Pem.block(Pem.CERTIFICATE, certificate.build(signer).getEncoded());
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException(e.getMessage(), e);
    }
  }
}
