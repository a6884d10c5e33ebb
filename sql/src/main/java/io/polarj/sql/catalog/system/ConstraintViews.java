package io.polarj.sql.catalog.system;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.text.CanonicalText;
import io.polarj.sql.context.Store;
import io.polarj.sql.session.Session;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The tables of information_schema that describe keys and CHECK constraints. */
record ConstraintViews(Catalog catalog) {
  private static final String CATALOG = "def";

  /** Receives a row. Every view starts with the constraint's catalog, schema and name. */
  private interface Rows {
    void add(String constraint, Object... otherColumns);
  }

  List<VirtualTable> tables() {
    return List.of(
        view("KEY_COLUMN_USAGE", NameKind.CONSTRAINT)
            .selectedRows((_, selection) -> collect(selection, ConstraintViews::keyColumns)),
        view("TABLE_CONSTRAINTS", NameKind.CONSTRAINT)
            .selectedRows((_, selection) -> collect(selection, ConstraintViews::constraints)),
        view("CHECK_CONSTRAINTS", NameKind.CHECK)
            .selectedRows((session, selection) ->
                collect(selection, (table, rows) -> checks(table, rows, session))),
        view("REFERENTIAL_CONSTRAINTS", NameKind.FOREIGN_KEY)
            .selectedRows((_, selection) -> collect(selection, this::foreignKeys)));
  }

  private static VirtualTable.Builder view(String name, NameKind constraints) {
    return VirtualTable.named(name).name("CONSTRAINT_NAME", constraints);
  }

  private static Stream<Object[]> collect(
      CatalogSelection selection, BiConsumer<TableDef, Rows> producer) {
    return selection.tables().stream()
        .mapMulti((table, result) -> {
          Rows rows =
              (name, others) ->
                  result.accept(
                      Stream.concat(Stream.of(CATALOG, table.schema(), name), Arrays.stream(others))
                          .toArray());
          producer.accept(table, rows);
        });
  }

  private static List<IndexDef> uniqueKeys(TableDef table) {
    return table.indexes().stream()
        .filter(index -> index.unique() && !index.columns().isEmpty())
        .toList();
  }

  private static void keyColumns(TableDef table, Rows rows) {
    for (IndexDef index : uniqueKeys(table)) {
      for (int i = 0; i < index.columns().size(); i++) {
        ColumnDef part = table.columns().get(index.columns().get(i).column());
        if (part.hidden()) {
          continue;
        }
        String column = part.name();
        rows.add(
            index.name(),
            CATALOG,
            table.schema(),
            table.name(),
            column,
            i + 1L,
            null,
            null,
            null,
            null);
      }
    }
    for (ForeignKey key : table.foreignKeys()) {
      for (int i = 0; i < key.columns().size(); i++) {
        rows.add(
            key.name(),
            CATALOG,
            table.schema(),
            table.name(),
            key.columns().get(i),
            i + 1L,
            i + 1L,
            key.parentSchema(),
            key.parentTable(),
            key.parentColumns().get(i));
      }
    }
  }

  private static void constraints(TableDef table, Rows rows) {
    for (IndexDef index : uniqueKeys(table)) {
      String type = index.primary() ? "PRIMARY KEY" : "UNIQUE";
      rows.add(index.name(), table.schema(), table.name(), type, "YES");
    }
    for (ForeignKey key : table.foreignKeys()) {
      rows.add(key.name(), table.schema(), table.name(), "FOREIGN KEY", "YES");
    }
    for (CheckConstraint check : table.checks()) {
      rows.add(
          check.name(), table.schema(), table.name(), "CHECK", check.enforced() ? "YES" : "NO");
    }
  }

  private static void checks(TableDef table, Rows rows, Session session) {
    if (session.privileges().sees(Store.resourceOf(table))) {
      for (CheckConstraint check : table.checks()) {
        String condition = CanonicalText.of(check.condition(), table, session);
        rows.add(check.name(), condition.substring(1, condition.length() - 1));
      }
    }
  }

  private void foreignKeys(TableDef table, Rows rows) {
    for (ForeignKey key : table.foreignKeys()) {
      TableDef parent = catalog.table(key.parentSchema(), key.parentTable());
      IndexDef index =
          parent == null ? null : parent.indexStartingWith(parent.ordinals(key.parentColumns()));
      rows.add(
          key.name(),
          CATALOG,
          key.parentSchema(),
          index == null ? null : index.name(),
          "NONE",
          key.onUpdate().sql(),
          key.onDelete().sql(),
          table.name(),
          key.parentTable());
    }
  }
}
