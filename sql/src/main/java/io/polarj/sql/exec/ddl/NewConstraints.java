package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.SqlError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Completes constraints as the parser delivers them, with null for an omitted name or schema. */
final class NewConstraints {
  private NewConstraints() {}

  /** The tables that the foreign keys among these constraints reference. */
  static List<ObjectName> parents(List<Constraint> constraints, String childSchema) {
    return constraints.stream()
        .filter(ForeignKey.class::isInstance)
        .map(key -> parent((ForeignKey) key, childSchema))
        .toList();
  }

  /** Generated names are numbered after those in {@code existing}. */
  static List<Constraint> complete(
      List<Constraint> written, List<Constraint> existing, TableDef table, Catalog catalog) {
    List<Constraint> resolved =
        written.stream()
            .map(given -> given instanceof ForeignKey key ? resolved(key, table, catalog) : given)
            .toList();
    return named(resolved, existing, table.name());
  }

  static List<Constraint> named(List<Constraint> written, List<Constraint> existing, String table) {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    written.stream().map(Constraint::name).filter(Objects::nonNull).forEach(names::add);
    Map<String, Long> numbers = new HashMap<>();
    List<Constraint> completed = new ArrayList<>();
    for (Constraint constraint : written) {
      if (constraint.name() == null) {
        String prefix = constraint.generatedNamePrefix(table);
        long number = numbers.computeIfAbsent(prefix, _ -> highestNumber(prefix, existing)) + 1;
        while (names.contains(prefix + number)) {
          number++;
        }
        numbers.put(prefix, number);
        constraint = constraint.withName(prefix + number);
      }
      completed.add(constraint);
    }
    return completed;
  }

  private static long highestNumber(String prefix, List<Constraint> constraints) {
    return constraints.stream()
        .filter(constraint -> constraint.name().startsWith(prefix))
        .map(constraint -> constraint.name().substring(prefix.length()))
        .filter(suffix -> suffix.matches("[0-9]{1,18}"))
        .mapToLong(Long::parseLong)
        .reduce(0, Math::max);
  }

  private static ObjectName parent(ForeignKey key, String childSchema) {
    return new ObjectName(
        Objects.requireNonNullElse(key.parentSchema(), childSchema), key.parentTable());
  }

  private static ForeignKey resolved(ForeignKey key, TableDef child, Catalog catalog) {
    if (key.columns().size() != key.parentColumns().size()) {
      throw SqlError.WRONG_FK_DEF.with(
          Objects.requireNonNullElse(key.name(), "foreign key without name"));
    }
    for (String column : key.columns()) {
      if (child.column(column) < 0) {
        throw SqlError.KEY_COLUMN_DOES_NOT_EXIST.with(column);
      }
    }
    ObjectName name = parent(key, child.schema());
    TableDef parent =
        name.equals(ObjectName.of(child)) ? child : catalog.table(name.schema(), name.table());
    return key.withParent(name.schema(), name.table())
        .withColumns(
            spelledAsIn(child, key.columns()),
            parent == null ? key.parentColumns() : spelledAsIn(parent, key.parentColumns()));
  }

  private static List<String> spelledAsIn(TableDef table, List<String> columns) {
    return columns.stream()
        .map(name -> table.column(name) < 0 ? name : table.columns().get(table.column(name)).name())
        .toList();
  }
}
