package io.polarj.replication.shipping;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.replication.shipping.ShippingMessage.CommitMode;
import java.util.Map;
import java.util.TreeMap;

/** A {@link RedoReceiver} on a model volume that survives its crashes. */
final class SimStandby implements StandbyStore {
  static final int FILES = 6;
  private static final long TIMEOUT_NANOS = 300_000_000L;

  final Address address;
  ModelLog log = new ModelLog();
  SimLoop loop;
  ReceiverStatus status;
  long snapshotLsn = Long.MAX_VALUE;
  boolean backlogged;

  /** Whether the source has reported this copy as synchronous. */
  boolean promisedAllCommits;

  private final SimScheduler scheduler;
  private final SimFabric fabric;
  private final ShippingSettings settings;
  private final Map<Long, Long> pageLsns = new TreeMap<>();
  private SimNetwork network;
  private long epoch;
  private boolean consistent;

  SimStandby(SimScheduler scheduler, SimFabric fabric, int id, boolean synchronous) {
    this.scheduler = scheduler;
    this.fabric = fabric;
    address = new Address("standby", id);
    settings = new ShippingSettings(id, address, synchronous, 0);
    restart();
  }

  void kill() {
    network.close();
    loop.kill();
  }

  void restart() {
    if (loop != null && !loop.dead()) {
      kill();
    }
    epoch++;
    status = ReceiverStatus.STARTING;
    loop = scheduler.newLoop(address.toString(), 0);
    network = fabric.network(loop, address);
    RedoReceiver receiver =
        new RedoReceiver(
            loop,
            this,
            settings,
            TIMEOUT_NANOS,
            next -> {
              status = next;
              promisedAllCommits |= next.mode() == CommitMode.SYNCHRONOUS;
            });
    Link link = network.connect(SimSource.ADDRESS, receiver::onMessage);
    loop.execute(() -> receiver.start(link));
  }

  void reseed() {
    consistent = false;
    promisedAllCommits = false;
    restart();
  }

  @Override
  public long epoch() {
    return epoch;
  }

  @Override
  public boolean consistent() {
    return consistent;
  }

  @Override
  public void beginCopy() {
    pageLsns.clear();
    log = new ModelLog();
  }

  @Override
  public void writePages(long firstPageId, byte[] pages) {
    pageLsns.put(firstPageId, BaseCopy.newestLsn(pages));
  }

  @Override
  public void beginLog(Checkpoint checkpoint) {
    log.timelines = checkpoint.timelines();
    log.truncate(checkpoint.lsn());
  }

  @Override
  public void markConsistent() {
    assertThat(pageLsns.values())
        .as("copied pages are covered by the log")
        .hasSize(FILES)
        .allMatch(lsn -> lsn <= log.endLsn);
    consistent = true;
  }

  @Override
  public DatabasePosition position() {
    return new DatabasePosition(ModelLog.DATABASE, log.timelines.positionAt(log.endLsn));
  }

  @Override
  public Timelines timelines() {
    return log.timelines;
  }

  @Override
  public long append(byte[] groups) {
    log.append(groups);
    return 0;
  }

  @Override
  public boolean backlogged() {
    return backlogged;
  }

  @Override
  public long purgeLsn() {
    return snapshotLsn;
  }

  @Override
  public long readerLagMillis() {
    return 0;
  }
}
