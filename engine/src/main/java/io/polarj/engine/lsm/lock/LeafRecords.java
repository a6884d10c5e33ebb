package io.polarj.engine.lsm.lock;

import io.polarj.engine.lsm.block.Keys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A copy of the records of a {@link LockLeaf}, without long values. Guarded by its latch. */
public final class LeafRecords {
  private static final int MAX_VALUE_BYTES = 4096;

  /** A prefix of this length shows whether a value is kept. */
  static final int PREFIX_BYTES = MAX_VALUE_BYTES + 1;

  private final List<byte[]> keys = new ArrayList<>();
  private final List<byte[]> values = new ArrayList<>();

  int count() {
    return keys.size();
  }

  int find(byte[] key) {
    return Collections.binarySearch(keys, key, Keys::compare);
  }

  byte[] key(int slot) {
    return keys.get(slot);
  }

  List<byte[]> copyOfKeys() {
    return new ArrayList<>(keys);
  }

  /** Null for a long value. */
  byte[] value(int slot) {
    return values.get(slot);
  }

  void insert(int slot, byte[] key, byte[] value) {
    keys.add(slot, key);
    values.add(slot, kept(value));
  }

  void replace(int slot, byte[] value) {
    values.set(slot, kept(value));
  }

  private static byte[] kept(byte[] value) {
    return value.length <= MAX_VALUE_BYTES ? value : null;
  }

  /** Removes the slots from {@code from} up to, not including, {@code to}. */
  void remove(int from, int to) {
    keys.subList(from, to).clear();
    values.subList(from, to).clear();
  }
}
