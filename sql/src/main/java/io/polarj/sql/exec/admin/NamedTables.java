package io.polarj.sql.exec.admin;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.SystemTables;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;

/** Looks up the tables that administrative statements name. */
final class NamedTables {
  private NamedTables() {}

  static TableDef require(TableName written, Session session) {
    TableName name = written.qualified(session.currentSchema());
    TableDef table = session.tables().find(name.schema(), name.name());
    if (table == null) {
      throw SqlError.NO_SUCH_TABLE.with(name.schema(), name.name());
    }
    return table;
  }

  /** Like {@link #require}, but also finds the tables of the system schemas. */
  static TableDef describe(TableName written, Session session) {
    TableName name = written.qualified(session.currentSchema());
    TableDef system = SystemTables.declared(name.schema(), name.name());
    if (!session.services().schemaExists(name.schema())
        && session.tables().find(name.schema(), name.name()) == null) {
      throw SqlError.BAD_DB.with(name.schema());
    }
    return system == null ? require(written, session) : system;
  }
}
