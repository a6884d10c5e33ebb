package io.polarj.proxy.routing;

import io.polarj.proxy.routing.Legs.Leg;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Where a session's transaction or table lock is. Confined to the session's loop. */
@NullMarked
final class OpenTransaction {
  private @Nullable Leg holder;
  private boolean detached;
  private long suspension;

  @Nullable Leg holder() {
    return holder;
  }

  /** Whether the client has a transaction that no leg holds. Its next ticket reports the loss. */
  boolean detached() {
    return detached;
  }

  boolean exists() {
    return holder != null || detached;
  }

  boolean heldBeside(Leg leg) {
    return holder != null && holder != leg;
  }

  /** The token with which the next primary can resume the transaction, or 0. */
  long suspension() {
    return suspension;
  }

  void suspended(long token) {
    suspension = token;
  }

  /**
   * A node has accepted the session. A primary's answer spends the token before any command runs,
   * so a transaction never resumes from an outdated state.
   */
  void opened(Leg leg, boolean resumed) {
    if (leg.home()) {
      suspension = 0;
      if (resumed) {
        reported(leg, true);
      }
    }
  }

  /** A node has run a command. */
  void reported(Leg leg, boolean holds) {
    detached = false;
    if (holds) {
      holder = leg;
    } else if (holder == leg) {
      holder = null;
    }
    leg.loaded(holds);
  }

  /** The leg is about to close, although the client has not ended what it may hold. */
  void detachFrom(Leg leg) {
    detached |= leg == holder;
  }

  void closed(Leg leg) {
    if (leg == holder) {
      holder = null;
    }
  }
}
