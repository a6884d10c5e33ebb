package io.polarj.server.command;

import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.InstanceDirectory;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The {@code --data} option. */
public final class DataOption {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The cluster's data directory (default: POLARJ_DATA, or ./polarj-data).")
  private Path data = DataDirectory.defaultPath();

  void set(Path directory) {
    data = directory;
  }

  /** For a command that applies to the whole pool, or only to its default instance. */
  public Path path() {
    return InstanceDirectory.requirePool(ofAnyInstance());
  }

  /** An instance's roles and scheduled jobs get its {@link InstanceDirectory}. */
  Path ofAnyInstance() {
    return data.toAbsolutePath().normalize();
  }
}
