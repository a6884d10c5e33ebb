package io.polarj.binlog.follow;

import com.github.shyiko.mysql.binlog.network.SSLSocketFactory;
import io.polarj.sql.parse.ast.ReplicaCommand.Option;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * TLS to the source. As in MySQL, SOURCE_SSL_CA verifies its certificate,
 * SOURCE_SSL_VERIFY_SERVER_CERT also its name, and without both the connection is only encrypted.
 */
final class SourceTls implements SSLSocketFactory {
  private static final String PEM_START = "-----BEGIN";

  private final Channel channel;
  private final SSLContext context;

  SourceTls(Channel channel) throws IOException {
    this.channel = channel;
    try {
      context = SSLContext.getInstance("TLS");
      context.init(null, trust(), null);
    } catch (GeneralSecurityException | IOException e) {
      throw new IOException("cannot use SOURCE_SSL_CA: " + e, e);
    }
  }

  /**
   * SOURCE_SSL_CA is a path or, since the primary can move to another host, the PEM text itself.
   */
  static boolean isInline(String authority) {
    return authority.contains(PEM_START);
  }

  /** Null selects the JDK's authorities. */
  private TrustManager[] trust() throws GeneralSecurityException, IOException {
    String authority = channel.text(Option.SSL_CA);
    if (authority.isEmpty()) {
      return channel.on(Option.SSL_VERIFY_SERVER_CERT)
          ? null
          : new TrustManager[] {new AnyServer()};
    }
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    try (InputStream pem =
        isInline(authority)
            ? new ByteArrayInputStream(authority.getBytes(StandardCharsets.UTF_8))
            : new BufferedInputStream(Files.newInputStream(Path.of(authority)))) {
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        store.setCertificateEntry("authority " + store.size(), each);
      }
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }

  @Override
  public SSLSocket createSocket(Socket plain) throws SocketException {
    try {
      SSLSocket socket =
          (SSLSocket)
              context
                  .getSocketFactory()
                  .createSocket(plain, channel.text(Option.HOST), plain.getPort(), true);
      if (channel.on(Option.SSL_VERIFY_SERVER_CERT)) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
      }
      return socket;
    } catch (IOException e) {
      throw new SocketException("cannot start TLS", e);
    }
  }

  private static final class AnyServer implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {
      throw new UnsupportedOperationException("this end is the client");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {
      // The user has named no authority, and asked only for encryption.
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
