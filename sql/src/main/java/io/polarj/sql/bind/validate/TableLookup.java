package io.polarj.sql.bind.validate;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.view.ViewDefinition;
import java.util.List;

/** Resolves tables for the binder. Virtual tables take precedence over the engine's catalog. */
public interface TableLookup {
  boolean schemaExists(String schema);

  /** The table's definition, or null. */
  TableDef table(String schema, String name);

  /** Like {@link #table}, but includes the session's temporary tables. */
  default TableDef resolve(BindInputs session, String schema, String name) {
    return table(schema, name);
  }

  /** Whether the schema's tables are computed, like those of information_schema, and not stored. */
  boolean virtual(String schema);

  /** The stored function, or null. */
  default ProgramOperator.FunctionCall function(String schema, String name) {
    return null;
  }

  default boolean hasFunction(String schema, String name) {
    return function(schema, name) != null;
  }

  /** The privileges under which a statement uses these tables. */
  default Privileges privileges(BindInputs session) {
    return session.privileges();
  }

  /** The privileges under which a view with SQL SECURITY DEFINER uses its tables. */
  default Privileges privilegesOf(AccountName definer, BindInputs session) {
    return session.privilegesOf(definer);
  }

  /** The accounts that chose a past time through the session: for AS OF, or for other tables. */
  default List<Privileges> timeChoosers(BindInputs session, boolean hasClause) {
    return session.timeChoosers(hasClause);
  }

  /** The view's definition, or null. */
  default ViewDefinition view(String schema, String name) {
    return null;
  }

  /** A lookup of a single table, which need not exist in the catalog. */
  static TableLookup of(TableDef table) {
    return new TableLookup() {
      // The expressions in a table's definition may read all of its columns.
      @Override
      public Privileges privileges(BindInputs session) {
        return Privileges.SYSTEM;
      }

      @Override
      public boolean schemaExists(String schema) {
        return schema.equals(table.schema());
      }

      @Override
      public TableDef table(String schema, String name) {
        return schemaExists(schema) && name.equals(table.name()) ? table : null;
      }

      @Override
      public boolean virtual(String schema) {
        return false;
      }
    };
  }
}
