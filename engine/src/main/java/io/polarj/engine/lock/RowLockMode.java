package io.polarj.engine.lock;

import io.polarj.engine.api.LockMode;
import java.util.ArrayList;
import java.util.List;

/** What a row lock covers: an index record, the gap before the record, or both (next-key). */
public enum RowLockMode {
  EXCLUSIVE_NEXT_KEY(LockBits.EXCLUSIVE | LockBits.EXCLUSIVE_GAP, "X"),
  SHARED_NEXT_KEY(LockBits.SHARED | LockBits.SHARED_GAP, "S"),
  EXCLUSIVE_RECORD(LockBits.EXCLUSIVE, "X,REC_NOT_GAP"),
  SHARED_RECORD(LockBits.SHARED, "S,REC_NOT_GAP"),
  EXCLUSIVE_GAP(LockBits.EXCLUSIVE_GAP, "X,GAP"),
  SHARED_GAP(LockBits.SHARED_GAP, "S,GAP"),
  /** Waits for the gap locks of other transactions. It blocks nothing and is never stored. */
  INSERT_INTENTION(0, "X,GAP,INSERT_INTENTION");

  final int bits;

  /** InnoDB's name for the mode. */
  final String label;

  RowLockMode(int bits, String label) {
    this.bits = bits;
    this.label = label;
  }

  public static RowLockMode record(LockMode mode) {
    return mode == LockMode.EXCLUSIVE ? EXCLUSIVE_RECORD : SHARED_RECORD;
  }

  public static RowLockMode gap(LockMode mode) {
    return mode == LockMode.EXCLUSIVE ? EXCLUSIVE_GAP : SHARED_GAP;
  }

  public static RowLockMode nextKey(LockMode mode) {
    return mode == LockMode.EXCLUSIVE ? EXCLUSIVE_NEXT_KEY : SHARED_NEXT_KEY;
  }

  /** The lock bits of another transaction that a request in this mode has to wait for. */
  int conflicts() {
    return switch (this) {
      case EXCLUSIVE_NEXT_KEY, EXCLUSIVE_RECORD -> LockBits.RECORD;
      case SHARED_NEXT_KEY, SHARED_RECORD -> LockBits.EXCLUSIVE;
      case EXCLUSIVE_GAP, SHARED_GAP -> 0;
      case INSERT_INTENTION -> LockBits.GAP;
    };
  }

  /** The fewest modes that add up to the bits. */
  static List<RowLockMode> of(int bits) {
    List<RowLockMode> modes = new ArrayList<>(1);
    int remaining = bits;
    for (RowLockMode mode : values()) {
      if (remaining != 0 && (remaining & mode.bits) == mode.bits) {
        modes.add(mode);
        remaining &= ~mode.bits;
      }
    }
    return modes;
  }
}
