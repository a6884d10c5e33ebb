package io.polarj.server.admin;

import io.polarj.platform.net.tls.ClusterTrust;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.server.config.CtrlKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.security.ClusterSecurity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** What a tool needs to use an admin port. The token may be empty; without TLS it uses HTTP. */
public record AdminCredentials(String token, Optional<SSLContext> tls) {
  static AdminCredentials of(Settings settings) {
    return new AdminCredentials(
        settings.get(CtrlKeys.CTRL_HTTP_TOKEN),
        ClusterSecurity.tls(settings).map(MutualTls::context));
  }

  /** POLARJ_TOKEN, and the authority's certificate in {@code authority} or else in POLARJ_CA. */
  public static AdminCredentials ofEnvironment(Optional<Path> authority) {
    String token = variable("POLARJ_TOKEN").orElse("");
    if (!token.matches("[!-~]*")) {
      throw new StartException("POLARJ_TOKEN must consist of ASCII characters without spaces");
    }
    return new AdminCredentials(
        token,
        authority.or(() -> variable("POLARJ_CA").map(Path::of)).map(AdminCredentials::trusting));
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).map(String::strip).filter(v -> !v.isEmpty());
  }

  private static SSLContext trusting(Path authority) {
    try {
      return MutualTls.context(null, ClusterTrust.of(authority));
    } catch (IOException e) {
      throw new StartException(e.getMessage() + "; --ca must name the cluster's ca.pem", e);
    }
  }

  @Override
  public String toString() {
    return "AdminCredentials"; // keeps the token out of logs
  }
}
