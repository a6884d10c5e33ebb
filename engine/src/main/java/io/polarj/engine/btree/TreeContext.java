package io.polarj.engine.btree;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.page.PageId;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Function;

/** The identity, latches and services of one tree. */
record TreeContext(
    MtrSource mtrs,
    StampedLock latch,
    StampedLock leafStructure,
    int spaceId,
    int rootPageNo,
    long indexId,
    LeafListener listener) {
  long page(int pageNo) {
    return PageId.of(spaceId, pageNo);
  }

  long root() {
    return page(rootPageNo);
  }

  /**
   * Runs a split or merge of leaves in one mini-transaction, concurrently with other users of the
   * tree. The work latches the leaves' parent first, and commits its changes.
   */
  <T> T changeLeaves(Function<Mtr, T> work) {
    Mtr mtr = mtrs.begin();
    long leafStamp = leafStructure.readLock();
    long treeStamp = latch.readLock();
    try {
      return closing(mtr, work);
    } finally {
      latch.unlockRead(treeStamp);
      leafStructure.unlockRead(leafStamp);
    }
  }

  /** Runs any structure change in one mini-transaction, with all descents excluded. */
  <T> T changeExclusively(Function<Mtr, T> work) {
    Mtr mtr = mtrs.begin();
    long stamp = latch.writeLock();
    try {
      return closing(mtr, work);
    } finally {
      latch.unlockWrite(stamp);
    }
  }

  private static <T> T closing(Mtr mtr, Function<Mtr, T> work) {
    try {
      return work.apply(mtr);
    } finally {
      mtr.close();
    }
  }

  EngineException.Corruption corrupt(long pageId, String what) {
    return new EngineException.Corruption(
        "index " + indexId + ", page " + PageId.toString(pageId) + ": " + what);
  }
}
