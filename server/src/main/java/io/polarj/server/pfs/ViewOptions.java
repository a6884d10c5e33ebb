package io.polarj.server.pfs;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of commands that read files from a snapshot or a damaged volume. */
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

  /** Whether unreadable files are expected. */
  boolean damaged() {
    return damaged;
  }
}
