package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.CatalogEdit;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Reference;
import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.ast.Statement.AlterAction;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The effect of one ALTER TABLE on constraints: those it adds and drops, and those that depend on
 * the columns and indexes it changes. Used once, by one thread.
 */
final class ConstraintAlteration {
  private final TableDef old;
  private final CatalogEdit catalog;
  private final ConstraintRules rules;
  private final List<Constraint> kept;
  private final List<Constraint> dropped = new ArrayList<>();
  private final List<Constraint> written = new ArrayList<>();

  ConstraintAlteration(TableDef old, CatalogEdit catalog, ConstraintRules rules) {
    this.old = old;
    this.catalog = catalog;
    this.rules = rules;
    kept = new ArrayList<>(old.constraints());
  }

  void add(Constraint constraint) {
    written.add(constraint);
  }

  /** Returns false if the name belongs to a unique index, which the caller must drop. */
  boolean drop(AlterAction.DropConstraint drop) {
    List<Constraint> matches = named(drop.name(), drop.kind());
    boolean anyKind = drop.kind() == Constraint.class;
    boolean index =
        anyKind
            && old.indexes().stream()
                .anyMatch(i -> i.unique() && i.name().equalsIgnoreCase(drop.name()));
    int count = matches.size() + (index ? 1 : 0);
    if (count > 1) {
      throw SqlError.AMBIGUOUS_CONSTRAINT.with(drop.name());
    }
    if (count == 0) {
      SqlError specific =
          drop.kind() == ForeignKey.class
              ? SqlError.CANT_DROP_FIELD_OR_KEY
              : SqlError.CHECK_CONSTRAINT_NOT_FOUND;
      throw (anyKind ? SqlError.CONSTRAINT_NOT_FOUND : specific).with(drop.name());
    }
    kept.removeAll(matches);
    dropped.addAll(matches);
    return !index;
  }

  void enforce(AlterAction.EnforceCheck change) {
    drop(new AlterAction.DropConstraint(change.name(), CheckConstraint.class));
    CheckConstraint check = (CheckConstraint) dropped.getLast();
    add(new CheckConstraint(check.name(), check.condition(), change.enforced()));
  }

  private List<Constraint> named(String name, Class<? extends Constraint> kind) {
    return kept.stream()
        .filter(c -> kind.isInstance(c) && c.name().equalsIgnoreCase(name))
        .toList();
  }

  /** The tables that gain or lose a reference. */
  List<ObjectName> affectedParents() {
    return NewConstraints.parents(
        Stream.concat(written.stream(), dropped.stream()).toList(), old.schema());
  }

  /**
   * Enters the new definition and its effect on child tables into the catalog, and validates them.
   * Returns the added constraints.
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
    current.checks().stream().filter(check -> survives(check, columns)).forEach(constraints::add);
    List<Constraint> added =
        NewConstraints.complete(written, old.constraints(), columns.after(), catalog);
    constraints.addAll(added);
    TableDef definition = columns.after().withConstraints(constraints);
    catalog.redefine(definition);
    rules.validate(definition, added);
    if (rules.checksEnabled()) {
      requireSameValues(current.foreignKeys(), incoming, columns);
    }
    return added;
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

  /** A CHECK on a single column is dropped with that column. */
  private boolean survives(CheckConstraint check, ColumnMapping columns) {
    List<Integer> used = rules.expressions().columnsOf(check, old, rules.session());
    for (int ordinal : used) {
      String name = old.columns().get(ordinal).name();
      ColumnDef successor = columns.successor(name);
      if (successor == null && used.size() == 1) {
        return false;
      }
      if (successor == null || !successor.name().equalsIgnoreCase(name)) {
        throw SqlError.DEPENDENT_BY_CHECK.with(check.name(), name);
      }
    }
    return true;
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
