package io.polarj.engine.instance;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.PartitionChange;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.TableFile;
import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lsm.block.LsmSizes;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.space.SpaceUse;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns the space that compactions have freed to the volume, by a {@linkplain QuietChange quiet}
 * rebuild of each LSM table or partition whose file is at least a third free. A rebuild thus writes
 * at most twice what it frees. It gives way to any statement that waits for it. Thread-safe.
 */
public final class LsmShrinker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LsmShrinker.class);
  private static final Duration POLL_PERIOD = Duration.ofMinutes(1);

  /** An index that is being written may reuse this many memtables' worth of free pages soon. */
  private static final int WORKING_MEMTABLES = 8;

  private final PrimaryComponents components;
  private final QuietRebuilds rebuilds;
  private final Predicate<TableDef> refreshesStatistics;
  private final LsmSizes sizes;
  private final BackgroundThread thread;
  private final AtomicBoolean started = new AtomicBoolean();

  /** What the previous round saw, by table id. Guarded by the monitor. */
  private Map<Long, SpaceUse> previous = Map.of();

  /** A copy has no statistics, so only the tables that get new ones are rebuilt. */
  LsmShrinker(
      PrimaryComponents components,
      QuietRebuilds rebuilds,
      LsmSizes sizes,
      Predicate<TableDef> refreshesStatistics) {
    this.components = components;
    this.rebuilds = rebuilds;
    this.refreshesStatistics = refreshesStatistics;
    this.sizes = sizes;
    thread = components.kernel.threads().retrying("lsm-shrink", this::step);
  }

  /** Starts the thread unless it is running. */
  public void start() {
    if (started.compareAndSet(false, true)) {
      thread.startAfter(components.headStart);
    }
  }

  private long step() {
    runOnce();
    return POLL_PERIOD.toNanos();
  }

  /**
   * Runs a round on this thread, and returns the number of files that it has replaced. A file whose
   * use of pages has not changed since the previous round counts as idle.
   */
  public synchronized int runOnce() {
    Map<Long, SpaceUse> earlier = previous;
    previous = new HashMap<>();
    if (components.catalog.complete().byId().values().stream()
        .noneMatch(LsmShrinker::isCandidate)) {
      return 0;
    }
    int replaced = 0;
    StorageReports reports = components.storageReports();
    for (TableFile file : reports.files(components.fileSystem)) {
      if (!thread.stopping() && isDue(file, earlier.get(file.tableId())) && rebuild(file)) {
        replaced++;
      }
    }
    return replaced;
  }

  /** Rebuilding a cold table would upload it again. A recycled table must keep its id. */
  private static boolean isCandidate(StoredTable table) {
    return IndexStructure.of(table.def()) == IndexStructure.LSM
        && !TableStorage.of(table.def()).cold()
        && !table.def().schema().equals(Catalog.INTERNAL_SCHEMA);
  }

  private boolean isDue(TableFile file, SpaceUse earlier) {
    StoredTable table = components.catalog.stored(file.tableId());
    long minFreeBytes = sizes.memtableBytes() / 2;
    if (table == null || !isCandidate(table) || file.bytes() < minFreeBytes) {
      return false;
    }
    components
        .kernel
        .spaces()
        .unlessDropped(
            table.spaceId(),
            () -> previous.put(table.id(), SpaceUse.read(components.kernel, table.spaceId())));
    SpaceUse use = previous.get(table.id());
    if (use == null) {
      return false;
    }
    long workingBytes =
        use.equals(earlier)
            ? 0
            : WORKING_MEMTABLES * sizes.memtableBytes() * table.indexes().size();
    long surplusBytes = use.freeBytes() - workingBytes;
    return surplusBytes >= Math.max(minFreeBytes, use.usedBytes() / 2)
        && volumeFreeBytes() >= 2 * use.usedBytes();
  }

  private long volumeFreeBytes() {
    try {
      return components.fileSystem.space().freeBytes();
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the free space of the volume cannot be read", e);
    }
  }

  private boolean rebuild(TableFile file) {
    ObjectName name = file.table();
    try {
      boolean rebuilt =
          change(file).isPresent()
              && rebuilds.run(
                  name,
                  () -> change(file),
                  statement -> thread.stopping() || rebuilds.delaysOthers(statement, name));
      if (rebuilt) {
        LOG.info("rebuilt a file of {} to release its free space", name);
      }
      return rebuilt;
    } catch (EngineException.LockWaitTimeout
        | EngineException.Deadlock
        | EngineException.Interrupted e) {
      LOG.info("shrinking {} is postponed: {}", name, e.getMessage());
      return false;
    } catch (EngineException e) {
      LOG.warn("shrinking {} failed and will be retried", name, e);
      return false;
    }
  }

  /** Empty if the file no longer belongs to that table. */
  private Optional<TableChange> change(TableFile file) {
    ObjectName name = file.table();
    TableDef table = components.catalog.table(name.schema(), name.table());
    if (table == null || !refreshesStatistics.test(table)) {
      return Optional.empty();
    }
    if (Partitioning.tableIds(table).contains(file.tableId())) {
      return Optional.of(
          new TableChange(name, table, null)
              .withPartitions(PartitionChange.rebuilding(Set.of(file.tableId()))));
    }
    return table.id() == file.tableId()
        ? Optional.of(new TableChange(name, table, row -> row))
        : Optional.empty();
  }

  /** Cancels the rebuild in progress, without waiting for the thread. */
  public void stop() {
    thread.stop();
  }

  @Override
  public void close() {
    thread.close();
  }
}
