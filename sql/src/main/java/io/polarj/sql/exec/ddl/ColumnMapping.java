package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.session.Session;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Relates the columns of a table before and after ALTER TABLE.
 *
 * @param sources the old ordinal of each new column, or -1 for an added column
 * @param recomputed the generated columns, by new ordinal, whose stored results become outdated
 */
record ColumnMapping(
    TableDef before, TableDef after, List<Integer> sources, Set<Integer> recomputed) {
  static ColumnMapping of(TableDef before, TableDef after, List<Integer> sources, Session session) {
    ColumnExpressions expressions = new ColumnExpressions(after, session);
    ColumnMapping mapping = new ColumnMapping(before, after, sources, new HashSet<>());
    for (int i = 0; i < sources.size(); i++) {
      ColumnDef column = after.columns().get(i);
      if (column.generated() && !mapping.hasSameResults(i, expressions.inputs(column))) {
        mapping.recomputed.add(i);
      }
    }
    return mapping;
  }

  /** The same text can have other results, because its names may now mean other columns. */
  private boolean hasSameResults(int ordinal, List<ColumnDef> inputs) {
    if (sources.get(ordinal) < 0) {
      return false;
    }
    ColumnDef old = before.columns().get(sources.get(ordinal));
    ColumnDef column = after.columns().get(ordinal);
    return column.generation().equals(old.generation())
        && column.type().equals(old.type())
        && (column.nullable() || !old.nullable())
        && inputs.stream()
            .map(input -> after.column(input.name()))
            .allMatch(input ->
                sources.get(input) == before.column(after.columns().get(input).name())
                    && keepsValues(input));
  }

  ColumnMapping withIndexes(List<IndexDef> indexes) {
    return new ColumnMapping(before, after.withIndexes(indexes), sources, recomputed);
  }

  /** The new definition of an old column, or null if the column is dropped. */
  ColumnDef successor(String oldName) {
    int ordinal = sources.indexOf(before.column(oldName));
    return ordinal < 0 ? null : after.columns().get(ordinal);
  }

  boolean renamesColumns() {
    return before.columns().stream()
        .map(ColumnDef::name)
        .anyMatch(name -> successor(name) != null && !successor(name).name().equals(name));
  }

  /** Whether the stored rows can be read through the new definition, as an older row version. */
  boolean keepsRows() {
    return keepsKeys(before.primary(), after.primary())
        && !addsAutoIncrement()
        && ordinals().allMatch(i -> sources.get(i) < 0 ? hasConstantValue(i) : keepsValues(i));
  }

  private IntStream ordinals() {
    return IntStream.range(0, sources.size());
  }

  /** GEOMETRY has no implicit default, so only a table without rows can get such a column. */
  private boolean hasConstantValue(int ordinal) {
    ColumnDef column = after.columns().get(ordinal);
    return !column.generated()
        && !column.hasExpressionDefault()
        && (column.nullable() || column.type().kind() != TypeKind.GEOMETRY);
  }

  private boolean keepsValues(int ordinal) {
    ColumnDef old = before.columns().get(sources.get(ordinal));
    ColumnDef column = after.columns().get(ordinal);
    return column.generated()
        ? !recomputed.contains(ordinal)
        : (column.nullable() || !old.nullable()) && keepsEncoding(old.type(), column.type());
  }

  /** Whether a column keeps its type and values, and so the partition that they select. */
  boolean keepsHashedValues(int ordinal) {
    ColumnDef old = before.columns().get(sources.get(ordinal));
    ColumnDef column = after.columns().get(ordinal);
    return keepsValues(ordinal)
        && old.type().equals(column.type())
        && (old.autoIncrement() || !column.autoIncrement());
  }

  private static boolean keepsEncoding(ColumnType from, ColumnType to) {
    // An empty member would give a second number to the error value of an ENUM or the empty SET.
    return from.equals(to)
        || (includes(to, from)
            && from.collation() == to.collation()
            && !from.zerofill()
            && !to.zerofill()
            && !to.members().contains(""));
  }

  /** Whether an old index already holds the entries of a new one. */
  boolean keepsKeys(IndexDef old, IndexDef index) {
    List<IndexColumn> oldParts =
        index.columns().stream()
            .map(p -> new IndexColumn(sources.get(p.column()), p.prefixLength(), p.descending()))
            .toList();
    return old.unique() == index.unique()
        && old.kind() == index.kind()
        && old.columns().equals(oldParts)
        && index.columns().stream().map(IndexColumn::column).allMatch(this::keepsNullability);
  }

  /** Only the keys of a nullable column have a NULL marker. */
  private boolean keepsNullability(int ordinal) {
    return before.columns().get(sources.get(ordinal)).nullable()
        == after.columns().get(ordinal).nullable();
  }

  /** Whether the values of a column are converted to another type or are newly numbered. */
  boolean changesTypes() {
    return ordinals()
        .filter(i -> sources.get(i) >= 0)
        .anyMatch(i -> {
          ColumnDef old = before.columns().get(sources.get(i));
          ColumnDef column = after.columns().get(i);
          boolean inPlace =
              includes(column.type(), old.type())
                  || StringColumns.keepsBytes(old.type(), column.type(), isIndexed(i));
          return !inPlace || (column.autoIncrement() && !old.autoIncrement());
        });
  }

  /** Whether a stored generated column is added or gets new values. */
  boolean computesStoredColumn() {
    return recomputed.stream().anyMatch(i -> !after.columns().get(i).virtual());
  }

  /** Whether a nullable column becomes NOT NULL. */
  boolean forbidsNull() {
    return ordinals()
        .anyMatch(
            i -> sources.get(i) >= 0 && !keepsNullability(i) && !after.columns().get(i).nullable());
  }

  boolean isIndexed(int ordinal) {
    return after.indexes().stream()
        .flatMap(index -> index.columns().stream())
        .anyMatch(part -> part.column() == ordinal);
  }

  /** Whether the existing rows would get a zero date that sql_mode forbids. */
  boolean addsForbiddenZeroDate(Session session) {
    return ordinals()
        .anyMatch(
            i -> sources.get(i) < 0 && getsForbiddenZeroDate(after.columns().get(i), session));
  }

  static boolean getsForbiddenZeroDate(ColumnDef added, Session session) {
    TypeKind kind = added.type().kind();
    return (kind == TypeKind.DATE || kind == TypeKind.DATETIME)
        && !added.nullable()
        && !added.generated()
        && added.defaultSql() == null
        && session.sqlMode(SqlMode.NO_ZERO_DATE);
  }

  boolean addsExpressionDefault() {
    return ordinals()
        .anyMatch(i -> sources.get(i) < 0 && after.columns().get(i).hasExpressionDefault());
  }

  boolean addsOrDropsColumns() {
    return sources.size() != before.columns().size() || sources.contains(-1);
  }

  boolean addsOrDropsIndexes() {
    return !indexIds(before).equals(indexIds(after));
  }

  private static Set<Long> indexIds(TableDef table) {
    return table.indexes().stream().map(IndexDef::id).collect(Collectors.toSet());
  }

  boolean addsAutoIncrement() {
    int ordinal = after.autoIncrementColumn();
    return ordinal >= 0
        && (sources.get(ordinal) < 0 || sources.get(ordinal) != before.autoIncrementColumn());
  }

  /** Whether a new AUTO_INCREMENT column continues the counter of a column that stays. */
  boolean inheritsCounter() {
    int counted = before.autoIncrementColumn();
    return addsAutoIncrement() && counted >= 0 && sources.contains(counted);
  }

  /** Whether MySQL cannot add the AUTO_INCREMENT column in place. */
  boolean numbersRowsByCopy() {
    boolean losesKey =
        !before.effectivePrimary().columns().isEmpty()
            && after.effectivePrimary().columns().isEmpty();
    return inheritsCounter() || (addsAutoIncrement() && losesKey);
  }

  /** Whether converting a column that is not dropped could change one of its values. */
  boolean mayChangeValues(String oldName, boolean strict) {
    ColumnDef old = before.columns().get(before.column(oldName));
    ColumnDef column = successor(oldName);
    return (column.autoIncrement() && !old.autoIncrement())
        || (column.generated() && !column.generation().equals(old.generation()))
        || (!strict && old.nullable() && !column.nullable())
        || !includes(column.type(), old.type());
  }

  private static boolean includes(ColumnType wide, ColumnType narrow) {
    return wide.kind() == narrow.kind()
        && wide.unsigned() == narrow.unsigned()
        && wide.scale() == narrow.scale()
        && wide.collation().current() == narrow.collation().current()
        && switch (wide.kind()) {
          case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT -> true;
          case VARCHAR, VARBINARY -> wide.length() >= narrow.length();
          case ENUM, SET -> Collections.indexOfSubList(wide.members(), narrow.members()) == 0;
          default -> wide.length() == narrow.length();
        };
  }
}
