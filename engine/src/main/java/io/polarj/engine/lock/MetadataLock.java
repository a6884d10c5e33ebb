package io.polarj.engine.lock;

import io.polarj.engine.api.LockReport;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The holders and waiters of one name, guarded by this object's monitor.
 *
 * <p>A request waits for conflicting holders and for the pending requests that its mode {@linkplain
 * MetadataMode#yieldsTo yields to}, even those that arrived later. Online schema change tools rely
 * on a RENAME overtaking queued DML in this way.
 *
 * <p>While there is only DML, its tickets are in {@link DmlHolders} and bypass the monitor. Any
 * other use of the lock first moves them to {@code holders}.
 */
final class MetadataLock {
  /** A request that was overtaken this often stops yielding, so that DDL cannot starve DML. */
  private static final int MAX_OVERTAKES = 4;

  final ObjectName name;
  private final List<Ticket> holders = new ArrayList<>();
  private final List<Request> queue = new ArrayList<>(0);
  private final DmlHolders dmlHolders = new DmlHolders();
  private boolean dmlHoldersClosed;
  private int nonDmlHolders;
  private boolean retired;

  MetadataLock(ObjectName name) {
    this.name = name;
  }

  /** One owner's claim on the lock in one mode. An upgrade adds a second ticket. */
  static final class Ticket {
    final MetadataLock lock;
    final LockOwner owner;
    final MetadataMode mode;
    final int stripe = DmlHolders.stripeOfCurrentThread();
    private int position;

    Ticket(MetadataLock lock, LockOwner owner, MetadataMode mode) {
      this.lock = lock;
      this.owner = owner;
      this.mode = mode;
    }

    void addTo(List<Ticket> tickets) {
      position = tickets.size();
      tickets.add(this);
    }

    /** Removes this ticket in constant time. Returns false if it is in another list. */
    boolean removeFrom(List<Ticket> tickets) {
      int at = position;
      if (at >= tickets.size() || tickets.get(at) != this) {
        return false;
      }
      Ticket last = tickets.removeLast();
      if (last != this) {
        last.position = at;
        tickets.set(at, last);
      }
      return true;
    }
  }

  /** Whether the lock was removed from the lock table. The caller must look it up again. */
  synchronized boolean retired() {
    return retired;
  }

  synchronized boolean retireIfUnused() {
    collectDmlHolders();
    retired = holders.isEmpty() && queue.isEmpty();
    return retired;
  }

  /** Grants a DML ticket without the monitor, if nothing but DML uses the lock. */
  boolean tryGrantDml(Ticket ticket) {
    return ticket.mode.isDml() && dmlHolders.tryAdd(ticket);
  }

  private void collectDmlHolders() {
    if (!dmlHoldersClosed) {
      dmlHoldersClosed = true;
      dmlHolders.close(ticket -> ticket.addTo(holders));
    }
  }

  /** Grants the ticket and returns null, or queues it and returns the wait. */
  synchronized Wait request(Ticket ticket) {
    if (ticket.mode.isDml() && nonDmlHolders == 0 && queue.isEmpty()) {
      ticket.addTo(holders);
      dmlHoldersClosed = false;
      dmlHolders.open();
      return null;
    }
    collectDmlHolders();
    Request request = new Request(ticket);
    if (request.blockers().isEmpty()) {
      add(ticket);
      return null;
    }
    queue.add(request);
    return request;
  }

  /** Grants the ticket without checking for conflicts. */
  synchronized void add(Ticket ticket) {
    collectDmlHolders();
    ticket.addTo(holders);
    if (!ticket.mode.isDml()) {
      nonDmlHolders++;
    }
  }

  void release(Ticket ticket) {
    if (!dmlHolders.tryRemove(ticket)) {
      releaseHolder(ticket);
    }
  }

  private synchronized void releaseHolder(Ticket ticket) {
    ticket.removeFrom(holders);
    if (!ticket.mode.isDml()) {
      nonDmlHolders--;
    }
    grantWaiters();
  }

  private void grantWaiters() {
    int position = 0;
    while (position < queue.size()) {
      Request request = queue.get(position);
      if (!request.blockers().isEmpty()) {
        position++;
        continue;
      }
      for (Request earlier : queue.subList(0, position)) {
        if (earlier.ticket.mode.yieldsTo(request.ticket.mode)) {
          earlier.overtakes++;
        }
      }
      queue.remove(position);
      add(request.ticket);
      request.grant();
    }
  }

  synchronized List<LockOwner> holders() {
    collectDmlHolders();
    return holders.stream().map(ticket -> ticket.owner).toList();
  }

  synchronized int waiting() {
    return queue.size();
  }

  /** Lists the holders, and those requests that have passed deadlock detection. */
  synchronized void describeTo(List<MetadataLockInfo> list, Set<Wait> blocked) {
    collectDmlHolders();
    holders.forEach(ticket -> list.add(info(ticket, true)));
    queue.stream()
        .filter(blocked::contains)
        .forEach(request -> list.add(info(request.ticket, false)));
  }

  private MetadataLockInfo info(Ticket ticket, boolean granted) {
    return new MetadataLockInfo(name, ticket.mode.name(), granted, ticket.owner.connectionId());
  }

  private final class Request extends Wait {
    private final Ticket ticket;
    private final boolean readsAlready;
    private final boolean ddlUpgrade;
    private final boolean globalReadLock;
    private int overtakes;

    Request(Ticket ticket) {
      super(ticket.owner);
      this.ticket = ticket;
      MetadataTickets own = ticket.owner.metadata();
      readsAlready = own.covers(name, MetadataMode.SHARED_READ);
      ddlUpgrade = own.covers(name, MetadataMode.SHARED_UPGRADABLE);
      globalReadLock =
          ticket.mode == MetadataMode.SHARED_READ_ONLY
              && (name.equals(MetadataLocks.GLOBAL)
                  || own.covers(MetadataLocks.GLOBAL, MetadataMode.SHARED_READ_ONLY));
    }

    @Override
    List<LockOwner> blockers() {
      List<LockOwner> blockers = new ArrayList<>();
      synchronized (MetadataLock.this) {
        if (granted()) {
          return blockers;
        }
        for (Ticket holder : holders) {
          if (ticket.mode.conflictsWith(holder.mode) && !sameSession(holder.owner)) {
            blockers.add(holder.owner);
            LockOwner child = holder.owner.metadata().child;
            if (child != null) {
              blockers.add(child);
            }
          }
        }
        for (Request pending : queue) {
          if (yieldsTo(pending.ticket.mode)) {
            blockers.add(pending.ticket.owner);
          }
        }
      }
      return blockers;
    }

    private boolean sameSession(LockOwner other) {
      return other == ticket.owner || other == ticket.owner.metadata().parent;
    }

    private boolean yieldsTo(MetadataMode pending) {
      return ticket.mode.yieldsTo(pending)
          && overtakes < MAX_OVERTAKES
          && !ddlUpgrade
          && !(readsAlready && pending == MetadataMode.SHARED_READ_ONLY);
    }

    @Override
    boolean withdraw() {
      synchronized (MetadataLock.this) {
        boolean pending = queue.remove(this);
        grantWaiters();
        return pending;
      }
    }

    /** As in MySQL, DML is the victim rather than DDL. FLUSH TABLES WITH READ LOCK just retries. */
    @Override
    long weight() {
      if (globalReadLock || owner.yields()) {
        return -1;
      }
      return ticket.mode.isDml() && !name.isSchema() ? super.weight() : Long.MAX_VALUE;
    }

    @Override
    LockReport.Lock describe() {
      return LockReport.Lock.metadata(name.schema(), name.table(), ticket.mode.name());
    }
  }
}
