package io.polarj.server.pfs;

import picocli.CommandLine.Option;

/** The option that selects a snapshot instead of the live volume. */
final class SnapshotOption {
  @Option(
      names = "--snapshot",
      paramLabel = "N",
      defaultValue = "0",
      description = "Read this snapshot of the volume (see `polarj ctl snapshot list`).")
  private int number;

  /** The snapshot number, or 0 for the live volume. */
  int number() {
    return number;
  }
}
