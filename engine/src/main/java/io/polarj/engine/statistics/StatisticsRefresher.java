package io.polarj.engine.statistics;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableStatistics;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionEngine;
import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lock.MetadataLocks;
import io.polarj.engine.lsm.cold.ColdRequests;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.table.TableRegistry;
import io.polarj.platform.clock.SystemClock;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Analyzes the primary's tables whose statistics are missing or outdated, on its own thread. It
 * holds a table's shared metadata lock while sampling, and skips a table instead of waiting for it.
 * It does not wait for the cold store while a statement waits for that lock.
 */
public final class StatisticsRefresher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StatisticsRefresher.class);
  private static final Duration POLL_PERIOD = Duration.ofSeconds(5);

  /** A round visits every table. This keeps its share of the CPU constant when there are many. */
  private static final Duration PAUSE_PER_TABLE = Duration.ofMillis(1);

  /** Limits how often the plans of a busy table of constant size are replaced. */
  private static final Duration MIN_AGE = Duration.ofMinutes(1);

  /** A smaller change of the row count affects no plan enough to be urgent. */
  private static final long NEGLIGIBLE_ROWS = 100;

  private final TransactionEngine engine;
  private final TableRegistry tables;
  private final StatisticsStore store;
  private final MetadataLocks locks;
  private final BackgroundThread thread;
  private volatile BooleanSupplier enabled;
  private boolean due;
  private int tableCount;
  private long sweptCatalogVersion = -1;

  public StatisticsRefresher(
      TransactionEngine engine,
      TableRegistry tables,
      StatisticsStore store,
      MetadataLocks locks,
      BackgroundThreads threads) {
    this.engine = engine;
    this.tables = tables;
    this.store = store;
    this.locks = locks;
    this.thread = threads.retrying("statistics", this::step);
  }

  /**
   * Starts the thread unless it is running.
   *
   * @param enabledByDefault whether to refresh tables without the option STATS_AUTO_RECALC
   */
  public synchronized void start(BooleanSupplier enabledByDefault) {
    boolean first = enabled == null;
    enabled = enabledByDefault;
    if (first) {
      thread.start();
    }
  }

  /** Whether the table gets new statistics without ANALYZE TABLE. */
  public boolean refreshes(TableDef table) {
    return isEnabled(table, enabled == null || enabled.getAsBoolean());
  }

  private long step() {
    if (due) {
      refresh(enabled.getAsBoolean(), SystemClock.INSTANCE.wallMillis());
    }
    due = true;
    return Math.max(POLL_PERIOD.toNanos(), tableCount * PAUSE_PER_TABLE.toNanos());
  }

  /**
   * Runs one round. If a table fails, the others are refreshed before its error is thrown. Once the
   * cold store has failed, the round skips the tables that need it. Full storage ends the round
   * without an error.
   */
  public void refresh(boolean enabledByDefault, long nowMillis) {
    try {
      refreshTables(enabledByDefault, nowMillis);
    } catch (EngineException.NoSpace e) {
      LOG.debug("the statistics are refreshed once there is free space", e);
    }
  }

  private void refreshTables(boolean enabledByDefault, long nowMillis) {
    RuntimeException failure = null;
    boolean coldStoreFailed = false;
    List<TableDef> all = thread.stopping() ? List.of() : allTables();
    tableCount = all.size();
    for (TableDef table : all) {
      try {
        if (!thread.stopping()
            && isEnabled(table, enabledByDefault)
            && isOutdated(table, nowMillis)) {
          analyze(table, coldStoreFailed);
        }
      } catch (EngineException.NoSpace e) {
        throw e;
      } catch (RuntimeException e) {
        failure = e;
        coldStoreFailed |= e instanceof EngineException.ColdStoreFailure;
      }
    }
    long version = engine.catalog().version();
    if (!thread.stopping() && version != sweptCatalogVersion) {
      store.retain(() ->
          allTables().stream()
              .flatMap(StatisticsRefresher::withLeafIds)
              .collect(Collectors.toSet()));
      sweptCatalogVersion = version;
    }
    if (failure != null) {
      throw failure;
    }
  }

  private List<TableDef> allTables() {
    return engine.catalog().schemas().stream()
        .flatMap(schema -> engine.catalog().tables(schema).stream())
        .toList();
  }

  private static Stream<Long> withLeafIds(TableDef table) {
    return Stream.concat(Stream.of(table.id()), Partitioning.tableIds(table).stream());
  }

  private static boolean isEnabled(TableDef table, boolean byDefault) {
    return switch (table.options().getOrDefault("STATS_AUTO_RECALC", "")) {
      case "0" -> false;
      case "1" -> true;
      default -> byDefault;
    };
  }

  private boolean isOutdated(TableDef table, long nowMillis) {
    TableStatistics stored = store.of(table);
    if (stored == null || stored.definitionVersion() != table.version()) {
      return true;
    }
    long changedRows = 0;
    long growth = 0;
    for (long id : withLeafIds(table).toList()) {
      EngineTable open = tables.opened(id);
      if (open != null && Partitioning.of(open.def()) == null) {
        TableStatistics own = store.of(open.def());
        changedRows += open.changedRows().sum();
        growth += open.rowCountEstimate() - (own == null ? 0 : own.rows());
      }
    }
    if (changedRows <= stored.rows() / 10) {
      return false;
    }
    return Math.abs(growth) > stored.rows() / 4 + NEGLIGIBLE_ROWS
        || Math.abs(nowMillis - stored.sampledMillis()) >= MIN_AGE.toMillis();
  }

  private void analyze(TableDef table, boolean avoidsColdStore) {
    Transaction transaction = engine.begin(IsolationLevel.READ_UNCOMMITTED, true);
    try {
      transaction.metadataLockWaitTimeout(0);
      ColdRequests.givingWay(
          () -> avoidsColdStore || locks.waiting(ObjectName.of(table)) > 0,
          () -> store.analyze(engine.openTable(transaction, table.schema(), table.name())));
    } catch (EngineException.LockWaitTimeout
        | EngineException.Deadlock
        | EngineException.Interrupted
        | EngineException.NoSuchTable e) {
      LOG.debug(
          "Skipped the statistics of {}.{}: {}", table.schema(), table.name(), e.getMessage());
    } finally {
      if (transaction.active()) {
        transaction.rollback();
      }
    }
  }

  /** Lets the thread end after its current table. */
  public void stop() {
    thread.stop();
  }

  @Override
  public void close() {
    thread.close();
  }
}
