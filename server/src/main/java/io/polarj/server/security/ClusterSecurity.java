package io.polarj.server.security;

import io.polarj.platform.net.tls.MutualTls;
import io.polarj.server.config.CtrlKeys;
import io.polarj.server.config.ProcessKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The certificates and secrets that a host's settings name. */
public final class ClusterSecurity {
  private static final String REMEDY =
      "`polarj certs` creates and renews each host's files; see docs/operators/SECURITY.md";

  private ClusterSecurity() {}

  /** Returns nothing for a cluster without certificates. Throws if they are unusable. */
  public static Optional<MutualTls> tls(Settings settings) {
    return tls(settings, List.of());
  }

  /** For listeners, which refuse the connections that are meant for the other hosts. */
  public static Optional<MutualTls> tls(Settings settings, List<String> otherHosts) {
    String directory = settings.get(ProcessKeys.SECURITY_DIRECTORY);
    try {
      return directory.isEmpty()
          ? Optional.empty()
          : Optional.of(new MutualTls(Path.of(directory), otherHosts));
    } catch (IOException e) {
      throw new StartException(e.getMessage() + "; " + REMEDY, e);
    }
  }

  /** Refuses settings that would leave a cluster on several hosts open to its network. */
  public static void requireClosed(Settings settings) {
    if (tls(settings).isEmpty()) {
      throw new StartException(
          "a cluster on several hosts needs certificates: run `polarj certs --dir DIR HOST...`"
              + " once, and copy DIR/HOST to the subdirectory `security` of each host's data"
              + " directory");
    }
    if (settings.adminApi() && settings.get(CtrlKeys.CTRL_HTTP_TOKEN).isEmpty()) {
      throw missing("a token for its admin API", CtrlKeys.CTRL_HTTP_TOKEN.name());
    }
    settings
        .users()
        .forEach((user, password) -> {
          if (password.isEmpty()) {
            throw missing("a password for " + user, "user." + user + ".password");
          }
        });
  }

  private static StartException missing(String what, String setting) {
    return new StartException(
        "a cluster on several hosts needs %s: set %s to the same value on every host; %s"
            .formatted(what, setting, REMEDY));
  }
}
