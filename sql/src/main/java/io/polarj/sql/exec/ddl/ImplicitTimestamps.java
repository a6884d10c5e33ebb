package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ast.Statement.AlterAction.PutColumn;
import io.polarj.sql.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Adds the attributes that TIMESTAMP columns get while explicit_defaults_for_timestamp is off. The
 * table stores them like written ones.
 */
@NullMarked
final class ImplicitTimestamps {
  private ImplicitTimestamps() {}

  /** Returns a table's columns. Only those that the statement defines can change. */
  static List<ColumnDef> complete(
      List<ColumnDef> columns, List<PutColumn> definitions, Session session) {
    if (session.variable(Variables.EXPLICIT_DEFAULTS_FOR_TIMESTAMP)) {
      return columns;
    }
    Map<String, PutColumn> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    definitions.forEach(definition -> byName.put(definition.column().name(), definition));
    List<ColumnDef> completed = new ArrayList<>();
    boolean first = true;
    for (ColumnDef column : columns) {
      boolean timestamp = column.type().kind() == TypeKind.TIMESTAMP;
      PutColumn definition = byName.get(column.name());
      if (!timestamp || definition == null || definition.nullAttribute()) {
        completed.add(column);
      } else if (definition.explicitNull()) {
        throw SqlError.INVALID_DEFAULT.with(column.name());
      } else {
        completed.add(complete(column.withNullable(false), first));
      }
      first &= !timestamp;
    }
    return completed;
  }

  private static ColumnDef complete(ColumnDef column, boolean first) {
    if (column.defaultSql() != null || column.generated()) {
      return column;
    }
    if (!first || column.onUpdateNow()) {
      return column.withDefault("'0000-00-00 00:00:00'");
    }
    return new ColumnDef(
        column.name(),
        column.type(),
        false,
        "CURRENT_TIMESTAMP(" + column.type().scale() + ")",
        false,
        true,
        column.comment(),
        column.explicitCollation(),
        null,
        column.invisible());
  }
}
