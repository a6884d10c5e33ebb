package io.polarj.proxy.routing;

import io.polarj.platform.clock.Clock;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the primary's commit position for the strict reads of all sessions on one event loop. The
 * position travels with each read, so its replica needs no round trip of its own, and its thread
 * there wakes only once.
 *
 * <p>A read uses only a request that was sent after it arrived (R8), so the reads that arrive
 * during one request share the next one. After any failure, reads get {@link Position#NONE}, and
 * their replicas ask the primary. Sans-I/O; confined to the loop.
 */
@NullMarked
public final class CommitPositions {
  static final long TIMEOUT_NANOS = 300_000_000L;
  static final long BACKOFF_NANOS = 1_000_000_000L;

  private record Connection(Backend primary, SessionIo.Link link) {}

  private final Function<Backend, SessionIo.Link> connect;
  private final Consumer<Runnable> loop;
  private final Clock clock;
  private List<Consumer<Position>> inFlight = List.of();
  private List<Consumer<Position>> next = new ArrayList<>();
  private @Nullable Backend newestPrimary;
  private @Nullable Connection connection;
  private long sentNanos;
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
    if (next.size() == 1 && inFlight.isEmpty()) {
      loop.accept(this::sendNext);
    }
    return true;
  }

  private void sendNext() {
    Backend primary = newestPrimary;
    if (primary == null || next.isEmpty() || !inFlight.isEmpty()) {
      return;
    }
    inFlight = next;
    next = new ArrayList<>();
    sentNanos = clock.nanoTime();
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
    if (frame instanceof Position position && !position.equals(Position.NONE)) {
      if (!next.isEmpty()) {
        loop.accept(this::sendNext);
      }
      answer(position);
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
    if (!inFlight.isEmpty() && clock.nanoTime() - sentNanos > TIMEOUT_NANOS) {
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
    next.addAll(0, inFlight);
    inFlight = next;
    next = new ArrayList<>();
    answer(Position.NONE);
  }

  private void answer(Position position) {
    List<Consumer<Position>> readers = inFlight;
    inFlight = List.of();
    readers.forEach(reader -> reader.accept(position));
  }

  private void disconnect() {
    if (connection != null) {
      connection.link.close();
      connection = null;
    }
  }
}
