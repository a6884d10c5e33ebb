package io.polarj.platform.net.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.X509TrustManager;

/** One verified version of a host's certificate files. */
record HostCertificate(PrivateKey key, List<X509Certificate> chain, X509TrustManager authorities) {

  /** Refuses files with which peers would refuse this host. */
  static HostCertificate load(Path directory) throws IOException {
    Path file = directory.resolve(MutualTls.HOST_FILE);
    Pem own = Pem.read(file);
    HostCertificate loaded =
        new HostCertificate(
            own.privateKey(),
            own.certificates(),
            ClusterTrust.pkix(
                Pem.read(directory.resolve(MutualTls.AUTHORITY_FILE)).certificates()));
    try {
      ClusterTrust trust = new ClusterTrust(loaded::authorities);
      trust.checkClientTrusted(loaded.chainArray(), ClusterTrust.ANY_KEY_EXCHANGE);
      trust.checkServerTrusted(loaded.chainArray(), ClusterTrust.ANY_KEY_EXCHANGE);
      loaded.checkKey();
    } catch (GeneralSecurityException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
    return loaded;
  }

  X509Certificate[] chainArray() {
    return chain.toArray(X509Certificate[]::new);
  }

  private void checkKey() throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(
            switch (key.getAlgorithm()) {
              case "EC" -> "SHA256withECDSA";
              case "RSA" -> "SHA256withRSA";
              default -> key.getAlgorithm();
            });
    signature.initSign(key);
    byte[] signed = signature.sign();
    signature.initVerify(chain.getFirst().getPublicKey());
    if (!signature.verify(signed)) {
      throw new CertificateException("the private key does not belong to the certificate");
    }
  }
}
