package io.polarj.engine.lsm.lock;

import io.polarj.engine.btree.LeafListener;
import io.polarj.engine.lsm.block.Keys;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/**
 * The keys that purge and rollback have added to or removed from a locked {@link LockLeaf} whose
 * other records were only in the cold store. Their slots were unknown, so the lock table still has
 * the old numbering. It is updated when the records are next read, which precedes every lock
 * request. Guarded by the leaf's latch.
 */
public final class UnreportedMoves {
  private record Move(byte[] key, boolean inserted) {}

  private final List<Move> moves = new ArrayList<>();

  public void add(byte[] key, boolean inserted) {
    moves.add(new Move(key, inserted));
  }

  /** Finds the slots by undoing the moves on the present keys, and reports them in order. */
  void report(long leafId, LeafRecords present, LeafListener locks) {
    List<byte[]> keys = present.copyOfKeys();
    Deque<Runnable> reports = new ArrayDeque<>();
    for (Move move : moves.reversed()) {
      int found = Collections.binarySearch(keys, move.key, Keys::compare);
      if (move.inserted) {
        keys.remove(found);
        reports.push(() -> locks.inserted(leafId, found));
      } else {
        keys.add(-found - 1, move.key);
        reports.push(() -> locks.removed(leafId, -found - 1));
      }
    }
    reports.forEach(Runnable::run);
  }
}
