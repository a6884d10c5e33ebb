package io.polarj.engine.lock;

import io.polarj.engine.lock.MetadataLock.Ticket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * The DML holders of a metadata lock that nothing else holds or waits for. DML modes never conflict
 * with each other, so their tickets are spread over stripes, and statements on one table do not
 * queue for one monitor. Thread-safe. A lock's monitor is acquired before those of its stripes.
 */
final class DmlHolders {
  private static final int STRIPES = 16;

  /** Guarded by its own monitor. */
  private static final class Stripe {
    final List<Ticket> tickets = new ArrayList<>(0);
    boolean closed;
  }

  private final Stripe[] stripes = new Stripe[STRIPES];

  DmlHolders() {
    Arrays.setAll(stripes, _ -> new Stripe());
  }

  static int stripeOfCurrentThread() {
    return (int) (Thread.currentThread().threadId() % STRIPES);
  }

  /** Returns false while closed. */
  boolean tryAdd(Ticket ticket) {
    Stripe stripe = stripes[ticket.stripe];
    synchronized (stripe) {
      if (!stripe.closed) {
        ticket.addTo(stripe.tickets);
      }
      return !stripe.closed;
    }
  }

  /** Returns false if the ticket was never added, or if {@link #close} has taken it. */
  boolean tryRemove(Ticket ticket) {
    Stripe stripe = stripes[ticket.stripe];
    synchronized (stripe) {
      return ticket.removeFrom(stripe.tickets);
    }
  }

  /** Passes all tickets to the consumer and accepts no new ones until {@link #open}. */
  void close(Consumer<Ticket> consumer) {
    for (Stripe stripe : stripes) {
      synchronized (stripe) {
        stripe.closed = true;
        stripe.tickets.forEach(consumer);
        stripe.tickets.clear();
      }
    }
  }

  void open() {
    for (Stripe stripe : stripes) {
      synchronized (stripe) {
        stripe.closed = false;
      }
    }
  }
}
