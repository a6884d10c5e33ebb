package io.polarj.server.container;

import static io.polarj.server.container.MysqlEnvironment.Variable.MYSQL_ALLOW_EMPTY_PASSWORD;
import static io.polarj.server.container.MysqlEnvironment.Variable.MYSQL_RANDOM_ROOT_PASSWORD;
import static io.polarj.server.container.MysqlEnvironment.Variable.MYSQL_ROOT_PASSWORD;

import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ContainerSettings;
import io.polarj.server.config.CtrlKeys;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.FailoverKeys;
import io.polarj.server.config.ProcessKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Derives a container's settings, and refuses those that would leave a public port unprotected. */
@NullMarked
record ContainerSetup(MysqlEnvironment environment, ServerOptions options, Consumer<String> out) {
  /** Stores the settings only if they are accepted. */
  Settings applyTo(ContainerSettings settings) throws IOException {
    options
        .settings()
        .forEach((key, option) -> settings.set(option.spelling(), key, option.value()));
    settings.setDefault(ClientKeys.MYSQL_HOST, "0.0.0.0");
    if (InetAddress.getByName(settings.effective().get(ClientKeys.MYSQL_HOST))
        .isAnyLocalAddress()) {
      settings.setDefault(ClientKeys.MYSQL_ADVERTISED_HOST, "127.0.0.1");
    }
    // The proxy and each node drain in turn, and the whole stop has less than ten seconds.
    settings.setDefault(FailoverKeys.DRAIN_TIMEOUT, "1s");
    // The first start zero-fills two redo files, which takes seconds at their usual size.
    settings.setDefault(DatabaseKeys.REDO_FILE_SIZE, "8M");

    boolean random = environment.isOn(MYSQL_RANDOM_ROOT_PASSWORD);
    String password = random ? "" : environment.get(MYSQL_ROOT_PASSWORD);
    boolean generated = false;
    if (password.isEmpty() && rootPassword(settings.effective()).isEmpty()) {
      String stored = settings.storedRootPassword();
      generated = random && stored.isEmpty();
      password = generated ? randomPassword() : stored;
    }
    if (!password.isEmpty()) {
      settings.set(MYSQL_ROOT_PASSWORD.name(), "user.root.password", password);
    }

    Settings effective = settings.effective();
    requireProtected(effective);
    settings.store();
    if (generated) {
      out.accept("GENERATED ROOT PASSWORD: " + password);
    }
    return effective;
  }

  static String rootPassword(Settings settings) {
    return settings.users().getOrDefault("root", "");
  }

  private static String randomPassword() {
    byte[] bytes = new byte[16];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private void requireProtected(Settings settings) throws IOException {
    String host = settings.get(ClientKeys.MYSQL_HOST);
    for (var user : settings.users().entrySet()) {
      if (user.getValue().isEmpty() && isPublic(host)) {
        String problem =
            "%s has no password, and SQL is to listen on %s".formatted(user.getKey(), host);
        if (!environment.isOn(MYSQL_ALLOW_EMPTY_PASSWORD)) {
          throw new StartException(
              problem
                  + "; set "
                  + (user.getKey().equals("root")
                      ? "MYSQL_ROOT_PASSWORD or MYSQL_RANDOM_ROOT_PASSWORD=yes"
                      : "user." + user.getKey() + ".password"));
        }
        out.accept("warning: " + problem + "; use MYSQL_ALLOW_EMPTY_PASSWORD only in tests");
      }
    }
    if (settings.adminApi()
        && isPublic(settings.get(CtrlKeys.CTRL_HTTP_HOST))
        && settings.get(CtrlKeys.CTRL_HTTP_TOKEN).isEmpty()) {
      throw new StartException("ctrl.http.host is not a loopback address; set ctrl.http.token");
    }
    if (isPublic(settings.get(ProcessKeys.INTERNAL_HOST))
        && settings.get(ProcessKeys.SECURITY_DIRECTORY).isEmpty()) {
      throw new StartException("internal.host is not a loopback address; set security.directory");
    }
  }

  private static boolean isPublic(String host) throws IOException {
    return !InetAddress.getByName(host).isLoopbackAddress();
  }
}
