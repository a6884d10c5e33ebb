package io.polarj.engine.btree;

import io.polarj.engine.mtr.Mtr;

/**
 * A change of one key that depends on what is stored, decided under the leaf's exclusive latch. It
 * must not wait, latch pages or use the tree.
 */
@FunctionalInterface
public interface Modifier {
  /**
   * Returns the value to store, null to remove the key, or {@code current} itself to change
   * nothing. {@code current} is the stored value, or null if the key is absent. It must not be
   * changed.
   *
   * <p>A split or a long value causes another call, possibly with a newer value, so no state may
   * carry over from an earlier call. The method may throw, which leaves the tree unchanged.
   */
  byte[] apply(byte[] current);

  /** Called before each {@link #apply} with the slot that the key has or would be inserted at. */
  default void positioned(long pageId, int slot) {}

  /**
   * Called once after the change, in its mini-transaction, to add logical records. Must not throw.
   */
  default void afterChange(Mtr mtr) {}
}
