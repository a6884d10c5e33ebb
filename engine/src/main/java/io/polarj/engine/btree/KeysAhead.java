package io.polarj.engine.btree;

import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import java.util.Arrays;
import java.util.List;

/** Read-ahead for descents to a list of keys in ascending order. Not thread-safe. */
final class KeysAhead implements LeafPrefetch {
  private static final int MAX_WINDOW = 256;

  private final List<byte[]> keys;

  /** The first key whose leaf has not been requested. */
  private int next;

  /** The window is refilled when a descent reaches this key. */
  private int refillAt;

  private int current;

  KeysAhead(List<byte[]> keys) {
    this.keys = keys;
  }

  /** The next descent is for the key at this position. */
  KeysAhead at(int position) {
    current = position;
    return this;
  }

  @Override
  public void entering(Mtr mtr, TreeContext tree, PageRef parent, int slot) {
    next = Math.max(next, current);
    if (current < refillAt || next == keys.size()) {
      return;
    }
    long[] pageIds =
        new long[Math.min(keys.size() - next, Math.min(MAX_WINDOW, mtr.prefetchLimit()) / 2)];
    int count = 0;
    int last = NodeLayout.count(parent) - 1;
    refillAt = next;
    while (count < pageIds.length && next < keys.size()) {
      int child = NodeSearch.childSlot(parent, keys.get(next));
      if (child == last) {
        break; // The parent does not store the upper bound of its last child.
      }
      if (child != slot) {
        pageIds[count++] = tree.page(NodeLayout.child(parent, child));
      }
      do {
        next++;
      } while (next < keys.size() && NodeSearch.compare(parent, child + 1, keys.get(next)) > 0);
    }
    if (count > 0) {
      mtr.prefetch(Arrays.copyOf(pageIds, count));
    }
  }
}
