package io.polarj.engine.changebuffer;

import io.polarj.engine.btree.LeafChange;
import io.polarj.engine.mtr.DeferredChanges;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import java.util.List;

/** The buffered changes of one leaf, for a merge or a shadow page. */
record LeafChanges(List<LeafChange> changes) implements DeferredChanges {
  @Override
  public int count() {
    return changes.size();
  }

  @Override
  public void applyTo(Mtr mtr, PageRef page) {
    LeafChange.applyAll(changes, mtr, page);
  }
}
