package io.polarj.server.pfs;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** For tools that read the files of a volume, be they whole or not. */
final class ViewOptions {
  @Mixin private final SnapshotOption snapshot = new SnapshotOption();

  @Option(
      names = "--damaged",
      description = {
        "Read the intact files of a volume with damaged metadata.",
        "Damaged files are listed on standard error and give an I/O error."
      })
  private boolean damaged;

  SnapshotOption snapshot() {
    return snapshot;
  }

  /** Whether what can't be read is to be expected. */
  boolean damaged() {
    return damaged;
  }
}
