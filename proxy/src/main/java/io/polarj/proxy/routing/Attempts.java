package io.polarj.proxy.routing;

import io.polarj.sql.protocol.link.LinkFrame.Position;
import io.polarj.sql.protocol.link.LinkFrame.Ticket;
import io.polarj.sql.session.FileExport;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The attempts to run one command on a primary, and whether a lost one may be retried (P1). */
@NullMarked
final class Attempts {
  /** A command that crashes its primary must not do so indefinitely. */
  static final int MAX_LOST_PRIMARIES = 5;

  /** Bounds the memory for a procedure that exports in a loop. */
  static final int MAX_EXPORTS = 64;

  private final long number;

  /** Precedes the latest attempt; NONE if that had no ticket. */
  private Position sentAfter = Position.NONE;

  private Position lostAfter = Position.NONE;
  private List<FileExport> exports = List.of();

  /** Whether the latest attempt can commit without another word from the proxy. */
  private boolean mayCommit;

  /** Whether an attempt may have had an effect that no receipt or known file reveals. */
  private boolean untraceable;

  private boolean nestedEffect;
  private @Nullable Backend lostPrimary;
  private int lostPrimaries;
  private long firstLossNanos;

  Attempts(long number) {
    this.number = number;
  }

  /** Returns the ticket for an attempt on the primary. */
  Ticket begin(Legs.Leg home, boolean transactionLost, boolean rowsSent, boolean announcesCommit) {
    runsOn(home, announcesCommit);
    // A node that has since become a standby keeps no receipts, but understands the ticket.
    return home.acceptsTickets || transactionLost || rowsSent || inDoubt()
        ? new Ticket(number, lostAfter, transactionLost, rowsSent, announcesCommit, exports)
        : Ticket.NONE;
  }

  /** Records an attempt that cannot have committed yet. */
  void runsOn(Legs.Leg home, boolean announcesCommit) {
    mayCommit = !announcesCommit || !home.acceptsTickets;
    sentAfter = home.acceptsTickets ? home.backend.receiptPosition() : Position.NONE;
  }

  void commitAnnounced(Legs.Leg home) {
    runsOn(home, false);
  }

  void exportAnnounced(FileExport file) {
    List<FileExport> others = exports.stream().filter(known -> known.id() != file.id()).toList();
    if (others.size() < MAX_EXPORTS) {
      exports = Stream.concat(others.stream(), Stream.of(file)).toList();
    } else {
      nestedEffect = true;
    }
  }

  /** Whether the command is certain to have no effect, given that no attempt is running. */
  boolean withoutEffect() {
    return !inDoubt()
        && !untraceable
        && !nestedEffect
        && exports.stream().noneMatch(FileExport::complete);
  }

  /** The ticket by which a primary finds the outcome of the lost attempts; NONE if it cannot. */
  Ticket forInquiry() {
    return untraceable ? Ticket.NONE : new Ticket(number, lostAfter, false, false, false, exports);
  }

  void sideEffectAnnounced() {
    untraceable = true;
  }

  void nestedEffectAnnounced() {
    nestedEffect = true;
  }

  /** Whether a stored program may have done something that a rollback does not undo. */
  boolean hasNestedEffect() {
    return nestedEffect;
  }

  /** Whether the primary must look for a receipt or a file of an earlier attempt. */
  boolean needsPrimary() {
    return inDoubt() || !exports.isEmpty();
  }

  /** Whether a lost attempt may have committed. */
  private boolean inDoubt() {
    return !lostAfter.equals(Position.NONE);
  }

  /** Records the loss of the latest attempt. */
  void lost() {
    untraceable |= sentAfter.equals(Position.NONE);
    if (mayCommit && !inDoubt() && !sentAfter.equals(Position.NO_COMMITS)) {
      lostAfter = sentAfter;
    }
  }

  /**
   * Like {@link #lost}, but allows a retry. One primary is retried for up to {@code limitNanos}.
   */
  boolean retryAfterLoss(Backend primary, long nowNanos, long limitNanos) {
    lost();
    if (primary != lostPrimary) {
      lostPrimary = primary;
      lostPrimaries++;
      firstLossNanos = nowNanos;
    }
    return !untraceable
        && !nestedEffect
        && lostPrimaries < MAX_LOST_PRIMARIES
        && nowNanos - firstLossNanos <= limitNanos;
  }
}
