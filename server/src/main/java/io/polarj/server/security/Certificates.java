package io.polarj.server.security;

import io.polarj.platform.net.tls.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** Signs X.509 certificates with an authority's ECDSA P-256 key, and returns them in PEM. */
record Certificates(X500Principal authority, KeyPair authorityKeys) {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(30 * 365);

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
    return new CertificateBuilder(this, authority, authorityKeys.getPublic(), validity)
        .signForAuthority();
  }

  /** {@code names}: the host names and IP addresses that browsers and SQL clients verify. */
  String forHost(String host, List<String> names, PublicKey key, Duration validity)
      throws IOException, GeneralSecurityException {
    return new CertificateBuilder(this, new X500Principal("CN=" + host), key, validity)
        .signForHost(names);
  }
}
