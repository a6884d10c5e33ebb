package io.polarj.engine.btree;

import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;

/** Knows which leaves a series of descents will need, and requests them from their parent. */
interface LeafPrefetch {
  /** A descent is about to enter the leaf at that slot of the latched parent. */
  void entering(Mtr mtr, TreeContext tree, PageRef parent, int slot);
}
