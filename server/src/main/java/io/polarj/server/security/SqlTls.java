package io.polarj.server.security;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.sql.error.SqlError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Connection;
import org.mariadb.jdbc.Driver;
import org.mariadb.jdbc.export.SslMode;

/** The TLS contexts of a SQL port, and the connections of PolarJ's own clients to it. */
public final class SqlTls {
  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  private SqlTls() {}

  /** Connects as configured, or with unverified TLS if the server refuses an unencrypted client. */
  public static Connection connect(Configuration options) throws SQLException {
    try {
      return Driver.connect(options);
    } catch (SQLException e) {
      if (e.getErrorCode() != SqlError.SECURE_TRANSPORT_REQUIRED.code()
          || options.sslMode() != SslMode.DISABLE) {
        throw e;
      }
      return Driver.connect(options.toBuilder().sslMode("trust").build());
    }
  }

  /** Presents tls.certificate, the host's certificate or the generated one. Null without any. */
  public static SslContext forClients(Settings settings) {
    ClientAuthorities clients = clientAuthorities(settings);
    Optional<Path> generated =
        settings
            .generatedTlsDirectory()
            .map(directory -> directory.resolve(GeneratedCertificate.SERVER_FILE))
            .filter(Files::exists);
    if (generated.isPresent()) {
      return withGeneratedCertificate(generated.get(), clients);
    }
    String certificate = settings.get(ClientKeys.TLS_CERTIFICATE);
    if (certificate.isEmpty()) {
      return withHostCertificate(settings, clients);
    }
    try {
      return new RenewableSslContext(
          Path.of(certificate), Path.of(settings.get(ClientKeys.TLS_KEY)), clients);
    } catch (IOException e) {
      throw new StartException("settings tls.certificate and tls.key: " + e.getMessage(), e);
    }
  }

  /** Null if clients are asked for no certificate. */
  private static ClientAuthorities clientAuthorities(Settings settings) {
    String file = settings.get(ClientKeys.TLS_CLIENT_CA);
    try {
      return file.isEmpty() ? null : new ClientAuthorities(Path.of(file));
    } catch (IOException e) {
      throw new StartException("setting tls.client.ca: " + e.getMessage(), e);
    }
  }

  private static SslContext withHostCertificate(Settings settings, ClientAuthorities clients) {
    Optional<MutualTls> host = ClusterSecurity.tls(settings);
    if (clients == null) {
      return host.map(tls -> server(tls.context(), ClientAuth.NONE, PROTOCOLS)).orElse(null);
    }
    if (host.isEmpty()) {
      throw new StartException(
          "tls.client.ca needs TLS, but the cluster has no certificate; set tls.generate = always,"
              + " or tls.certificate and tls.key");
    }
    return server(MutualTls.context(host.get().keys(), clients), ClientAuth.OPTIONAL, PROTOCOLS);
  }

  private static SslContext withGeneratedCertificate(Path file, ClientAuthorities clients) {
    try {
      return new RenewableSslContext(file, clients);
    } catch (IOException e) {
      throw new StartException(
          "%s. Delete the files in %s and restart the cluster to get new ones"
              .formatted(e.getMessage(), file.getParent()),
          e);
    }
  }

  /** The expiry of what {@link #forClients} presents, unless that is the host's certificate. */
  public static Optional<Instant> expiry(SslContext forClients) {
    return forClients instanceof RenewableSslContext own
        ? Optional.of(own.expiry())
        : Optional.empty();
  }

  /** Mutual TLS with the cluster's certificates. Null for a cluster without them. */
  public static SslContext forStandbys(Settings settings) {
    return ClusterSecurity.tls(settings)
        .map(tls -> server(tls.context(), ClientAuth.REQUIRE, "TLSv1.3"))
        .orElse(null);
  }

  private static SslContext server(SSLContext context, ClientAuth clientAuth, String... protocols) {
    return new JdkSslContext(
        context,
        /* isClient= */ false,
        /* ciphers= */ null,
        IdentityCipherSuiteFilter.INSTANCE,
        ApplicationProtocolConfig.DISABLED,
        clientAuth,
        protocols,
        /* startTls= */ false);
  }
}
