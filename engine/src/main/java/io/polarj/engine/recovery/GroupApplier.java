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
 * <p>A group becomes visible at once for all of its pages, when it is added to the pending redo.
 * The pages themselves change later ({@link CachedPageReplay}). The watches of those pages then
 * fire, and finally the listener receives the group's logical records.
 *
 * <p>Only a change of an LSM tree's shape waits for readers, namely for that of its manifest (R4).
 */
public final class GroupApplier {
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

  public void apply(RedoGroup group) {
    sections.parse(group);
    StampedLock manifest = manifestLatch(group.startLsn());
    long stamp = manifest == null ? 0 : manifest.writeLock();
    try {
      for (int i = 0; i < sections.pages(); i++) {
        replay.willChange(sections.pageId(i), group.endLsn());
      }
      applied.add(group, sections);
      for (int i = 0; i < sections.pages(); i++) {
        watches.changed(sections.pageId(i));
      }
    } finally {
      if (manifest != null) {
        manifest.unlockWrite(stamp);
      }
    }
    for (int i = 0; i < sections.pages(); i++) {
      listener.applied(sections.pageId(i), group.bytes(), sections.offset(i), sections.length(i));
    }
    for (int i = 0; i < sections.records(); i++) {
      listener.logical(group.startLsn(), group.endLsn(), sections.type(i), sections.payload(i));
    }
  }

  /** Null unless the group changes the shape of an LSM tree. */
  private StampedLock manifestLatch(long lsn) {
    for (int i = 0; i < sections.records(); i++) {
      if (LogicalType.of(sections.type(i), lsn) == LogicalType.LSM_SHAPE) {
        return treeLatches.of(LogicalPayload.field(sections.payload(i), 0));
      }
    }
    return null;
  }
}
