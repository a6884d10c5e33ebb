package io.polarj.engine.logservice;

import io.polarj.engine.redo.OutOfSpaceState;
import io.polarj.engine.redo.OutOfSpaceState.WriteKind;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.logstore.LogSettings;
import io.polarj.logstore.control.Placement;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Links;
import io.polarj.logstore.protocol.Ticker;
import io.polarj.logstore.reader.HoldReports;
import io.polarj.logstore.writer.QuorumWriter;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Keeps the log nodes' rings from filling up. It runs on the loop, and its other methods are
 * thread-safe.
 *
 * <pre>
 * Ring   Response
 * 40%    the primary releases the oldest redo that it keeps for replicas, standbys and the archive
 * 50%    the page servers store their redo more often
 * 75%    new work is refused
 * 88%    work in progress waits too; the rest serves commits and checkpoints
 * </pre>
 *
 * <p>It takes the last two steps also when the page servers' disks are full. Their memory would
 * otherwise fill up before the ring does, and no DROP could commit.
 */
final class RingSpace implements AutoCloseable {
  private static final int MAX_HELD_PERCENT = 40;
  private static final int HURRY_PERCENT = 50;
  private static final int RESUME_PERCENT = 70;
  private static final int REFUSE_PERCENT = 75;
  private static final int NEARLY_FULL_PERCENT = 88;

  /**
   * Page servers that are full need a horizon before a recovery can finish. After this time, every
   * lease that an earlier primary gave to a replica has expired (R7).
   */
  private static final long MAX_RECOVERY_HOLD_NANOS = 10_000_000_000L;

  /** Releases are delayed, so that a backup or a branch need not register a hold. */
  private static final long RELEASE_DELAY_NANOS = 60_000_000_000L;

  /** The redo after which work stops, once the page servers are out of space. */
  private static final long REFUSE_BYTES = 1 << 20;

  private static final long NEARLY_FULL_BYTES = 8 << 20;

  private record Release(long nanos, long lsn) {}

  private final LogConnection connection;
  private final QuorumWriter writer;
  private final long writerEpoch;
  private final OutOfSpaceState outOfSpaceState;
  private final Links links;
  private final HoldReports holder;
  private final Ticker ticker;
  private final long startNanos;

  private final Queue<Release> delayed = new ConcurrentLinkedQueue<>();

  private long heldLsn;

  private volatile long retainedLsn;
  private volatile long checkpointLsn;
  private volatile int usedPercent;
  private long lastLsnWithSpace;
  private volatile long bytesWithoutSpace;
  private boolean recovering = true;

  RingSpace(
      LogConnection connection,
      QuorumWriter writer,
      Grant grant,
      OutOfSpaceState outOfSpaceState,
      long checkpointLsn) {
    this.connection = connection;
    this.writer = writer;
    this.writerEpoch = grant.writerEpoch();
    this.outOfSpaceState = outOfSpaceState;
    this.checkpointLsn = checkpointLsn;
    LogSettings settings = connection.settings.log();
    this.links = new Links(connection.network, _ -> {}); // A report has no reply.
    this.holder = new HoldReports(links);
    this.ticker = new Ticker(connection.loop, settings.tickNanos(), this::tick);
    this.startNanos = now();
  }

  /** On the loop. */
  void start() {
    ticker.start();
    tick();
  }

  /** Takes effect before any later task of the loop, such as the attachment of a replica. */
  void recoveryEnded() {
    connection.loop.execute(() -> recovering = false);
  }

  void release(long newRetainedLsn, long newCheckpointLsn) {
    retainedLsn = newRetainedLsn;
    checkpointLsn = newCheckpointLsn;
    delayed.add(new Release(now(), newRetainedLsn));
  }

  /**
   * On the loop. The appender calls it after every few batches, because a fast writer fills much of
   * the ring within a tick.
   */
  void measure() {
    usedPercent = writer.usedPercent();
    if (usedPercent >= REFUSE_PERCENT) {
      outOfSpaceState.refuse(
          WriteKind.LOG_NODES,
          "a page server has not stored it yet, or no checkpoint can be written; check `polarj status`, or raise lognode.size");
    } else if (usedPercent < RESUME_PERCENT) {
      outOfSpaceState.ended(WriteKind.LOG_NODES);
    }
    measurePageServers();
  }

  private void measurePageServers() {
    if (recovering || !connection.pages().serversAreOutOfSpace()) {
      lastLsnWithSpace = writer.durableLsn();
    }
    bytesWithoutSpace = writer.durableLsn() - lastLsnWithSpace;
    if (bytesWithoutSpace >= REFUSE_BYTES) {
      outOfSpaceState.refuse(
          WriteKind.PAGE_SERVERS,
          "their disks are full; drop or truncate tables, or free disk space");
    } else {
      outOfSpaceState.ended(WriteKind.PAGE_SERVERS);
    }
  }

  boolean nearlyUsedUp() {
    return usedPercent >= NEARLY_FULL_PERCENT || bytesWithoutSpace >= NEARLY_FULL_BYTES;
  }

  private void tick() {
    measure();
    boolean overdue = recovering && now() - startNanos >= MAX_RECOVERY_HOLD_NANOS;
    connection
        .pages()
        .releaseVersionsBelow(overdue ? writer.durableLsn() : connection.horizonLsn(), writerEpoch);
    connection.pages().hurryCheckpoints(usedPercent >= HURRY_PERCENT);
    reportHold();
  }

  private void reportHold() {
    while (!delayed.isEmpty() && now() - delayed.element().nanos >= RELEASE_DELAY_NANOS) {
      heldLsn = Math.max(heldLsn, delayed.remove().lsn);
    }
    heldLsn = Math.min(heldLsn, retainedLsn); // A new reader may need redo that is still there.
    long releasedLsn = writer.releasedLsn();
    if (usedPercent >= MAX_HELD_PERCENT) {
      // A quarter at a time, and at least one whole batch, which is what a node can release.

      heldLsn =
          Math.max(
              heldLsn,
              Math.min(
                  checkpointLsn,
                  releasedLsn + (checkpointLsn - releasedLsn) / 4 + RedoFormat.MAX_GROUP_BYTES));
    }
    links.retain(connection.logNodes());
    holder.send(
        connection.logNodes(), Placement.PRIMARY_HOLDER_ID, connection.grant().epoch(), heldLsn, 0);
  }

  private long now() {
    return connection.loop.clock().nanoTime();
  }

  /** On the loop. */
  @Override
  public void close() {
    ticker.close();
    links.close();
  }
}
