package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.session.SessionContext;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What the expressions in definitions mean: the DEFAULT of columns, the CHECK of tables. */
public interface Defaults {
  /** The column with its default checked and written as MySQL shows it; throws INVALID_DEFAULT. */
  ColumnDef checked(ColumnDef column, SessionContext session);

  /** Gives, a row at a time, what the column of rows that have no value for it gets. */
  Supplier<Object> values(ColumnDef column, SessionContext session);

  /** Compiles the table's CHECKs; what it returns fails for a row that violates one. */
  Consumer<Object[]> checks(TableDef table, SessionContext session);

  /** The ordinals of the columns that a CHECK reads. */
  List<Integer> columnsOf(CheckConstraint check, TableDef table, SessionContext session);
}
