package io.polarj.proxy.routing;

import io.polarj.platform.clock.Clock;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Position;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the primary's commit position for the strict reads of all sessions on one event loop. The
 * position travels with each read, so its replica needs no round trip of its own, and its thread
 * there wakes only once.
 *
 * <p>A read uses only a request that was sent after it arrived (R8). Replies come in the order of
 * the requests. A primary on another host gets several at a time, so that no read waits for two
 * round trips. On the same host it gets one, which more reads then share. After any failure, reads
 * get {@link Position#NONE}, and their replicas ask the primary. Sans-I/O; confined to the loop.
 */
@NullMarked
public final class CommitPositions {
  static final long TIMEOUT_NANOS = 300_000_000L;
  static final long BACKOFF_NANOS = 1_000_000_000L;
  static final int MAX_REMOTE_IN_FLIGHT = 16;

  private record Batch(List<Consumer<Position>> readers, long sentNanos) {}

  private record Connection(Backend primary, SessionIo.Link link) {}

  private final Function<Backend, SessionIo.Link> connect;
  private final Consumer<Runnable> loop;
  private final Clock clock;
  private final Queue<Batch> inFlight = new ArrayDeque<>();
  private List<Consumer<Position>> next = new ArrayList<>();
  private @Nullable Backend newestPrimary;
  private @Nullable Connection connection;
  private long retryNanos;

  /** {@code loop} runs a task after the commands that have already arrived. */
  public CommitPositions(
      Function<Backend, SessionIo.Link> connect, Consumer<Runnable> loop, Clock clock) {
    this.connect = connect;
    this.loop = loop;
    this.clock = clock;
    retryNanos = clock.nanoTime();
  }

  /** Calls the reader later, exactly once, unless it returns false after a recent failure. */
  public boolean request(Backend primary, Consumer<Position> reader) {
    if (clock.nanoTime() - retryNanos < 0) {
      return false;
    }
    newestPrimary = primary;
    next.add(reader);
    if (next.size() == 1 && maySend(primary)) {
      loop.accept(this::sendNext);
    }
    return true;
  }

  private boolean maySend(Backend primary) {
    return inFlight.isEmpty()
        || (primary.remote()
            && inFlight.size() < MAX_REMOTE_IN_FLIGHT
            && connection != null
            && connection.primary == primary);
  }

  private void sendNext() {
    Backend primary = newestPrimary;
    if (primary == null || next.isEmpty() || !maySend(primary)) {
      return;
    }
    inFlight.add(new Batch(next, clock.nanoTime()));
    next = new ArrayList<>();
    if (connection == null || connection.primary != primary) {
      disconnect();
      connection = new Connection(primary, connect.apply(primary));
    }
    connection.link.send(LinkFrame.Signal.WANT_POSITION);
  }

  public void received(SessionIo.Link link, LinkFrame frame) {
    if (!isCurrent(link)) {
      return;
    }
    if (frame instanceof Position position
        && !position.equals(Position.NONE)
        && !inFlight.isEmpty()) {
      if (!next.isEmpty()) {
        loop.accept(this::sendNext);
      }
      inFlight.remove().readers.forEach(reader -> reader.accept(position));
    } else {
      fail();
    }
  }

  /** The primary closes a link that has been idle, which is no failure. */
  public void linkClosed(SessionIo.Link link) {
    if (isCurrent(link)) {
      connection = null;
      if (!inFlight.isEmpty()) {
        fail();
      }
    }
  }

  /** Call several times per second while reads wait. */
  public void tick() {
    if (!inFlight.isEmpty() && clock.nanoTime() - inFlight.element().sentNanos > TIMEOUT_NANOS) {
      fail();
    }
  }

  private boolean isCurrent(SessionIo.Link link) {
    return connection != null && connection.link == link;
  }

  /** Closes the link, because a late reply must not be taken for that of a later request. */
  private void fail() {
    disconnect();
    retryNanos = clock.nanoTime() + BACKOFF_NANOS;
    List<Consumer<Position>> readers = new ArrayList<>();
    inFlight.forEach(batch -> readers.addAll(batch.readers));
    readers.addAll(next);
    inFlight.clear();
    next = new ArrayList<>();
    readers.forEach(reader -> reader.accept(Position.NONE));
  }

  private void disconnect() {
    if (connection != null) {
      connection.link.close();
      connection = null;
    }
  }
}
