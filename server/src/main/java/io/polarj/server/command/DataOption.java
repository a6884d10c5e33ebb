package io.polarj.server.command;

import io.polarj.server.config.DataDirectory;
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

  public Path path() {
    return data.toAbsolutePath().normalize();
  }
}
