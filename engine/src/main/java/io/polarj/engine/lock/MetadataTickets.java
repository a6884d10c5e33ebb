package io.polarj.engine.lock;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.lock.MetadataLock.Ticket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The metadata locks of one {@link LockOwner}, in the order of acquisition. Confined to the owner's
 * thread, except for the volatile fields.
 */
public final class MetadataTickets {
  private static final int MAX_SCANNED = 16;

  private final List<Ticket> held = new ArrayList<>(2);

  /** Null until the owner has many locks, as DROP DATABASE and a dump of many tables do. */
  private Map<ObjectName, List<Ticket>> byName;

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

  void add(Ticket ticket) {
    held.add(ticket);
    if (byName != null) {
      index(ticket);
    } else if (held.size() > MAX_SCANNED) {
      byName = new HashMap<>();
      held.forEach(this::index);
    }
  }

  private void index(Ticket ticket) {
    byName.computeIfAbsent(ticket.lock.name, _ -> new ArrayList<>(1)).add(ticket);
  }

  Ticket get(int position) {
    return held.get(position);
  }

  Ticket remove(int position) {
    Ticket ticket = held.remove(position);
    if (byName != null) {
      List<Ticket> sameName = byName.get(ticket.lock.name);
      sameName.remove(ticket);
      if (sameName.isEmpty()) {
        byName.remove(ticket.lock.name);
      }
    }
    return ticket;
  }

  /** Returns why the owner lost its locks and must abort, or null if it still has them. */
  public String revocation() {
    LockOwner tableLocks = parent;
    return revocation != null || tableLocks == null ? revocation : tableLocks.metadata().revocation;
  }

  /** Whether the owner or its parent holds the name in this mode or a stronger one. */
  public boolean covers(ObjectName name, MetadataMode mode) {
    List<Ticket> candidates = byName == null ? held : byName.getOrDefault(name, List.of());
    for (int i = 0; i < candidates.size(); i++) {
      Ticket ticket = candidates.get(i);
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

  public record Held(ObjectName name, MetadataMode mode) {}

  /** In the order of acquisition. */
  public List<Held> list() {
    return held.stream().map(ticket -> new Held(ticket.lock.name, ticket.mode)).toList();
  }

  /** Whether the owner also relies on its session's LOCK TABLES. */
  public boolean inherits() {
    return parent != null;
  }
}
