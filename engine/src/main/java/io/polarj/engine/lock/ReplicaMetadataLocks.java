package io.polarj.engine.lock;

import io.polarj.engine.api.LockReport;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The metadata locks of a replica: its readers' shared locks and the primary's {@link DdlLock}s.
 *
 * <p>Installing a DDL lock never waits, so redo apply continues. The readers that hold one of its
 * names at that moment become its <i>blockers</i>, and the lock is granted once they are gone.
 * Later readers wait until the primary releases it. A reader that blocks one pending lock may pass
 * any other pending lock and becomes its blocker too. Readers therefore never deadlock with DDL,
 * and new readers cannot starve it.
 *
 * <p>Thread-safe. A reader registers its shared lock before it reads {@code barriers}, and the
 * applier writes {@code barriers} before it collects the holders, so one always sees the other.
 */
public final class ReplicaMetadataLocks {
  private final MetadataLocks locks;
  private final List<ReaderWait> waits = new ArrayList<>();
  private volatile List<Barrier> barriers = List.of();

  /** A DDL lock that is not granted yet, and one of the connections that it waits for. */
  public record Blocked(long lockId, long connectionId) {}

  private record Barrier(DdlLock lock, Set<LockOwner> blockers) {}

  public ReplicaMetadataLocks(MetadataLocks locks) {
    this.locks = locks;
  }

  /** Locks a table for a reader, waiting while the primary runs DDL on it. */
  public void acquireShared(LockOwner reader, ObjectName table) {
    int heldBefore = reader.metadata().count();
    locks.acquire(reader, table, MetadataMode.SHARED_READ);
    if (barriers.isEmpty() || reader.metadata().count() == heldBefore) {
      return;
    }
    ReaderWait wait = new ReaderWait(reader, table);
    synchronized (this) {
      if (admit(reader, table)) {
        return;
      }
      waits.add(wait);
    }
    try {
      locks.await(reader, table, wait);
    } catch (RuntimeException e) {
      locks.releaseSince(reader, heldBefore);
      throw e;
    }
  }

  private boolean admit(LockOwner reader, ObjectName table) {
    if (reader.metadata().revocation() != null) {
      return true; // The reader aborts before it reads.
    }
    boolean blocksDdl = barriers.stream().anyMatch(barrier -> barrier.blockers.contains(reader));
    List<Barrier> covering = barriers.stream().filter(b -> b.lock.covers(table)).toList();
    if (!covering.stream().allMatch(barrier -> blocksDdl && !barrier.blockers.isEmpty())) {
      return false;
    }
    covering.forEach(barrier -> barrier.blockers.add(reader));
    return true;
  }

  /** Replaces the set of DDL locks. The catalog must already show what released locks protected. */
  public synchronized void install(List<DdlLock> held) {
    List<Barrier> before = barriers;
    List<Barrier> next = new ArrayList<>();
    List<Barrier> added = new ArrayList<>();
    for (DdlLock lock : held) {
      Barrier known = before.stream().filter(b -> b.lock.id() == lock.id()).findAny().orElse(null);
      next.add(new Barrier(lock, known == null ? new HashSet<>() : known.blockers));
      if (known == null) {
        added.add(next.getLast());
      }
    }
    barriers = List.copyOf(next);
    added.forEach(barrier -> barrier.blockers.addAll(locks.holders(barrier.lock::covers)));
    for (Barrier barrier : next) {
      if (barrier.lock.preempt()) {
        dropFinishedBlockers(barrier);
        revoke(
            barrier.blockers,
            "it blocked DDL on " + new TreeSet<>(barrier.lock.names()) + " for too long");
        barrier.blockers.clear();
      }
    }
    admitWaiters();
    before.forEach(barrier -> barrier.lock.names().forEach(locks::evictIfUnused));
  }

  /** Whether any DDL lock is installed. */
  public boolean ddlInProgress() {
    return !barriers.isEmpty();
  }

  /** Aborts every current reader, including those that wait. They no longer block DDL. */
  public synchronized void revokeAll(String reason) {
    revoke(locks.holders(_ -> true), reason);
    admitWaiters();
  }

  private static void revoke(Set<LockOwner> readers, String reason) {
    readers.forEach(reader -> reader.metadata().revocation = reason);
  }

  private void admitWaiters() {
    for (ReaderWait wait : List.copyOf(waits)) {
      if (admit(wait.reader, wait.table)) {
        waits.remove(wait);
        wait.grant();
      }
    }
  }

  private void dropFinishedBlockers(Barrier barrier) {
    if (!barrier.blockers.isEmpty()) {
      barrier.blockers.retainAll(locks.holders(barrier.lock::covers));
      barrier.blockers.removeIf(reader -> reader.metadata().revocation() != null);
    }
  }

  /** The installed locks that still wait for readers. Any other stays granted until its release. */
  public List<Blocked> blocked() {
    List<Blocked> blocked = new ArrayList<>(0);
    synchronized (this) {
      for (Barrier barrier : barriers) {
        dropFinishedBlockers(barrier);
        barrier.blockers.stream()
            .mapToLong(LockOwner::connectionId)
            .min()
            .ifPresent(connection -> blocked.add(new Blocked(barrier.lock.id(), connection)));
      }
    }
    return blocked;
  }

  /** All granted and pending locks, ordered by name. The primary's have no connection id. */
  public synchronized List<MetadataLockInfo> list() {
    List<MetadataLockInfo> list = locks.list();
    for (ReaderWait wait : waits) {
      list.remove(wait.info(true));
      list.add(wait.info(false));
    }
    for (Barrier barrier : barriers) {
      dropFinishedBlockers(barrier);
      boolean granted = barrier.blockers.isEmpty();
      for (ObjectName name : barrier.lock.names()) {
        list.add(new MetadataLockInfo(name, MetadataMode.EXCLUSIVE.name(), granted, 0));
      }
    }
    list.sort(Comparator.comparing(MetadataLockInfo::name));
    return list;
  }

  private final class ReaderWait extends Wait {
    private final LockOwner reader;
    private final ObjectName table;

    ReaderWait(LockOwner reader, ObjectName table) {
      super(reader);
      this.reader = reader;
      this.table = table;
    }

    MetadataLockInfo info(boolean granted) {
      return new MetadataLockInfo(
          table, MetadataMode.SHARED_READ.name(), granted, reader.connectionId());
    }

    /** Readers that hold up the DDL can wait for this one only in a queue. */
    @Override
    List<LockOwner> blockers() {
      synchronized (ReplicaMetadataLocks.this) {
        return barriers.stream()
            .filter(barrier -> barrier.lock.covers(table))
            .flatMap(barrier -> barrier.blockers.stream())
            .filter(blocker -> blocker.currentWait instanceof QueueWait)
            .toList();
      }
    }

    @Override
    boolean withdraw() {
      synchronized (ReplicaMetadataLocks.this) {
        return waits.remove(this);
      }
    }

    @Override
    LockReport.Lock describe() {
      return LockReport.Lock.metadata(
          table.schema(), table.table(), MetadataMode.SHARED_READ.name());
    }
  }
}
