package io.polarj.engine.api;

/**
 * How rows are read. NONE reads from the snapshot. The other modes read the latest committed
 * version under a row lock that is held until the transaction ends.
 */
public enum LockMode {
  NONE,
  SHARED,
  EXCLUSIVE
}
