package io.polarj.engine.schema;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A table definition. Immutable: DDL creates a new one with a higher {@code version}.
 *
 * @param id unique in the engine, and 0 until the table is created
 * @param options ENGINE, CHARSET, COMMENT and so on, as they were specified
 * @param constraints sorted by name
 * @param extensions sorted by class name; storing any needs format level 0.3
 */
public record TableDef(
    long id,
    long version,
    String schema,
    String name,
    List<ColumnDef> columns,
    List<IndexDef> indexes,
    Map<String, String> options,
    List<Constraint> constraints,
    List<TableExtension> extensions) {
  private static final String NO_DEFAULT = "NO_DEFAULT ";
  private static final Comparator<IndexDef> LOOKUP_PREFERENCE =
      Comparator.comparingInt((IndexDef index) -> index.columns().size())
          .thenComparing(index -> !index.unique());

  public TableDef {
    columns = List.copyOf(columns);
    indexes = List.copyOf(indexes);
    options = Map.copyOf(options);
    constraints =
        constraints.stream()
            .sorted(Comparator.comparing(Constraint::name, String.CASE_INSENSITIVE_ORDER))
            .toList();
    extensions =
        extensions.stream()
            .sorted(Comparator.comparing(each -> each.getClass().getName()))
            .toList();
  }

  public TableDef(
      long id,
      long version,
      String schema,
      String name,
      List<ColumnDef> columns,
      List<IndexDef> indexes,
      Map<String, String> options,
      List<Constraint> constraints) {
    this(id, version, schema, name, columns, indexes, options, constraints, List.of());
  }

  public TableDef(
      long id,
      long version,
      String schema,
      String name,
      List<ColumnDef> columns,
      List<IndexDef> indexes,
      Map<String, String> options) {
    this(id, version, schema, name, columns, indexes, options, List.of());
  }

  /** Whether the table belongs to one session. Such tables have negative ids. */
  public boolean temporary() {
    return id < 0;
  }

  public IndexDef primary() {
    return indexes.get(0);
  }

  /** The ordinal of the column of that name (case-insensitive), or -1. */
  public int column(String columnName) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).name().equalsIgnoreCase(columnName)) {
        return i;
      }
    }
    return -1;
  }

  /** The columns without the hidden ones of functional indexes. The ordinals are the same. */
  public List<ColumnDef> declaredColumns() {
    return columns.stream().takeWhile(column -> !column.hidden()).toList();
  }

  public int[] ordinals(List<String> columnNames) {
    int[] ordinals = new int[columnNames.size()];
    Arrays.setAll(ordinals, i -> column(columnNames.get(i)));
    return ordinals;
  }

  /** The ordinal of the AUTO_INCREMENT column, or -1. */
  public int autoIncrementColumn() {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).autoIncrement()) {
        return i;
      }
    }
    return -1;
  }

  /** Whether DROP DEFAULT has left a nullable column without even the default NULL. */
  public boolean hasDroppedDefault(ColumnDef column) {
    return column.nullable() && options.containsKey(NO_DEFAULT + column.name());
  }

  /** Sets the columns for which {@link #hasDroppedDefault} holds. */
  public TableDef withDroppedDefaults(List<ColumnDef> value) {
    Map<String, String> changed = new HashMap<>(options);
    changed.keySet().removeIf(option -> option.startsWith(NO_DEFAULT));
    value.forEach(column -> changed.put(NO_DEFAULT + column.name(), ""));
    return withOptions(changed);
  }

  public boolean hasPrimaryKey() {
    return !primary().columns().isEmpty();
  }

  /**
   * The index by which InnoDB would cluster the rows: the primary key, or else the first unique key
   * of whole NOT NULL columns, or else the row id.
   */
  public IndexDef effectivePrimary() {
    return hasPrimaryKey()
        ? primary()
        : indexes.stream()
            .skip(1)
            .filter(index -> index.unique() && index.columns().stream().allMatch(this::canCluster))
            .findFirst()
            .orElse(primary());
  }

  private boolean canCluster(IndexColumn part) {
    ColumnDef column = columns.get(part.column());
    return part.prefixLength() == 0 && !column.nullable() && !column.virtual();
  }

  /**
   * The columns that identify a row: the primary key or, without one, the row id. The row id is a
   * pseudo-column that follows the table's columns.
   */
  public int[] rowKeyColumns() {
    return hasPrimaryKey()
        ? primary().columns().stream().mapToInt(IndexColumn::column).toArray()
        : new int[] {columns.size()};
  }

  /**
   * The shortest index whose leading parts are these complete columns, or null. A unique index wins
   * a tie.
   */
  public IndexDef indexStartingWith(int... ordinals) {
    IndexDef best = null;
    for (IndexDef index : indexes) {
      if (index.kind() == IndexKind.BTREE
          && startsWith(index, ordinals)
          && (best == null || LOOKUP_PREFERENCE.compare(index, best) < 0)) {
        best = index;
      }
    }
    return best;
  }

  private static boolean startsWith(IndexDef index, int[] ordinals) {
    for (int i = 0; i < ordinals.length; i++) {
      if (i == index.columns().size()
          || index.columns().get(i).column() != ordinals[i]
          || index.columns().get(i).prefixLength() > 0) {
        return false;
      }
    }
    return true;
  }

  public List<CheckConstraint> checks() {
    return constraintsOf(CheckConstraint.class);
  }

  public List<ForeignKey> foreignKeys() {
    return constraintsOf(ForeignKey.class);
  }

  private <T extends Constraint> List<T> constraintsOf(Class<T> kind) {
    return constraints.isEmpty()
        ? List.of()
        : constraints.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** The extension of that class, or null. */
  public <T extends TableExtension> T extension(Class<T> type) {
    for (int i = 0; i < extensions.size(); i++) {
      if (type.isInstance(extensions.get(i))) {
        return type.cast(extensions.get(i));
      }
    }
    return null;
  }

  /** Replaces the extension of that class. Null removes it. */
  public <T extends TableExtension> TableDef withExtension(Class<T> type, T value) {
    List<TableExtension> changed = new ArrayList<>(extensions);
    changed.removeIf(type::isInstance);
    if (value != null) {
      changed.add(value);
    }
    return withExtensions(changed);
  }

  public TableDef withExtensions(List<TableExtension> value) {
    return new TableDef(id, version, schema, name, columns, indexes, options, constraints, value);
  }

  public TableDef withName(String newSchema, String newName) {
    return new TableDef(
        id, version, newSchema, newName, columns, indexes, options, constraints, extensions);
  }

  public TableDef withVersion(long value) {
    return new TableDef(
        id, value, schema, name, columns, indexes, options, constraints, extensions);
  }

  public TableDef withIndexes(List<IndexDef> value) {
    return new TableDef(
        id, version, schema, name, columns, value, options, constraints, extensions);
  }

  public TableDef withConstraints(List<? extends Constraint> value) {
    return new TableDef(
        id, version, schema, name, columns, indexes, options, List.copyOf(value), extensions);
  }

  public TableDef withColumns(List<ColumnDef> value) {
    return new TableDef(
        id, version, schema, name, value, indexes, options, constraints, extensions);
  }

  public TableDef withOptions(Map<String, String> value) {
    return new TableDef(
        id, version, schema, name, columns, indexes, value, constraints, extensions);
  }
}
