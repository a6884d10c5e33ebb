package io.polarj.server.security;

import io.polarj.platform.net.tls.ClusterTrust;
import io.polarj.platform.net.tls.FileChanges;
import io.polarj.platform.net.tls.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the certificates of SQL clients against the authorities in a PEM file, which it loads
 * again for the first handshake after a change. Thread-safe.
 */
@NullMarked
final class ClientAuthorities implements X509TrustManager {
  private static final Logger LOG = LoggerFactory.getLogger(ClientAuthorities.class);

  private final Path file;
  private final FileChanges changes;
  private X509TrustManager authorities;

  ClientAuthorities(Path file) throws IOException {
    this.file = file;
    changes = new FileChanges(file);
    authorities = ClusterTrust.pkix(Pem.read(file).certificates());
  }

  private synchronized X509TrustManager current() {
    if (changes.poll()) {
      try {
        authorities = ClusterTrust.pkix(Pem.read(file).certificates());
        LOG.info("loaded the authorities for client certificates in {}", file);
      } catch (IOException e) {
        LOG.warn("the previous authorities for clients stay in use: {}", e.getMessage());
      }
    }
    return authorities;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    chain[0].checkValidity(); // PKIX skips this for a certificate that is itself in the file.
    current().checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("these authorities verify only clients");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return current().getAcceptedIssuers();
  }
}
