package io.polarj.sql.value.type;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import java.util.List;

/** A collation with its coercibility, and MySQL's rules for combining those of several operands. */
public record Derivation(Collation collation, Coercibility coercibility) {
  /**
   * That of a number or a time. A string made only of such values takes the connection's collation.
   */
  public static final Derivation NUMERIC = new Derivation(Collation.DEFAULT, Coercibility.NUMERIC);

  public static Derivation of(ColumnType type) {
    return MySqlTypes.isString(type) || type.kind() == TypeKind.BIT
        ? new Derivation(type.collation(), type.coercibility())
        : NUMERIC;
  }

  /** The derivation of a string built from the operands; {@code operation} is for error 1267. */
  public static Derivation combine(List<ColumnType> operands, String operation) {
    Derivation result = of(MySqlTypes.NULL);
    boolean conflict = false;
    for (ColumnType operand : operands) {
      Derivation combined = result.with(of(operand));
      if (combined != null) {
        result = combined;
      } else if (result.coercibility == Coercibility.EXPLICIT) {
        throw illegalMix(operands, operation);
      } else {
        conflict = true;
      }
    }
    if (conflict && result.coercibility != Coercibility.EXPLICIT) {
      throw illegalMix(operands, operation);
    }
    return result;
  }

  /** The collation in which the operands are compared. A tie between collations is an error. */
  public static Collation forComparison(List<ColumnType> operands, String operation) {
    Derivation result = combine(operands, operation);
    if (result.coercibility == Coercibility.NONE && operands.size() > 1) {
      throw illegalMix(operands, operation);
    }
    return result.collation;
  }

  public static SqlException illegalMix(List<ColumnType> operands, String operation) {
    if (operands.size() > 3 || operation.equals("UNION")) {
      return SqlError.CANT_AGGREGATE_NCOLLATIONS.with(operation);
    }
    List<String> names = operands.stream().map(operand -> of(operand).toString()).toList();
    return names.size() == 2
        ? SqlError.CANT_AGGREGATE_2COLLATIONS.with(names.get(0), names.get(1), operation)
        : SqlError.CANT_AGGREGATE_3COLLATIONS.with(String.join(", ", names), operation);
  }

  /** A string type with this derivation. */
  public ColumnType string(long length) {
    return MySqlTypes.string(length, collation).withCoercibility(coercibility);
  }

  /** The maximum length of an operand after its conversion to this collation. */
  public long lengthOf(ColumnType operand) {
    long length = MySqlTypes.length(operand);
    return collation == Collation.BINARY
        ? length * operand.collation().characterSet().maxBytes()
        : length;
  }

  /** Returns null if neither can be converted to the other. */
  private Derivation with(Derivation other) {
    int order = coercibility.compareTo(other.coercibility);
    if (order > 0) {
      return other.with(this);
    }
    if (charset() != other.charset()) {
      if (absorbs(other, order < 0)) {
        return this;
      }
      return order == 0 && other.absorbs(this, false) ? other : null;
    }
    if (order < 0) {
      return this;
    }
    if (collation.current() == other.collation.current()) {
      // The old key version wins, so that existing indexes stay usable in joins.
      return collation.isOutdated() ? this : other;
    }
    if (coercibility == Coercibility.EXPLICIT || (collation.isBin() && other.collation.isBin())) {
      return null;
    }
    if (collation.isBin() || other.collation.isBin()) {
      return collation.isBin() ? this : other;
    }
    return new Derivation(charset().binaryCollation(), Coercibility.NONE);
  }

  /**
   * Whether a value in another character set, which is at least as coercible, converts to this one.
   */
  private boolean absorbs(Derivation other, boolean stronger) {
    CharacterSet from = other.charset();
    if (collation == Collation.BINARY || from == CharacterSet.ASCII) {
      return true;
    }
    if (stronger) {
      return from == CharacterSet.BINARY
          || charset().isUnicode()
          || other.coercibility.compareTo(Coercibility.SYSCONST) >= 0;
    }
    boolean wider =
        charset() == CharacterSet.UTF8MB4
            || (charset().minBytes() == from.minBytes() && charset().maxBytes() > from.maxBytes());
    return from != CharacterSet.BINARY && charset().isUnicode() && (!from.isUnicode() || wider);
  }

  private CharacterSet charset() {
    return collation.characterSet();
  }

  @Override
  public String toString() {
    return "(" + collation.sqlName() + "," + coercibility + ")";
  }
}
