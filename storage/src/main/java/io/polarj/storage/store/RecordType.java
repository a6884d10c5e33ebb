package io.polarj.storage.store;

/** The record types of the WAL. They are stored and must not change. */
final class RecordType {
  static final int CREATE = 1;
  static final int DELETE = 2;
  static final int ENTRY = 3;
  static final int TRUNCATE = 4;
  static final int HARD_STATE = 5;
  static final int SNAPSHOT = 6;
  static final int DETACH = 7;
  static final int NAMES = 8;

  private RecordType() {}
}
