package io.polarj.engine.recovery;

import io.polarj.engine.buffer.CachedPageReplay;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.PageWatches;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.redo.GroupSections;
import io.polarj.engine.redo.RedoGroup;
import java.util.concurrent.locks.StampedLock;

/**
 * Applies redo groups on a replica, in LSN order. Not thread-safe.
 *
 * <p>It takes them in runs, which end with the first group that has logical records. A run becomes
 * visible at once for all of its pages, when it is added to the pending redo. The pages themselves
 * change later ({@link CachedPageReplay}). The watches of those pages then fire, and finally the
 * listener receives the operations and the logical records.
 *
 * <p>Only a change of an LSM tree's shape waits for readers, namely for that of its manifest (R4).
 */
public final class GroupApplier {
  /** Each run takes locks, and thereby waits for the processor's pending writes to memory. */
  private static final int MAX_RUN_GROUPS = 64;

  private final CachedPageReplay replay;
  private final AppliedRedo applied;
  private final TreeLatches treeLatches;
  private final PageWatches watches;
  private final LogicalListener listener;
  private final GroupSections sections = new GroupSections();

  public GroupApplier(
      CachedPageReplay replay,
      AppliedRedo applied,
      TreeLatches treeLatches,
      PageWatches watches,
      LogicalListener listener) {
    this.replay = replay;
    this.applied = applied;
    this.treeLatches = treeLatches;
    this.watches = watches;
    this.listener = listener;
  }

  /** Adds the next group to the run. Returns whether {@link #applyRun} must follow. */
  public boolean add(RedoGroup group) {
    sections.add(group);
    return sections.records() > 0 || sections.groups().size() == MAX_RUN_GROUPS;
  }

  public void applyRun() {
    if (sections.groups().isEmpty()) {
      return;
    }
    RedoGroup last = sections.groups().getLast();
    makeVisible(last);
    for (int number = 0; number < sections.groups().size(); number++) {
      byte[] bytes = sections.groups().get(number).bytes();
      for (int i = sections.firstPage(number); i < sections.firstPage(number + 1); i++) {
        listener.applied(sections.pageId(i), bytes, sections.offset(i), sections.length(i));
      }
    }
    for (int i = 0; i < sections.records(); i++) {
      listener.logical(last.startLsn(), last.endLsn(), sections.type(i), sections.payload(i));
    }
    sections.clear();
  }

  private void makeVisible(RedoGroup last) {
    StampedLock manifest = manifestLatch(last.startLsn());
    long stamp = manifest == null ? 0 : manifest.writeLock();
    try {
      for (int i = 0; i < sections.pages(); i++) {
        replay.willChange(sections.pageId(i), last.endLsn());
      }
      applied.add(sections);
      for (int i = 0; i < sections.pages(); i++) {
        watches.changed(sections.pageId(i));
      }
    } finally {
      if (manifest != null) {
        manifest.unlockWrite(stamp);
      }
    }
  }

  /** Null unless the run changes the shape of an LSM tree. */
  private StampedLock manifestLatch(long lsn) {
    for (int i = 0; i < sections.records(); i++) {
      if (LogicalType.of(sections.type(i), lsn) == LogicalType.LSM_SHAPE) {
        return treeLatches.of(LogicalPayload.field(sections.payload(i), 0));
      }
    }
    return null;
  }
}
