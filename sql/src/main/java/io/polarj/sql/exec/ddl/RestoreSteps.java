package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.program.CreationContext;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SqlModes;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.Collations;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the DDL steps of a restore from the recycle bin. The binary log's consumers have no bin, so
 * each step is logged as the statement that has its effect. They therefore agree with this server
 * wherever a restore is interrupted.
 */
@NullMarked
record RestoreSteps(Session session) {
  private static final List<SystemVariable<?>> SETTINGS =
      List.of(
          Variables.SQL_MODE,
          Variables.TIME_ZONE,
          Variables.FOREIGN_KEY_CHECKS,
          CharsetVariables.COLLATION_CONNECTION);

  Engine engine() {
    return session.services().engine();
  }

  int waitSeconds() {
    return Math.toIntExact(session.variable(Variables.LOCK_WAIT_TIMEOUT));
  }

  /** Runs the work while no other DDL can change the target or purge the entry. */
  void locking(BinEntry entry, List<ObjectName> target, Runnable work) {
    session
        .ddl()
        .run(
            target,
            false,
            () -> {
              engine().ddl().blockDdl(List.of(entry.storedName()), waitSeconds());
              if (!entry.existsIn(engine().catalog())) {
                throw RecycleProcedures.missing(entry.name());
              }
              work.run();
              return 0;
            });
  }

  /** Settings under which any stored definition is accepted, and in any order. */
  VariableValues lenient() {
    return session
        .variables()
        .values()
        .with(Variables.SQL_MODE, SqlModes.of(SqlMode.NO_ENGINE_SUBSTITUTION))
        .with(Variables.FOREIGN_KEY_CHECKS, false);
  }

  VariableValues settingsOf(CreationContext program) {
    return lenient()
        .with(Variables.SQL_MODE, program.modes())
        .with(
            CharsetVariables.COLLATION_CONNECTION,
            Collations.byName(program.connectionCollation()));
  }

  void under(VariableValues settings, Runnable step) {
    session.variables().withValues(settings, SETTINGS, step);
  }

  void run(String schema, String sql, VariableValues settings, Runnable step) {
    under(settings, () -> session.binlog().capture().logAs(schema, sql, step));
  }

  void redefine(TableDef table, String sql, VariableValues settings) {
    List<TableChange> change = List.of(new TableChange(ObjectName.of(table), table, null));
    run(
        table.schema(),
        sql,
        settings,
        () -> engine().ddl().alterTables(change, TableChange.Verifier.NONE, waitSeconds()));
  }

  /** The caller has blocked the writers. */
  Stream<Object[]> rows(long tableId, int index) {
    return engine()
        .ddl()
        .recycleBin()
        .rows(tableId, index, waitSeconds())
        .peek(_ -> session.checkInterrupted());
  }

  void warn(String message) {
    session.warnings().warn(SqlError.UNKNOWN, message);
  }

  static SqlException conflict(TableDef existing, String reason) {
    return new SqlException(
        SqlError.TABLE_EXISTS,
        "Table '%s' already exists and %s. Restore under another name with dbms_recycle.restore_table(entry, database, table)"
            .formatted(ObjectName.of(existing), reason));
  }
}
