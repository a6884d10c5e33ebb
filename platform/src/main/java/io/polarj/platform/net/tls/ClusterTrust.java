package io.polarj.platform.net.tls;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Accepts every current certificate of the cluster's authority. Host names are not compared: all
 * hosts have the same rights, and address translation may give a host any address. Thread-safe.
 */
public final class ClusterTrust extends X509ExtendedTrustManager {
  /** TLS 1.3 does not name its key exchange, so JSSE passes this type. */
  static final String ANY_KEY_EXCHANGE = "UNKNOWN";

  private interface Validation {
    void run() throws CertificateException;
  }

  private final Supplier<X509TrustManager> authorities;

  ClusterTrust(Supplier<X509TrustManager> authorities) {
    this.authorities = authorities;
  }

  /** Trusts the authorities in a PEM file. */
  public static ClusterTrust of(Path file) throws IOException {
    X509TrustManager authorities = pkix(Pem.read(file).certificates());
    return new ClusterTrust(() -> authorities);
  }

  /** Validates certificates against these authorities, without comparing host names. */
  public static X509TrustManager pkix(List<X509Certificate> authorities) throws IOException {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (X509Certificate authority : authorities) {
        store.setCertificateEntry("authority-" + store.size(), authority);
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return (X509TrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot set up certificate validation: " + e, e);
    }
  }

  private static void check(X509Certificate certificate, Validation validation)
      throws CertificateException {
    String subject = "the certificate of " + name(certificate.getSubjectX500Principal().getName());
    Instant now = Instant.now();
    if (now.isAfter(certificate.getNotAfter().toInstant())) {
      throw new CertificateException(
          subject + " expired at " + certificate.getNotAfter().toInstant());
    }
    if (now.isBefore(certificate.getNotBefore().toInstant())) {
      throw new CertificateException(
          "%s is not valid before %s (check the hosts' clocks)"
              .formatted(subject, certificate.getNotBefore().toInstant()));
    }
    try {
      validation.run();
    } catch (CertificateException e) {
      throw new CertificateException(
          "%s is not a host certificate of this cluster's authority (its issuer is %s)"
              .formatted(subject, name(certificate.getIssuerX500Principal().getName())),
          e);
    }
  }

  /** A peer chooses its names, so control characters must not reach the log. */
  private static String name(String distinguished) {
    return distinguished.replaceFirst("^CN=", "").replaceAll("\\p{Cntrl}", "?");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain[0], () -> authorities.get().checkClientTrusted(chain, type));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain[0], () -> authorities.get().checkServerTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }

  /** Names no issuer, so that a peer presents a foreign certificate and the error can name it. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
