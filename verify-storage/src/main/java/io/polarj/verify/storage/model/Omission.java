package io.polarj.verify.storage.model;

/** A correction that a check can omit to show that it is necessary. */
enum Omission {
  /** Votes ignore the barrier, and a merge takes entries from any segment. */
  SEGMENTS,
  /** Merged entries keep their old ballot. */
  RESTAMPING,
  /** An uncommitted entry in the preceding slot is trusted. */
  DISTRUST_OF_UNCOMMITTED_ENTRIES
}
