package io.polarj.engine.btree;

/** Observes the check of an {@link IndexStore}. It may run under a latch and must read no page. */
public interface CheckListener {
  CheckListener NONE = new CheckListener() {};

  /** Receives each record in key order, until the first finding. */
  default void record(byte[] key, byte[] value) {}

  /** The check has read about this many more bytes. */
  default void advanced(long bytes) {}
}
