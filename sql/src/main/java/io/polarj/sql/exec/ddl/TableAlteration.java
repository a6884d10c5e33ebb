package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.AutoIncrementSequence;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.KeyVersions;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.ast.Statement.AlterAction;
import io.polarj.sql.ast.Statement.CreateTable;
import io.polarj.sql.ast.Statement.IndexSpec;
import io.polarj.sql.ast.TableName;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.write.GeneratedColumns;
import io.polarj.sql.exec.write.GeneratedIds;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.RexCompiler;
import io.polarj.sql.expr.StoreConversion;
import io.polarj.sql.session.SessionContext;
import io.polarj.sql.type.Collations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The new shape of a table while the actions of an ALTER TABLE are applied to it one by one, and
 * the way of its rows there. One use, one thread.
 */
final class TableAlteration {
  /** A column and where its values come from: the old table's ordinal, or -1. */
  private record Part(ColumnDef column, int source) {}

  private final TableDef old;
  private final Collation collation;
  private final SessionContext session;
  private final Defaults defaults;
  private final List<Part> parts = new ArrayList<>();
  private final List<IndexSpec> indexes = new ArrayList<>();
  private final Map<String, String> options;
  private final ConstraintAlteration constraints;

  /** The indexes whose trees can be kept, under their new names. */
  private final Map<String, IndexDef> keptIndexes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private boolean rebuildRequested;
  private boolean dropsOutdatedIndex;
  private boolean addsIndex;

  /** {@code collation}: the table's default after the statement; see {@link #defaultCollation}. */
  TableAlteration(
      TableDef old,
      Collation collation,
      ConstraintAlteration constraints,
      SessionContext session,
      Defaults defaults) {
    this.collation = collation;
    this.old = old;
    this.constraints = constraints;
    this.session = session;
    this.defaults = defaults;
    this.options = new LinkedHashMap<>(old.options());
    old.declaredColumns().forEach(column -> parts.add(new Part(column, parts.size())));
    for (IndexDef index : old.indexes()) {
      keptIndexes.put(index.name(), index);
      if (!index.columns().isEmpty()) {
        indexes.add(TableDefinition.spec(index, old));
      }
    }
  }

  /** The default collation that the actions give a table. It applies wherever they name it. */
  static Collation defaultCollation(List<AlterAction> actions, Collation before) {
    Map<String, String> written = new HashMap<>();
    Collation collation = before;
    for (AlterAction action : actions) {
      if (action instanceof AlterAction.Options given) {
        written.putAll(given.options());
      } else if (action instanceof AlterAction.Convert convert) {
        collation = convert.collation();
      }
    }
    return Collations.of(written, collation);
  }

  void apply(AlterAction action) {
    switch (action) {
      case AlterAction.Rebuild _ -> rebuildRequested = true;
      case AlterAction.IndexVisibility change -> {
        int at = index(change.name());
        IndexSpec i = indexes.get(at);
        indexes.set(
            at,
            new IndexSpec(
                i.name(),
                i.primary(),
                i.unique(),
                i.parts(),
                i.options().withVisible(change.visible())));
      }
      case AlterAction.PutColumn put -> put(put);
      case AlterAction.DropColumn drop -> drop(drop.name());
      case AlterAction.RenameColumn rename -> {
        ColumnDef c = parts.get(find(rename.from())).column();
        replace(rename.from(), c.withName(rename.to()));
      }
      case AlterAction.RenameIndex rename -> {
        int at = index(rename.from());
        keptIndexes.put(rename.to(), keptIndexes.remove(rename.from()));
        IndexSpec i = indexes.get(at);
        indexes.set(
            at, new IndexSpec(rename.to(), i.primary(), i.unique(), i.parts(), i.options()));
      }
      case AlterAction.SetDefault set -> setDefault(set);
      case AlterAction.Convert convert ->
          parts.replaceAll(part ->
              new Part(StringColumns.convert(part.column(), convert.collation()), part.source()));
      case AlterAction.AddIndex add -> {
        indexes.add(add.index());
        addsIndex = true;
      }
      case AlterAction.DropIndex drop -> dropIndex(drop.name());
      case AlterAction.Options given -> {
        options.putAll(given.options());
        rebuildRequested |= given.options().containsKey("ENGINE");
      }
      case AlterAction.AddConstraint add -> constraints.add(add.constraint());
      case AlterAction.EnforceCheck change -> constraints.enforce(change);
      case AlterAction.DropConstraint drop -> {
        if (!constraints.drop(drop)) {
          dropIndex(drop.name());
        }
      }
      case AlterAction.RenameTo _ -> {
        // The caller renames the table after all other changes.
      }
    }
  }

  /** Dropping and re-adding an index upgrades its sort keys, which only a copy can do. */
  boolean rebuildRequested() {
    return rebuildRequested || (dropsOutdatedIndex && addsIndex) || replacesGeneratedInput();
  }

  /** Expressions name their inputs, so stored results are outdated if a name changes columns. */
  private boolean replacesGeneratedInput() {
    ColumnExpressions expressions = new ColumnExpressions(old, session);
    return parts.stream()
        .filter(part -> part.source() >= 0 && part.column().generated())
        .map(part -> old.columns().get(part.source()))
        .flatMap(column -> expressions.inputs(column).stream())
        .anyMatch(input -> namesAnotherColumn(input.name()));
  }

  private boolean namesAnotherColumn(String oldName) {
    return parts.stream()
        .filter(part -> part.column().name().equalsIgnoreCase(oldName))
        .anyMatch(part -> part.source() != old.column(oldName));
  }

  private void dropIndex(String name) {
    rebuildRequested |= indexes.remove(index(name)).primary();
    IndexDef dropped = keptIndexes.remove(name);
    dropsOutdatedIndex |= dropped != null && KeyVersions.outdatedIndexes(old).contains(dropped);
  }

  private int find(String column) {
    for (int i = 0; i < parts.size(); i++) {
      if (parts.get(i).column().name().equalsIgnoreCase(column)) {
        return i;
      }
    }
    throw SqlError.BAD_FIELD.with(column, old.name());
  }

  private int index(String name) {
    for (int i = 0; i < indexes.size(); i++) {
      IndexSpec index = indexes.get(i);
      if (index.primary()
          ? name.equalsIgnoreCase("PRIMARY")
          : name.equalsIgnoreCase(index.name())) {
        return i;
      }
    }
    throw SqlError.CANT_DROP_FIELD_OR_KEY.with(name);
  }

  private void put(AlterAction.PutColumn put) {
    ColumnDef column =
        StringColumns.resolve(put.column(), put.collationGiven(), collation, session);
    int at = parts.size();
    int source = -1;
    if (put.replaced() != null) {
      at = find(put.replaced());
      source = parts.get(at).source();
      if (parts.get(at).column().virtual() != column.virtual()) {
        throw SqlError.UNSUPPORTED_FOR_GENERATED_COLUMN.with("Changing the STORED status");
      }
      renameInIndexes(parts.remove(at).column().name(), column.name());
    }
    if (put.place() != null) {
      at = put.place().after() == null ? 0 : find(put.place().after()) + 1;
    }
    parts.add(at, new Part(column, source));
    indexes.addAll(put.indexes());
  }

  private void drop(String name) {
    int at;
    try {
      at = find(name);
    } catch (SqlException e) {
      throw SqlError.CANT_DROP_FIELD_OR_KEY.with(name);
    }

    parts.remove(at);
    indexes.replaceAll(index ->
        new IndexSpec(
            index.name(),
            index.primary(),
            index.unique(),
            index.parts().stream().filter(p -> !p.column().equalsIgnoreCase(name)).toList(),
            index.options()));
  }

  private void replace(String name, ColumnDef column) {
    int at = find(name);
    parts.set(at, new Part(column, parts.get(at).source()));
    renameInIndexes(name, column.name());
  }

  private void renameInIndexes(String from, String to) {
    indexes.replaceAll(index ->
        new IndexSpec(
            index.name(),
            index.primary(),
            index.unique(),
            index.parts().stream()
                .map(p -> p.column().equalsIgnoreCase(from) ? p.withColumn(to) : p)
                .toList(),
            index.options()));
  }

  private void setDefault(AlterAction.SetDefault set) {
    ColumnDef c = parts.get(find(set.column())).column();
    replace(set.column(), c.withDefault(set.defaultSql()));
  }

  /** The validated new definition, still without constraints. */
  ColumnMapping result() {
    // Not earlier, because DROP INDEX may follow the DROP COLUMN that emptied the index.
    indexes.removeIf(index -> index.parts().isEmpty());
    TableDef table = definition();
    table.columns().stream()
        .filter(ColumnDef::hidden)
        .forEach(column -> parts.add(new Part(column, hiddenSource(column))));
    List<Integer> sources = parts.stream().map(Part::source).toList();
    ColumnMapping columns = new ColumnMapping(old, table, sources);
    List<IndexDef> identified =
        table.indexes().stream().map(index -> withExistingId(index, columns)).toList();
    return new ColumnMapping(old, table.withIndexes(identified), sources);
  }

  /** The name of a hidden column changes with its position. */
  private int hiddenSource(ColumnDef column) {
    return old.columns().stream()
        .map(existing -> existing.withName(column.name()))
        .toList()
        .indexOf(column);
  }

  private IndexDef withExistingId(IndexDef index, ColumnMapping columns) {
    IndexDef kept = keptIndexes.get(index.name());
    return kept != null && columns.keepsKeys(kept, index)
        ? new IndexDef(
            kept.id(),
            index.name(),
            index.primary(),
            index.unique(),
            index.columns(),
            index.options())
        : index;
  }

  private TableDef definition() {
    if (parts.isEmpty()) {
      throw SqlError.CANT_REMOVE_ALL_FIELDS.with();
    }
    List<ColumnDef> columns =
        parts.stream()
            .map(Part::column)
            .map(column ->
                old.columns().contains(column) ? column : defaults.checked(column, session))
            .toList();
    new ColumnExpressions(old, session).requireInputsRemain(columns, indexes);
    return TableDefinition.of(
        new CreateTable(
            new TableName(old.schema(), old.name()),
            false,
            false,
            columns,
            indexes,
            List.of(),
            TableOptions.withCollation(options, collation),
            Set.of(),
            null),
        old.schema(),
        session);
  }

  /** The values that the existing rows have in the added columns, by ordinal. */
  Map<Integer, Object> addedValues(TableDef target) {
    Map<Integer, Object> values = new HashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      if (parts.get(i).source() < 0) {
        values.put(i, defaults.values(target.columns().get(i), session).get());
      }
    }
    return values;
  }

  /**
   * From the old table's rows to those of {@code target}. {@code numbered}: generate ids for NULL
   * and 0.
   */
  UnaryOperator<Object[]> conversion(TableDef target, boolean numbered) {
    AtomicLong counter = new AtomicLong(TableDefinition.firstAutoIncrement(target.options()));
    GeneratedIds ids =
        new GeneratedIds(
            target,
            function ->
                counter.getAndUpdate(
                    value -> AutoIncrementSequence.max(value, function.applyAsLong(value))),
            session,
            0);
    int[] number = new int[1];
    List<Function<Object[], Object>> values = new ArrayList<>(parts.size());
    for (int i = 0; i < parts.size(); i++) {
      values.add(value(parts.get(i).source(), target.columns().get(i), number));
    }
    ObjIntConsumer<Object[]> expressions = expressions(target);
    Consumer<Object[]> checks = defaults.checks(target, session);
    return row -> {
      number[0]++;
      Object[] made = new Object[values.size()];
      for (int i = 0; i < made.length; i++) {
        made[i] = values.get(i).apply(row);
      }
      if (numbered) {
        ids.assign(made);
        ids.inserted(made);
      }
      expressions.accept(made, number[0]);
      checks.accept(made);
      return made;
    };
  }

  /**
   * Computes the expression defaults of added columns and all generated columns, given the row's
   * number.
   */
  private ObjIntConsumer<Object[]> expressions(TableDef target) {
    Map<Integer, Expr> added = new TreeMap<>();
    for (int i = 0; i < parts.size(); i++) {
      ColumnDef column = target.columns().get(i);
      if (parts.get(i).source() < 0 && column.hasExpressionDefault()) {
        added.put(
            i,
            new RexCompiler(null)
                .toStore(TableExpressions.bind(column.defaultSql(), target, session)));
      }
    }
    GeneratedColumns generated = new GeneratedColumns(target, session);
    EvalContext context = new EvalContext(null, session);
    context.strict(true);
    return (row, number) -> {
      added.forEach((column, value) -> {
        generated.computeBefore(column, row, context, number, false);
        row[column] =
            StoreConversion.toColumn(
                value.eval(row, context), target.columns().get(column), session, number, false);
      });
      generated.compute(row, context, number, false);
    };
  }

  /** What a column gets of an old row; {@code number} holds the row's place. */
  private Function<Object[], Object> value(int source, ColumnDef column, int[] number) {
    if (column.generated() || (source < 0 && column.hasExpressionDefault())) {
      return _ -> null;
    }
    if (source < 0) {
      Supplier<Object> added =
          column.autoIncrement() ? () -> null : defaults.values(column, session);
      return row -> added.get();
    }
    ColumnDef before = old.columns().get(source);
    boolean same = before.type().equals(column.type()) && (column.nullable() || !before.nullable());
    return same ? row -> row[source] : row -> converted(row[source], source, column, number[0]);
  }

  private Object converted(Object value, int source, ColumnDef column, int row) {
    if (value == null && column.autoIncrement()) {
      return null;
    }
    if (value == null && !column.nullable() && session.strictMode()) {
      throw SqlError.INVALID_USE_OF_NULL.with();
    }
    ColumnType type = old.columns().get(source).type();
    return StoreConversion.toColumn(
        value, type, column, session, row, value == null && !column.nullable());
  }
}
