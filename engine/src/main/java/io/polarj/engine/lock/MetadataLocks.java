package io.polarj.engine.lock;

import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.lock.MetadataLock.Ticket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The metadata lock table: one {@link MetadataLock} per table, routine or schema name, independent
 * of how tables are stored. Waits share the {@link WaitForGraph} with row locks, so a cycle through
 * both kinds is detected too. Thread-safe; an owner's calls come from one thread at a time.
 */
public final class MetadataLocks {
  /**
   * The global DDL lock. Every DDL statement holds it in SHARED_WRITE mode. FLUSH TABLES WITH READ
   * LOCK holds it in SHARED_READ_ONLY mode, which blocks all DDL.
   */
  public static final ObjectName GLOBAL = ObjectName.ofSchema("");

  static final int MIN_LOCKS_BEFORE_SWEEP = 1024;

  private final ConcurrentHashMap<ObjectName, MetadataLock> locks = new ConcurrentHashMap<>();
  private final WaitForGraph graph;
  private final LongAdder immediate = new LongAdder();
  private final LongAdder waited = new LongAdder();
  private volatile int sweepAt = MIN_LOCKS_BEFORE_SWEEP;

  public MetadataLocks(WaitForGraph graph) {
    this.graph = graph;
  }

  /**
   * Acquires or upgrades a lock. Throws {@code LockWaitTimeout}, {@code Interrupted} or {@code
   * Deadlock}; the owner then keeps the locks it had.
   */
  public void acquire(LockOwner owner, ObjectName name, MetadataMode mode) {
    if (owner.metadata().covers(name, mode)) {
      return;
    }
    while (true) {
      MetadataLock lock = lookUp(name);
      Ticket ticket = new Ticket(lock, owner, mode);
      Wait wait = null;
      if (!lock.tryGrantDml(ticket)) {
        synchronized (lock) {
          if (lock.retired()) {
            continue;
          }
          wait = lock.request(ticket);
        }
      }
      (wait == null ? immediate : waited).increment();
      if (wait != null) {
        await(owner, name, wait);
      }
      owner.metadata().add(ticket);
      return;
    }
  }

  /** The status variables of the lock requests. */
  public Map<String, Long> counters() {
    return Map.of("Table_locks_immediate", immediate.sum(), "Table_locks_waited", waited.sum());
  }

  void await(LockOwner owner, ObjectName name, Wait wait) {
    long timeoutNanos = owner.metadata().timeoutNanos;
    owner.waitState(
        switch (ObjectKey.ofLock(name).kind()) {
          case FUNCTION -> "Waiting for stored function metadata lock";
          case PROCEDURE -> "Waiting for stored procedure metadata lock";
          default -> "Waiting for table metadata lock";
        });
    long start = System.nanoTime();
    try {
      graph.await(wait, timeoutNanos < 0 ? owner.timeoutNanos() : timeoutNanos);
    } finally {
      owner.waitedForMetadataLock(System.nanoTime() - start);
      owner.waitState(null);
    }
  }

  private MetadataLock lookUp(ObjectName name) {
    MetadataLock lock = locks.get(name);
    return lock != null ? lock : add(name);
  }

  /** Evicts the unused locks whenever the table has doubled, because DML alone evicts none. */
  private MetadataLock add(ObjectName name) {
    if (size() >= sweepAt) {
      locks.keySet().forEach(this::evictIfUnused);
      sweepAt = Math.max(MIN_LOCKS_BEFORE_SWEEP, 2 * size());
    }
    return locks.computeIfAbsent(name, MetadataLock::new);
  }

  int size() {
    return locks.size();
  }

  /** Adds a name that the owner holds exclusively to its session's LOCK TABLES. */
  public void shareWithParent(LockOwner owner, ObjectName name) {
    LockOwner parent = owner.metadata().parent;
    if (!parent.metadata().covers(name, MetadataMode.EXCLUSIVE)) {
      Ticket ticket = new Ticket(lookUp(name), parent, MetadataMode.EXCLUSIVE);
      ticket.lock.add(ticket);
      parent.metadata().add(ticket);
    }
  }

  public void releaseAll(LockOwner owner) {
    releaseSince(owner, 0);
  }

  /** Releases the locks acquired since {@link MetadataTickets#count} returned {@code count}. */
  public void releaseSince(LockOwner owner, int count) {
    MetadataTickets held = owner.metadata();
    while (held.count() > count) {
      release(held.remove(held.count() - 1));
    }
  }

  /** Releases the owner's locks on one name. */
  public void release(LockOwner owner, ObjectName name) {
    MetadataTickets held = owner.metadata();
    for (int i = held.count() - 1; i >= 0; i--) {
      if (held.get(i).lock.name.equals(name)) {
        release(held.remove(i));
      }
    }
  }

  private void release(Ticket ticket) {
    ticket.lock.release(ticket);
    // DML leaves its entry in place for the next statement. DDL may have removed the name.
    if (ticket.mode.isDdl()) {
      evictIfUnused(ticket.lock.name);
    }
  }

  void evictIfUnused(ObjectName name) {
    locks.computeIfPresent(name, (_, lock) -> lock.retireIfUnused() ? null : lock);
  }

  /** The owners that hold any matching name. */
  Set<LockOwner> holders(Predicate<ObjectName> names) {
    Set<LockOwner> holders = new HashSet<>();
    for (MetadataLock lock : locks.values()) {
      if (names.test(lock.name)) {
        holders.addAll(lock.holders());
      }
    }
    return holders;
  }

  /** The number of requests that wait for the name. */
  public int waiting(ObjectName name) {
    MetadataLock lock = locks.get(name);
    return lock == null ? 0 : lock.waiting();
  }

  /** All granted and pending locks, ordered by name. */
  public List<MetadataLockInfo> list() {
    List<MetadataLockInfo> list = new ArrayList<>();
    Set<Wait> blocked = graph.blocked().collect(Collectors.toSet());
    locks.values().forEach(lock -> lock.describeTo(list, blocked));
    list.sort(Comparator.comparing(MetadataLockInfo::name));
    return list;
  }
}
