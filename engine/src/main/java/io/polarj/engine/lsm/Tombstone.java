package io.polarj.engine.lsm;

/** The value that hides a key's records in older sources. Every other value has a header. */
final class Tombstone {
  static final byte[] VALUE = {};

  private Tombstone() {}

  static boolean is(byte[] value) {
    return value.length == 0;
  }
}
