package io.polarj.server.config;

import java.util.Locale;

/** Where a cluster keeps the redo and the pages of its database. */
public enum StorageMode {
  /** In files of the PolarFS volume. */
  POLARFS,
  /** On log nodes and page servers. */
  LOG;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
