package io.polarj.sql.catalog;

import io.polarj.engine.api.LockReport;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TransactionStatus;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.session.SessionContext;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The tables that show transactions, row locks and lock waits, with MySQL's columns. */
final class LockViews {
  /** Statements materialize these tables, while one transaction can hold millions of locks. */
  private static final int MAX_LISTED_LOCKS = 100_000;

  private static final String ENGINE = "INNODB";
  private static final String RECORD = "RECORD";

  private LockViews() {}

  static List<VirtualTable> tables() {
    return List.of(innodbTrx(), dataLocks(), dataLockWaits(), innodbLockWaits(), metadataLocks());
  }

  private static VirtualTable innodbTrx() {
    return VirtualTable.named("INNODB_TRX")
        .number("trx_id")
        .text("trx_state")
        .time("trx_started")
        .text("trx_requested_lock_id")
        .time("trx_wait_started")
        .number("trx_weight", "trx_mysql_thread_id")
        .longText("trx_query")
        .text("trx_operation_state")
        .number("trx_tables_in_use", "trx_tables_locked", "trx_lock_structs")
        .number("trx_lock_memory_bytes", "trx_rows_locked", "trx_rows_modified")
        .number("trx_concurrency_tickets")
        .text("trx_isolation_level")
        .number("trx_unique_checks", "trx_foreign_key_checks")
        .text("trx_last_foreign_key_error")
        .number("trx_adaptive_hash_latched", "trx_adaptive_hash_timeout", "trx_is_read_only")
        .number("trx_autocommit_non_locking", "trx_schedule_weight")
        .rows(session -> {
          Map<Long, LockReport.Waiter> waiters = new HashMap<>();
          rowWaiters(session)
              .forEach(waiter -> waiters.put(waiter.owner().transactionId(), waiter));
          return session.activeTransactions().values().stream()
              .map(trx -> transactionRow(trx, waiters.get(trx.owner().transactionId())))
              .toList();
        });
  }

  private static Object[] transactionRow(TransactionStatus trx, LockReport.Waiter waiter) {
    return new Object[] {
      trx.owner().transactionId(),
      waiter == null ? "RUNNING" : "LOCK WAIT",
      time(trx.started()),
      waiter == null ? null : lockId(waiter.owner(), waiter.lock()),
      waiter == null ? null : time(waiter.since()),
      trx.rowsModified() + trx.lockStructures(),
      trx.owner().connectionId(),
      trx.owner().statement(),
      null,
      null,
      trx.tablesLocked(),
      trx.lockStructures(),
      trx.lockMemoryBytes(),
      trx.rowsLocked(),
      trx.rowsModified(),
      null,
      trx.isolation().name().replace('_', ' '),
      null,
      null,
      null,
      null,
      null,
      trx.readOnly() ? 1L : 0L,
      null,
      null
    };
  }

  private static VirtualTable dataLocks() {
    return VirtualTable.named("data_locks")
        .in("performance_schema")
        .text("ENGINE", "ENGINE_LOCK_ID")
        .number("ENGINE_TRANSACTION_ID", "THREAD_ID", "EVENT_ID")
        .text("OBJECT_SCHEMA", "OBJECT_NAME", "PARTITION_NAME", "SUBPARTITION_NAME", "INDEX_NAME")
        .number("OBJECT_INSTANCE_BEGIN")
        .text("LOCK_TYPE", "LOCK_MODE", "LOCK_STATUS", "LOCK_DATA")
        .rows(LockViews::lockRows);
  }

  private static List<Object[]> lockRows(SessionContext session) {
    List<LockReport.OwnedLock> granted = session.lockMonitor().grantedRowLocks(MAX_LISTED_LOCKS);
    if (granted.size() == MAX_LISTED_LOCKS) {
      session.warn(SqlError.UNKNOWN, "Only " + MAX_LISTED_LOCKS + " granted row locks are listed");
    }
    return Stream.concat(
            granted.stream().map(held -> lockRow(held.owner(), held.lock(), "GRANTED")),
            rowWaiters(session).map(waiter -> lockRow(waiter.owner(), waiter.lock(), "WAITING")))
        .toList();
  }

  private static Object[] lockRow(LockReport.Owner owner, LockReport.Lock lock, String status) {
    return new Object[] {
      ENGINE,
      lockId(owner, lock),
      owner.transactionId(),
      owner.connectionId(),
      null,
      lock.schema(),
      lock.table(),
      null,
      null,
      lock.index(),
      null,
      RECORD,
      lock.mode(),
      status,
      lock.data()
    };
  }

  private static VirtualTable metadataLocks() {
    return VirtualTable.named("metadata_locks")
        .in("performance_schema")
        .text("OBJECT_TYPE", "OBJECT_SCHEMA", "OBJECT_NAME", "COLUMN_NAME")
        .number("OBJECT_INSTANCE_BEGIN")
        .text("LOCK_TYPE", "LOCK_DURATION", "LOCK_STATUS", "SOURCE")
        .number("OWNER_THREAD_ID", "OWNER_EVENT_ID")
        .rows(session -> session.metadataLocks().stream().map(LockViews::metadataRow).toList());
  }

  private static Object[] metadataRow(MetadataLockInfo lock) {
    ObjectName name = lock.name();
    boolean global = name.schema().isEmpty();
    String scope = global ? "GLOBAL" : "SCHEMA";
    return new Object[] {
      name.isSchema() ? scope : "TABLE",
      global ? null : name.schema(),
      name.isSchema() ? null : name.table(),
      null,
      null,
      lock.mode(),
      "TRANSACTION",
      lock.granted() ? "GRANTED" : "PENDING",
      null,
      lock.connectionId() == 0 ? null : lock.connectionId(),
      null
    };
  }

  private static VirtualTable dataLockWaits() {
    VirtualTable.Builder table =
        VirtualTable.named("data_lock_waits").in("performance_schema").text("ENGINE");
    for (String side : List.of("REQUESTING_", "BLOCKING_")) {
      table
          .text(side + "ENGINE_LOCK_ID")
          .number(side + "ENGINE_TRANSACTION_ID", side + "THREAD_ID")
          .number(side + "EVENT_ID", side + "OBJECT_INSTANCE_BEGIN");
    }
    return table.rows(session -> edges(session, LockViews::edgeRow));
  }

  private static Object[] edgeRow(LockReport.Waiter waiter, LockReport.OwnedLock blocker) {
    return new Object[] {
      ENGINE,
      lockId(waiter.owner(), waiter.lock()),
      waiter.owner().transactionId(),
      waiter.owner().connectionId(),
      null,
      null,
      lockId(blocker.owner(), blocker.lock()),
      blocker.owner().transactionId(),
      blocker.owner().connectionId(),
      null,
      null
    };
  }

  private static VirtualTable innodbLockWaits() {
    return VirtualTable.named("innodb_lock_waits")
        .in("sys")
        .time("wait_started")
        .text("wait_age")
        .number("wait_age_secs")
        .text("locked_table", "locked_table_schema", "locked_table_name", "locked_table_partition")
        .text("locked_table_subpartition", "locked_index", "locked_type")
        .number("waiting_trx_id")
        .time("waiting_trx_started")
        .text("waiting_trx_age")
        .number("waiting_trx_rows_locked", "waiting_trx_rows_modified", "waiting_pid")
        .longText("waiting_query")
        .text("waiting_lock_id", "waiting_lock_mode")
        .number("blocking_trx_id", "blocking_pid")
        .longText("blocking_query")
        .text("blocking_lock_id", "blocking_lock_mode")
        .time("blocking_trx_started")
        .text("blocking_trx_age")
        .number("blocking_trx_rows_locked", "blocking_trx_rows_modified")
        .text("sql_kill_blocking_query", "sql_kill_blocking_connection")
        .rows(session -> {
          Map<Long, TransactionStatus> active = session.activeTransactions();
          return edges(session, (waiter, blocker) -> summaryRow(waiter, blocker, active));
        });
  }

  /** Returns null if one of the transactions began after {@code active} was read. */
  private static Object[] summaryRow(
      LockReport.Waiter waiter, LockReport.OwnedLock blocker, Map<Long, TransactionStatus> active) {
    TransactionStatus waiting = active.get(waiter.owner().transactionId());
    TransactionStatus blocking = active.get(blocker.owner().transactionId());
    if (waiting == null || blocking == null) {
      return null;
    }
    LockReport.Lock lock = waiter.lock();
    long pid = blocker.owner().connectionId();
    return new Object[] {
      time(waiter.since()),
      age(waiter.since()),
      Duration.between(waiter.since(), Instant.now()).toSeconds(),
      quoted(lock.schema()) + "." + quoted(lock.table()),
      lock.schema(),
      lock.table(),
      null,
      null,
      lock.index(),
      RECORD,
      waiter.owner().transactionId(),
      time(waiting.started()),
      age(waiting.started()),
      waiting.rowsLocked(),
      waiting.rowsModified(),
      waiter.owner().connectionId(),
      waiter.owner().statement(),
      lockId(waiter.owner(), lock),
      lock.mode(),
      blocker.owner().transactionId(),
      pid,
      blocker.owner().statement(),
      lockId(blocker.owner(), blocker.lock()),
      blocker.lock().mode(),
      time(blocking.started()),
      age(blocking.started()),
      blocking.rowsLocked(),
      blocking.rowsModified(),
      "KILL QUERY " + pid,
      "KILL " + pid
    };
  }

  private static List<Object[]> edges(
      SessionContext session, BiFunction<LockReport.Waiter, LockReport.OwnedLock, Object[]> row) {
    return rowWaiters(session)
        .flatMap(waiter ->
            waiter.blockers().stream()
                .filter(blocker -> blocker.lock() != null)
                .map(blocker -> row.apply(waiter, blocker)))
        .filter(Objects::nonNull)
        .toList();
  }

  private static Stream<LockReport.Waiter> rowWaiters(SessionContext session) {
    return session.lockMonitor().waits().waiters().stream()
        .filter(waiter -> waiter.lock().isRowLock());
  }

  /** The id leaves out GAP, which the mode of a lock on the supremum may or may not show. */
  private static String lockId(LockReport.Owner owner, LockReport.Lock lock) {
    return owner.transactionId() + ":" + lock.position() + ":" + lock.mode().replace(",GAP", "");
  }

  private static String quoted(String name) {
    return "`" + name.replace("`", "``") + "`";
  }

  private static LocalDateTime time(Instant instant) {
    return LocalDateTime.ofInstant(instant, ZoneId.systemDefault()).withNano(0);
  }

  private static String age(Instant since) {
    Duration age = Duration.between(since, Instant.now());
    return "%02d:%02d:%02d".formatted(age.toHours(), age.toMinutesPart(), age.toSecondsPart());
  }
}
