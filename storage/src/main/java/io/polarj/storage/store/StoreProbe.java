package io.polarj.storage.store;

import io.polarj.platform.loop.Probe;

/** Rare events on a disk. The names are exported as metrics. See {@link Probe}. */
public enum StoreProbe implements Probe {
  /** Recovery found a WAL record with a damaged body. */
  RECORD_WITHOUT_BODY,
  /** One checkpoint area was torn or unwritten, so recovery used the other. */
  ONE_CHECKPOINT_ONLY,
  /** Entries that pinned the WAL were rewritten at its end. */
  ENTRIES_MOVED,
  /** Free blocks were released to the host file system. */
  SPACE_GIVEN_BACK,
  DISK_FAILED
}
