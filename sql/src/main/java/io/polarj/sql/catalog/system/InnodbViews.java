package io.polarj.sql.catalog.system;

import static io.polarj.sql.catalog.SystemSchemas.MYSQL;

import io.polarj.engine.api.EngineAdmin;
import io.polarj.engine.api.TableStatistics;
import io.polarj.engine.codec.Tokenizer;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.ReportedStatistics;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.variable.ReportedStatus;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** InnoDB's tables of definitions, statistics and counters, as far as PolarJ has the same facts. */
record InnodbViews(EngineAdmin engine) {
  private static final int PAGE_BYTES = 16 << 10;

  /** InnoDB counts the row id, the transaction id and the undo pointer among a table's columns. */
  private static final int SYSTEM_COLUMNS = 3;

  /** A row of INNODB_METRICS and the status variable with its value. */
  private record Metric(String name, String subsystem, String type, String variable) {}

  /** What InnoDB lists as a table: an unpartitioned table, or one leaf of a partitioned one. */
  private record Part(TableDef table, long id, String name, TableStatistics statistics) {
    Row named() {
      return Row.of("TABLE_ID", id).and("NAME", table.schema() + "/" + name);
    }

    ReportedStatistics sizes() {
      return new ReportedStatistics(table, statistics);
    }
  }

  private static final List<Metric> METRICS =
      List.of(
          new Metric("lock_deadlocks", "lock", "counter", "Innodb_deadlocks"),
          new Metric(
              "lock_row_lock_current_waits",
              "lock",
              "status_counter",
              "Innodb_row_lock_current_waits"),
          new Metric("lock_row_lock_time", "lock", "status_counter", "Innodb_row_lock_time"),
          new Metric("lock_row_lock_waits", "lock", "status_counter", "Innodb_row_lock_waits"),
          new Metric("buffer_pool_reads", "buffer", "status_counter", "Innodb_buffer_pool_reads"),
          new Metric(
              "buffer_pool_read_requests",
              "buffer",
              "status_counter",
              "Innodb_buffer_pool_read_requests"),
          new Metric(
              "buffer_pool_pages_total", "buffer", "value", "Innodb_buffer_pool_pages_total"),
          new Metric(
              "buffer_pool_pages_dirty", "buffer", "value", "Innodb_buffer_pool_pages_dirty"),
          new Metric("trx_rseg_history_len", "transaction", "value", "Innodb_history_list_length"),
          new Metric("log_writes", "log", "status_counter", "Innodb_log_writes"),
          new Metric("dml_reads", "dml", "status_counter", "Innodb_rows_read"),
          new Metric("dml_inserts", "dml", "status_counter", "Innodb_rows_inserted"),
          new Metric("dml_deletes", "dml", "status_counter", "Innodb_rows_deleted"),
          new Metric("dml_updates", "dml", "status_counter", "Innodb_rows_updated"));

  /** The status variables for the columns of INNODB_BUFFER_POOL_STATS. */
  private static final Map<String, String> POOL_COLUMNS =
      Map.of(
          "POOL_SIZE", "Innodb_buffer_pool_pages_total",
          "FREE_BUFFERS", "Innodb_buffer_pool_pages_free",
          "DATABASE_PAGES", "Innodb_buffer_pool_pages_data",
          "MODIFIED_DATABASE_PAGES", "Innodb_buffer_pool_pages_dirty",
          "NUMBER_PAGES_READ", "Innodb_buffer_pool_reads",
          "NUMBER_PAGES_WRITTEN", "Innodb_buffer_pool_pages_flushed",
          "NUMBER_PAGES_GET", "Innodb_buffer_pool_read_requests",
          "NUMBER_PAGES_READ_AHEAD", "Innodb_buffer_pool_read_ahead");

  List<VirtualTable> tables() {
    return List.of(
        VirtualTable.named("INNODB_TABLES").perTable(perPart(InnodbViews::definition)),
        VirtualTable.named("INNODB_INDEXES").perTable(perPart(InnodbViews::indexes)),
        VirtualTable.named("INNODB_FIELDS").perTable(InnodbViews::fields),
        VirtualTable.named("INNODB_FOREIGN").perTable(InnodbViews::foreignKeys),
        VirtualTable.named("INNODB_FOREIGN_COLS").perTable(InnodbViews::foreignColumns),
        VirtualTable.named("INNODB_TABLESTATS").perTable(perPart(this::sizes)),
        VirtualTable.named("INNODB_FT_DEFAULT_STOPWORD")
            .namedRows(_ -> Tokenizer.ALL_STOPWORDS.stream().map(word -> Row.of("value", word))),
        VirtualTable.named("INNODB_METRICS").namedRows(InnodbViews::metrics),
        VirtualTable.named("INNODB_BUFFER_POOL_STATS").namedRows(InnodbViews::bufferPool),
        VirtualTable.in(MYSQL, "innodb_table_stats")
            .name("database_name", NameKind.SCHEMA)
            .perTable(perPart(InnodbViews::tableStatistics)),
        VirtualTable.in(MYSQL, "innodb_index_stats")
            .name("database_name", NameKind.SCHEMA)
            .perTable(perPart(InnodbViews::indexStatistics)));
  }

  private Function<TableDef, Stream<Row>> perPart(Function<Part, Stream<Row>> rows) {
    return table -> parts(table).flatMap(rows);
  }

  private Stream<Part> parts(TableDef table) {
    Partitioning partitioning = Partitioning.of(table);
    if (partitioning == null) {
      return Stream.of(new Part(table, table.id(), table.name(), engine.statistics().of(table)));
    }
    return IntStream.range(0, partitioning.leaves().size())
        .mapToObj(position -> {
          Partition leaf = partitioning.leaves().get(position);
          String name = table.name() + TablespaceRows.suffix(partitioning.nameOf(position));
          return new Part(table, leaf.tableId(), name, engine.statistics().of(leaf));
        });
  }

  private static Stream<Row> definition(Part part) {
    TableDef table = part.table();
    long stored = table.columns().stream().filter(column -> !column.virtual()).count();
    return Stream.of(
        part.named()
            .and("SPACE", part.id())
            .and("N_COLS", stored + SYSTEM_COLUMNS)
            .and("ROW_FORMAT", TableOptions.rowFormat(table)));
  }

  private static String name(IndexDef index) {
    return index.columns().isEmpty() ? "GEN_CLUST_INDEX" : index.name();
  }

  private static Stream<Row> indexes(Part part) {
    return part.table().indexes().stream()
        .map(index ->
            Row.of("INDEX_ID", index.id())
                .and("NAME", name(index))
                .and("TABLE_ID", part.id())
                .and("SPACE", part.id())
                .and("TYPE", type(index))
                .and("N_FIELDS", index.columns().size()));
  }

  private static int type(IndexDef index) {
    if (index.kind() != IndexKind.BTREE && index.kind() != IndexKind.VECTOR) {
      return index.kind() == IndexKind.FULLTEXT ? 32 : 64;
    }
    return (index.primary() ? 1 : 0) | (index.unique() && !index.columns().isEmpty() ? 2 : 0);
  }

  private static Stream<Row> fields(TableDef table) {
    return table.indexes().stream()
        .flatMap(index ->
            IntStream.range(0, index.columns().size())
                .mapToObj(i ->
                    Row.of(
                            "INDEX_ID",
                            Long.toString(index.id()).getBytes(StandardCharsets.US_ASCII))
                        .and("NAME", table.columns().get(index.columns().get(i).column()).name())
                        .and("POS", i)));
  }

  private static Stream<Row> foreignKeys(TableDef table) {
    return table.foreignKeys().stream()
        .map(key ->
            Row.of("ID", table.schema() + "/" + key.name())
                .and("FOR_NAME", table.schema() + "/" + table.name())
                .and("REF_NAME", key.parentSchema() + "/" + key.parentTable())
                .and("N_COLS", key.columns().size())
                .and("TYPE", actionBits(key)));
  }

  /** InnoDB's bit mask of a foreign key's actions. */
  private static int actionBits(ForeignKey key) {
    return Map.of("CASCADE", 1, "SET NULL", 2, "NO ACTION", 16)
            .getOrDefault(key.onDelete().sql(), 0)
        | Map.of("CASCADE", 4, "SET NULL", 8, "NO ACTION", 32)
            .getOrDefault(key.onUpdate().sql(), 0);
  }

  private static Stream<Row> foreignColumns(TableDef table) {
    return table.foreignKeys().stream()
        .flatMap(key ->
            IntStream.range(0, key.columns().size())
                .mapToObj(i ->
                    Row.of("ID", table.schema() + "/" + key.name())
                        .and("FOR_COL_NAME", key.columns().get(i))
                        .and("REF_COL_NAME", key.parentColumns().get(i))
                        .and("POS", i + 1)));
  }

  private Stream<Row> sizes(Part part) {
    ReportedStatistics sizes = part.sizes();
    return Stream.of(
        part.named()
            .and("STATS_INITIALIZED", part.statistics() == null ? "Uninitialized" : "Initialized")
            .and("NUM_ROWS", sizes.rows())
            .and("CLUST_INDEX_SIZE", sizes.dataBytes() / PAGE_BYTES)
            .and("OTHER_INDEX_SIZE", sizes.indexBytes() / PAGE_BYTES)
            .and("AUTOINC", engine.nextAutoIncrement(part.table()).orElse(0L)));
  }

  /** No rows for a table that has not been sampled. */
  private static Stream<Row> sampled(Part part, Function<TableStatistics, Stream<Row>> rows) {
    return Stream.ofNullable(part.statistics())
        .flatMap(stored ->
            rows.apply(stored)
                .map(row ->
                    row.and("database_name", part.table().schema())
                        .and("table_name", part.name())
                        .and("last_update", Instant.ofEpochMilli(stored.sampledMillis()))));
  }

  private static Stream<Row> tableStatistics(Part part) {
    ReportedStatistics sizes = part.sizes();
    return sampled(
        part,
        _ ->
            Stream.of(
                Row.of("n_rows", sizes.rows())
                    .and("clustered_index_size", sizes.dataBytes() / PAGE_BYTES)
                    .and("sum_of_other_index_sizes", sizes.indexBytes() / PAGE_BYTES)));
  }

  private static Stream<Row> indexStatistics(Part part) {
    TableDef table = part.table();
    return sampled(
        part,
        stored ->
            table.indexes().stream()
                .filter(index -> stored.indexes().containsKey(index.id()))
                .flatMap(index -> indexRows(table, index, stored.indexes().get(index.id()))));
  }

  private static Stream<Row> indexRows(
      TableDef table, IndexDef index, TableStatistics.Index known) {
    List<String> columns =
        index.columns().stream().map(part -> table.columns().get(part.column()).name()).toList();
    Stream<Row> prefixes =
        IntStream.rangeClosed(1, Math.min(columns.size(), known.distinctKeys().size()))
            .mapToObj(length ->
                Row.of("stat_name", "n_diff_pfx" + (length < 10 ? "0" : "") + length)
                    .and("stat_value", known.distinctKeys().get(length - 1))
                    .and("stat_description", String.join(",", columns.subList(0, length))));
    Row size =
        Row.of("stat_name", "size")
            .and("stat_value", known.bytes() / PAGE_BYTES)
            .and("stat_description", "Size in pages");
    return Stream.concat(prefixes, Stream.of(size)).map(row -> row.and("index_name", name(index)));
  }

  private static Stream<Row> metrics(Session session) {
    Map<String, Object> status = ReportedStatus.show(session, true);
    return METRICS.stream()
        .filter(metric -> status.containsKey(metric.variable()))
        .map(metric ->
            Row.of("NAME", metric.name())
                .and("SUBSYSTEM", metric.subsystem())
                .and("COUNT", status.get(metric.variable()))
                .and("COUNT_RESET", status.get(metric.variable()))
                .and("STATUS", "enabled")
                .and("TYPE", metric.type())
                .and("COMMENT", "The value of " + metric.variable()));
  }

  private static Stream<Row> bufferPool(Session session) {
    Map<String, Object> status = ReportedStatus.show(session, true);
    Row row = Row.of("POOL_ID", 0);
    POOL_COLUMNS.forEach((column, variable) -> row.and(column, status.getOrDefault(variable, 0)));
    return Stream.of(row);
  }
}
