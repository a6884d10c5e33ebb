package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.CatalogEdit;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Reference;
import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.parse.ast.Statement.AlterAction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The effect of one ALTER TABLE on constraints: those it adds and drops, and those that depend on
 * the columns and indexes it changes. DROP and ALTER name constraints of the old table. Used once,
 * by one thread.
 */
final class ConstraintAlteration {
  private final TableDef old;
  private final CatalogEdit catalog;
  private final ConstraintRules rules;
  private final List<Constraint> kept;
  private final List<Constraint> dropped = new ArrayList<>();
  private final List<Constraint> written = new ArrayList<>();

  /** The CHECK constraints that the statement begins to enforce. */
  private final List<Constraint> enforced = new ArrayList<>();

  private final List<AlterAction.DropIndex> droppedIndexes = new ArrayList<>();

  ConstraintAlteration(
      TableDef old, List<AlterAction> actions, CatalogEdit catalog, ConstraintRules rules) {
    this.old = old;
    this.catalog = catalog;
    this.rules = rules;
    kept = new ArrayList<>(old.constraints());
    actions.forEach(this::requireNamedConstraint);
    Clauses.of(actions, AlterAction.DropConstraint.class).forEach(this::drop);
    kept.removeIf(c -> c instanceof CheckConstraint check && !survives(check, actions));
    Clauses.of(actions, AlterAction.EnforceCheck.class).forEach(this::enforce);
    Clauses.of(actions, AlterAction.AddConstraint.class)
        .forEach(add -> written.add(add.constraint()));
  }

  /** The unique indexes that DROP CONSTRAINT names. */
  List<AlterAction.DropIndex> droppedIndexes() {
    return droppedIndexes;
  }

  /** MySQL resolves DROP CONSTRAINT and ALTER CONSTRAINT before all other clauses. */
  private void requireNamedConstraint(AlterAction action) {
    if (action instanceof AlterAction.DropConstraint drop && drop.kind() == Constraint.class) {
      find(drop.name(), drop.kind());
    } else if (action instanceof AlterAction.EnforceCheck change
        && change.kind() == Constraint.class
        && !(find(change.name(), change.kind()) instanceof CheckConstraint)) {
      throw SqlError.ENFORCEMENT_NOT_SUPPORTED.with(change.name());
    }
  }

  private void drop(AlterAction.DropConstraint drop) {
    Constraint constraint = find(drop.name(), drop.kind());
    if (constraint == null) {
      droppedIndexes.add(new AlterAction.DropIndex(drop.name()));
    } else if (kept.remove(constraint)) {
      dropped.add(constraint);
    } else if (constraint instanceof ForeignKey) {
      throw SqlError.CANT_DROP_FIELD_OR_KEY.with(drop.name());
    }
  }

  private void enforce(AlterAction.EnforceCheck change) {
    CheckConstraint before = (CheckConstraint) find(change.name(), CheckConstraint.class);
    CheckConstraint check =
        new CheckConstraint(before.name(), before.condition(), change.enforced());
    if (!kept.removeIf(c -> c instanceof CheckConstraint && c.name().equals(check.name()))) {
      throw SqlError.CHECK_CONSTRAINT_NOT_FOUND.with(change.name());
    }
    kept.add(check);
    enforced.removeIf(c -> c.name().equals(check.name()));
    if (check.enforced() && !before.enforced()) {
      enforced.add(check);
    }
  }

  /** Returns null if the name belongs to a unique index. */
  private Constraint find(String name, Class<? extends Constraint> kind) {
    List<Constraint> matches =
        old.constraints().stream()
            .filter(c -> kind.isInstance(c) && c.name().equalsIgnoreCase(name))
            .toList();
    boolean anyKind = kind == Constraint.class;
    boolean index =
        anyKind
            && old.indexes().stream().anyMatch(i -> i.unique() && i.name().equalsIgnoreCase(name));
    int count = matches.size() + (index ? 1 : 0);
    if (count > 1) {
      throw SqlError.AMBIGUOUS_CONSTRAINT.with(name);
    }
    if (count == 0) {
      SqlError specific =
          kind == ForeignKey.class
              ? SqlError.CANT_DROP_FIELD_OR_KEY
              : SqlError.CHECK_CONSTRAINT_NOT_FOUND;
      throw (anyKind ? SqlError.CONSTRAINT_NOT_FOUND : specific).with(name);
    }
    return index ? null : matches.getFirst();
  }

  /** A CHECK on a single column is dropped with that column. Its columns cannot be renamed. */
  private boolean survives(CheckConstraint check, List<AlterAction> actions) {
    List<Integer> used = rules.expressions().columnsOf(check, old, rules.session());
    boolean survives = true;
    for (AlterAction action : actions) {
      String name = vacatedName(action);
      if (name != null && used.contains(old.column(name))) {
        if (used.size() > 1 || !(action instanceof AlterAction.DropColumn)) {
          throw SqlError.DEPENDENT_BY_CHECK.with(check.name(), name);
        }
        survives = false;
      }
    }
    return survives;
  }

  /** The column that a clause drops or renames, or null. */
  private static String vacatedName(AlterAction action) {
    return switch (action) {
      case AlterAction.DropColumn drop -> drop.name();
      case AlterAction.RenameColumn rename when !rename.to().equalsIgnoreCase(rename.from()) ->
          rename.from();
      case AlterAction.PutColumn put when !put.column().name().equalsIgnoreCase(put.replaced()) ->
          put.replaced();
      default -> null;
    };
  }

  /** The tables that gain or lose a reference. */
  List<ObjectName> affectedParents() {
    return NewConstraints.parents(
        Stream.concat(written.stream(), dropped.stream()).toList(), old.schema());
  }

  /**
   * Enters the new definition and its effect on child tables into the catalog, and validates them.
   * Returns the constraints that the existing rows have not been checked against.
   */
  List<Constraint> apply(ColumnMapping columns) {
    catalog.redefine(old.withConstraints(kept));
    List<Reference> incoming = catalog.referencesTo(ObjectName.of(old));
    for (Reference reference : incoming) {
      catalog.replace(reference, followParent(reference, columns));
    }
    TableDef current = catalog.table(old.schema(), old.name());
    List<Constraint> constraints = new ArrayList<>();
    current.foreignKeys().forEach(key -> constraints.add(followChild(key, columns)));
    constraints.addAll(current.checks());
    // MySQL reuses the number of a dropped CHECK, but not that of a dropped foreign key.
    List<Constraint> numbered = new ArrayList<>(current.checks());
    numbered.addAll(old.foreignKeys());
    List<Constraint> added = NewConstraints.complete(written, numbered, columns.after(), catalog);
    constraints.addAll(added);
    TableDef definition = columns.after().withConstraints(constraints);
    catalog.redefine(definition);
    rules.validate(definition, added);
    if (columns.addsAutoIncrement()) {
      definition.checks().forEach(check -> rules.validateCheck(definition, check, true));
    }
    if (rules.checksEnabled()) {
      requireSameValues(current.foreignKeys(), incoming, columns);
    }
    return Stream.concat(added.stream(), enforced.stream()).toList();
  }

  private ForeignKey followChild(ForeignKey key, ColumnMapping columns) {
    List<String> names =
        follow(
            key.columns(),
            columns,
            column -> SqlError.FK_COLUMN_CANNOT_DROP.with(column, key.name()));
    return key.withColumns(names, key.parentColumns());
  }

  private ForeignKey followParent(Reference reference, ColumnMapping columns) {
    ForeignKey key = reference.key();
    List<String> names =
        follow(
            key.parentColumns(),
            columns,
            column ->
                SqlError.FK_COLUMN_CANNOT_DROP_CHILD.with(
                    column, key.name(), reference.child().name()));
    if (rules.requiresUniqueParentKey()
        && ConstraintRules.isUniqueKey(old, old.ordinals(key.parentColumns()))
        && !ConstraintRules.isUniqueKey(columns.after(), columns.after().ordinals(names))) {
      throw indexNeeded(key.parentColumns());
    }
    return key.withColumns(key.columns(), names);
  }

  /** Returns the new names of a key's columns, which must still exist and be indexed. */
  private List<String> follow(
      List<String> oldNames, ColumnMapping columns, Function<String, SqlException> ifDropped) {
    List<String> names = new ArrayList<>();
    for (String name : oldNames) {
      ColumnDef successor = columns.successor(name);
      if (successor == null) {
        throw ifDropped.apply(name);
      }
      names.add(successor.name());
    }
    if (columns.after().indexStartingWith(columns.after().ordinals(names)) == null) {
      throw indexNeeded(oldNames);
    }
    return names;
  }

  private SqlException indexNeeded(List<String> oldNames) {
    return SqlError.DROP_INDEX_FK.with(old.indexStartingWith(old.ordinals(oldNames)).name());
  }

  private void requireSameValues(
      List<ForeignKey> outgoing, List<Reference> incoming, ColumnMapping columns) {
    boolean strict = rules.session().strictMode();
    for (Reference reference : incoming) {
      for (String column : reference.key().parentColumns()) {
        if (columns.mayChangeValues(column, strict)) {
          throw SqlError.FK_COLUMN_CANNOT_CHANGE_CHILD.with(
              column, reference.key().name(), reference.child().schema(), reference.child().name());
        }
      }
    }
    for (ForeignKey key : outgoing) {
      for (String column : key.columns()) {
        if (columns.mayChangeValues(column, strict)) {
          throw SqlError.FK_COLUMN_CANNOT_CHANGE.with(column, key.name());
        }
      }
    }
  }
}
