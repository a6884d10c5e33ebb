package io.polarj.sql.session;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableStore;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.context.Store;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds and opens the tables that a session can use, in each {@link Store}. */
@NullMarked
public record SessionTables(Session session) {
  /** The store to which a name refers. A session's own table hides one of the engine. */
  public Store resolve(String schema, String name) {
    return Store.declared(session.temporaryTables().table(schema, name) != null);
  }

  /** The table to which a name refers. */
  public @Nullable TableDef find(String schema, String name) {
    return in(resolve(schema, name)).catalog().table(schema, name);
  }

  /** The definitions of the store's tables, and the DDL on them. */
  public TableStore in(Store store) {
    return switch (store) {
      case ENGINE -> engine().ddl();
      case SESSION -> session.temporaryTables();
    };
  }

  /** Opens a table to inspect it, regardless of LOCK TABLES. */
  public Table open(TableDef table) {
    return switch (Store.of(table)) {
      case ENGINE ->
          engine().openTable(session.transactions().require(), table.schema(), table.name());
      case SESSION -> session.temporaryTables().open(table);
    };
  }

  /** Opens a table for a plan. Throws if the session's locks or read_only forbid that use. */
  public Table openChecked(Transaction transaction, TableDef table, boolean writes) {
    if (!Store.of(table).has(Store.Capability.LOCKS)) {
      return open(table);
    }
    session.locks().requireTable(table.schema(), table.name(), writes);
    if (!writes) {
      return engine().openTable(transaction, table.schema(), table.name());
    }
    session.writes().requireAllowed();
    return engine().openTableToWrite(transaction, table.schema(), table.name());
  }

  private Engine engine() {
    return session.services().engine();
  }
}
