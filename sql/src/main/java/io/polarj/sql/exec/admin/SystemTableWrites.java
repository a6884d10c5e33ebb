package io.polarj.sql.exec.admin;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.audit.AuditClass;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.SystemTables;
import io.polarj.sql.catalog.system.GrantTable;
import io.polarj.sql.context.Store;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the statements with which a dump or a script reloads a table of mysql or sys. The grant
 * tables change the accounts. The other tables are computed, so loading them only gives a warning.
 * Single use.
 */
public final class SystemTableWrites {
  private final SqlEngine engine;
  private final Session session;

  public SystemTableWrites(SqlEngine engine, Session session) {
    this.engine = engine;
    this.session = session;
  }

  /** The system table that the statement reloads or resets, or null for any other statement. */
  public static TableDef target(Statement.Ddl ddl, Session session) {
    TableName written =
        switch (ddl) {
          case Statement.Truncate truncate -> truncate.table();
          case Statement.DropTable drop when drop.ifExists() && drop.names().size() == 1 ->
              drop.names().getFirst();
          case Statement.CreateTable create when create.rows() == null -> create.name();
          case Statement.AlterTable alter when alter.actions().isEmpty() -> alter.table();
          default -> null;
        };
    if (written == null || ddl.temporary()) {
      return null;
    }
    TableName name = written.qualified(session.currentSchema());
    TableDef table = SystemTables.declared(name.schema(), name.name());
    boolean resets =
        ddl instanceof Statement.Truncate && name.schema().equals(SystemSchemas.PERFORMANCE_SCHEMA);
    return table != null && (resets || isLoadable(table)) ? table : null;
  }

  private static boolean isLoadable(TableDef table) {
    return table.schema().equals(SystemSchemas.MYSQL) || table.schema().equals(SystemSchemas.SYS);
  }

  /** Runs an authorized statement for which {@link #target} has returned the table. */
  public void define(Statement.Ddl ddl, TableDef table, ResultSink sink) {
    GrantTable grants = GrantTable.of(table);
    if (!isLoadable(table)) {
      reset(table);
    } else if (grants == null) {
      engine.ddl().begin(session);
      warnComputed(table);
    } else if (ddl instanceof Statement.CreateTable create) {
      requireSameColumns(create, table);
      new GrantTableWrites(engine, session).requireReloading(grants, create.ifNotExists());
    } else if (!(ddl instanceof Statement.AlterTable)) {
      new GrantTableWrites(engine, session).beginReload(grants);
    }
    sink.ok(0, 0, "");
  }

  private void reset(TableDef table) {
    if (table.name().startsWith("events_statements_summary_")) {
      session.services().sessions().statistics().digests().reset();
    } else if (table.name().startsWith("table_io_waits_summary_")) {
      engine.tableActivity().reset();
    } else if (!table
        .name()
        .matches("host_cache|.*_(summary|history|histogram).*")) { // Those are empty.
      throw session.privileges().denied(Privilege.DROP, Store.resourceOf(table));
    }
  }

  private static void requireSameColumns(Statement.CreateTable create, TableDef table) {
    if (!names(create.columns()).equals(names(table.columns()))) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "a table mysql."
              + table.name()
              + " with other columns than MySQL 8's; copy these accounts with CREATE USER and GRANT");
    }
  }

  private static List<String> names(List<ColumnDef> columns) {
    return columns.stream().map(ColumnDef::name).toList();
  }

  /** Whether {@link #change} runs DML on the table instead of refusing it. */
  public static boolean accepts(TableDef table, boolean inserts) {
    return GrantTable.of(table) != null || (inserts && isLoadable(table));
  }

  /**
   * Runs DML that the binder has refused because its target is a system table.
   *
   * @param inserts whether the statement is INSERT or REPLACE
   * @param statement runs the statement again
   */
  public void change(
      TableDef table,
      boolean inserts,
      SqlException refusal,
      Consumer<ResultSink> statement,
      ResultSink sink) {
    GrantTable grants = GrantTable.of(table);
    if (grants != null) {
      session.audit().reclassify(AuditClass.ACCOUNT);
      sink.ok(new GrantTableWrites(engine, session).change(grants, inserts, statement), 0, "");
    } else if (inserts && isLoadable(table)) {
      warnComputed(table);
      sink.ok(0, 0, "");
    } else {
      throw refusal;
    }
  }

  private void warnComputed(TableDef table) {
    session
        .warnings()
        .warn(
            SqlError.UNKNOWN,
            "%s.%s is unchanged, because PolarJ computes its rows"
                .formatted(table.schema(), table.name()));
  }
}
