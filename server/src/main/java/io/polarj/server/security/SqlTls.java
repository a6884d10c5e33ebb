package io.polarj.server.security;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.polarj.server.config.Keys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.File;
import javax.net.ssl.SSLException;

/** The TLS contexts of a SQL port. */
public final class SqlTls {
  private SqlTls() {}

  /** Presents tls.certificate, or else the host's certificate. Null if there is neither. */
  public static SslContext forClients(Settings settings) {
    String certificate = settings.get(Keys.TLS_CERTIFICATE);
    if (certificate.isEmpty()) {
      return withHostCertificate(settings, ClientAuth.NONE, "TLSv1.3", "TLSv1.2");
    }
    try {
      return SslContextBuilder.forServer(
              new File(certificate), new File(settings.get(Keys.TLS_KEY)))
          .build();
    } catch (SSLException | IllegalArgumentException e) {
      throw new StartException("settings tls.certificate and tls.key: " + e.getMessage(), e);
    }
  }

  /** Mutual TLS with the cluster's certificates. Null for a cluster without them. */
  public static SslContext forStandbys(Settings settings) {
    return withHostCertificate(settings, ClientAuth.REQUIRE, "TLSv1.3");
  }

  private static SslContext withHostCertificate(
      Settings settings, ClientAuth clientAuth, String... protocols) {
    return ClusterSecurity.tls(settings)
        .map(tls ->
            new JdkSslContext(
                tls.context(),
                /* isClient= */ false,
                /* ciphers= */ null,
                IdentityCipherSuiteFilter.INSTANCE,
                ApplicationProtocolConfig.DISABLED,
                clientAuth,
                protocols,
                /* startTls= */ false))
        .orElse(null);
  }
}
