package io.polarj.sql.exec.admin;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.PartitionChange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.codec.spatial.CellKeys;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.KeyVersions;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.PartitionNames;
import io.polarj.sql.catalog.SystemTables;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.catalog.system.StoredViews;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.PartitionError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.ddl.SpatialIndexWarnings;
import io.polarj.sql.memory.StoredRowMemory;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.plan.partition.PlacementCheck;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.geometry.CellGrids;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * ANALYZE, CHECK, OPTIMIZE and REPAIR TABLE. ANALYZE stores new statistics; CHECK reads every index
 * to its end and compares their row counts; OPTIMIZE rebuilds the table; REPAIR only checks.
 * Single-use.
 */
final class TableMaintenance {
  private static final int WAIT_SECONDS = 60;

  private final Session session;
  private final Engine engine;
  private final StoredViews views;

  TableMaintenance(Session session, Engine engine, StoredViews views) {
    this.views = views;

    this.session = session;
    this.engine = engine;
  }

  void run(SessionCommand.Maintain command, ResultSink sink) {
    String operation = command.operation().name();
    SessionCommand.Partitions partitions = command.partitions();
    String named = operation.toLowerCase(Locale.ROOT);
    ShowTable result = new ShowTable().text("Table", "Op", "Msg_type", "Msg_text");
    for (TableName written : command.tables()) {
      TableName name = written.qualified(session.currentSchema());
      String full = name.schema() + "." + name.name();
      TableDef table = session.tables().find(name.schema(), name.name());
      ViewDefinition view = views.find(name, session);
      if (view != null) {
        String problem =
            operation.equals("CHECK")
                ? check(view)
                : SqlError.WRONG_OBJECT.with(name.schema(), name.name(), "BASE TABLE").getMessage();
        if (problem != null) {
          result.row(full, named, "Error", problem);
        }
        result.row(full, named, "status", problem == null ? "OK" : "Operation failed");
      } else if (SystemTables.declared(name.schema(), name.name()) != null) {
        result.row(full, named, "status", "OK"); // Its rows are computed, so nothing is stored.
      } else if (table == null) {
        result.row(full, named, "Error", "Table '" + full + "' doesn't exist");
        result.row(full, named, "status", "Operation failed");
      } else if (partitions != null && !hasPartitions(table, partitions.names())) {
        result.row(
            full,
            named,
            "Error",
            PartitionError.DROP_PARTITION_NON_EXISTENT.with(full).getMessage());
        result.row(full, named, "status", "Operation failed");
      } else if (operation.equals("REPAIR") && !mysqlRepairs(table)) {
        result.row(full, named, "note", "The storage engine for the table doesn't support repair");
      } else {
        run(
            operation,
            table,
            partitions == null ? List.of() : partitions.names(),
            full,
            named,
            result);
      }
    }
    result.send(sink);
  }

  private static boolean mysqlRepairs(TableDef table) {
    return Partitioning.of(table) != null || TableOptions.engine(table).equals("MyISAM");
  }

  private static boolean hasPartitions(TableDef table, List<String> names) {
    if (Partitioning.of(table) == null) {
      throw PartitionError.PARTITION_MGMT_ON_NONPARTITIONED.with();
    }
    try {
      PartitionNames.leaves(table, names);
      return true;
    } catch (SqlException _) {
      return false;
    }
  }

  private void run(
      String operation,
      TableDef table,
      List<String> partitions,
      String full,
      String named,
      ShowTable result) {
    String problem = null;
    if (operation.equals("CHECK") || operation.equals("REPAIR")) {
      problem = StoredRowMemory.reading(session.memory(), () -> check(table));
      for (IndexDef index : KeyVersions.outdatedIndexes(table)) {
        result.row(
            full,
            named,
            "note",
            "Index '"
                + index.name()
                + "' has key version 1. Rebuild it with ALTER TABLE ... FORCE.");
      }
      for (IndexDef index : CellGrids.emptyIndexes(table)) {
        result.row(full, named, "note", SpatialIndexWarnings.empty(index));
      }
    } else if (operation.equals("ANALYZE") && Store.of(table).has(Capability.STATISTICS)) {
      if (session.writes().readOnlyEndpoint()) {
        result.row(
            full, named, "note", "Statistics come from the primary; run ANALYZE TABLE there");
      } else {
        engine.statistics().analyze(session.tables().open(table));
      }
    } else if (operation.equals("OPTIMIZE") && Store.of(table).has(Capability.IN_PLACE_DDL)) {
      if (session.writes().readOnlyEndpoint()) {
        throw EngineErrors.readOnly(null, "");
      }
      session.writes().requireAllowed();
      session.transactions().commit();
      rebuild(ObjectName.of(table), partitions);
    }
    if (problem != null) {
      result.row(full, named, "Error", problem);
    }
    result.row(full, named, "status", problem == null ? "OK" : "Operation failed");
  }

  /** An online rebuild. The definition is read under the lock, so that it is current. */
  private void rebuild(ObjectName name, List<String> partitions) {
    session
        .ddl()
        .run(
            List.of(name),
            false,
            () -> {
              TableDef current = engine.catalog().table(name.schema(), name.table());
              if (current == null) {
                throw SqlError.NO_SUCH_TABLE.with(name.schema(), name.table());
              }
              engine
                  .ddl()
                  .alterTables(
                      List.of(
                          partitions.isEmpty()
                              ? new TableChange(
                                  name, CellGrids.assigned(current), TableChange.SAME_ROWS)
                              : rebuilding(current, partitions)),
                      TableChange.Verifier.NONE,
                      WAIT_SECONDS);
              return 0;
            });
  }

  private static TableChange rebuilding(TableDef table, List<String> partitions) {
    List<Long> ids = Partitioning.tableIds(table);
    Set<Long> named =
        PartitionNames.leaves(table, partitions).stream()
            .mapToObj(ids::get)
            .collect(Collectors.toSet());
    return new TableChange(ObjectName.of(table), table, null)
        .withPartitions(PartitionChange.rebuilding(named));
  }

  /** Returns a description of the problem, or null. Pages are verified when they are read. */
  private String check(TableDef definition) {
    Transaction transaction = session.transactions().require();
    Table table = session.tables().open(definition);
    try {
      long expected = count(table, table.def().primary(), _ -> 1);
      for (IndexDef index : table.def().indexes()) {
        long rows = index.primary() ? expected : count(table, index, _ -> 1);
        if ((index.kind() == IndexKind.BTREE || index.kind() == IndexKind.VECTOR)
            && rows != expected) {
          return "index " + index.name() + " has " + rows + " rows, but the table has " + expected;
        }
        if (index.kind() == IndexKind.SPATIAL) {
          long cells = count(table, table.def().primary(), row -> cells(row, index));
          if (rows != cells) {
            return "index "
                + index.name()
                + " has "
                + rows
                + " entries, but the table's rows have "
                + cells
                + " cells";
          }
        }
      }
    } catch (EngineException.Corruption e) {
      return e.getMessage();
    }
    List<String> misplaced = PlacementCheck.run(table, transaction, session);
    return misplaced.isEmpty() ? null : misplaced.getFirst();
  }

  /** Sums a weight over the entries that match their rows. The scan skips all others. */
  private long count(Table table, IndexDef index, ToIntFunction<Row> weight) {
    long sum = 0;
    long entries = 0;
    Transaction transaction = session.transactions().require();
    try (RowCursor cursor =
        table.scan(transaction, index, KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
      for (Row row = cursor.next(); row != null; row = cursor.next()) {
        sum += weight.applyAsInt(row);
        if ((++entries & 0xff) == 0) {
          session.checkInterrupted();
        }
      }
    }
    return sum;
  }

  private static int cells(Row row, IndexDef index) {
    byte[] geometry = (byte[]) row.get(index.columns().getFirst().column());
    return CellKeys.of(geometry, index.options().grid()).length;
  }

  private String check(ViewDefinition view) {
    try {
      views.query(view, session);
      return null;
    } catch (SqlException e) {
      return e.getMessage();
    }
  }
}
