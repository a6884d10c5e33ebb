package io.polarj.replication.shipping;

import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.RemoteDurability;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.platform.sim.SimScheduler;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A source that removes redo and acknowledges commits as early as its {@link RedoShipper} allows.
 */
final class SimSource implements SourceLog, SourceStore {
  static final Address ADDRESS = new Address("source", 1);

  final ModelLog log = new ModelLog();
  SimLoop loop;
  RedoShipper shipper;
  List<AttachedStandby> standbys = List.of();
  long acknowledgedLsn;
  long removedLsn;
  boolean diskFull;

  private final SimScheduler scheduler;
  private final SimFabric fabric;
  private final RandomStream random;
  private final ShippingSettings settings;
  private final NavigableSet<Long> committing = new TreeSet<>();
  private List<RedoHold> holds = List.of();
  private SimNetwork network;
  private RemoteDurability remote;
  private long checkpointLsn = log.endLsn;
  private long retainedLsn;

  SimSource(
      SimScheduler scheduler, SimFabric fabric, RandomStream random, ShippingSettings settings)
      throws IOException {
    this.scheduler = scheduler;
    this.fabric = fabric;
    this.random = random;
    this.settings = settings;
    restart();
  }

  /** A crash or a failover: only the volume survives. */
  void restart() throws IOException {
    if (loop != null) {
      network.close();
      loop.kill();
    }
    committing.clear();
    log.append(new ModelLog.Group(0, random.nextLong() | 1));
    loop = scheduler.newLoop("source", random.nextInt(41) - 20);
    remote = new RemoteDurability(this::durableLsn);
    shipper = new RedoShipper(loop, this, this, settings);
    network = fabric.network(loop, ADDRESS);
    network.listen(ADDRESS, shipper::onMessage);
  }

  /** Restores the volume from a snapshot that was taken at the LSN. */
  void restore(long lsn) throws IOException {
    log.truncate(lsn);
    checkpointLsn = lsn;
    removedLsn = 0;
    holds = List.of();
    restart();
  }

  void commit(int count) {
    loop.execute(() -> {
      for (int i = 0; i < count; i++) {
        log.append(new ModelLog.Group(random.nextLong(), 0));
        committing.add(log.endLsn);
      }
      shipper.durableLsnAdvanced();
    });
  }

  void advance() {
    while (!committing.isEmpty() && committing.first() <= remote.durableLsn()) {
      acknowledgedLsn = committing.removeFirst();
    }
    checkpointLsn = Math.max(checkpointLsn, remote.durableLsn() - ModelLog.GROUP_BYTES);
    removedLsn = Math.max(removedLsn, Math.min(checkpointLsn, retainedLsn));
  }

  @Override
  public boolean writable() {
    return true;
  }

  @Override
  public long durableLsn() {
    return log.endLsn;
  }

  @Override
  public long commitLsn() {
    return acknowledgedLsn;
  }

  @Override
  public Timelines timelines() {
    return log.timelines;
  }

  @Override
  public Checkpoint checkpoint() {
    return new Checkpoint(
        0, checkpointLsn, 0, 0, ModelLog.DATABASE, 1, new byte[0], log.timelines, 0);
  }

  @Override
  public RemoteDurability remote() {
    return remote;
  }

  @Override
  public boolean hasRedo(long lsn) {
    return lsn >= removedLsn;
  }

  @Override
  public Groups readRedo(long fromLsn, long limitLsn) {
    long toLsn = Math.min(limitLsn, fromLsn + (1L + random.nextInt(8)) * ModelLog.GROUP_BYTES);
    return new Groups(log.read(fromLsn, toLsn), toLsn == limitLsn);
  }

  @Override
  public List<BaseCopy.DataFile> files() {
    return IntStream.rangeClosed(1, SimStandby.FILES)
        .mapToObj(id -> new BaseCopy.DataFile(id, 1))
        .toList();
  }

  /** Every page is as new as it can be. */
  @Override
  public byte[] readPages(long firstPageId, int count) {
    byte[] page = new byte[PageLayout.PAGE_BYTES];
    PageBytes.setLsn(MemorySegment.ofArray(page), remote.durableLsn());
    return page;
  }

  @Override
  public List<RedoHold> loadHolds() {
    return holds;
  }

  @Override
  public void saveHolds(List<RedoHold> saved) throws IOException {
    if (diskFull) {
      throw new IOException("the disk is full");
    }
    holds = saved;
  }

  @Override
  public void publish(long redoLsn, List<AttachedStandby> attached) {
    retainedLsn = redoLsn;
    standbys = attached;
  }
}
