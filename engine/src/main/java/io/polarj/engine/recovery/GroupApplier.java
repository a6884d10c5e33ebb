package io.polarj.engine.recovery;

import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.Frame;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.PageWatches;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.redo.RedoGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.locks.StampedLock;

/**
 * Applies redo groups on a replica, in LSN order. Not thread-safe.
 *
 * <p>A group first becomes pending, so that any page loaded from then on receives it. Its cached
 * pages are then latched exclusively, all together, and changed. Finally the listener receives its
 * logical records. A structure change runs under the exclusive tree latch (R4).
 *
 * <p>The applier never waits for a page latch while it holds another, because readers take latches
 * in tree order and a group lists its pages in any order.
 */
public final class GroupApplier {
  /** The operations on one page, as a range of the group's bytes. */
  private record Change(long pageId, int offset, int length) {}

  private final BufferPool pool;
  private final AppliedRedo applied;
  private final TreeLatches treeLatches;
  private final PageWatches watches;
  private final LogicalListener listener;

  // The parsed sections of the current group.
  private final List<Change> changes = new ArrayList<>();
  private final List<Frame> frames = new ArrayList<>();
  private final List<Change> frameChanges = new ArrayList<>();
  private final TreeSet<Long> trees = new TreeSet<>();
  private final List<Integer> logicalTypes = new ArrayList<>();
  private final List<byte[]> logicalPayloads = new ArrayList<>();

  public GroupApplier(
      BufferPool pool,
      AppliedRedo applied,
      TreeLatches treeLatches,
      PageWatches watches,
      LogicalListener listener) {
    this.pool = pool;
    this.applied = applied;
    this.treeLatches = treeLatches;
    this.watches = watches;
    this.listener = listener;
  }

  public void apply(RedoGroup group) {
    parse(group);
    List<StampedLock> held = new ArrayList<>(trees.size());
    long[] stamps = new long[trees.size()];
    for (long tree : trees) {
      StampedLock latch = treeLatches.of(tree);
      stamps[held.size()] = latch.writeLock();
      held.add(latch);
    }
    try {
      applied.add(group);
      applyToCached(group);
      for (Change change : changes) {
        watches.changed(change.pageId);
      }
    } finally {
      for (int i = 0; i < stamps.length; i++) {
        held.get(i).unlockWrite(stamps[i]);
      }
    }
    for (Change change : changes) {
      listener.applied(change.pageId, group.bytes(), change.offset, change.length);
    }
    for (int i = 0; i < logicalTypes.size(); i++) {
      listener.logical(
          group.startLsn(), group.endLsn(), logicalTypes.get(i), logicalPayloads.get(i));
    }
  }

  private void parse(RedoGroup group) {
    changes.clear();
    trees.clear();
    logicalTypes.clear();
    logicalPayloads.clear();
    group.visit(
        new RedoGroup.Visitor() {
          @Override
          public void page(long pageId, byte[] bytes, int offset, int length) {
            changes.add(new Change(pageId, offset, length));
          }

          @Override
          public void logical(int type, byte[] payload) {
            logicalTypes.add(LogicalType.of(type, group.startLsn()).code());
            logicalPayloads.add(payload);
          }

          @Override
          public void structureChange(long indexId) {
            trees.add(indexId);
          }
        });
  }

  private void applyToCached(RedoGroup group) {
    frames.clear();
    frameChanges.clear();
    for (Change change : changes) {
      Frame frame = pool.fixIfCached(change.pageId);
      if (frame != null) {
        frames.add(frame);
        frameChanges.add(change);
      }
    }
    long[] stamps = latchAll();
    try {
      for (int i = 0; i < frames.size(); i++) {
        Change change = frameChanges.get(i);
        pool.applyTo(frames.get(i), group, change.offset, change.length);
      }
    } finally {
      for (int i = 0; i < stamps.length; i++) {
        frames.get(i).latch().unlockWrite(stamps[i]);
        pool.unfix(frames.get(i));
      }
    }
  }

  private long[] latchAll() {
    long[] stamps = new long[frames.size()];
    int waitFor = 0;
    while (true) {
      int taken = 0;
      int failed = -1;
      if (!frames.isEmpty()) {
        stamps[waitFor] = frames.get(waitFor).latch().writeLock();
      }
      for (int i = 0; i < stamps.length && failed < 0; i++) {
        if (i != waitFor) {
          stamps[i] = frames.get(i).latch().tryWriteLock();
          if (stamps[i] == 0) {
            failed = i;
          }
        }
        taken = i;
      }
      if (failed < 0) {
        return stamps;
      }
      for (int i = 0; i < taken; i++) {
        if (i != waitFor) {
          frames.get(i).latch().unlockWrite(stamps[i]);
        }
      }
      frames.get(waitFor).latch().unlockWrite(stamps[waitFor]);
      waitFor = failed;
    }
  }
}
