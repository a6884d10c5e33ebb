package io.polarj.engine.schema;

/**
 * A column definition.
 *
 * @param defaultSql the SQL text of the DEFAULT clause, such as {@code CURRENT_TIMESTAMP(3)} or
 *     {@code 'abc'}; null if there is none
 * @param onUpdateNow whether it has ON UPDATE CURRENT_TIMESTAMP
 * @param explicitCollation whether the definition named a character set or collation
 * @param generation null unless the column is generated
 * @param invisible whether {@code *} and INSERT without a column list leave the column out
 */
public record ColumnDef(
    String name,
    ColumnType type,
    boolean nullable,
    String defaultSql,
    boolean autoIncrement,
    boolean onUpdateNow,
    String comment,
    boolean explicitCollation,
    Generation generation,
    boolean invisible) {
  public ColumnDef(
      String name,
      ColumnType type,
      boolean nullable,
      String defaultSql,
      boolean autoIncrement,
      boolean onUpdateNow,
      String comment,
      boolean explicitCollation,
      Generation generation) {
    this(
        name,
        type,
        nullable,
        defaultSql,
        autoIncrement,
        onUpdateNow,
        comment,
        explicitCollation,
        generation,
        false);
  }

  public ColumnDef(
      String name,
      ColumnType type,
      boolean nullable,
      String defaultSql,
      boolean autoIncrement,
      boolean onUpdateNow,
      String comment,
      boolean explicitCollation) {
    this(
        name,
        type,
        nullable,
        defaultSql,
        autoIncrement,
        onUpdateNow,
        comment,
        explicitCollation,
        null);
  }

  public ColumnDef(
      String name,
      ColumnType type,
      boolean nullable,
      String defaultSql,
      boolean autoIncrement,
      boolean onUpdateNow,
      String comment) {
    this(name, type, nullable, defaultSql, autoIncrement, onUpdateNow, comment, false);
  }

  public static ColumnDef of(String name, ColumnType type, boolean nullable) {
    return new ColumnDef(name, type, nullable, null, false, false, "");
  }

  public ColumnDef withName(String value) {
    return new ColumnDef(
        value,
        type,
        nullable,
        defaultSql,
        autoIncrement,
        onUpdateNow,
        comment,
        explicitCollation,
        generation,
        invisible);
  }

  public ColumnDef withType(ColumnType value) {
    return new ColumnDef(
        name,
        value,
        nullable,
        defaultSql,
        autoIncrement,
        onUpdateNow,
        comment,
        explicitCollation,
        generation,
        invisible);
  }

  public ColumnDef withNullable(boolean value) {
    return new ColumnDef(
        name,
        type,
        value,
        defaultSql,
        autoIncrement,
        onUpdateNow,
        comment,
        explicitCollation,
        generation,
        invisible);
  }

  public ColumnDef withDefault(String value) {
    return new ColumnDef(
        name,
        type,
        nullable,
        value,
        autoIncrement,
        onUpdateNow,
        comment,
        explicitCollation,
        generation,
        invisible);
  }

  public ColumnDef withExplicitCollation(boolean value) {
    return new ColumnDef(
        name,
        type,
        nullable,
        defaultSql,
        autoIncrement,
        onUpdateNow,
        comment,
        value,
        generation,
        invisible);
  }

  public ColumnDef withGeneration(Generation value) {
    return new ColumnDef(
        name,
        type,
        nullable,
        defaultSql,
        autoIncrement,
        onUpdateNow,
        comment,
        explicitCollation,
        value,
        invisible);
  }

  public ColumnDef withInvisible(boolean value) {
    return new ColumnDef(
        name,
        type,
        nullable,
        defaultSql,
        autoIncrement,
        onUpdateNow,
        comment,
        explicitCollation,
        generation,
        value);
  }

  public boolean generated() {
    return generation != null;
  }

  public boolean virtual() {
    return generated() && generation.kind() != Generation.Kind.STORED;
  }

  public boolean hidden() {
    return generated() && generation.kind() == Generation.Kind.KEY_PART;
  }

  /**
   * Whether this is the hidden column of a multi-valued key part, which holds {@link ArrayValues}.
   */
  public boolean multiValued() {
    return hidden() && type.kind() == TypeKind.LONGBLOB;
  }

  public boolean hasExpressionDefault() {
    return defaultSql != null && defaultSql.startsWith("(");
  }
}
