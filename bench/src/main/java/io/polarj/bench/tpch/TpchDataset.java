package io.polarj.bench.tpch;

import static java.util.stream.Collectors.joining;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.ParallelTasks;
import io.polarj.bench.jdbc.TableDefinition;
import io.trino.tpch.OrderGenerator;
import io.trino.tpch.TpchColumn;
import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.StreamSupport;

/** The eight TPC-H tables. The specification fixes their contents, so the seed has no effect. */
record TpchDataset(double scale) implements Dataset {
  private record Table(TpchTable<?> source, String primaryKey, List<String> indexes) {
    Table(TpchTable<?> source, String primaryKey, String... indexes) {
      this(source, primaryKey, List.of(indexes));
    }

    String name() {
      return source.getTableName();
    }
  }

  private static final List<Table> TABLES =
      List.of(
          new Table(TpchTable.REGION, "r_regionkey"),
          new Table(TpchTable.NATION, "n_nationkey", "n_regionkey"),
          new Table(TpchTable.SUPPLIER, "s_suppkey", "s_nationkey"),
          new Table(TpchTable.CUSTOMER, "c_custkey", "c_nationkey"),
          new Table(TpchTable.PART, "p_partkey"),
          new Table(TpchTable.PART_SUPPLIER, "ps_partkey, ps_suppkey", "ps_suppkey"),
          new Table(TpchTable.ORDERS, "o_orderkey", "o_custkey"),
          new Table(
              TpchTable.LINE_ITEM,
              "l_orderkey, l_linenumber",
              "l_partkey, l_suppkey",
              "l_suppkey"));

  @Override
  public List<String> tables() {
    return TABLES.stream().map(Table::name).toList();
  }

  @Override
  public void load(Endpoint endpoint, int threads, long seed, PrintStream out)
      throws SQLException, InterruptedException {
    endpoint.createDatabase();
    ParallelTasks.run(
        TABLES.reversed().stream()
            .<ParallelTasks.Task>map(table -> () -> load(endpoint, table, out))
            .toList(),
        threads,
        _ -> {});
  }

  private void load(Endpoint endpoint, Table table, PrintStream out) throws SQLException {
    out.println("Loading table '" + table.name() + "'...");
    String columns =
        table.source.getColumns().stream().map(TpchDataset::definition).collect(joining(", "));
    new TableDefinition(table.name(), columns, table.primaryKey, table.indexes)
        .load(
            endpoint,
            StreamSupport.stream(table.source.createGenerator(scale, 1, 1).spliterator(), false)
                .map(row -> values(table.source, row))
                .iterator());
  }

  /** The specification uses only the first 8 of every 32 order keys. */
  long randomOrderKey(RandomGenerator random) {
    long order = 1 + random.nextLong((long) (OrderGenerator.SCALE_BASE * scale));
    return order / 8 * 32 + order % 8;
  }

  private static String definition(TpchColumn<?> column) {
    String type =
        switch (column.getType().getBase()) {
          case IDENTIFIER, INTEGER -> "INT";
          case DOUBLE -> "DECIMAL(15,2)";
          case DATE -> "DATE";
          case VARCHAR -> "VARCHAR(" + column.getType().getPrecision().orElseThrow() + ")";
        };
    return column.getColumnName() + " " + type + " NOT NULL";
  }

  private static List<Object> values(TpchTable<?> table, TpchEntity row) {
    String[] fields = row.toLine().split("\\|", -1);
    List<Object> values = new ArrayList<>(fields.length);
    for (int i = 0; i < table.getColumns().size(); i++) {
      values.add(
          switch (table.getColumns().get(i).getType().getBase()) {
            case IDENTIFIER, INTEGER -> Integer.valueOf(fields[i]);
            case DOUBLE -> new BigDecimal(fields[i]).setScale(2);
            case DATE -> LocalDate.parse(fields[i]);
            case VARCHAR -> fields[i];
          });
    }
    return values;
  }
}
