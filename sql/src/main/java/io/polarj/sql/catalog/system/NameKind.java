package io.polarj.sql.catalog.system;

import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.metadata.program.Trigger;
import java.util.Locale;
import java.util.stream.Stream;

/** The names by which a query can select tables, with the most selective kind first. */
enum NameKind {
  /** A table, view or routine. */
  OBJECT,
  TRIGGER,
  FOREIGN_KEY,
  CHECK,
  REFERENCED_TABLE,
  /** Any constraint, including a unique key. */
  CONSTRAINT,
  INDEX,
  SCHEMA;

  /** The kind of name in a column with this standard name, or null. */
  static NameKind ofColumn(String column) {
    return switch (column.toUpperCase(Locale.ROOT)) {
      case "TABLE_SCHEMA", "INDEX_SCHEMA", "CONSTRAINT_SCHEMA", "OBJECT_SCHEMA" -> SCHEMA;
      case "TRIGGER_SCHEMA", "EVENT_OBJECT_SCHEMA", "ROUTINE_SCHEMA", "SPECIFIC_SCHEMA" -> SCHEMA;
      case "TABLE_NAME", "EVENT_OBJECT_TABLE", "ROUTINE_NAME", "SPECIFIC_NAME", "OBJECT_NAME" ->
          OBJECT;
      case "TRIGGER_NAME" -> TRIGGER;
      case "CONSTRAINT_NAME" -> CONSTRAINT;
      case "REFERENCED_TABLE_NAME" -> REFERENCED_TABLE;
      default -> null;
    };
  }

  Stream<String> namesIn(TableDef table) {
    return switch (this) {
      case SCHEMA -> Stream.of(table.schema());
      case OBJECT -> Stream.of(table.name());
      case TRIGGER -> TableTriggers.of(table).all().stream().map(Trigger::name);
      case FOREIGN_KEY -> table.foreignKeys().stream().map(ForeignKey::name);
      case CHECK -> table.checks().stream().map(CheckConstraint::name);
      case REFERENCED_TABLE -> table.foreignKeys().stream().map(ForeignKey::parentTable);
      case INDEX -> table.indexes().stream().map(IndexDef::name);
      case CONSTRAINT ->
          Stream.concat(
              table.indexes().stream().filter(IndexDef::unique).map(IndexDef::name),
              table.constraints().stream().map(Constraint::name));
    };
  }
}
