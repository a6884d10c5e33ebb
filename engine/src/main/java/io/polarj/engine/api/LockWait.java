package io.polarj.engine.api;

/** How a locking read handles a row that another transaction has locked. */
public enum LockWait {
  WAIT,
  NOWAIT,
  SKIP_LOCKED
}
