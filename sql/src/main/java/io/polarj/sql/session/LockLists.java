package io.polarj.sql.session;

import io.polarj.engine.api.LockReport;
import io.polarj.engine.api.MetadataLockInfo;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The locks of all sessions, for a statement that reports them and is charged for its copy. */
@NullMarked
public record LockLists(Session session) {
  /** The wait, its statement, its blockers, and their text in SHOW ENGINE INNODB STATUS. */
  private static final long WAITER_BYTES = 24 << 10;

  private static final long METADATA_LOCK_BYTES = 64;

  public LockReport waits() {
    LockReport report = session.services().engine().lockMonitor().waits();
    session.statement().lists(WAITER_BYTES * report.waiters().size());
    return report;
  }

  public List<MetadataLockInfo> metadataLocks() {
    List<MetadataLockInfo> locks = session.services().engine().metadataLocks();
    session.statement().lists(METADATA_LOCK_BYTES * locks.size());
    return locks;
  }
}
