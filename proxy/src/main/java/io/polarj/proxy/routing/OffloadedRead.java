package io.polarj.proxy.routing;

import io.polarj.proxy.routing.Legs.Leg;
import io.polarj.sql.protocol.link.LinkFrame;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Extends the primary's process list and KILL QUERY to the read that a replica runs for a session.
 * Confined to the session's loop.
 */
@NullMarked
final class OffloadedRead {
  /** A read appears in the primary's process list after this time. */
  private static final long SLOW_NANOS = 300_000_000L;

  private static final long CANCEL_TIMEOUT_NANOS = 5_000_000_000L;

  private final SessionIo io;
  private final Legs legs;
  private final SessionStore store;
  private boolean shown;
  private SessionIo.@Nullable Link cancellation;
  private long cancelledNanos;

  OffloadedRead(SessionIo io, Legs legs, SessionStore store) {
    this.io = io;
    this.legs = legs;
    this.store = store;
  }

  void showIfSlow(Leg replica, Request request, long nowNanos) {
    Leg home = legs.home();
    long elapsed = nowNanos - replica.usedNanos;
    if (elapsed > SLOW_NANOS && !shown && home != null && home.ready) {
      shown = true;
      home.link.send(
          new LinkFrame.Activity(
              replica.backend.member().name(),
              request.describe(store),
              TimeUnit.NANOSECONDS.toMillis(elapsed)));
    }
  }

  void ended() {
    if (shown && legs.home() != null) {
      legs.home().link.send(new LinkFrame.Activity("", null, 0));
    }
    shown = false;
  }

  void cancel(Backend replica, long connectionId, long nowNanos) {
    if (cancellation == null) {
      cancellation = io.connect(replica);
      cancelledNanos = nowNanos;
      cancellation.send(new LinkFrame.Cancel(connectionId));
    }
  }

  boolean cancelling() {
    return cancellation != null;
  }

  void linkClosed(SessionIo.Link link) {
    if (link == cancellation) {
      cancellation = null;
    }
  }

  void tick(long nowNanos) {
    if (cancellation != null && nowNanos - cancelledNanos > CANCEL_TIMEOUT_NANOS) {
      cancellation.close();
      cancellation = null;
    }
  }
}
