package io.polarj.sql.catalog.system;

import static io.polarj.sql.catalog.SystemSchemas.PERFORMANCE_SCHEMA;
import static io.polarj.sql.catalog.SystemSchemas.SYS;

import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.text.TableDescription;
import io.polarj.sql.context.TableActivity;
import io.polarj.sql.context.TableActivity.Counts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tables of performance_schema and sys that count the rows read and written per table and
 * index. Row operations are not timed. Writes are attributed to no index.
 */
record ActivityViews(TableActivity activity) {
  List<VirtualTable> tables() {
    List<VirtualTable> tables = new ArrayList<>();
    tables.add(
        VirtualTable.in(PERFORMANCE_SCHEMA, "table_io_waits_summary_by_table")
            .perTable(table ->
                Stream.of(waits(table, activity.of(table).fetched(), activity.of(table)))));
    tables.add(
        VirtualTable.in(PERFORMANCE_SCHEMA, "table_io_waits_summary_by_index_usage")
            .perTable(this::indexWaits));
    tables.add(VirtualTable.in(SYS, "schema_unused_indexes").perTable(this::unusedIndexes));
    for (String prefix : List.of("", "x$")) {
      tables.add(
          VirtualTable.in(SYS, prefix + "schema_table_statistics").perTable(this::tableStatistics));
      tables.add(
          VirtualTable.in(SYS, prefix + "schema_index_statistics").perTable(this::indexStatistics));
    }
    return tables;
  }

  private static Row object(TableDef table) {
    return Row.of("OBJECT_SCHEMA", table.schema()).and("OBJECT_NAME", table.name());
  }

  private static Row waits(TableDef table, long fetched, Counts writes) {
    long written = writes.inserted.sum() + writes.updated.sum() + writes.deleted.sum();
    return object(table)
        .and("OBJECT_TYPE", "TABLE")
        .and("COUNT_STAR", fetched + written)
        .and("COUNT_READ", fetched)
        .and("COUNT_FETCH", fetched)
        .and("COUNT_WRITE", written)
        .and("COUNT_INSERT", writes.inserted)
        .and("COUNT_UPDATE", writes.updated)
        .and("COUNT_DELETE", writes.deleted);
  }

  private static Stream<IndexDef> indexes(TableDef table) {
    return TableDescription.orderedIndexes(table).stream();
  }

  private Stream<Row> indexWaits(TableDef table) {
    Counts counts = activity.of(table);
    return Stream.concat(
        indexes(table)
            .map(index ->
                waits(table, counts.fetched(index).sum(), new Counts())
                    .and("INDEX_NAME", index.name())),
        Stream.of(waits(table, counts.scanned.sum(), counts)));
  }

  /** A unique index is in use as a constraint even if no statement reads it. */
  private Stream<Row> unusedIndexes(TableDef table) {
    return indexes(table)
        .filter(index -> !index.unique() && activity.of(table).fetched(index).sum() == 0)
        .map(index -> object(table).and("index_name", index.name()));
  }

  private Stream<Row> tableStatistics(TableDef table) {
    Counts counts = activity.of(table);
    return Stream.of(
        Row.of(table)
            .and("rows_fetched", counts.fetched())
            .and("rows_inserted", counts.inserted)
            .and("rows_updated", counts.updated)
            .and("rows_deleted", counts.deleted));
  }

  private Stream<Row> indexStatistics(TableDef table) {
    return indexes(table)
        .map(index ->
            Row.of(table)
                .and("index_name", index.name())
                .and("rows_selected", activity.of(table).fetched(index)));
  }
}
