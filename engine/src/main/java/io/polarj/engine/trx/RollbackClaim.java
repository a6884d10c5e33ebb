package io.polarj.engine.trx;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.space.SpaceReserve;

/**
 * A transaction's share of the {@link SpaceReserve}. An update that shortens a row frees space that
 * other transactions may take, and its rollback needs that space again. A long value is also
 * restored before its successor is freed. Confined to the transaction's thread.
 */
final class RollbackClaim {
  /** Claims grow in these steps. The fixed part of the reserve covers a smaller need. */
  private static final long STEP_BYTES = 64 << 10;

  private long freedBytes;
  private long longestValueBytes;
  private long claimedBytes;

  /** Call it before a row version is replaced. Throws {@code NoSpace}. */
  void add(SpaceReserve reserve, int oldLength, int newLength) {
    long freed =
        freedBytes
            + Math.max(0, BTree.overflowBytes(oldLength) - BTree.overflowBytes(newLength))
            + Math.max(0, BTree.leafBytes(oldLength) - BTree.leafBytes(newLength));
    long longest = Math.max(longestValueBytes, BTree.overflowBytes(oldLength));
    long needed = (freed + longest) / STEP_BYTES * STEP_BYTES;
    if (needed > claimedBytes) {
      reserve.claim(needed - claimedBytes);
      claimedBytes = needed;
    }
    freedBytes = freed;
    longestValueBytes = longest;
  }

  record Needs(long freedBytes, long longestValueBytes) {}

  Needs needs() {
    return new Needs(freedBytes, longestValueBytes);
  }

  /** Repeats the claim from an earlier primary. Throws {@code NoSpace}. */
  void renew(SpaceReserve reserve, Needs needs) {
    freedBytes = needs.freedBytes;
    longestValueBytes = needs.longestValueBytes;
    add(reserve, 0, 0);
  }

  void release(SpaceReserve reserve) {
    if (claimedBytes > 0) {
      reserve.unclaim(claimedBytes);
      claimedBytes = 0;
    }
  }
}
