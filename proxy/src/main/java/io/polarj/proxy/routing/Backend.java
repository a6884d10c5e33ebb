package io.polarj.proxy.routing;

import io.polarj.polarctrl.topology.Member;
import io.polarj.sql.protocol.link.LinkFrame.Position;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One run of a node in one role. A node that restarts or changes its role is a new backend.
 * Thread-safe.
 */
public final class Backend {
  enum State {
    SERVING,
    /** Alive, but not to be given new work. */
    PAUSED,
    GONE
  }

  enum Role {
    PRIMARY,
    REPLICA,
    /** A replica that is reserved for expensive queries. */
    REPORT_REPLICA
  }

  private static final long PRIMARY_BACKOFF_NANOS = 100_000_000L;
  private static final long REPLICA_BACKOFF_NANOS = 1_000_000_000L;

  /** An older position could precede the receipts that a primary has discarded. */
  static final long POSITION_REFRESH_NANOS = 10_000_000_000L;

  private final AtomicReference<Position> receiptPosition = new AtomicReference<>(Position.NONE);
  private volatile Long refreshedNanos;
  private final Member member;
  private final Role role;
  private final boolean remote;
  private volatile Long failedAtNanos;
  private boolean wasCutOff;
  private long cutOffSinceNanos;
  volatile State state = State.PAUSED;

  /** The number of sessions that have a command running or a transaction open here. */
  final AtomicInteger load = new AtomicInteger();

  /** The number of reads that this node is running for the proxy. */
  final AtomicInteger reads = new AtomicInteger();

  /** The number of sessions that are moving to this primary. */
  final AtomicInteger opening = new AtomicInteger();

  /** The node's latest greeting; null unless the proxy may repeat it. */
  volatile Greeter.Offer offer;

  Backend(Member member, Role role, boolean remote) {
    this.remote = remote;
    this.member = member;
    this.role = role;
  }

  public Member member() {
    return member;
  }

  public boolean primary() {
    return role == Role.PRIMARY;
  }

  /** Whether the node runs on another host than the proxy. */
  public boolean remote() {
    return remote;
  }

  Role role() {
    return role;
  }

  boolean available(long nowNanos) {
    return state == State.SERVING && !backsOff(nowNanos);
  }

  /** Whether a link has failed too recently for another attempt. */
  boolean backsOff(long nowNanos) {
    long backoff = primary() ? PRIMARY_BACKOFF_NANOS : REPLICA_BACKOFF_NANOS;
    return failedAtNanos != null && nowNanos - failedAtNanos < backoff;
  }

  /**
   * Records whether a replica is cut off now, and returns for how long. Only one thread calls it.
   */
  long cutOffNanos(boolean cutOff, long nowNanos) {
    if (!cutOff || !wasCutOff) {
      cutOffSinceNanos = nowNanos;
    }
    wasCutOff = cutOff;
    return nowNanos - cutOffSinceNanos;
  }

  void failed(long nowNanos) {
    failedAtNanos = nowNanos;
  }

  /** The newest position that the node has reported to any session. */
  Position receiptPosition() {
    return receiptPosition.get();
  }

  void advanceReceiptPosition(Position reported) {
    if (reported.lsn() > receiptPosition.get().lsn()) {
      receiptPosition.accumulateAndGet(reported, (a, b) -> a.lsn() > b.lsn() ? a : b);
    }
  }

  /** Whether the caller should request a position now. A race only causes a second request. */
  boolean takePositionRefresh(long nowNanos) {
    boolean due = refreshedNanos == null || nowNanos - refreshedNanos > POSITION_REFRESH_NANOS;
    if (due) {
      refreshedNanos = nowNanos;
    }
    return due;
  }
}
