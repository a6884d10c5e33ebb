package io.polarj.server.security;

import io.polarj.platform.net.tls.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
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
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.NullMarked;

/**
 * Builds one certificate. All use of Bouncy Castle belongs here: a superclass from a signed JAR
 * keeps this class out of the AOT cache, and a cached class would make each starting JVM verify
 * that JAR.
 */
@NullMarked
final class CertificateBuilder extends JcaX509v3CertificateBuilder {
  private static final SecureRandom RANDOM = new SecureRandom();

  /** A certificate is valid at once on a host whose clock is behind by up to this much. */
  private static final Duration CLOCK_SKEW = Duration.ofDays(1);

  private final KeyPair authorityKeys;

  CertificateBuilder(Certificates signer, X500Principal subject, PublicKey key, Duration validity)
      throws IOException, GeneralSecurityException {
    super(
        signer.authority(),
        new BigInteger(127, RANDOM).add(BigInteger.ONE),
        Date.from(Instant.now().minus(CLOCK_SKEW)),
        Date.from(Instant.now().plus(validity)),
        subject,
        key);
    authorityKeys = signer.authorityKeys();
    JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
    addExtension(
        Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key));
    addExtension(
        Extension.authorityKeyIdentifier,
        false,
        identifiers.createAuthorityKeyIdentifier(authorityKeys.getPublic()));
  }

  String signForAuthority() throws IOException, GeneralSecurityException {
    addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
    addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
    return sign();
  }

  String signForHost(List<String> names) throws IOException, GeneralSecurityException {
    GeneralName[] alternatives =
        Stream.concat(names.stream(), Stream.of("localhost", "127.0.0.1"))
            .distinct()
            .map(name ->
                new GeneralName(
                    IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
            .toArray(GeneralName[]::new);
    KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
    addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
    addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives));
    return sign();
  }

  private String sign() throws IOException, GeneralSecurityException {
    try {
      var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(authorityKeys.getPrivate());
      return Pem.block(Pem.CERTIFICATE, build(signer).getEncoded());
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException(e.getMessage(), e);
    }
  }
}
