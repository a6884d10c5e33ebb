package io.polarj.sql.catalog.system;

import io.polarj.engine.api.Statistics;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Partitioning.Method;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.ReportedStatistics;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.catalog.text.PartitionText;
import io.polarj.sql.lex.Identifiers;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of information_schema.PARTITIONS: one for each leaf or unpartitioned table. */
record PartitionRows(Statistics statistics) {
  VirtualTable table() {
    return VirtualTable.named("PARTITIONS")
        .selectedNamedRows((_, selection) -> selection.tables().stream().flatMap(this::rows));
  }

  private Stream<Row> rows(TableDef table) {
    Partitioning partitioning = Partitioning.of(table);
    if (partitioning == null) {
      return Stream.of(
          sized(table, new ReportedStatistics(statistics, table)).and("NODEGROUP", ""));
    }
    return IntStream.range(0, partitioning.leaves().size())
        .mapToObj(leaf -> row(table, partitioning, leaf));
  }

  private static Row sized(TableDef table, ReportedStatistics sizes) {
    return Row.of("TABLE_CATALOG", "def")
        .and("TABLE_SCHEMA", table.schema())
        .and("TABLE_NAME", table.name())
        .and("TABLE_ROWS", sizes.rows())
        .and("AVG_ROW_LENGTH", sizes.averageRowBytes())
        .and("DATA_LENGTH", sizes.dataBytes())
        .and("MAX_DATA_LENGTH", 0)
        .and("INDEX_LENGTH", sizes.indexBytes())
        .and("DATA_FREE", 0)
        .and("CREATE_TIME", TableOptions.created(table));
  }

  private Row row(TableDef table, Partitioning partitioning, int position) {
    Partition leaf = partitioning.leaves().get(position);
    int ordinal = position / partitioning.leavesPerPartition();
    Partition partition = partitioning.partitions().get(ordinal);
    Method method = partitioning.method();
    Row row =
        sized(table, new ReportedStatistics(table, statistics.of(leaf)))
            .and(
                "PARTITION_DESCRIPTION",
                method.kind().hasValues() ? PartitionText.values(partition, method) : null)
            .and("PARTITION_COMMENT", leaf.options().getOrDefault("COMMENT", ""))
            .and("NODEGROUP", leaf.options().getOrDefault("NODEGROUP", "default"));
    describe(row, "PARTITION_", partition, ordinal, method);
    if (partitioning.submethod() != null) {
      describe(
          row,
          "SUBPARTITION_",
          leaf,
          position % partitioning.leavesPerPartition(),
          partitioning.submethod());
    }
    return row;
  }

  private static void describe(
      Row row, String prefix, Partition partition, int ordinal, Method method) {
    String columns =
        method.columns().stream().map(Identifiers::quote).collect(Collectors.joining(","));
    row.and(prefix + "NAME", partition.name())
        .and(prefix + "ORDINAL_POSITION", ordinal + 1)
        .and(prefix + "METHOD", PartitionText.methodName(method))
        .and(prefix + "EXPRESSION", columns.isEmpty() ? method.expression() : columns);
  }
}
