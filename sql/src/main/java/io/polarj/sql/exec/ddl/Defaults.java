package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.session.Session;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Evaluates the expressions in table definitions: column defaults and CHECK constraints. */
public interface Defaults {
  /**
   * Returns the column with its default validated and normalized to the form that MySQL shows.
   * Throws INVALID_DEFAULT.
   */
  ColumnDef checked(ColumnDef column, Session session);

  /**
   * Returns a supplier of the column's value for rows that have none. It is called once per row.
   */
  Supplier<Object> values(ColumnDef column, Session session);

  /** Compiles the table's CHECK constraints to a consumer that throws if a row violates one. */
  Consumer<Object[]> checks(TableDef table, Session session);

  /** The ordinals of the columns that a CHECK reads. */
  List<Integer> columnsOf(CheckConstraint check, TableDef table, Session session);
}
