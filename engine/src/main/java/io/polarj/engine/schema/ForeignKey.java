package io.polarj.engine.schema;

import java.util.List;

/**
 * A foreign key, stored with its child table. The parent is identified by name because it need not
 * exist: with {@code foreign_key_checks = 0}, tables are created and dropped in any order.
 */
public record ForeignKey(
    String name,
    List<String> columns,
    String parentSchema,
    String parentTable,
    List<String> parentColumns,
    Action onDelete,
    Action onUpdate)
    implements Constraint {

  /** The effect of deleting or updating a parent row that has child rows. */
  public enum Action {
    NO_ACTION,
    RESTRICT,
    CASCADE,
    SET_NULL,
    SET_DEFAULT;

    /** As in InnoDB, all other actions reject the change of the parent row. */
    public boolean changesChildren() {
      return this == CASCADE || this == SET_NULL;
    }

    public String sql() {
      return name().replace('_', ' ');
    }
  }

  public ForeignKey {
    columns = List.copyOf(columns);
    parentColumns = List.copyOf(parentColumns);
  }

  public boolean references(TableDef table) {
    return parentTable.equals(table.name()) && parentSchema.equals(table.schema());
  }

  public boolean setsNull() {
    return onDelete == Action.SET_NULL || onUpdate == Action.SET_NULL;
  }

  @Override
  public ForeignKey withName(String newName) {
    return new ForeignKey(
        newName, columns, parentSchema, parentTable, parentColumns, onDelete, onUpdate);
  }

  public ForeignKey withColumns(List<String> inChild, List<String> inParent) {
    return new ForeignKey(name, inChild, parentSchema, parentTable, inParent, onDelete, onUpdate);
  }

  public ForeignKey withParent(String schema, String table) {
    return new ForeignKey(name, columns, schema, table, parentColumns, onDelete, onUpdate);
  }

  @Override
  public String generatedNamePrefix(String table) {
    return table + "_ibfk_";
  }
}
