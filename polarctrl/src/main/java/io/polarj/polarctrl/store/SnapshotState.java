package io.polarj.polarctrl.store;

/** The state of a snapshot. The names are stored. */
public enum SnapshotState {
  /** Requested, but not yet taken by every chunk. */
  TAKING,
  /** Every chunk has it, durably. */
  READY,
  /** Ready, and the volume is being restored from it. */
  RESTORING,
  /** No longer usable, but not yet deleted by every chunk. */
  DELETING
}
