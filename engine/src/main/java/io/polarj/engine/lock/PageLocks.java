package io.polarj.engine.lock;

import io.polarj.platform.Invariant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The granted and the waiting row locks of one leaf. Every method requires this object's monitor.
 *
 * <p>Requests are granted in arrival order, except that the holder of a record lock passes the
 * queue of that record, which is waiting for it. An instance retires when its last lock is
 * released: it leaves the lock table and is never used again.
 */
final class PageLocks {
  final long pageId;
  final LockedIndex index;
  private final Map<Long, PageLocks> table;
  private final List<LockBits> granted = new ArrayList<>(2);
  private final List<RowWait> queue = new ArrayList<>(0);
  private boolean retired;

  PageLocks(Map<Long, PageLocks> table, long pageId, LockedIndex index) {
    this.table = table;
    this.pageId = pageId;
    this.index = index;
  }

  boolean retired() {
    return retired;
  }

  void retireIfUnused() {
    if (!retired && granted.isEmpty() && queue.isEmpty()) {
      retired = true;
      table.remove(pageId, this);
      index.tree().unlocked(pageId);
    }
  }

  List<LockBits> granted() {
    return List.copyOf(granted);
  }

  private LockBits bitsOf(RowLockHolder holder) {
    for (int i = 0; i < granted.size(); i++) {
      if (granted.get(i).holder.equals(holder)) {
        return granted.get(i);
      }
    }
    return null;
  }

  /** The bits that the holder has on the slot, including implied ones. */
  int held(RowLockHolder holder, int slot) {
    LockBits locks = bitsOf(holder);
    return locks == null ? 0 : LockBits.implied(locks.get(slot));
  }

  /** Adds lock bits without a conflict check. Returns false if the holder has ended. */
  boolean grant(RowLockHolder holder, int slot, int bits) {
    LockBits locks = bitsOf(holder);
    if (locks == null) {
      if (bits == 0) {
        return true;
      }
      locks = new LockBits(holder, this, slot);
      if (!holder.adopt(locks)) {
        return false;
      }
      granted.add(locks);
    }
    locks.add(slot, bits);
    return true;
  }

  /** Whether a new request has to wait. */
  boolean blocks(RowLockHolder holder, int slot, RowLockMode mode) {
    return blocks(holder, slot, mode, queue.size());
  }

  private boolean blocks(RowLockHolder holder, int slot, RowLockMode mode, int queuePosition) {
    int conflicts = mode.conflicts();
    for (int i = 0; i < granted.size(); i++) {
      LockBits other = granted.get(i);
      if ((other.get(slot) & conflicts) != 0 && !other.holder.equals(holder)) {
        return true;
      }
    }
    for (int i = 0; i < queuePosition; i++) {
      RowWait earlier = queue.get(i);
      if (earlier.slot == slot && (earlier.mode.bits & conflicts) != 0) {
        return mode == RowLockMode.INSERT_INTENTION || (held(holder, slot) & LockBits.RECORD) == 0;
      }
    }
    return false;
  }

  /** The owners that block a queued request, each with the bits that it holds or requests. */
  Map<LockOwner, Integer> blockers(RowWait wait) {
    int position = queue.indexOf(wait);
    if (position < 0) {
      return Map.of();
    }
    int conflicts = wait.mode.conflicts();
    Map<LockOwner, Integer> blockers = new LinkedHashMap<>();
    for (LockBits other : granted) {
      if ((other.get(wait.slot) & conflicts) != 0 && !other.holder.equals(wait.holder)) {
        blockers.put(other.holder.owner, other.get(wait.slot));
      }
    }
    // An exclusive request waits for every holder of the record. Edges to earlier requests would
    // add no cycle, and would make deadlock detection on a hot row quadratic.
    if (conflicts != LockBits.RECORD) {
      for (RowWait earlier : queue.subList(0, position)) {
        if (earlier.slot == wait.slot && (earlier.mode.bits & conflicts) != 0) {
          blockers.putIfAbsent(earlier.owner, earlier.mode.bits);
        }
      }
    }
    return blockers;
  }

  void enqueue(RowWait wait) {
    Invariant.check(!retired, "RowLocks", "a request was queued on a retired page");
    queue.add(wait);
  }

  boolean withdraw(RowWait wait) {
    boolean queued = queue.remove(wait);
    grantWaiters();
    return queued;
  }

  void release(LockBits locks) {
    granted.remove(locks);
    grantWaiters();
  }

  void release(RowLockHolder holder, int slot, int bits) {
    LockBits locks = bitsOf(holder);
    if (locks != null) {
      locks.clear(slot, bits);
      grantWaiters();
    }
  }

  private void grantWaiters() {
    int position = 0;
    while (position < queue.size()) {
      RowWait wait = queue.get(position);
      if (blocks(wait.holder, wait.slot, wait.mode, position)) {
        position++;
      } else {
        queue.remove(position);
        grant(wait.holder, wait.slot, wait.mode.bits);
        wait.grant();
      }
    }
    retireIfUnused();
  }

  /** Ends waits without a lock. Their threads search for their position and request again. */
  private void restart(Predicate<RowWait> affected) {
    for (Iterator<RowWait> waits = queue.iterator(); waits.hasNext(); ) {
      RowWait wait = waits.next();
      if (affected.test(wait)) {
        waits.remove();
        wait.grant();
      }
    }
  }

  /** A gap that gains holders can close a cycle, and only a new request runs the detector. */
  private void restartInserts(int slot) {
    restart(wait -> wait.slot == slot && wait.mode == RowLockMode.INSERT_INTENTION);
  }

  void recordInserted(int slot) {
    for (LockBits locks : granted) {
      locks.recordInserted(slot);
    }
    for (RowWait wait : queue) {
      if (wait.slot >= slot) {
        wait.slot++;
      }
    }
  }

  void recordRemoved(int slot) {
    restart(wait -> wait.slot == slot);
    for (RowWait wait : queue) {
      if (wait.slot > slot) {
        wait.slot--;
      }
    }
    for (LockBits locks : granted) {
      if (locks.recordRemoved(slot)) {
        restartInserts(slot);
      }
    }
  }

  /** The gap before {@code slot} now spans both pages, so this page's supremum keeps its locks. */
  void split(int slot, PageLocks right) {
    for (LockBits locks : granted) {
      int gap = locks.get(slot) & LockBits.GAP;
      move(locks, slot, right, -slot);
      locks.add(slot, gap);
    }
    moveQueue(slot, right, -slot);
    right.grantWaiters();
  }

  /** The target's supremum and the gap before this page's first record become one gap. */
  void mergeInto(PageLocks target, int targetCount) {
    for (LockBits locks : granted) {
      move(locks, 0, target, targetCount);
    }
    granted.clear();
    moveQueue(0, target, targetCount);
    retireIfUnused();
    target.restartInserts(targetCount);
    target.grantWaiters();
  }

  /** Drops the locks of a holder that is ending, so the target's waiters must be checked next. */
  private static void move(LockBits locks, int fromSlot, PageLocks target, int shift) {
    for (int slot = Math.max(fromSlot, locks.first()); slot < locks.end(); slot++) {
      int bits = locks.get(slot);
      if (bits != 0) {
        target.grant(locks.holder, slot + shift, bits);
        locks.clear(slot, bits);
      }
    }
  }

  private void moveQueue(int fromSlot, PageLocks target, int shift) {
    for (Iterator<RowWait> waits = queue.iterator(); waits.hasNext(); ) {
      RowWait wait = waits.next();
      if (wait.slot >= fromSlot) {
        waits.remove();
        wait.slot += shift;
        wait.page = target;
        target.enqueue(wait);
      }
    }
  }
}
