package io.polarj.sql.metadata.program;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableIndex;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.ObjectType;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * The triggers of one table, in firing order. They are stored inside the table's definition, so
 * they are renamed and dropped atomically with it and protected by its metadata lock.
 */
public record TableTriggers(List<Trigger> all) {
  public static final TableTriggers NONE = new TableTriggers(List.of());

  private static final ObjectType<TableTriggers> TYPE =
      new ObjectType<>(ObjectKey.Kind.TRIGGER, TableTriggers.class);

  private static final TableIndex BY_TRIGGER =
      table -> of(table).all.stream().map(trigger -> indexKey(table.schema(), trigger.name()));

  public TableTriggers {
    all = all.stream().sorted(Comparator.comparing(Trigger::point)).toList();
  }

  public static TableTriggers of(TableDef table) {
    return Objects.requireNonNullElse(TYPE.attachedTo(table), NONE);
  }

  /** The table that has the trigger, or null. */
  public static TableDef owner(Catalog catalog, String schema, String trigger) {
    return catalog.find(BY_TRIGGER, indexKey(schema, trigger)).stream().findAny().orElse(null);
  }

  /** The metadata lock that keeps a trigger's name unique in its schema. */
  public static ObjectName lockName(String schema, String trigger) {
    return new ObjectName(schema, "#trigger " + trigger.toLowerCase(Locale.ROOT));
  }

  private static String indexKey(String schema, String trigger) {
    return TableIndex.key(schema, TableIndex.ignoringCase(trigger));
  }

  /** A table with triggers must stay in its schema, where their names are unique. */
  public static void requireMovable(TableDef table, String newSchema) {
    if (!table.schema().equals(newSchema) && !of(table).all.isEmpty()) {
      throw SqlError.TRG_IN_WRONG_SCHEMA.with();
    }
  }

  /** Returns the trigger, or null. */
  public Trigger find(String name) {
    return all.stream()
        .filter(trigger -> trigger.name().equalsIgnoreCase(name))
        .findAny()
        .orElse(null);
  }

  public List<Trigger> at(Trigger.Point point) {
    return all.isEmpty() ? all : all.stream().filter(trigger -> trigger.point() == point).toList();
  }

  /** The table's definition with these triggers in place of its own. */
  public TableDef attachTo(TableDef table) {
    return TYPE.attach(table, all.isEmpty() ? null : this);
  }
}
