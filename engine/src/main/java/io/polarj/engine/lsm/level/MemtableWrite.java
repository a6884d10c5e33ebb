package io.polarj.engine.lsm.level;

import io.polarj.engine.btree.KeyChange;
import io.polarj.engine.mtr.Mtr;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** One change of a memtable, which keeps the memtable's counts. Used once, by one thread. */
final class MemtableWrite implements KeyChange {
  private final Memtable memtable;
  private final byte[] key;
  private final UnaryOperator<byte[]> newValue;
  private final Consumer<Mtr> afterChange;
  private final BooleanSupplier endsBatch;
  private byte[] before;
  private byte[] after;

  private MemtableWrite(
      Memtable memtable,
      byte[] key,
      UnaryOperator<byte[]> newValue,
      Consumer<Mtr> afterChange,
      BooleanSupplier endsBatch) {
    this.memtable = memtable;
    this.key = key;
    this.newValue = newValue;
    this.afterChange = afterChange;
    this.endsBatch = endsBatch;
  }

  /** Stores the value, or removes the memtable's record if it is null. */
  static MemtableWrite of(Memtable memtable, byte[] key, byte[] value, Consumer<Mtr> afterChange) {
    return new MemtableWrite(memtable, key, _ -> value, afterChange, () -> false);
  }

  /** Applies the change as to an absent key of that leaf. */
  static MemtableWrite of(Memtable memtable, KeyChange change, long leafId) {
    UnaryOperator<byte[]> newValue =
        stored -> {
          change.positioned(leafId, 0);
          byte[] wanted = change.apply(null);
          return wanted == null ? stored : wanted;
        };
    return new MemtableWrite(
        memtable, change.key(), newValue, change::afterChange, change::endsBatch);
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] apply(byte[] stored) {
    before = stored;
    after = newValue.apply(stored);
    return after;
  }

  @Override
  public void afterChange(Mtr mtr) {
    memtable.count(key, before, after);
    afterChange.accept(mtr);
  }

  @Override
  public boolean endsBatch() {
    return endsBatch.getAsBoolean();
  }
}
