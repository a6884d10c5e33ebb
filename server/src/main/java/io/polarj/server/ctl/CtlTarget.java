package io.polarj.server.ctl;

import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Keys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.nio.file.Path;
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
    return address != null ? new CtlClient(address) : local(data());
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
    String host = settings.get(Keys.CTRL_HTTP_HOST);
    String reachable = host.equals("0.0.0.0") ? "127.0.0.1" : host;
    String admin = reachable + ":" + cluster.adminPort();
    String token = settings.get(Keys.CTRL_HTTP_TOKEN);
    return DataDirectory.inUse(data)
        ? new CtlClient(admin, token)
        : new CtlClient(
            admin,
            token,
            "nothing runs in %1$s: `polarj up --data %1$s` starts it".formatted(data));
  }
}
