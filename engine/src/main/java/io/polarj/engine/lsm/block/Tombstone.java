package io.polarj.engine.lsm.block;

/** The value that hides a key's records in older sources. Every other value has a header. */
public final class Tombstone {
  public static final byte[] VALUE = {};

  private Tombstone() {}

  public static boolean is(byte[] value) {
    return value.length == 0;
  }
}
