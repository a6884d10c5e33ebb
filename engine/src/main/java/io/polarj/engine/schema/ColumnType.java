package io.polarj.engine.schema;

import java.util.List;

/**
 * The type of a column or expression.
 *
 * @param length characters for character types, bytes for binary types, digits for DECIMAL, bits
 *     for BIT, and the display width or 0 for integers
 * @param scale digits after the decimal point for DECIMAL; fractional digits, 0 to 6, for TIME,
 *     DATETIME and TIMESTAMP
 * @param members the members of an ENUM or SET; otherwise empty
 * @param coercibility IMPLICIT for a column; the types of expressions can have other values
 */
public record ColumnType(
    TypeKind kind,
    boolean unsigned,
    int length,
    int scale,
    Collation collation,
    List<String> members,
    boolean zerofill,
    Coercibility coercibility) {
  public ColumnType {
    members = List.copyOf(members);
  }

  public ColumnType(
      TypeKind kind,
      boolean unsigned,
      int length,
      int scale,
      Collation collation,
      List<String> members) {
    this(kind, unsigned, length, scale, collation, members, false, Coercibility.IMPLICIT);
  }

  public static ColumnType of(TypeKind kind) {
    return new ColumnType(kind, false, 0, 0, Collation.BINARY, List.of());
  }

  public static ColumnType varchar(int length) {
    return new ColumnType(
        TypeKind.VARCHAR, false, length, 0, Collation.UTF8MB4_0900_AI_CI, List.of());
  }

  public ColumnType withZerofill() {
    return new ColumnType(kind, unsigned, length, scale, collation, members, true, coercibility);
  }

  public ColumnType withCollation(Collation value) {
    return new ColumnType(kind, unsigned, length, scale, value, members, zerofill, coercibility);
  }

  public ColumnType withCoercibility(Coercibility value) {
    return new ColumnType(kind, unsigned, length, scale, collation, members, zerofill, value);
  }
}
