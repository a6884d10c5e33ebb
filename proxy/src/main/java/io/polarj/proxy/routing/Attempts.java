package io.polarj.proxy.routing;

import io.polarj.sql.protocol.link.LinkFrame.Position;
import io.polarj.sql.protocol.link.LinkFrame.Ticket;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The attempts to run one command on a primary, and whether a lost one may be retried (P1). */
@NullMarked
final class Attempts {
  /** A command that crashes its primary must not do so indefinitely. */
  static final int MAX_LOST_PRIMARIES = 5;

  private final long number;

  /** Precedes the latest attempt; NONE if that had no ticket. */
  private Position sentAfter = Position.NONE;

  private Position lostAfter = Position.NONE;
  private boolean sideEffect;
  private @Nullable Backend lostPrimary;
  private int lostPrimaries;
  private long firstLossNanos;

  Attempts(long number) {
    this.number = number;
  }

  /** Returns the ticket for an attempt on the primary. */
  Ticket begin(Legs.Leg home, boolean transactionLost, boolean rowsSent) {
    runsOn(home);
    // A node that has since become a standby keeps no receipts, but understands the ticket.
    return home.acceptsTickets || transactionLost || rowsSent || inDoubt()
        ? new Ticket(number, lostAfter, transactionLost, rowsSent)
        : Ticket.NONE;
  }

  /** Records an attempt that cannot have committed yet. */
  void runsOn(Legs.Leg home) {
    sentAfter = home.acceptsTickets ? home.backend.receiptPosition() : Position.NONE;
  }

  void sideEffectAnnounced() {
    sideEffect = true;
  }

  /** Whether a lost attempt may have committed. */
  boolean inDoubt() {
    return !lostAfter.equals(Position.NONE);
  }

  /**
   * Records the loss of the latest attempt. One primary is retried for up to {@code limitNanos}.
   */
  boolean retryAfterLoss(Backend primary, long nowNanos, long limitNanos) {
    if (!inDoubt() && !sentAfter.equals(Position.NO_COMMITS)) {
      lostAfter = sentAfter;
    }
    if (primary != lostPrimary) {
      lostPrimary = primary;
      lostPrimaries++;
      firstLossNanos = nowNanos;
    }
    return !sentAfter.equals(Position.NONE)
        && !sideEffect
        && lostPrimaries < MAX_LOST_PRIMARIES
        && nowNanos - firstLossNanos <= limitNanos;
  }
}
