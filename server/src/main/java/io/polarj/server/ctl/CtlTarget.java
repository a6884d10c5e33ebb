package io.polarj.server.ctl;

import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Keys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.security.AdminPort;
import java.net.URI;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Which PolarCtrl is meant, and how its answers are shown. */
final class CtlTarget {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "polarj-data",
      description = "The cluster's data directory (default: ./polarj-data).")
  private Path data;

  @Option(
      names = "--ctrl",
      paramLabel = "HOST:PORT",
      description = "The admin API of PolarCtrl; no data directory is needed then.")
  private String address;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description =
          "With --ctrl: use HTTPS, and verify PolarCtrl against the cluster's ca.pem (default:"
              + " POLARJ_CA). The token is read from POLARJ_TOKEN.")
  private Path authority;

  @Option(names = "--json", description = "Print PolarCtrl's response as JSON.")
  private boolean json;

  boolean json() {
    return json;
  }

  Path data() {
    return data.toAbsolutePath().normalize();
  }

  /** Whether the address was given, so that the data directory does not matter. */
  boolean remote() {
    return address != null;
  }

  CtlClient open() {
    if (address == null && authority != null) {
      throw new StartException("--ca requires --ctrl HOST:PORT");
    }
    return address == null
        ? local(data())
        : new CtlClient(
            address,
            AdminCredentials.ofEnvironment(Optional.ofNullable(authority)),
            CtlClient.UNREACHABLE_ADVICE);
  }

  static CtlClient local(Path data) {
    ClusterIdentity cluster = ClusterIdentity.read(data);
    if (cluster == null) {
      throw new StartException(
          "there is no cluster in " + data + "; name it with --data DIR or --ctrl HOST:PORT");
    }
    Settings settings = Settings.read(data);
    if (!settings.adminApi()) {
      throw new StartException("the setting ctrl.http.host is off: PolarCtrl has no admin API");
    }
    if (cluster.multiHost()) {
      // This host's own instance is the most likely to answer, and redirects if it is a standby.
      return new CtlClient(
          cluster.polarCtrlInstances().stream()
              .sorted(Comparator.comparing(instance -> !instance.equals(cluster.localPolarCtrl())))
              .map(instance ->
                  URI.create(AdminPort.url(instance.host(), cluster.adminPort(), settings))
                      .getAuthority())
              .toList(),
          AdminCredentials.of(settings),
          "start a host with the role polarctrl");
    }
    String host = settings.get(Keys.CTRL_HTTP_HOST);
    String reachable = host.equals("0.0.0.0") ? "127.0.0.1" : host;
    String admin = reachable + ":" + cluster.adminPort();
    return DataDirectory.inUse(data)
        ? CtlClient.of(admin, settings)
        : new CtlClient(
            admin,
            AdminCredentials.of(settings),
            "nothing runs in %1$s: `polarj up --data %1$s` starts it".formatted(data));
  }
}
