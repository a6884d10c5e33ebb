package io.polarj.sql.session.binlog;

import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowEvents;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Statement;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Receives a session's changes for the binary log. Used by the session's thread only. */
@NullMarked
public interface ChangeCapture {
  /** For a session whose changes are not logged. */
  ChangeCapture OFF =
      new ChangeCapture() {
        @Override
        public @Nullable Rows rows(TableDef table, Transaction transaction) {
          return null;
        }

        @Override
        public void statement(Statement statement, Outline outline, Runnable run) {
          run.run();
        }

        @Override
        public void describe(Detail detail) {}

        @Override
        public void createTable(Supplier<TableEffect> effect, Runnable create) {
          create.run();
        }

        @Override
        public void dropTable(String schema, String name, Runnable drop) {
          drop.run();
        }

        @Override
        public void logAs(String schema, String sql, Runnable ddl) {
          ddl.run();
        }

        @Override
        public Consumer<Object[]> insertions(TableDef table, RowEvents events) {
          return _ -> {};
        }
      };

  /** Receives one statement's changes of a table. */
  interface Rows {
    void inserted(@Nullable Object[] row);

    void updated(Row before, @Nullable Object[] after);

    void deleted(Row row);
  }

  /** A fact about DDL that its text does not show. */
  sealed interface Detail {}

  /** The effect is computed only if the statement is logged. */
  record TableChange(Supplier<TableEffect> effect) implements Detail {}

  /** The constructs in a view's query that only PolarJ accepts. */
  record ViewExtensions(List<String> used) implements Detail {}

  /** An event's schedule is logged as evaluated, because it may read variables. */
  record EventSchedule(String sql) implements Detail {}

  /** Null if the table's changes are not logged. */
  @Nullable Rows rows(TableDef table, Transaction transaction);

  /** Runs any statement. DDL that changes the catalog is logged with that change. */
  void statement(Statement statement, Outline outline, Runnable run);

  /** Describes the running statement, before it changes the catalog. */
  void describe(Detail detail);

  /** Creates a table. Unless the statement is logged as written, the table's definition is. */
  void createTable(Supplier<TableEffect> effect, Runnable create);

  /** Drops a table. Its children may be dropped only by the next step of the statement. */
  void dropTable(String schema, String name, Runnable drop);

  /** Runs DDL, and logs it as if the session had sent this statement in that schema. */
  void logAs(String schema, String sql, Runnable ddl);

  /** Logs the rows that DDL gives to a table. */
  Consumer<Object[]> insertions(TableDef table, RowEvents events);
}
