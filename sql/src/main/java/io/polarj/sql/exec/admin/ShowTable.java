package io.polarj.sql.exec.admin;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ResultColumn;
import java.util.ArrayList;
import java.util.List;

/** The result of a SHOW statement: named columns of text or integers. */
final class ShowTable {
  private final List<ResultColumn> columns = new ArrayList<>();
  private final List<Object[]> rows = new ArrayList<>();
  private boolean withPatternInHeader;
  private int patternColumn;
  private Allocation memory;

  /** Counts the rows in {@code allocation}, because clients decide their number. */
  ShowTable countedIn(Allocation allocation) {
    memory = allocation;
    return this;
  }

  ShowTable text(String... names) {
    for (String name : names) {
      columns.add(
          ResultColumn.of(
              name,
              new ColumnType(
                  TypeKind.VARCHAR, false, 256, 0, Collation.UTF8MB4_0900_AI_CI, List.of())));
    }
    return this;
  }

  ShowTable longText(String name) {
    columns.add(
        ResultColumn.of(
            name,
            new ColumnType(
                TypeKind.LONGTEXT, false, 0, 0, Collation.UTF8MB4_0900_AI_CI, List.of())));
    return this;
  }

  ShowTable number(String... names) {
    for (String name : names) {
      columns.add(ResultColumn.of(name, ColumnType.of(TypeKind.BIGINT)));
    }
    return this;
  }

  ShowTable time(String name, int fractionDigits) {
    columns.add(ResultColumn.of(name, MySqlTypes.temporal(TypeKind.DATETIME, fractionDigits)));
    return this;
  }

  /** Makes LIKE match the column that was just added instead of the first one. */
  ShowTable matchesPattern() {
    patternColumn = columns.size() - 1;
    return this;
  }

  int patternColumn() {
    return patternColumn;
  }

  ShowTable row(Object... values) {
    if (values.length != columns.size()) {
      throw new IllegalArgumentException(values.length + " values for " + columns.size());
    }
    if (memory != null) {
      memory.add(HeapSize.of(values));
    }
    rows.add(values);
    return this;
  }

  /** Appends the LIKE pattern, if any, to the name of the first column. */
  ShowTable withPatternInHeader() {
    withPatternInHeader = true;
    return this;
  }

  void filteredBy(String pattern) {
    if (withPatternInHeader) {
      ResultColumn first = columns.get(0);
      columns.set(0, ResultColumn.of(first.name() + " (" + pattern + ")", first.type()));
    }
  }

  List<Object[]> rows() {
    return rows;
  }

  List<ResultColumn> columns() {
    return columns;
  }

  void send(ResultSink sink) {
    sink.columns(columns);
    rows.forEach(sink::row);
    sink.end();
  }
}
