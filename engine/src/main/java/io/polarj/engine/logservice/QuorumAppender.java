package io.polarj.engine.logservice;

import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.redo.LogAppender;
import io.polarj.engine.redo.LogBuffer;
import io.polarj.engine.redo.OutOfSpaceState;
import io.polarj.engine.redo.OutOfSpaceState.WriteKind;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.writer.QuorumWriter;
import io.polarj.logstore.writer.Stall;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's term as the writer of the log nodes. It passes batches of whole groups to a {@link
 * QuorumWriter} on the loop, and has lost members replaced.
 */
final class QuorumAppender implements LogAppender {
  private static final Logger LOG = LoggerFactory.getLogger(QuorumAppender.class);

  /** Commits that arrive while this many batches are in flight share the next. */
  private static final int MAX_IN_FLIGHT = 2;

  /**
   * A stall is reported after this many of the writer's timeouts, because a short one is normal.
   */
  private static final int STALL_REPORTS = 6;

  private static final long MEASURE_BYTES = 256 << 10;

  private record Taken(long startLsn, long endLsn, byte[] content) {}

  private final LogConnection connection;
  private final BackgroundThreads threads = new BackgroundThreads();
  private final OutOfSpaceState outOfSpaceState = new OutOfSpaceState();
  private final CompletableFuture<Void> recovered = new CompletableFuture<>();
  private final Queue<Taken> unsent = new ConcurrentLinkedQueue<>();
  private final AtomicInteger inFlight = new AtomicInteger();
  private final QuorumWriter writer;
  private final RingSpace space;
  private final LogMembership membership;
  private volatile Runnable completion = () -> {};
  private volatile long epoch;
  private volatile long takenLsn;
  private volatile long durableLsn;
  private volatile String stall;

  // Confined to the loop.
  private final Deque<Long> sentEndLsns = new ArrayDeque<>();
  private int stallReports;
  private long measuredLsn;

  private QuorumAppender(LogConnection connection, Grant grant, long checkpointLsn) {
    this.connection = connection;
    writer =
        new QuorumWriter(
            connection.loop, connection.network, connection.settings.log(), grant, new Events());
    space = new RingSpace(connection, writer, grant, outOfSpaceState, checkpointLsn);
    membership = new LogMembership(connection, writer, grant.writerEpoch());
    connection.loop.execute(() -> {
      connection.learn(grant);
      writer.start();
      space.start();
      membership.start();
    });
  }

  /**
   * Takes a new epoch, fences the previous writer and returns once the end of the log is durable.
   */
  static QuorumAppender recover(LogConnection connection, long checkpointLsn) throws IOException {
    QuorumAppender appender =
        new QuorumAppender(
            connection, LogMembership.grantToNewWriter(connection.directory), checkpointLsn);
    try {
      LogConnection.await(
          appender.recovered,
          connection.settings.quorumTimeout(),
          () ->
              "the log cannot be recovered: " + appender.stall().orElse("the log nodes are slow"));
      return appender;
    } catch (IOException e) {
      appender.close();
      throw e;
    }
  }

  /** Ends the recovery. {@code engineEpoch} is the checkpoint's, which the log nodes do not see. */
  LogAppender begin(long engineEpoch) {
    epoch = engineEpoch;
    space.recoveryEnded();
    return this;
  }

  @Override
  public boolean append(LogBuffer buffer) {
    return appendAsync(buffer);
  }

  @Override
  public boolean appendAsync(LogBuffer buffer) {
    if (!hasRoom()) {
      return false;
    }
    byte[] groups = buffer.takeGroups(RedoFormat.MAX_GROUP_BYTES);
    if (groups.length == 0) {
      return false;
    }
    append(
        RedoFormat.lsn(RedoFormat.position(takenLsn) + groups.length),
        BatchContent.encodeGroups(groups, connection.absentSpaceIds()));
    return true;
  }

  boolean hasRoom() {
    return inFlight.get() < MAX_IN_FLIGHT;
  }

  /** Sends the next batch. One thread at a time. */
  void append(long endLsn, byte[] content) {
    Taken batch = new Taken(takenLsn, endLsn, content);
    takenLsn = endLsn;
    inFlight.incrementAndGet();
    unsent.add(batch);
    if (connection.loop.inLoop()) {
      send();
    } else {
      connection.loop.execute(this::send);
    }
  }

  private void send() {
    for (Taken batch; writer.hasRoom() && (batch = unsent.poll()) != null; ) {
      sentEndLsns.add(batch.endLsn);
      writer.append(batch.startLsn, batch.endLsn, batch.content);
    }
  }

  @Override
  public BackgroundThreads threads() {
    return threads;
  }

  @Override
  public OutOfSpaceState outOfSpaceState() {
    return outOfSpaceState;
  }

  @Override
  public long epoch() {
    return epoch;
  }

  @Override
  public long durableLsn() {
    return durableLsn;
  }

  @Override
  public boolean inFlight() {
    return takenLsn > durableLsn;
  }

  @Override
  public void onCompletion(Runnable listener) {
    completion = listener;
  }

  @Override
  public Optional<String> stall() {
    return Optional.ofNullable(stall);
  }

  @Override
  public void awaitAhead(long lsn) {
    // Every acknowledgement reports how full its node is.
  }

  @Override
  public boolean nearlyUsedUp(long lsn) {
    return space.nearlyUsedUp();
  }

  @Override
  public boolean awaitsRelease() {
    return outOfSpaceState.isRefused(WriteKind.LOG_NODES);
  }

  @Override
  public void release(long retainedLsn, long checkpointLsn) {
    space.release(retainedLsn, checkpointLsn);
  }

  @Override
  public void close() {
    connection.loop.execute(() -> {
      membership.close();
      space.close();
      writer.close();
    });
  }

  private final class Events implements QuorumWriter.Listener {
    @Override
    public void recovered(long endLsn) {
      durableLsn = endLsn;
      takenLsn = endLsn;
      endStall();
      recovered.complete(null);
    }

    @Override
    public void progressed(long lsn) {
      while (!sentEndLsns.isEmpty() && sentEndLsns.element() <= lsn) {
        sentEndLsns.remove();
        inFlight.decrementAndGet();
      }
      if (lsn - measuredLsn >= MEASURE_BYTES) {
        measuredLsn = lsn;
        space.measure();
      }
      durableLsn = lsn;
      endStall();
      send();
      completion.run();
    }

    private void endStall() {
      if (stall != null) {
        LOG.info("the log nodes store redo again");
        stall = null;
      }
      stallReports = 0;
    }

    @Override
    public void stalled(Stall cause) {
      if (cause == Stall.RECOVERY_INCOMPLETE) {
        membership.renewGrant();
      }
      if (++stallReports >= STALL_REPORTS && !cause.description().equals(stall)) {
        stall = cause.description();
        LOG.error("writes are waiting: {}", stall);
      }
    }

    @Override
    public void stopped(String reason) {
      IOException failure = new IOException("this node has lost the log: " + reason);
      recovered.completeExceptionally(failure);
      threads.fail(failure);
    }
  }
}
