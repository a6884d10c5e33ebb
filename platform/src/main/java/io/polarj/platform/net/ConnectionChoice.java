package io.polarj.platform.net;

import java.util.List;
import java.util.function.LongSupplier;

/**
 * Chooses one of several connections to a peer for each message. Small messages use the first,
 * which keeps them in order and away from bulk data. Large ones use the other connection with the
 * fewest outstanding bytes, or each in turn.
 *
 * <p>A lost packet blocks its connection for milliseconds. A connection whose bytes are outstanding
 * for more than a few round trips therefore counts as stalled, and is avoided if there is another.
 * A small message then moves only if it {@linkplain Message#mayOvertake may overtake}. A large one
 * may borrow the first connection if that is idle, but only up to {@link #MAX_BORROWED_BYTES},
 * because heartbeats use it.
 */
public final class ConnectionChoice {
  /** Every message without a data block is below this size. */
  private static final int SMALL_BYTES = 4096;

  private static final int MAX_BORROWED_BYTES = 256 << 10;

  private final Connection[] connections;
  private final long stallNanos;
  private int turn;

  /**
   * Creates a chooser.
   *
   * @param outstandingBytes for each connection, the bytes sent but not known to have arrived
   * @param stallNanos a few round trips; a connection is stalled if bytes are outstanding longer
   */
  public ConnectionChoice(List<LongSupplier> outstandingBytes, long stallNanos) {
    this.connections = outstandingBytes.stream().map(Connection::new).toArray(Connection[]::new);
    this.stallNanos = stallNanos;
  }

  /** Returns the index of the connection for a message of the given size. */
  public int next(Message message, int bytes, long nowNanos) {
    boolean stays = bytes <= SMALL_BYTES && !message.mayOvertake();
    int chosen = connections.length == 1 || stays ? 0 : choose(bytes, nowNanos);
    connections[chosen].sent(bytes, nowNanos);
    return chosen;
  }

  private int choose(int bytes, long nowNanos) {
    boolean small = bytes <= SMALL_BYTES;
    if (small && !connections[0].stalled(nowNanos)) {
      return 0;
    }
    int other = bestOfOthers(nowNanos);
    if (!connections[other].stalled(nowNanos)) {
      return other;
    }
    boolean borrows = bytes <= MAX_BORROWED_BYTES && connections[0].outstanding() == 0;
    return small || borrows ? 0 : other;
  }

  private int bestOfOthers(long nowNanos) {
    int others = connections.length - 1;
    int best = 1;
    long least = Long.MAX_VALUE;
    for (int i = 0; i < others && others > 1 && least > 0; i++) {
      int next = 1 + (turn + i) % others;
      long load = connections[next].load(nowNanos);
      if (load < least) {
        best = next;
        least = load;
      }
    }
    turn = (turn + 1) % others;
    return best;
  }

  /**
   * Measures the age of outstanding bytes with one mark in the stream, as TCP times one segment at
   * a time. The mark is the end of a message and, once that has arrived, of the next one sent. The
   * outstanding bytes therefore need to be queried only when the mark is old.
   */
  private final class Connection {
    private final LongSupplier outstandingBytes;
    private long sentBytes;
    private boolean marked;
    private long markBytes;
    private long markNanos;

    Connection(LongSupplier outstandingBytes) {
      this.outstandingBytes = outstandingBytes;
    }

    void sent(int bytes, long nowNanos) {
      sentBytes += bytes;
      if (!marked) {
        marked = true;
        markBytes = sentBytes;
        markNanos = nowNanos;
      }
    }

    long outstanding() {
      return outstandingBytes.getAsLong();
    }

    boolean stalled(long nowNanos) {
      boolean old = marked && nowNanos - markNanos > stallNanos;
      marked &= !old || sentBytes - outstanding() < markBytes;
      return old && marked;
    }

    /** Among stalled connections, prefers the one stalled longest, which should recover first. */
    long load(long nowNanos) {
      return stalled(nowNanos) ? Long.MAX_VALUE - (nowNanos - markNanos) : outstanding();
    }
  }
}
