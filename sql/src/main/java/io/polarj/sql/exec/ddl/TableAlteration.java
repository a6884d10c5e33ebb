package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.ddl.ColumnAlteration.Column;
import io.polarj.sql.metadata.statistics.TableHistograms;
import io.polarj.sql.parse.ast.Statement.AlterAction;
import io.polarj.sql.parse.ast.Statement.CreateTable;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.Collations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The definition that an ALTER TABLE gives a table, without its constraints. As in MySQL, the
 * clauses are not steps: all of them are resolved against the old table, so they can swap names or
 * pass them on in any order. Used once, by one thread.
 */
final class TableAlteration {
  private final TableDef old;
  private final List<AlterAction> actions;
  private final Session session;
  private final Defaults defaults;
  private final Map<String, String> writtenOptions = new HashMap<>();
  private final Collation collation;
  private final List<Column> columns;
  private final IndexAlteration indexes;

  TableAlteration(
      TableDef old,
      Collation oldCollation,
      List<AlterAction> actions,
      Session session,
      Defaults defaults) {
    this.old = old;
    this.actions = actions;
    this.session = session;
    this.defaults = defaults;
    Clauses.of(actions, AlterAction.Options.class)
        .forEach(given -> writtenOptions.putAll(given.options()));
    List<AlterAction.Convert> conversions = Clauses.of(actions, AlterAction.Convert.class);
    for (AlterAction.Convert convert : conversions) {
      CharacterSet first = conversions.getFirst().collation().characterSet();
      CharacterSet other = convert.collation().characterSet();
      if (other != first) {
        throw SqlError.CONFLICTING_DECLARATIONS.with(first.sqlName(), other.sqlName());
      }
    }
    collation =
        Collations.of(
            writtenOptions,
            conversions.isEmpty() ? oldCollation : conversions.getLast().collation());
    columns = new ColumnAlteration(old, actions, collation, session).resolve();
    indexes = new IndexAlteration(old, actions, columns, session);
  }

  boolean rebuildRequested() {
    return actions.contains(new AlterAction.Rebuild())
        || StorageOptions.chooseStorage(writtenOptions)
        || indexes.needsRebuild();
  }

  /** Whether the statement has an AUTO_INCREMENT option. */
  boolean setsCounter() {
    return writtenOptions.containsKey("AUTO_INCREMENT");
  }

  /** The validated new definition. */
  ColumnMapping result(StorageOptions storage) {
    TableDef table =
        withValidHistograms(
            storage.altered(old, withCheckedDefaults(definition()), writtenOptions));
    requireNoNullInPrimaryKey(table);
    List<Integer> sources = new ArrayList<>(columns.stream().map(Column::source).toList());
    table.columns().stream()
        .filter(ColumnDef::hidden)
        .forEach(column -> sources.add(hiddenSource(column)));
    ColumnMapping mapping = ColumnMapping.of(old, table, sources, session);
    return mapping.withIndexes(
        table.indexes().stream().map(index -> withExistingId(index, mapping)).toList());
  }

  /** As in MySQL, a column loses its histogram if it is renamed, redefined or made unique. */
  private TableDef withValidHistograms(TableDef table) {
    return TableHistograms.of(old)
        .without(name -> {
          int ordinal = table.column(name);
          return ordinal < 0
              || columns.get(ordinal).source() != old.column(name)
              || columns.get(ordinal).clause() instanceof AlterAction.PutColumn
              || !table
                  .columns()
                  .get(ordinal)
                  .type()
                  .equals(old.columns().get(old.column(name)).type())
              || TableHistograms.isUnique(table, ordinal);
        })
        .attachTo(table);
  }

  private TableDef definition() {
    Map<String, String> options = new LinkedHashMap<>(old.options());
    options.putAll(writtenOptions);
    int counted = old.autoIncrementColumn();
    if (counted >= 0 && columns.stream().noneMatch(column -> column.source() == counted)) {
      options.putIfAbsent("AUTO_INCREMENT", "1");
    }
    CreateTable create =
        new CreateTable(
            new TableName(old.schema(), old.name()),
            false,
            false,
            columns.stream().map(Column::def).toList(),
            indexes.indexes(),
            List.of(),
            TableOptions.withCollation(options, collation),
            Set.of(),
            List.of(),
            null,
            null);
    return TableDefinition.of(create, old.schema(), session)
        .withDroppedDefaults(
            columns.stream()
                .filter(column -> ColumnAlteration.hasDroppedDefault(column, old))
                .map(Column::def)
                .toList());
  }

  /** An unchanged default stays as it is, even if the current sql_mode would refuse it. */
  private TableDef withCheckedDefaults(TableDef table) {
    List<ColumnDef> checked = new ArrayList<>(table.columns());
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      if (column.redefined()
          || !column.def().type().equals(old.columns().get(column.source()).type())) {
        checked.set(i, defaults.checked(checked.get(i), session));
      }
    }
    return table.withColumns(checked);
  }

  /** A primary key makes its columns NOT NULL, but not against an explicit NULL. */
  private void requireNoNullInPrimaryKey(TableDef table) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).clause() instanceof AlterAction.PutColumn put
          && put.explicitNull()
          && !table.columns().get(i).nullable()) {
        throw SqlError.PRIMARY_CANT_HAVE_NULL.with();
      }
    }
  }

  /** The name of a hidden column changes with its position. */
  private int hiddenSource(ColumnDef column) {
    return old.columns().stream()
        .map(existing -> existing.withName(column.name()))
        .toList()
        .indexOf(column);
  }

  private IndexDef withExistingId(IndexDef index, ColumnMapping mapping) {
    IndexDef kept = indexes.predecessor(index.name());
    return kept != null && mapping.keepsKeys(kept, index)
        ? new IndexDef(
            kept.id(),
            index.name(),
            index.primary(),
            index.unique(),
            index.columns(),
            index.options())
        : index;
  }
}
