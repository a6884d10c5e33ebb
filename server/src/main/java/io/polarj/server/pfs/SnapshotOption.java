package io.polarj.server.pfs;

import picocli.CommandLine.Option;

/** For tools that look at a volume as it is, or as a snapshot of it shows. */
final class SnapshotOption {
  @Option(
      names = "--snapshot",
      paramLabel = "N",
      defaultValue = "0",
      description = "Read this snapshot of the volume (see `polarj ctl snapshot list`).")
  private int number;

  /** 0: the volume as it is. */
  int number() {
    return number;
  }
}
