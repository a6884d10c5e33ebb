package io.polarj.engine.lsm.lock;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.IndexLeaf;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.btree.LeafListener;
import io.polarj.engine.btree.Modifier;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Keys;
import io.polarj.engine.lsm.level.Levels;
import java.lang.ref.WeakReference;

/** A latched {@link LockLeaf} with its records. Not thread-safe. */
public final class LatchedRange implements IndexLeaf {
  /** A leaf that inserts have filled beyond this is split. */
  private static final int MAX_RECORDS = 512;

  private final Levels levels;
  private final LockLeaves leaves;
  private final LeafListener locks;
  private final LockLeaf leaf;
  private final LeafRecords records;

  /** The leaf is latched. Closing this object releases the latch. {@code known} may be null. */
  public LatchedRange(
      Levels levels, LockLeaves leaves, LeafListener locks, LockLeaf leaf, LeafRecords known) {
    this.levels = levels;
    this.leaves = leaves;
    this.locks = locks;
    this.leaf = leaf;
    records = known != null ? known : load();
  }

  private LeafRecords load() {
    LeafRecords loaded = new LeafRecords();
    if (leaf.kind == LockLeaf.Kind.POINT) {
      byte[] value = levels.get(leaf.low, LeafRecords.PREFIX_BYTES);
      if (value != null) {
        loaded.insert(0, leaf.low, value);
      }
    } else {
      for (IndexCursor cursor = levels.scan(leaf.low, leaf.high, false, LeafRecords.PREFIX_BYTES);
          cursor.next(); ) {
        loaded.insert(loaded.count(), cursor.key(), cursor.value());
      }
    }
    if (leaf.unreported != null) {
      leaf.unreported.report(leaf.id, loaded, locks);
      leaf.unreported = null;
    }
    leaf.records = new WeakReference<>(loaded);
    return loaded;
  }

  boolean isPoint() {
    return leaf.kind == LockLeaf.Kind.POINT;
  }

  public KeyBounds range() {
    return leaf.range();
  }

  /** See {@link IndexStore#modify}. */
  public long modify(byte[] key, Modifier modifier) {
    int found = find(key);
    byte[] current = found >= 0 ? value(found) : null;
    modifier.positioned(leaf.id, found >= 0 ? found : -found - 1);
    byte[] wanted = modifier.apply(current);
    if (wanted == current) {
      return 0;
    }
    long lsn =
        levels.write(
            key,
            wanted,
            mtr -> {
              changed(found, key, wanted);
              modifier.afterChange(mtr);
            });
    if (count() > MAX_RECORDS) {
      split();
    }
    return lsn;
  }

  private void changed(int found, byte[] key, byte[] value) {
    if (found < 0) {
      records.insert(-found - 1, key, value.clone());
      leaf.version++;
      locks.inserted(leaf.id, -found - 1);
    } else if (value == null) {
      records.remove(found, found + 1);
      leaf.version++;
      locks.removed(leaf.id, found);
    } else {
      records.replace(found, value.clone());
    }
  }

  private void split() {
    int slot = count() / 2;
    LockLeaf right = leaves.split(leaf, Keys.successor(key(slot - 1)));
    try {
      records.remove(slot, count());
      leaf.version++;
      locks.split(leaf.id, slot, right.id);
    } finally {
      leaves.unlatch(right);
    }
  }

  /** The bookmark refers to this object, and so keeps the records in memory. */
  @Override
  public Bookmark bookmark() {
    long version = leaf.version;
    return () -> {
      if (leaves.latch(leaf.id) == null) {
        return null;
      }
      if (leaf.version == version) {
        return this;
      }
      close();
      return null;
    };
  }

  @Override
  public long pageId() {
    return leaf.id;
  }

  @Override
  public int count() {
    return records.count();
  }

  @Override
  public int find(byte[] key) {
    return records.find(key);
  }

  @Override
  public int lowerBound(byte[] key) {
    int found = find(key);
    return found >= 0 ? found : -found - 1;
  }

  @Override
  public byte[] key(int slot) {
    return records.key(slot);
  }

  @Override
  public byte[] value(int slot) {
    return valuePrefix(slot, IndexStore.WHOLE);
  }

  @Override
  public byte[] valuePrefix(int slot, int bytes) {
    byte[] kept = records.value(slot);
    return kept != null ? kept.clone() : levels.get(key(slot), bytes);
  }

  @Override
  public byte[] lowFence() {
    return leaf.low.length == 0 ? null : leaf.low;
  }

  @Override
  public byte[] highFence() {
    return leaf.high;
  }

  @Override
  public void close() {
    leaves.unlatch(leaf);
  }
}
