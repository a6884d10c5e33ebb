package io.polarj.engine.instance;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.PartitionChange;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.TableIndex;
import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Archiving;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts partitions, one at a time and on its own thread, until each has the structure that its
 * table's {@link Archiving} prescribes. A conversion is a {@linkplain QuietChange quiet} rebuild,
 * so no statement fails because of it.
 */
public final class PartitionArchiver implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionArchiver.class);
  private static final Duration POLL_PERIOD = Duration.ofSeconds(1);
  private static final Duration BUSY_PAUSE = Duration.ofSeconds(30);

  private static final String ARCHIVED = "archived";
  private static final TableIndex ARCHIVED_TABLES =
      table -> Stream.ofNullable(Archiving.of(table)).map(_ -> ARCHIVED);

  private final Catalog catalog;
  private final QuietRebuilds rebuilds;
  private final BackgroundThread thread;
  private final Duration headStart;
  private final AtomicBoolean started = new AtomicBoolean();

  /** The catalog version at which nothing was left to convert. */
  private long finishedVersion = -1;

  PartitionArchiver(PrimaryComponents components, QuietRebuilds rebuilds) {
    catalog = components.catalog;
    this.rebuilds = rebuilds;
    headStart = components.headStart;
    thread = components.kernel.threads().retrying("archiver", this::step);
  }

  /** Starts the thread unless it is running. */
  public void start() {
    if (started.compareAndSet(false, true)) {
      thread.startAfter(headStart);
    }
  }

  private long step() {
    long version = catalog.version();
    if (version != finishedVersion) {
      if (!runOnce()) {
        return BUSY_PAUSE.toNanos();
      }
      finishedVersion = version;
    }
    return POLL_PERIOD.toNanos();
  }

  /**
   * Converts all partitions that are due, on this thread. Returns false if a table was too busy. If
   * one fails, the others are converted before its error is thrown.
   */
  public boolean runOnce() {
    boolean finished = true;
    RuntimeException failure = null;
    for (TableDef table : catalog.find(ARCHIVED_TABLES, ARCHIVED)) {
      try {
        convertAll(ObjectName.of(table));
      } catch (EngineException.LockWaitTimeout
          | EngineException.Deadlock
          | EngineException.Interrupted e) {
        LOG.info("archiving {} is postponed: {}", ObjectName.of(table), e.getMessage());
        finished = false;
      } catch (RuntimeException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
    return finished;
  }

  /** Other DDL can run between two leaves. */
  private void convertAll(ObjectName name) {
    while (!thread.stopping()
        && nextChange(name).isPresent()
        && rebuilds.run(name, () -> nextChange(name), _ -> thread.stopping())) {
      LOG.info("converted a partition of {} for HOT_PARTITIONS", name);
    }
  }

  /** The rebuild of the first leaf that has the wrong structure. */
  private Optional<TableChange> nextChange(ObjectName name) {
    TableDef table = catalog.table(name.schema(), name.table());
    Archiving archiving = table == null ? null : Archiving.of(table);
    Partitioning partitioning = archiving == null ? null : Partitioning.of(table);
    for (int leaf = 0; partitioning != null && leaf < partitioning.leaves().size(); leaf++) {
      Partition partition = partitioning.leaves().get(leaf);
      TableStorage storage = TableStorage.of(table, partition);
      TableStorage wanted = storage.withStructure(archiving.structureOf(partitioning, leaf));
      if (!wanted.equals(storage)) {
        return Optional.of(
            new TableChange(name, wanted.applyToLeaf(table, leaf), null)
                .withPartitions(PartitionChange.rebuilding(Set.of(partition.tableId()))));
      }
    }
    return Optional.empty();
  }

  /** Cancels the conversion in progress, without waiting for the thread. */
  public void stop() {
    thread.stop();
  }

  @Override
  public void close() {
    thread.close();
  }
}
