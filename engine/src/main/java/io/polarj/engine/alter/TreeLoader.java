package io.polarj.engine.alter;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.IndexLoader;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.table.BuildTarget;
import io.polarj.engine.table.IndexTree;
import io.polarj.engine.table.TableGroup;
import java.util.Arrays;

/**
 * Fills one tree of each target, which no other thread uses, and detects duplicate keys. Ascending
 * records are written once, into complete leaves or into the last level of an LSM tree. It works on
 * one target at a time, so sorted keys are cheapest. Not thread-safe.
 */
final class TreeLoader {
  private final BuildTarget target;
  private final TableGroup group;
  private final int tree;
  private int position = -1;
  private IndexTree index;
  private IndexLoader loader;
  private byte[] highest;

  TreeLoader(BuildTarget target, int tree) {
    this.target = target;
    this.group = target.targets();
    this.tree = tree;
    select(0);
  }

  private void select(int next) {
    if (next != position) {
      flush();
      position = next;
      index = target.trees(position).get(tree);
      loader = index.tree().loader();
      readHighest();
    }
  }

  private void readHighest() {
    IndexCursor end = index.tree().scan(KeyBounds.ALL, true);
    highest = end.next() ? end.key() : null;
  }

  /** Selects the key's target, and returns that target's own key. */
  private byte[] select(byte[] groupKey) {
    select(group.position(groupKey));
    return group.ownKey(groupKey);
  }

  /**
   * Adds a record at the end of its tree. Returns false, and adds nothing, if the key is out of
   * order or a duplicate.
   */
  boolean append(byte[] groupKey, byte[] value) {
    byte[] key = select(groupKey);
    if (highest != null && (Arrays.compareUnsigned(key, highest) <= 0 || collide(key, highest))) {
      return false;
    }
    highest = key;
    loader.append(key, value);
    return true;
  }

  private boolean collide(byte[] key, byte[] other) {
    return mustBeUnique(key) && Arrays.mismatch(key, other) >= index.codec().ownLength(key);
  }

  private boolean mustBeUnique(byte[] key) {
    return index.def().unique() && !index.def().primary() && !index.codec().hasNull(key);
  }

  /** Continues after changes that were not appends. Returns the highest key, or null. */
  byte[] continueAtEnd() {
    flush();
    readHighest();
    for (int last = group.size() - 1; last >= 0; last--) {
      select(last);
      if (highest != null) {
        return group.key(last, highest);
      }
    }
    return null;
  }

  boolean contains(byte[] groupKey) {
    byte[] key = select(groupKey);
    return index.tree().get(key) != null;
  }

  /** Writes the appended records. */
  void flush() {
    if (loader != null) {
      loader.flush();
    }
  }

  /** Adds a record anywhere. Returns false, and adds nothing, if the key is a duplicate. */
  boolean insert(byte[] groupKey, byte[] value) {
    byte[] key = select(groupKey);
    flush();
    if (mustBeUnique(key)) {
      byte[] columns = Arrays.copyOf(key, index.codec().ownLength(key));
      IndexCursor same = index.tree().scan(KeyBounds.prefix(columns), false);
      if (same.next()) {
        return false;
      }
    }
    return index.tree().insert(key, value);
  }
}
