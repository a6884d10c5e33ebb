package io.polarj.engine.lsm.block;

/** Where the compressed blocks of one extent are stored. Thread-safe. */
public interface BlockSource {
  byte[] read(int offset, int length);

  /** Whether a read needs no request to the cold store. */
  boolean isLocal();

  /** A hint that these bytes will be read soon. Never blocks. */
  default void prefetch(int offset, int length) {}
}
