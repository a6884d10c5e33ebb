package io.polarj.replication.standby;

import io.polarj.engine.replay.StandbyMarker;
import io.polarj.engine.replay.StandbyRedo;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.replication.shipping.DatabasePosition;
import io.polarj.replication.shipping.ReceiverStatus;
import io.polarj.replication.shipping.RedoHold;
import io.polarj.replication.shipping.RedoReceiver;
import io.polarj.replication.shipping.ShippingSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writer of a standby's volume. It follows the source named in the volume's {@link
 * StandbyMarker} and is a source itself, for cascading standbys and during a role swap.
 * Thread-safe.
 */
public final class StandbyNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyNode.class);

  /** A last resort: the connection reports its own timeouts much earlier. */
  private static final long REQUEST_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final DatabaseStorage storage;
  private final ShippingSettings settings;
  private final StandbyReaders readers;
  private final StandbyVolume volume;
  private final ThreadLoop loop;
  private final ConnectionLink link;
  private volatile RedoSource downstream;
  private volatile ReceiverStatus status = ReceiverStatus.STARTING;
  private volatile boolean halted;

  /**
   * Starts without waiting for the source.
   *
   * @param maxBacklogBytes the maximum received redo that may wait for replay
   */
  public StandbyNode(
      DatabaseStorage storage,
      Function<Address, SourceConnection> connections,
      ShippingSettings settings,
      long maxBacklogBytes,
      StandbyReaders readers)
      throws IOException {
    this.storage = storage;
    this.settings = settings;
    this.readers = readers;
    StandbyMarker marker = StandbyMarker.read(storage.volume()).orElseThrow();
    Address source = Address.parse(marker.source());
    SourceConnection connection = connections.apply(source);
    volume =
        new StandbyVolume(storage, marker, maxBacklogBytes, this::purgeLsn, readers::lagMillis);
    loop = ThreadLoop.start("redo-receiver", IdleMode.BLOCK);
    RedoReceiver receiver =
        new RedoReceiver(loop, volume, settings, REQUEST_TIMEOUT_NANOS, this::changed);
    link = new ConnectionLink(source, connection, loop, receiver::onMessage);
    try {
      serveIfConsistent();
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    loop.schedule(marker.consistent() ? 0 : readers.leaseNanos(), () -> receiver.start(link));
  }

  private void serveIfConsistent() throws IOException {
    if (downstream == null && volume.consistent()) {
      StandbyRedo redo = volume.redo().orElseThrow();
      RedoSource source = RedoSource.start(redo, storage, settings);
      redo.bounds(readers::flushLsn, () -> Math.min(readers.retainLsn(), source.retainedLsn()));
      readers.start(redo);
      downstream = source;
    }
  }

  private void changed(ReceiverStatus next) {
    try {
      serveIfConsistent();
      if (downstream != null && next.sourceWritable() && !status.sourceWritable()) {
        // After a role swap the source is still registered here as a standby.
        downstream.remove(RedoHold.name(next.sourceId()));
      }
    } catch (IOException e) {
      LOG.error("the standby stops because its redo holds are inaccessible", e);
      halt();
    }
    synchronized (this) {
      status = next;
      notifyAll();
    }
  }

  private long purgeLsn() {
    return downstream == null
        ? Long.MAX_VALUE
        : Math.min(readers.purgeLsn(), downstream.purgeHold().snapshotLsn());
  }

  public Address source() {
    return link.remote();
  }

  public ReceiverStatus status() {
    return status;
  }

  /** Waits for a status that meets the condition; returns false after the timeout or a halt. */
  public synchronized boolean await(Predicate<ReceiverStatus> condition, Duration timeout)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.test(status)) {
      long left = deadline - System.nanoTime();
      if (left <= 0 || halted) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return true;
  }

  /**
   * Waits for all redo that the source had at the call, also through failures to connect, as after
   * the source's failover. Returns false at the limit, or if the standby needs an operator.
   */
  public boolean catchUp(Duration limit) throws InterruptedException {
    return catchUp(limit, ReceiverStatus::failed);
  }

  /** Like {@link #catchUp}, but gives up at any error, because the source may be lost. */
  public boolean catchUpIfConnected(Duration limit) throws InterruptedException {
    return catchUp(limit, latest -> !latest.error().isEmpty());
  }

  private boolean catchUp(Duration limit, Predicate<ReceiverStatus> giveUp)
      throws InterruptedException {
    long replies = status.caughtUp() + 2; // The next reply may already be in flight.
    await(latest -> latest.caughtUp() >= replies || giveUp.test(latest), limit);
    return status.caughtUp() >= replies;
  }

  /** Empty until the volume is consistent. */
  public Optional<RedoSource> downstream() {
    return Optional.ofNullable(downstream);
  }

  /** Empty until the pages of a base copy have arrived. */
  public Optional<StandbyRedo> redo() {
    return volume.redo();
  }

  /** The end of the received redo; NONE until the pages of a base copy have arrived. */
  public DatabasePosition position() {
    return redo().isPresent() ? volume.position() : DatabasePosition.NONE;
  }

  /** The reason why receiving or replay makes no progress, or empty. */
  public String error() {
    return redo().map(StandbyRedo::error).filter(error -> !error.isEmpty()).orElse(status.error());
  }

  public boolean healthy() {
    return !halted && redo().map(StandbyRedo::healthy).orElse(true);
  }

  /** Stops receiving and replaying without waiting for either. */
  public synchronized void halt() {
    halted = true;
    link.close();
    volume.abandonCopy();
    redo().ifPresent(StandbyRedo::halt);
    notifyAll();
  }

  @Override
  public void close() {
    halt();
    loop.close();
    volume.abandonCopy(); // The loop may have begun one meanwhile.
    downstream().ifPresent(RedoSource::close);
    redo().ifPresent(StandbyRedo::close);
  }
}
