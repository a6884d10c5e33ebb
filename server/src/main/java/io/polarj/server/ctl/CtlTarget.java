package io.polarj.server.ctl;

import io.polarj.server.admin.AdminCredentials;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.StartException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select a PolarCtrl and the output format. */
final class CtlTarget {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The cluster's data directory (default: POLARJ_DATA, or ./polarj-data).")
  private Path data = DataDirectory.defaultPath();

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
    return InstanceDirectory.requirePool(data.toAbsolutePath().normalize());
  }

  /** Whether {@code --ctrl} was given, in which case the data directory is not used. */
  boolean remote() {
    return address != null;
  }

  CtlClient open() {
    if (address == null && authority != null) {
      throw new StartException("--ca requires --ctrl HOST:PORT");
    }
    return address == null
        ? CtlClient.local(data())
        : new CtlClient(
            address,
            AdminCredentials.ofEnvironment(Optional.ofNullable(authority)),
            CtlClient.UNREACHABLE_ADVICE);
  }
}
