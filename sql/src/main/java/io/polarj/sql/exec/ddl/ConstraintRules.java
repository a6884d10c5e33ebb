package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Reference;
import io.polarj.engine.api.TableIndex;
import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.Deprecation;
import io.polarj.sql.error.PartitionError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * MySQL's rules for the definitions of constraints. Even with {@code foreign_key_checks = 0}, they
 * guarantee what the write path relies on: if both tables of a foreign key exist, both have its
 * columns with compatible types and an index on them.
 */
record ConstraintRules(Catalog catalog, Store store, Session session, Defaults expressions) {
  private static final int MAX_NAME_LENGTH = 64;
  private static final TableIndex BY_FOREIGN_KEY =
      table -> table.foreignKeys().stream().map(key -> indexKey(table, key));

  private static String indexKey(TableDef table, ForeignKey key) {
    return TableIndex.key(table.schema(), TableIndex.ignoringCase(key.name()));
  }

  /** Validates a new or changed table, whose constraints include the {@code added} ones. */
  void validate(TableDef table, List<Constraint> added) {
    if (!store.has(Capability.FOREIGN_KEYS) && !table.foreignKeys().isEmpty()) {
      throw SqlError.CANNOT_ADD_FOREIGN.with();
    }
    if (!store.has(Capability.FULLTEXT_INDEXES)
        && table.indexes().stream().anyMatch(index -> index.kind() == IndexKind.FULLTEXT)) {
      throw SqlError.FULLTEXT_ON_TEMPORARY_TABLE.with();
    }
    validatePartitioning(table);
    validateNames(table);
    Set<Constraint> isAdded = new HashSet<>(added);
    for (ForeignKey key : table.foreignKeys()) {
      session.statement().step();
      validateChild(table, key, isAdded.contains(key));
    }
    for (Reference reference : catalog.referencesTo(ObjectName.of(table))) {
      validateParent(reference, table, false);
    }
    for (CheckConstraint check : table.checks()) {
      validateCheck(table, check, isAdded.contains(check));
    }
  }

  void validatePartitioning(TableDef table) {

    if (Partitioning.of(table) == null) {
      return;
    }
    if (!store.has(Capability.PARTITIONS)) {
      throw PartitionError.PARTITION_NO_TEMPORARY.with();
    }
    if (!table.foreignKeys().isEmpty() || !catalog.referencesTo(ObjectName.of(table)).isEmpty()) {
      throw PartitionError.FOREIGN_KEY_ON_PARTITIONED.with();
    }
  }

  /** Tables that are dropped together may reference each other. */
  void requireDroppable(List<TableDef> tables) {
    Reference reference = referenceFromOutside(tables);
    if (reference != null) {
      throw SqlError.FK_CANNOT_DROP_PARENT.with(
          reference.key().parentTable(), reference.key().name(), reference.child().name());
    }
  }

  void requireTruncatable(TableDef table) {
    Reference reference = referenceFromOutside(List.of(table));
    if (reference != null) {
      throw SqlError.TRUNCATE_ILLEGAL_FK.with(
          reference.child().schema(), reference.child().name(), reference.key().name());
    }
  }

  boolean checksEnabled() {
    return session.variable(Variables.FOREIGN_KEY_CHECKS);
  }

  /** Dumps turn the checks off, and those of older servers may reference non-unique keys. */
  boolean requiresUniqueParentKey() {
    return checksEnabled() && session.variable(Variables.RESTRICT_FK_ON_NON_STANDARD_KEY);
  }

  static boolean isUniqueKey(TableDef table, int[] columns) {
    IndexDef index = table.indexStartingWith(columns);
    return index != null && index.unique() && index.columns().size() == columns.length;
  }

  private Reference referenceFromOutside(List<TableDef> tables) {
    Set<Long> ids = tables.stream().map(TableDef::id).collect(Collectors.toSet());
    return tables.stream()
        .flatMap(table -> catalog.referencesTo(ObjectName.of(table)).stream())
        .filter(reference -> checksEnabled() && !ids.contains(reference.child().id()))
        .findFirst()
        .orElse(null);
  }

  private void validateNames(TableDef table) {
    Set<String> checks = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (CheckConstraint check : table.checks()) {
      if (!checks.add(check.name())) {
        throw SqlError.CHECK_CONSTRAINT_DUP_NAME.with(check.name());
      }
    }
    Set<String> keys = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (ForeignKey key : table.foreignKeys()) {
      session.statement().step();
      if (key.name().length() > MAX_NAME_LENGTH) {
        throw SqlError.TOO_LONG_IDENT.with(key.name());
      }
      if (!keys.add(key.name())
          || catalog.find(BY_FOREIGN_KEY, indexKey(table, key)).stream()
              .anyMatch(other -> !other.name().equals(table.name()))) {
        throw SqlError.FK_DUP_NAME.with(key.name());
      }
    }
  }

  private void validateChild(TableDef child, ForeignKey key, boolean added) {
    new ColumnExpressions(child, session).validateForeignKey(key);
    int[] columns = child.ordinals(key.columns());
    for (int ordinal : columns) {
      ColumnDef column = child.columns().get(ordinal);
      if (key.setsNull() && !column.nullable()) {
        throw SqlError.FK_COLUMN_NOT_NULL.with(column.name(), key.name());
      }
    }
    if (child.indexStartingWith(columns) == null) {
      throw SqlError.DROP_INDEX_FK.with(key.name());
    }
    TableDef parent =
        key.references(child) ? child : catalog.table(key.parentSchema(), key.parentTable());
    if (parent != null && Partitioning.of(parent) != null) {
      throw PartitionError.FOREIGN_KEY_ON_PARTITIONED.with();
    }
    if (parent != null) {
      validateParent(new Reference(child, key), parent, added);
    } else if (added && checksEnabled()) {
      throw SqlError.FK_CANNOT_OPEN_PARENT.with(key.parentTable());
    }
  }

  private void validateParent(Reference reference, TableDef parent, boolean added) {
    ForeignKey key = reference.key();
    TableDef child = reference.child();
    int[] columns = parent.ordinals(key.parentColumns());
    for (int i = 0; i < columns.length; i++) {
      if (columns[i] < 0) {
        throw SqlError.FK_NO_COLUMN_PARENT.with(
            key.parentColumns().get(i), key.name(), parent.name());
      }
      ColumnDef referencing = child.columns().get(child.column(key.columns().get(i)));
      ColumnDef referenced = parent.columns().get(columns[i]);
      if (referenced.virtual()) {
        throw SqlError.FK_VIRTUAL_COLUMN.with(key.name(), referenced.name());
      }
      if (!compatible(referencing.type(), referenced.type())) {
        throw SqlError.FK_INCOMPATIBLE_COLUMNS.with(
            referencing.name(), referenced.name(), key.name());
      }
    }
    boolean usable =
        (added && requiresUniqueParentKey())
            ? isUniqueKey(parent, columns)
            : parent.indexStartingWith(columns) != null;
    if (!usable) {
      SqlError error =
          session.variable(Variables.RESTRICT_FK_ON_NON_STANDARD_KEY)
              ? SqlError.FK_NO_UNIQUE_INDEX_PARENT
              : SqlError.FK_NO_INDEX_PARENT;
      throw error.with(key.name(), parent.name());
    }
    if (added && !isUniqueKey(parent, columns)) {
      session.warnings().warn(Deprecation.NON_STANDARD_KEY, key.name());
    }
  }

  private boolean compatible(ColumnType a, ColumnType b) {
    return family(a.kind()) == family(b.kind())
        && switch (family(a.kind())) {
          // Without checks, two tables can be converted to a new collation one after the other.
          case VARCHAR -> a.collation().current() == b.collation().current() || !checksEnabled();
          case DECIMAL, BIT -> a.length() == b.length() && a.scale() == b.scale();
          case TIME, DATETIME, TIMESTAMP -> a.scale() == b.scale();
          case SET -> a.members().equals(b.members());
          default -> a.unsigned() == b.unsigned();
        };
  }

  private static TypeKind family(TypeKind kind) {
    return switch (kind) {
      case CHAR -> TypeKind.VARCHAR;
      case BINARY -> TypeKind.VARBINARY;
      default -> kind;
    };
  }

  /** A CHECK is evaluated neither for generated ids nor for cascaded changes. */
  void validateCheck(TableDef table, CheckConstraint check, boolean added) {
    for (int ordinal : expressions.columnsOf(check, table, session)) {
      ColumnDef column = table.columns().get(ordinal);
      if (added && column.autoIncrement()) {
        throw SqlError.CHECK_REFERS_AUTO_INCREMENT.with(check.name());
      }
      for (ForeignKey key : table.foreignKeys()) {
        if ((key.setsNull() || key.onUpdate().changesChildren())
            && key.columns().contains(column.name())) {
          throw SqlError.CHECK_USES_FK_ACTION_COLUMN.with(column.name(), check.name(), key.name());
        }
      }
    }
  }
}
