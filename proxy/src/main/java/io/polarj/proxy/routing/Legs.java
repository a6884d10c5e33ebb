package io.polarj.proxy.routing;

import io.polarj.sql.protocol.link.LinkFrame;
import java.util.ArrayList;
import java.util.List;

/** A session's open links: at most one to the primary, and one to each replica that it has used. */
final class Legs {
  private static final long IDLE_RECEIPT_NANOS = 1_000_000_000L;

  /** A link with the session's instance at its other end. */
  static final class Leg {
    final Backend backend;
    final SessionIo.Link link;
    final SessionStore.Copy state;

    /** Whether the node has accepted the session. */
    boolean ready;

    /** See {@link LinkFrame.Status#strict}, in the node's most recent report. */
    boolean strict;

    /** See {@link LinkFrame.Status#declinesReports}. */
    boolean declinesReports;

    /** See {@link LinkFrame.Status#restrictsReads}. */
    boolean restrictsReads;

    /** See {@link LinkFrame.Status#restartable}. */
    boolean restartable;

    /** See {@link LinkFrame.Status#receiptPosition}. */
    boolean acceptsTickets;

    /** See {@link LinkFrame.Status#holdsReceipt}. */
    boolean holdsReceipt;

    /** Whether the client's next packet was sent before the node asked for it. */
    boolean sentAhead;

    /** When the link was opened or last given a command. */
    long usedNanos;

    private boolean opening;
    private boolean loaded;
    private boolean reading;

    private Leg(Backend backend, SessionIo.Link link, SessionStore.Copy state) {
      this.backend = backend;
      this.link = link;
      this.state = state;
    }

    boolean home() {
      return backend.primary();
    }

    void reported(LinkFrame.Status status) {
      strict = status.strict();
      declinesReports = status.declinesReports();
      restrictsReads = status.restrictsReads();
      restartable = status.restartable();
      holdsReceipt = status.holdsReceipt();
      acceptsTickets = !status.receiptPosition().equals(LinkFrame.Position.NONE);
      backend.advanceReceiptPosition(status.receiptPosition());
    }

    /**
     * Call it while the session has no command. The primary logs a receipt again at each
     * checkpoint. A busy session needs no signal, because its next command releases the receipt.
     */
    void releaseIdleReceipt(long nowNanos) {
      if (holdsReceipt && nowNanos - usedNanos >= IDLE_RECEIPT_NANOS) {
        holdsReceipt = false;
        link.send(LinkFrame.Signal.HAS_REPLY);
      }
    }

    void accepted() {
      ready = true;
      opening(false);
    }

    /** Sets whether the backend has yet to accept this session from an earlier link. */
    void opening(boolean value) {
      if (value != opening) {
        backend.opening.addAndGet(value ? 1 : -1);
        opening = value;
      }
    }

    /** Sets whether this session counts towards the backend's load. */
    void loaded(boolean value) {
      if (value != loaded) {
        backend.load.addAndGet(value ? 1 : -1);
        loaded = value;
      }
    }

    /** Sets whether the backend is running a read of this session. */
    void reading(boolean value) {
      if (value != reading) {
        backend.reads.addAndGet(value ? 1 : -1);
        reading = value;
      }
    }
  }

  private final List<Leg> open = new ArrayList<>();
  private final SessionIo io;
  private final SessionStore store;
  private Leg home;

  Legs(SessionIo io, SessionStore store) {
    this.io = io;
    this.store = store;
  }

  Leg open(Backend backend, long nowNanos) {
    Leg leg = new Leg(backend, io.connect(backend), store.newCopy());
    leg.usedNanos = nowNanos;
    open.add(leg);
    if (leg.home()) {
      home = leg;
    }
    return leg;
  }

  /** Null while the session has no link to a primary. */
  Leg home() {
    return home;
  }

  /** Null if there is none. */
  Leg to(Backend backend) {
    for (Leg leg : open) {
      if (leg.backend == backend) {
        return leg;
      }
    }
    return null;
  }

  /** Null if the leg was closed. */
  Leg of(SessionIo.Link link) {
    for (Leg leg : open) {
      if (leg.link == link) {
        return leg;
      }
    }
    return null;
  }

  List<Leg> all() {
    return List.copyOf(open);
  }

  /** A node counts a link that does not end in an orderly way as an aborted client. */
  void close(Leg leg, boolean orderly) {
    if (orderly) {
      leg.link.send(LinkFrame.Signal.CLOSE);
    }
    leg.link.close();
    leg.state.close();
    leg.opening(false);
    leg.loaded(false);
    leg.reading(false);
    open.remove(leg);
    if (leg == home) {
      home = null;
    }
  }
}
