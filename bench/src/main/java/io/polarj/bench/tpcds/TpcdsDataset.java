package io.polarj.bench.tpcds;

import static java.util.stream.Collectors.joining;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.ParallelTasks;
import io.polarj.bench.jdbc.TableDefinition;
import io.trino.tpcds.Results;
import io.trino.tpcds.Session;
import io.trino.tpcds.Table;
import io.trino.tpcds.column.Column;
import io.trino.tpcds.column.ColumnType;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The 24 TPC-DS tables. The specification fixes their contents, so the seed has no effect. */
@NullMarked
record TpcdsDataset(double scale) implements Dataset {
  private static final List<Table> TABLES =
      Table.getBaseTables().stream().filter(table -> table != Table.DBGEN_VERSION).toList();

  @Override
  public List<String> tables() {
    return TABLES.stream().map(Table::getName).toList();
  }

  @Override
  public void load(Endpoint endpoint, int threads, long seed, PrintStream out)
      throws SQLException, InterruptedException {
    endpoint.createDatabase();
    ParallelTasks.run(
        TABLES.stream().<ParallelTasks.Task>map(table -> () -> load(endpoint, table, out)).toList(),
        threads,
        _ -> {});
  }

  void load(Endpoint endpoint, Table table, PrintStream out) throws SQLException {
    out.println("Loading table '" + table.getName() + "'...");
    String columns =
        Stream.of(table.getColumns())
            .map(column -> column.getName() + " " + type(column.getType()))
            .collect(joining(", "));
    Session session = Session.getDefaultSession().withScale(scale).withTable(table);
    new TableDefinition(table.getName(), columns, primaryKey(table), List.of())
        .load(
            endpoint,
            StreamSupport.stream(Results.constructResults(table, session).spliterator(), false)
                .map(rows -> values(table, rows.getFirst()))
                .iterator());
  }

  /** The columns of a composite key are in the order in which the rows are generated. */
  private static String primaryKey(Table table) {
    return switch (table) {
      case STORE_SALES -> "ss_ticket_number, ss_item_sk";
      case STORE_RETURNS -> "sr_ticket_number, sr_item_sk";
      case CATALOG_SALES -> "cs_order_number, cs_item_sk";
      case CATALOG_RETURNS -> "cr_order_number, cr_item_sk";
      case WEB_SALES -> "ws_order_number, ws_item_sk";
      case WEB_RETURNS -> "wr_order_number, wr_item_sk";
      case INVENTORY -> "inv_date_sk, inv_warehouse_sk, inv_item_sk";
      default -> table.getColumns()[0].getName();
    };
  }

  private static String type(ColumnType type) {
    return switch (type.getBase()) {
      case IDENTIFIER, INTEGER -> "INT";
      case DECIMAL ->
          "DECIMAL(%d,%d)"
              .formatted(type.getPrecision().orElseThrow(), type.getScale().orElseThrow());
      case CHAR, VARCHAR -> "VARCHAR(" + type.getPrecision().orElseThrow() + ")";
      case DATE -> "DATE";
      case TIME -> "TIME";
    };
  }

  private static List<@Nullable Object> values(
      Table table, List<? extends @Nullable String> fields) {
    List<@Nullable Object> values = new ArrayList<>(fields.size());
    for (Column column : table.getColumns()) {
      String field = fields.get(column.getPosition());
      values.add(field == null ? null : value(column.getType(), field));
    }
    return values;
  }

  private static Object value(ColumnType type, String field) {
    return switch (type.getBase()) {
      case IDENTIFIER, INTEGER -> Integer.valueOf(field);
      case DECIMAL -> new BigDecimal(field).setScale(type.getScale().orElseThrow());
      case DATE -> LocalDate.parse(field);
      case CHAR, VARCHAR, TIME -> field;
    };
  }
}
