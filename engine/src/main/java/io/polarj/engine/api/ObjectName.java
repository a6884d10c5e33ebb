package io.polarj.engine.api;

import io.polarj.engine.schema.TableDef;

/**
 * The name of a table, or of a schema if {@code table} is empty. Statements acquire metadata locks
 * in this type's natural order, so that two single statements do not deadlock.
 */
public record ObjectName(String schema, String table) implements Comparable<ObjectName> {
  public static ObjectName of(TableDef table) {
    return new ObjectName(table.schema(), table.name());
  }

  public static ObjectName ofSchema(String schema) {
    return new ObjectName(schema, "");
  }

  public boolean isSchema() {
    return table.isEmpty();
  }

  @Override
  public int compareTo(ObjectName other) {
    int bySchema = schema.compareTo(other.schema);
    return bySchema != 0 ? bySchema : table.compareTo(other.table);
  }

  @Override
  public String toString() {
    return isSchema() ? schema : schema + "." + table;
  }
}
