package io.polarj.sql.exec.admin;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.PastReads;
import io.polarj.sql.catalog.SystemTables;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.exec.write.RowChecks;
import io.polarj.sql.exec.write.TableFlashback;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PastTables;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.TimeChoosers;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.temporal.PointInTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** FLASHBACK TABLE. Like DML, it is atomic and belongs to the session's transaction. */
@NullMarked
record FlashbackStatement(SqlEngine engine, Session session) {
  void run(List<TableName> names, Instant time, ResultSink sink) {
    if (!session.variable(QueryVariables.AS_OF_TIMESTAMP).isEmpty()) {
      throw SqlError.WRONG_USAGE.with(QueryVariables.AS_OF_TIMESTAMP, "FLASHBACK TABLE");
    }
    SortedMap<ObjectName, TableDef> inLockOrder = new TreeMap<>();
    for (TableName name : names) {
      TableDef table = find(name.qualified(session.currentSchema()));
      if (inLockOrder.put(ObjectName.of(table), table) != null) {
        throw SqlError.NONUNIQ_TABLE.with(table.name());
      }
    }
    engine.change(session, execution -> restore(inLockOrder.values(), time, execution, sink));
  }

  private TableDef find(TableName name) {
    if (!session.tables().resolve(name.schema(), name.name()).has(Capability.HISTORY)
        || engine.engine().catalog().objects().hasView(name.schema(), name.name())
        || SystemTables.declared(name.schema(), name.name()) != null) {
      throw SqlError.WRONG_OBJECT.with(name.schema(), name.name(), "BASE TABLE");
    }
    return NamedTables.require(name, session);
  }

  private void restore(
      Collection<TableDef> tables, Instant time, Execution execution, ResultSink sink) {
    Transaction transaction = execution.transaction();
    List<TableFlashback> flashbacks = new ArrayList<>();
    for (TableDef named : tables) {
      Table table = session.tables().openChecked(transaction, named, true);
      authorize(table.def());
      Table past = PastTables.open(table, time, transaction, session);
      RowChecks checks = engine.rowChecks(table.def(), session);
      flashbacks.add(new TableFlashback(engine.engine(), table, past, checks, execution));
    }
    // Writers are blocked only after every table has accepted the time.
    for (TableDef table : tables) {
      engine.engine().lockTable(transaction, table.schema(), table.name(), false);
    }
    long changed = restoreRows(flashbacks, transaction);
    flashbacks.forEach(TableFlashback::verifyForeignKeys);
    sink.ok(
        changed,
        0,
        "To undo, flash back to '"
            + PointInTime.text(session.services().clock().wallTime(), session.timeZone())
            + "'");
  }

  /** The table is locked, so it cannot get a trigger after this check. */
  private void authorize(TableDef table) {
    if (!TableTriggers.of(table).all().isEmpty()) {
      // Skipping the triggers is no more than an account can do that may drop them.
      session.privileges().require(Privilege.TRIGGER, Store.resourceOf(table));
    }
    PastReads.requireReadable(table, new TimeChoosers(session).ofClock(), session.privileges());
  }

  /**
   * A new snapshot shows the current rows without locks, whose memory grows with the table. Only a
   * locking scan also shows the transaction's own changes.
   */
  private long restoreRows(List<TableFlashback> tables, Transaction transaction) {
    if (transaction.id() != 0) {
      return tables.stream().mapToLong(t -> t.restoreRows(transaction, ReadMode.FOR_UPDATE)).sum();
    }
    Transaction snapshot = engine.engine().begin(IsolationLevel.REPEATABLE_READ, true);
    try {
      return tables.stream().mapToLong(t -> t.restoreRows(snapshot, ReadMode.SNAPSHOT)).sum();
    } finally {
      snapshot.rollback();
    }
  }
}
