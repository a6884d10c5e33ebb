package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.CatalogEdit;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Reference;
import io.polarj.engine.api.TableChange.Contents;
import io.polarj.engine.api.TableStore;
import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.ast.Statement.AlterAction;
import io.polarj.sql.catalog.ForeignKeyText;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.write.KeyColumns;
import io.polarj.sql.program.TableTriggers;
import io.polarj.sql.session.SessionContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Executes one ALTER TABLE as a single atomic change. The table is copied only if its rows change
 * format or the statement asks for a rebuild. Used once, by one thread.
 */
final class AlterTableRun {
  private final TableStore store;
  private final SessionContext session;
  private final Defaults defaults;
  private final TableDef old;
  private final ObjectName oldName;
  private final ObjectName newName;
  private final CatalogEdit edit;
  private final ConstraintRules rules;
  private long copiedRows;
  private long verifiedRows;

  AlterTableRun(
      TableStore store,
      SessionContext session,
      Defaults defaults,
      TableDef old,
      ObjectName newName) {
    this.store = store;
    this.session = session;
    this.defaults = defaults;
    this.old = old;
    this.newName = newName;
    oldName = ObjectName.of(old);
    edit = new CatalogEdit(store.catalog());
    rules = new ConstraintRules(edit, old.temporary(), session, defaults);
  }

  /** Returns the affected rows: all rows where MySQL needs ALGORITHM=COPY, and otherwise 0. */
  long run(List<AlterAction> actions, int waitSeconds) {
    ConstraintAlteration constraints = new ConstraintAlteration(old, edit, rules);
    Collation collation =
        TableAlteration.defaultCollation(actions, TableOptions.collation(old, edit));
    TableAlteration alteration =
        new TableAlteration(old, collation, constraints, session, defaults);
    actions.forEach(alteration::apply);
    ColumnMapping columns = alteration.result();

    boolean renamed = !newName.equals(oldName);
    List<ObjectName> affected = new ArrayList<>(constraints.affectedParents());
    if (renamed || columns.renamesColumns()) {
      affected.addAll(edit.relatedTables(oldName));
      affected.addAll(edit.relatedTables(newName));
    }
    affected.add(oldName);
    store.blockWriters(affected, waitSeconds);

    List<Constraint> added = constraints.apply(columns);
    if (alteration.rebuildRequested() || !columns.keepsRows()) {
      TableDef definition = edit.table(old.schema(), old.name());
      UnaryOperator<Object[]> conversion =
          alteration.conversion(definition, columns.addsAutoIncrement());
      edit.redefine(
          definition,
          row -> {
            copiedRows++;
            return conversion.apply(row);
          });
    }
    if (renamed) {
      TableTriggers.requireMovable(old, newName.schema());
      edit.rename(oldName, newName);
      rules.validate(edit.table(newName.schema(), newName.table()), List.of());
    }
    store.alterTables(edit.changes(), tables -> verify(added, tables), waitSeconds);
    TableDef result = edit.table(newName.schema(), newName.table());
    boolean dropsKey = result.primary().columns().isEmpty() && !old.primary().columns().isEmpty();
    return Math.max(
        verifiedRows,
        dropsKey || actions.stream().anyMatch(action -> changesType(action, result))
            ? copiedRows
            : 0);
  }

  /**
   * MySQL appends ENUM and SET members in place, and widens a VARCHAR whose length prefix keeps its
   * size.
   */
  private static boolean inPlaceInMySql(ColumnType from, ColumnType to) {
    if (from.kind() != to.kind() || from.collation() != to.collation()) {
      return false;
    }
    int shortLength = 255 / from.collation().characterSet().maxBytes();
    return switch (from.kind()) {
      case VARCHAR, VARBINARY ->
          to.length() >= from.length()
              && (from.length() > shortLength || to.length() <= shortLength);
      case ENUM, SET -> Collections.indexOfSubList(to.members(), from.members()) == 0;
      default -> from.equals(to);
    };
  }

  private boolean changesType(AlterAction action, TableDef result) {
    if (!(action instanceof AlterAction.PutColumn put) || put.replaced() == null) {
      return action instanceof AlterAction.Convert;
    }
    int before = old.column(put.replaced());
    int after = result.column(put.column().name());
    return before >= 0
        && after >= 0
        && (!inPlaceInMySql(old.columns().get(before).type(), result.columns().get(after).type())
            || old.columns().get(before).autoIncrement() != put.column().autoIncrement());
  }

  /** Checks the existing rows against the added constraints, in one pass. */
  private void verify(List<Constraint> added, Function<ObjectName, Contents> tables) {
    TableDef table = edit.table(newName.schema(), newName.table());
    List<Consumer<Object[]>> checks = new ArrayList<>();
    for (Constraint constraint : added) {
      if (constraint instanceof CheckConstraint check && check.enforced()) {
        checks.add(defaults.checks(table.withConstraints(List.of(check)), session));
      } else if (constraint instanceof ForeignKey key && rules.checksEnabled()) {
        Reference reference = new Reference(table, key);
        checks.add(
            parentCheck(
                reference, tables.apply(key.references(old) ? newName : reference.parent())));
      }
    }
    if (!checks.isEmpty()) {
      tables
          .apply(newName)
          .forEachRow(row -> {
            session.checkInterrupted();
            verifiedRows++;
            checks.forEach(check -> check.accept(row));
          });
    }
  }

  private static Consumer<Object[]> parentCheck(Reference reference, Contents parent) {
    KeyColumns inChild = new KeyColumns(reference.child(), reference.key().columns());
    KeyColumns inParent = new KeyColumns(parent.def(), reference.key().parentColumns());
    return row -> {
      Object[] key = inChild.of(column -> row[column]);
      if (key != null && !(inParent.canMatch(key) && parent.contains(inParent.index(), key))) {
        throw SqlError.NO_REFERENCED_ROW.with(ForeignKeyText.describe(reference));
      }
    };
  }
}
