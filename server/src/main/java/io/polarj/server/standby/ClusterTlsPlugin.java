package io.polarj.server.standby;

import io.polarj.platform.net.tls.MutualTls;
import io.polarj.sql.protocol.StandbyChannel;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.HostAddress;
import org.mariadb.jdbc.export.ExceptionFactory;
import org.mariadb.jdbc.plugin.TlsSocketPlugin;

/**
 * Lets MariaDB Connector/J use the host's certificate. The driver finds the plugin as a service;
 * its {@code keyStore} option names the security directory.
 */
public final class ClusterTlsPlugin implements TlsSocketPlugin {
  static final String TYPE = "polarj-cluster";

  /** A standby reconnects often, and a partly copied renewal must not interrupt it. */
  private static final Map<String, MutualTls> LOADED = new ConcurrentHashMap<>();

  @Override
  public String type() {
    return TYPE;
  }

  @Override
  public TrustManager[] getTrustManager(
      Configuration options, ExceptionFactory errors, HostAddress server) throws SQLException {
    return new TrustManager[] {tls(options).trust()};
  }

  @Override
  public KeyManager[] getKeyManager(Configuration options, ExceptionFactory errors)
      throws SQLException {
    return new KeyManager[] {tls(options).keys()};
  }

  private static MutualTls tls(Configuration options) throws SQLException {
    String directory = options.keyStore();
    try {
      if (!LOADED.containsKey(directory)) {
        LOADED.putIfAbsent(directory, new MutualTls(Path.of(directory)));
      }
      return LOADED.get(directory);
    } catch (IOException e) {
      throw new SQLException(e.getMessage(), e);
    }
  }

  @Override
  public SSLSocket createSocket(Socket plain, SSLSocketFactory factory) throws IOException {
    SSLSocket socket = TlsSocketPlugin.super.createSocket(plain, factory);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setServerNames(List.of(new SNIHostName(StandbyChannel.TLS_SERVER_NAME)));
    socket.setSSLParameters(parameters);
    return socket;
  }

  @Override
  public void verify(String host, SSLSession session, long connectionId) throws SSLException {
    throw new SSLException("cluster certificates are not bound to host names; use verify-ca");
  }
}
