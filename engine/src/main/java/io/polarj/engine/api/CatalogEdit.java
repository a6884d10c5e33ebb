package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.TableDef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A catalog with pending changes to existing tables, which can be validated before {@link
 * Engine#alterTables} commits them. The caller holds metadata locks on the changed tables,
 * including the children of renamed tables. Not thread-safe.
 */
public final class CatalogEdit implements Catalog {
  private final Catalog base;

  /** The changes by the tables' new names. A vacated name maps to null. */
  private final Map<ObjectName, TableChange> pending = new LinkedHashMap<>();

  public CatalogEdit(Catalog base) {
    this.base = base;
  }

  public List<TableChange> changes() {
    return pending.values().stream().filter(Objects::nonNull).toList();
  }

  /** Replaces the definition of the table with the same name. */
  public void redefine(TableDef definition) {
    ObjectName name = ObjectName.of(definition);
    pending.put(name, changeOf(name).withDefinition(definition));
  }

  /** Replaces a definition and sets the {@link TableChange#conversion}. */
  public void redefine(TableDef definition, UnaryOperator<Object[]> conversion) {
    ObjectName name = ObjectName.of(definition);
    pending.put(name, new TableChange(changeOf(name).table(), definition, conversion));
  }

  /** Replaces a definition and sets the {@link TableChange#columns}. */
  public void redefineInPlace(TableDef definition, TableChange.Columns columns) {
    ObjectName name = ObjectName.of(definition);
    pending.put(name, new TableChange(changeOf(name).table(), definition, null, columns));
  }

  /** Sets the {@link TableChange#partitions} of a table that has been redefined. */
  public void repartition(ObjectName name, PartitionChange partitions) {
    pending.put(name, changeOf(name).withPartitions(partitions));
  }

  /** Renames a table. Its generated constraint names and the keys that reference it follow. */
  public void rename(ObjectName from, ObjectName to) {
    TableChange change = changeOf(from);
    if (!schemaExists(to.schema())) {
      throw new EngineException.NoSuchSchema(to.schema());
    }
    if (table(to.schema(), to.table()) != null) {
      throw new EngineException.AlreadyExists(to.table());
    }
    TableDef old = change.definition();
    List<Constraint> constraints =
        old.constraints().stream().map(c -> renamed(c, from.table(), to.table())).toList();
    TableDef moved = old.withName(to.schema(), to.table()).withConstraints(constraints);
    pending.put(from, null);
    pending.put(to, change.withDefinition(moved));
    for (Reference reference : referencesTo(from)) {
      replace(reference, reference.key().withParent(to.schema(), to.table()));
    }
  }

  /** Replaces a foreign key in the table that declares it. */
  public void replace(Reference reference, ForeignKey replacement) {
    if (replacement.equals(reference.key())) {
      return;
    }
    TableDef child = table(reference.child().schema(), reference.child().name());
    List<Constraint> constraints = new ArrayList<>(child.constraints());
    constraints.set(constraints.indexOf(reference.key()), replacement);
    redefine(child.withConstraints(constraints));
  }

  /** The constraint of a renamed table: a generated name follows the table's. */
  public static Constraint renamed(Constraint constraint, String from, String to) {
    String prefix = constraint.generatedNamePrefix(from);
    String name = constraint.name();
    return name.startsWith(prefix)
        ? constraint.withName(constraint.generatedNamePrefix(to) + name.substring(prefix.length()))
        : constraint;
  }

  private TableChange changeOf(ObjectName name) {
    TableDef table = table(name.schema(), name.table());
    if (table == null) {
      throw new EngineException.NoSuchTable(name.schema(), name.table());
    }
    return pending.getOrDefault(name, new TableChange(name, table, null));
  }

  @Override
  public TableDef table(String schema, String table) {
    ObjectName name = new ObjectName(schema, table);
    if (!pending.containsKey(name)) {
      return base.table(schema, table);
    }
    return pending.get(name) == null ? null : pending.get(name).definition();
  }

  @Override
  public List<TableDef> tables(String schema) {
    return edited(base.tables(schema), table -> table.schema().equals(schema));
  }

  @Override
  public List<TableDef> find(TableIndex index, String prefix) {
    List<TableDef> found = edited(base.find(index, prefix), table -> index.matches(table, prefix));
    found.sort(Comparator.comparing(ObjectName::of));
    return found;
  }

  /** Replaces the changed tables among {@code stored} with the pending ones that are selected. */
  private List<TableDef> edited(List<TableDef> stored, Predicate<TableDef> selected) {
    List<TableDef> tables = new ArrayList<>(stored);
    tables.removeIf(table -> pending.containsKey(ObjectName.of(table)));
    changes().stream().map(TableChange::definition).filter(selected).forEach(tables::add);
    return tables;
  }

  @Override
  public long version() {
    return base.version();
  }

  @Override
  public List<String> schemas() {
    return base.schemas();
  }

  @Override
  public boolean schemaExists(String schema) {
    return base.schemaExists(schema);
  }

  @Override
  public Collation collation(String schema) {
    return base.collation(schema);
  }
}
