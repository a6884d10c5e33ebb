package io.polarj.server.standby;

import io.polarj.platform.net.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.SQLException;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.HostAddress;

/**
 * How a {@link SiteClient} secures its connection. With neither value set, it does not.
 *
 * @param authority a PEM file to verify the server against; it takes precedence
 * @param securityDirectory the host's certificates, for mutual TLS
 */
record SiteTls(String authority, String securityDirectory) {
  /** The driver's options for the address and for TLS. */
  Configuration.Builder options(Address server) throws SQLException {
    Configuration.Builder options =
        Configuration.parse("jdbc:mariadb://").toBuilder()
            .addresses(HostAddress.from(server.host(), server.port()));
    if (!authority.isEmpty()) {
      return options.sslMode("verify-full").serverSslCert(authority);
    }
    if (securityDirectory.isEmpty()) {
      return options.sslMode("disable");
    }
    try {
      // The driver would send a host name as the TLS server name, in place of the plugin's.
      String ip = InetAddress.getByName(server.host()).getHostAddress();
      return options
          .addresses(HostAddress.from(ip, server.port()))
          .sslMode("verify-ca")
          .tlsSocketType(ClusterTlsPlugin.TYPE)
          .keyStore(securityDirectory);
    } catch (UnknownHostException e) {
      throw new SQLException("unknown host " + server.host(), e);
    }
  }
}
