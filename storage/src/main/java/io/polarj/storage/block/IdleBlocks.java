package io.polarj.storage.block;

import java.util.BitSet;

/**
 * Tracks the blocks that have been free for a while and may still occupy space on the host file
 * system. At startup, any free block may. Confined to one event loop.
 */
final class IdleBlocks {
  /** Free blocks whose host space has been released. */
  private final BitSet bare = new BitSet();

  /** Free since the last sample. */
  private final BitSet young = new BitSet();

  /** Free since the sample before that. */
  private final BitSet old = new BitSet();

  /** Records that the block is in use again. */
  void taken(int block) {
    taken(new BlockRun(block, 1));
  }

  void taken(BlockRun run) {
    bare.clear(run.first(), run.end());
    young.clear(run.first(), run.end());
    old.clear(run.first(), run.end());
  }

  void poll(BitSet used, int blocks) {
    old.or(young);
    young.clear();
    young.set(0, blocks);
    young.andNot(used);
    young.andNot(bare);
    young.andNot(old);
  }

  /** The first run of long-free blocks below {@code end}, or null. */
  BlockRun next(int max, int end) {
    int first = old.nextSetBit(0);
    return first < 0 || first >= end || max <= 0
        ? null
        : new BlockRun(first, Math.min(max, Math.min(end, old.nextClearBit(first)) - first));
  }

  void markReleased(BlockRun run) {
    bare.set(run.first(), run.end());
  }
}
