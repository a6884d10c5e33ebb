package io.polarj.engine.api;

/** A point in a transaction; opaque to callers. */
public interface Savepoint {
  /** An estimate of the heap that keeping this point retains, beyond a small object. */
  @Internal
  default long retainedBytes() {
    return 0;
  }
}
