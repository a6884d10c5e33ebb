package io.polarj.engine.lock;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.lock.MetadataLock.Ticket;
import java.util.ArrayList;
import java.util.List;

/**
 * The metadata locks of one {@link LockOwner}, in the order of acquisition. Confined to the owner's
 * thread, except for the volatile fields.
 */
public final class MetadataTickets {
  final List<Ticket> held = new ArrayList<>(2);

  /** The holder of the session's LOCK TABLES, whose locks count as this owner's. May be null. */
  volatile LockOwner parent;

  /** The latest owner that has this one as its parent. It waits on the session's behalf. */
  volatile LockOwner child;

  /** Why a replica revoked these locks, or null. */
  volatile String revocation;

  /** Negative: the owner's row lock timeout applies. */
  long timeoutNanos = -1;

  public void timeoutMillis(long millis) {
    timeoutNanos = millis * 1_000_000L;
  }

  /** A position for {@link MetadataLocks#releaseSince}. */
  public int count() {
    return held.size();
  }

  /** Returns why the owner lost its locks and must abort, or null if it still has them. */
  public String revocation() {
    LockOwner tableLocks = parent;
    return revocation != null || tableLocks == null ? revocation : tableLocks.metadata().revocation;
  }

  /** Whether the owner or its parent holds the name in this mode or a stronger one. */
  public boolean covers(ObjectName name, MetadataMode mode) {
    for (int i = 0; i < held.size(); i++) {
      Ticket ticket = held.get(i);
      if (ticket.mode.covers(mode) && ticket.lock.name.equals(name)) {
        return true;
      }
    }
    LockOwner tableLocks = parent;
    return tableLocks != null && tableLocks.metadata().covers(name, mode);
  }

  /** The names held in exactly this mode. */
  public List<ObjectName> names(MetadataMode mode) {
    return held.stream().filter(t -> t.mode == mode).map(t -> t.lock.name).toList();
  }
}
