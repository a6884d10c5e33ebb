package io.polarj.server.command;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The {@code --data} option. */
public final class DataOption {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The cluster's data directory (default: ./polarj-data).")
  private Path data = Path.of("polarj-data");

  void set(Path directory) {
    data = directory;
  }

  public Path path() {
    return data.toAbsolutePath().normalize();
  }
}
