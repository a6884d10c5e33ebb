package io.polarj.sql.catalog.system;

import static io.polarj.sql.catalog.SystemSchemas.SYS;

import io.polarj.engine.api.EngineInfo;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.text.TableDescription;
import io.polarj.sql.catalog.text.TypeText;
import io.polarj.sql.expr.Values;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables of sys that review the definitions of the users' tables. */
record AdviceViews(EngineInfo engine) {
  /** The version of MySQL's sys schema whose columns the declarations have. */
  private static final String SYS_VERSION = "2.1.2";

  List<VirtualTable> tables() {
    return List.of(
        VirtualTable.in(SYS, "version")
            .namedRows(session ->
                Stream.of(
                    Row.of("sys_version", SYS_VERSION)
                        .and("mysql_version", session.variable(Variables.VERSION)))),
        VirtualTable.in(SYS, "schema_auto_increment_columns").perTable(this::autoIncrement),
        VirtualTable.in(SYS, "schema_redundant_indexes").perTable(AdviceViews::redundantIndexes));
  }

  private Stream<Row> autoIncrement(TableDef table) {
    if (table.autoIncrementColumn() < 0) {
      return Stream.empty();
    }
    ColumnDef column = table.columns().get(table.autoIncrementColumn());
    ColumnType type = column.type();
    Long next = engine.nextAutoIncrement(table).orElse(null);
    Row row =
        Row.of(table)
            .and("column_name", column.name())
            .and("data_type", TypeText.name(type))
            .and("column_type", TypeText.full(type))
            .and("is_signed", !type.unsigned())
            .and("is_unsigned", type.unsigned())
            .and("auto_increment", next);
    if (MySqlTypes.isInteger(type)) {
      long max = -1L >>> (Long.SIZE - bits(type) + (type.unsigned() ? 0 : 1));
      row.and("max_value", max)
          .and("auto_increment_ratio", next == null ? null : unsigned(next) / unsigned(max));
    }
    return Stream.of(row);
  }

  private static double unsigned(long bits) {
    return ((Number) Values.unsigned(bits)).doubleValue();
  }

  private static int bits(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT -> 8;
      case SMALLINT -> 16;
      case MEDIUMINT -> 24;
      case INT -> 32;
      default -> 64;
    };
  }

  private static Stream<Row> redundantIndexes(TableDef table) {
    List<IndexDef> indexes =
        TableDescription.orderedIndexes(table).stream()
            .filter(index -> index.kind() == IndexKind.BTREE)
            .toList();
    return indexes.stream()
        .flatMap(index ->
            indexes.stream()
                .filter(other -> dominates(other, index))
                .map(other -> redundancy(table, index, other)));
  }

  /** Of two equal indexes, the primary key or else the one with the lower name remains. */
  private static boolean dominates(IndexDef other, IndexDef index) {
    List<Integer> own = index.columns().stream().map(IndexColumn::column).toList();
    List<Integer> others = other.columns().stream().map(IndexColumn::column).toList();
    if (index.primary()) {
      return false;
    }
    if (own.equals(others)) {
      return index.unique() == other.unique()
          ? other.primary() || index.name().compareToIgnoreCase(other.name()) > 0
          : other.unique();
    }
    return (!index.unique() && startsWith(others, own))
        || (other.unique() && startsWith(own, others));
  }

  private static boolean startsWith(List<Integer> columns, List<Integer> prefix) {
    return columns.size() > prefix.size() && columns.subList(0, prefix.size()).equals(prefix);
  }

  private static Row redundancy(TableDef table, IndexDef redundant, IndexDef dominant) {
    return Row.of(table)
        .and("redundant_index_name", redundant.name())
        .and("redundant_index_columns", columns(table, redundant))
        .and("redundant_index_non_unique", !redundant.unique())
        .and("dominant_index_name", dominant.name())
        .and("dominant_index_columns", columns(table, dominant))
        .and("dominant_index_non_unique", !dominant.unique())
        .and(
            "subpart_exists",
            Stream.concat(redundant.columns().stream(), dominant.columns().stream())
                .anyMatch(part -> part.prefixLength() > 0))
        .and(
            "sql_drop_index",
            "ALTER TABLE %s.%s DROP INDEX %s"
                .formatted(
                    Identifiers.quote(table.schema()),
                    Identifiers.quote(table.name()),
                    Identifiers.quote(redundant.name())));
  }

  private static String columns(TableDef table, IndexDef index) {
    return index.columns().stream()
        .map(part -> table.columns().get(part.column()).name())
        .collect(Collectors.joining(","));
  }
}
