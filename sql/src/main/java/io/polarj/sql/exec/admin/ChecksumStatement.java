package io.polarj.sql.exec.admin;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.PastReads;
import io.polarj.sql.catalog.SystemTables;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.context.Warnings;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.memory.StoredRowMemory;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.operator.PastTables;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.TimeChoosers;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.temporal.PointInTime;
import java.util.function.ToLongFunction;

/** CHECKSUM TABLE: the sum of the rows' checksums in the session's snapshot, modulo 2^32. */
final class ChecksumStatement {
  private final SqlEngine engine;
  private final Session session;

  ChecksumStatement(SqlEngine engine, Session session) {
    this.engine = engine;
    this.session = session;
  }

  void run(SessionCommand.Checksum command, ResultSink sink) {
    ShowTable result = new ShowTable().text("Table").number("Checksum");
    for (TableName written : command.tables()) {
      TableName name = written.qualified(session.currentSchema());
      TableDef table = find(name);
      // QUICK asks for a stored checksum, which only MyISAM keeps.
      result.row(
          name.schema() + "." + name.name(),
          table == null || command.quick()
              ? null
              : StoredRowMemory.reading(session.memory(), () -> checksum(table)));
    }
    result.send(sink);
  }

  /** Returns null, and adds the reason to the diagnostics, if the name is not that of a table. */
  private TableDef find(TableName name) {
    Catalog catalog = engine.engine().catalog();
    TableDef table = session.tables().find(name.schema(), name.name());
    if (table == null) {
      SqlException reason;
      if (!session.services().schemaExists(name.schema())) {
        reason = SqlError.BAD_DB.with(name.schema());
      } else if (catalog.objects().hasView(name.schema(), name.name())
          || SystemTables.declared(name.schema(), name.name()) != null) {
        reason = SqlError.WRONG_OBJECT.with(name.schema(), name.name(), "BASE TABLE");
      } else {
        reason = SqlError.NO_SUCH_TABLE.with(name.schema(), name.name());
      }
      session.warnings().add(Warnings.Entry.of(reason));
    }
    return table;
  }

  private long checksum(TableDef named) {
    if (Store.of(named).has(Capability.LOCKS)) {
      session.locks().requireTable(named.schema(), named.name(), false);
    }
    Transaction transaction = session.transactions().beginStatement();
    Table table = session.tables().open(named);
    String time = session.variable(QueryVariables.AS_OF_TIMESTAMP);
    if (!time.isEmpty() && Store.of(named).has(Capability.HISTORY)) {
      PastReads.requireReadable(
          table.def(), new TimeChoosers(session).ofVariable(), session.privileges());
      table =
          PastTables.open(
              table,
              PointInTime.of(time, session.timeZone()),
              session.transactions().require(),
              session);
    }
    ToLongFunction<Object[]> checksum =
        session
            .services()
            .requireBinlogFormat()
            .rowChecksum(table.def(), column -> engine.literalDefault(column, session));
    long sum = 0;
    try (RowCursor rows =
        table.scan(
            transaction, table.def().primary(), KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
      for (Row row = rows.next(); row != null; row = rows.next()) {
        session.checkInterrupted();
        sum += checksum.applyAsLong(row.toArray());
      }
    }
    return sum & 0xffff_ffffL;
  }
}
