package io.polarj.sql.exec.admin;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.catalog.SystemTables;
import io.polarj.sql.context.Store;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.metadata.statistics.Histogram;
import io.polarj.sql.metadata.statistics.TableHistograms;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * ANALYZE TABLE with UPDATE HISTOGRAM or DROP HISTOGRAM. It reads the rows without blocking
 * writers, and then changes the table's definition. As in MySQL, most failures are rows of the
 * result. Single-use.
 */
@NullMarked
final class HistogramStatement {
  private record Message(String type, String text) {
    static Message error(String text) {
      return new Message("Error", text);
    }
  }

  private final SqlEngine sql;
  private final Engine engine;
  private final Session session;
  private final SessionCommand.Histograms request;
  private final ShowTable result = new ShowTable().text("Table", "Op", "Msg_type", "Msg_text");
  private final Map<String, Message> byColumn = new TreeMap<>();

  HistogramStatement(SqlEngine sql, Session session, SessionCommand.Histograms request) {
    this.sql = sql;
    this.engine = sql.engine();
    this.session = session;
    this.request = request;
  }

  void run(List<TableName> tables, ResultSink sink) {
    request.requireDistinctColumns();
    session.transactions().commit();
    if (tables.size() > 1) {
      report(
          "",
          Message.error("Only one table can be specified while modifying histogram statistics."));
    } else if (session.writes().readOnlyEndpoint()
        || session.variable(Variables.READ_ONLY)
        || session.variable(Variables.TRANSACTION_READ_ONLY)) {
      report("", Message.error("The server is in read-only mode."));
    } else {
      run(tables.getFirst().qualified(session.currentSchema()));
    }
    result.send(sink);
  }

  private void run(TableName name) {
    String full = name.schema() + "." + name.name();
    TableDef table = session.tables().find(name.schema(), name.name());
    String obstacle = obstacle(name, table);
    if (obstacle != null) {
      report(full, Message.error(obstacle));
      return;
    }
    Objects.requireNonNull(table);
    session.writes().requireAllowed();
    if (request.drops()) {
      change(table, this::drop);
    } else {
      update(table);
    }
    byColumn.values().forEach(message -> report(full, message));
  }

  private void report(String table, Message message) {
    result.row(table, "histogram", message.type, message.text);
  }

  private @Nullable String obstacle(TableName name, @Nullable TableDef table) {
    if (table != null && Store.of(table) == Store.SESSION) {
      return "Cannot create histogram statistics for a temporary table.";
    } else if (sql.views().find(name, session) != null) {
      return "Cannot create histogram statistics for a view.";
    } else if (SystemTables.declared(name.schema(), name.name()) != null) {
      return "Histograms are not supported on the MySQL system schema.";
    } else if (table == null) {
      return SqlError.NO_SUCH_TABLE.with(name.schema(), name.name()).getMessage();
    }
    try {
      session.locks().requireTable(name.schema(), name.name(), true);
      return null;
    } catch (SqlException e) {
      return e.getMessage();
    }
  }

  private TableHistograms drop(TableHistograms old) {
    for (String column : request.columns()) {
      byColumn.put(
          column,
          old.find(column) == null
              ? Message.error("No histogram statistics found for column '" + column + "'.")
              : new Message("status", "Histogram statistics removed for column '" + column + "'."));
    }
    return old.without(stored -> request.columns().stream().anyMatch(stored::equalsIgnoreCase));
  }

  private void update(TableDef found) {
    engine.requireFormat(FormatLevel.V0_6, "A histogram");
    Table table = session.tables().open(found);
    int[] columns =
        request.columns().stream()
            .filter(name -> admits(table.def(), name))
            .mapToInt(table.def()::column)
            .toArray();
    if (columns.length == 0) {
      return;
    }
    List<Histogram> built = HistogramBuilder.build(table, columns, request.buckets(), session);
    session.transactions().commit();
    change(
        table.def(),
        old -> {
          TableHistograms all = old;
          for (Histogram histogram : built) {
            all = all.with(histogram);
            byColumn.put(
                histogram.column(),
                new Message(
                    "status",
                    "Histogram statistics created for column '" + histogram.column() + "'."));
          }
          return all;
        });
  }

  private boolean admits(TableDef table, String name) {
    int column = table.column(name);
    String problem = null;
    if (column < 0 || table.columns().get(column).hidden()) {
      problem = "does not exist";
    } else if (Set.of(TypeKind.JSON, TypeKind.GEOMETRY, TypeKind.VECTOR)
        .contains(table.columns().get(column).type().kind())) {
      problem = "has an unsupported data type";
    } else if (TableHistograms.isUnique(table, column)) {
      problem = "is covered by a single-part unique index";
    }
    if (problem != null) {
      byColumn.put(name, Message.error("The column '%s' %s.".formatted(name, problem)));
    }
    return problem == null;
  }

  /** A new definition outdates the other statistics, so they are refreshed at once. */
  private void change(TableDef read, UnaryOperator<TableHistograms> edit) {
    ObjectName name = ObjectName.of(read);
    long changed = session.ddl().run(List.of(name), true, () -> store(read, edit) ? 1 : 0);
    TableDef current = engine.catalog().table(name.schema(), name.table());
    if (changed > 0 && current != null) {
      engine.statistics().analyze(session.tables().open(current));
      session.transactions().commit();
    }
  }

  private boolean store(TableDef read, UnaryOperator<TableHistograms> edit) {
    TableDef table = engine.catalog().table(read.schema(), read.name());
    if (table == null || table.id() != read.id() || !table.columns().equals(read.columns())) {
      throw SqlError.TABLE_DEF_CHANGED.with();
    }
    TableHistograms old = TableHistograms.of(table);
    TableHistograms edited = edit.apply(old);
    if (edited.equals(old)) {
      return false;
    }
    engine
        .ddl()
        .alterTables(
            List.of(new TableChange(ObjectName.of(table), edited.attachTo(table), null)),
            TableChange.Verifier.NONE,
            Math.toIntExact(session.variable(Variables.LOCK_WAIT_TIMEOUT)));
    return true;
  }
}
