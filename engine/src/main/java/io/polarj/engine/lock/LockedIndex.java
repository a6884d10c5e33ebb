package io.polarj.engine.lock;

import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;

/** What the row lock table needs to know about an index. */
public interface LockedIndex {
  TableDef table();

  IndexDef def();

  IndexStore tree();

  /** The values of a key as text, for lock reports. */
  String describeKey(byte[] key);

  /** The lock target for a stored record. */
  LockTarget target(long pageId, int slot, byte[] key, byte[] value);
}
