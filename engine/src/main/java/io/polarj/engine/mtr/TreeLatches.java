package io.polarj.engine.mtr;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.StampedLock;

/**
 * The latches of every tree, by index id. They are taken before page latches, the leaf structure
 * latch first, and are not reentrant. Thread-safe.
 */
public final class TreeLatches {
  private record Latches(StampedLock tree, StampedLock leafStructure) {}

  private final ConcurrentHashMap<Long, Latches> latches = new ConcurrentHashMap<>();

  /**
   * The tree latch. A descent holds it in shared mode until its leaf is latched, and so does a
   * split or merge of leaves. A split or merge of inner pages, or a change of height, holds it
   * exclusively. A replica applies every structure change under the exclusive latch (R4).
   */
  public StampedLock of(long indexId) {
    return latchesOf(indexId).tree;
  }

  /** Shared by splits and merges of leaves. Held exclusively, it postpones them. */
  public StampedLock leafStructureOf(long indexId) {
    return latchesOf(indexId).leafStructure;
  }

  private Latches latchesOf(long indexId) {
    Latches known = latches.get(indexId);
    return known != null
        ? known
        : latches.computeIfAbsent(indexId, _ -> new Latches(new StampedLock(), new StampedLock()));
  }

  /** Forgets the latches of a tree that was dropped and is no longer in use. */
  public void remove(long indexId) {
    latches.remove(indexId);
  }
}
