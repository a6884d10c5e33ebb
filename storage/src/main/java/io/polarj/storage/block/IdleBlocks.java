package io.polarj.storage.block;

import java.util.BitSet;

/**
 * Which free blocks of a disk may still have their space on the file system that holds it, and have
 * been free for a while. At the start that may be any. One loop only.
 */
final class IdleBlocks {
  /** Free, and their space was given back. */
  private final BitSet bare = new BitSet();

  /** Free since the last look at least. */
  private final BitSet young = new BitSet();

  /** Free since the one before it at least. */
  private final BitSet old = new BitSet();

  /** The block is free no more. */
  void taken(int block) {
    taken(new BlockRun(block, 1));
  }

  void taken(BlockRun run) {
    bare.clear(run.first(), run.end());
    young.clear(run.first(), run.end());
    old.clear(run.first(), run.end());
  }

  void look(BitSet used, int blocks) {
    old.or(young);
    young.clear();
    young.set(0, blocks);
    young.andNot(used);
    young.andNot(bare);
    young.andNot(old);
  }

  /**
   * The first of those that were free for long, and some that follow it, below the end; or null.
   */
  BlockRun next(int most, int end) {
    int first = old.nextSetBit(0);
    return first < 0 || first >= end || most <= 0
        ? null
        : new BlockRun(first, Math.min(most, Math.min(end, old.nextClearBit(first)) - first));
  }

  void gaveBack(BlockRun run) {
    bare.set(run.first(), run.end());
  }
}
