package io.polarj.sql.bind.describe;

import static io.polarj.sql.value.type.NumericTypes.FLOATING_SCALE;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.value.type.ReportedType;
import io.polarj.sql.value.type.ReportedType.Code;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The reported type of a choice among several values: CASE, COALESCE, LEAST, UNION and the like.
 */
@NullMarked
record CommonType(List<ReportedType> types) {
  /** The types that MySQL does not put into a FLOAT. */
  private static final Set<Code> BEYOND_FLOAT =
      Set.of(Code.DOUBLE, Code.DECIMAL, Code.INT, Code.BIT);

  /** {@code collation} is that of the result if it is a string. */
  static ReportedType of(List<ReportedType> choices, Collation collation) {
    CommonType common =
        new CommonType(choices.stream().filter(type -> type.code() != Code.NULL).toList());
    if (common.types.isEmpty()) {
      return ReportedType.NULL;
    }
    if (common.all(ReportedType::isNumber)) {
      return common.number();
    }
    if (common.all(ReportedType::isTemporal)) {
      Code first = common.types.getFirst().code();
      return ReportedType.temporal(common.only(first) ? first : Code.DATETIME, common.decimals());
    }
    if (common.only(Code.GEOMETRY)) {
      return ReportedType.number(Code.GEOMETRY, StringLengths.UNBOUNDED, FLOATING_SCALE, false);
    }
    return common.only(Code.JSON) ? common.types.getFirst() : common.string(collation);
  }

  private boolean all(Predicate<ReportedType> test) {
    return types.stream().allMatch(test);
  }

  private boolean only(Code code) {
    return all(type -> type.code() == code);
  }

  private boolean has(Code code) {
    return !all(type -> type.code() != code);
  }

  private int decimals() {
    return types.stream().mapToInt(ReportedType::decimals).max().orElseThrow();
  }

  private long longest() {
    return types.stream().mapToLong(ReportedType::length).max().orElseThrow();
  }

  private ReportedType number() {
    if (has(Code.FLOAT) || has(Code.DOUBLE)) {
      boolean single = all(type -> !BEYOND_FLOAT.contains(type.code())) && !hasBigintBeforeFloat();
      return approximate(single ? Code.FLOAT : Code.DOUBLE);
    }
    if (only(Code.BIT) || only(Code.YEAR)) {
      return types.getFirst().withLength(longest());
    }
    boolean unsigned = all(ReportedType::unsigned);
    Code widest =
        types.stream().map(type -> integer(type, unsigned)).max(Code::compareTo).orElseThrow();
    if (widest != Code.DECIMAL) {
      return ReportedType.number(widest, longest(), 0, unsigned);
    }
    int whole = types.stream().mapToInt(ReportedType::wholeDigits).max().orElseThrow();
    return ReportedType.decimal(
        Math.min(ReportedType.MAX_PRECISION, whole + decimals()), decimals(), false);
  }

  private boolean hasBigintBeforeFloat() {
    return types.stream()
        .map(ReportedType::code)
        .takeWhile(code -> code != Code.FLOAT)
        .anyMatch(code -> code == Code.BIGINT);
  }

  /** The smallest integer type of this signedness that holds the type's values, or DECIMAL. */
  private static Code integer(ReportedType type, boolean unsigned) {
    boolean needsSign = type.unsigned() && !unsigned;
    return switch (type.code()) {
      case TINYINT -> needsSign ? Code.SMALLINT : Code.TINYINT;
      case YEAR -> Code.SMALLINT;
      case SMALLINT -> needsSign ? Code.MEDIUMINT : Code.SMALLINT;
      case MEDIUMINT -> needsSign ? Code.INT : Code.MEDIUMINT;
      case INT -> needsSign ? Code.BIGINT : Code.INT;
      case BIGINT, BIT -> needsSign ? Code.DECIMAL : Code.BIGINT;
      default -> Code.DECIMAL;
    };
  }

  /** Arithmetic on floating-point numbers has this size too. */
  ReportedType approximate(Code code) {
    if (decimals() >= FLOATING_SCALE) {
      return ReportedType.approximate(code, FLOATING_SCALE);
    }
    long whole = types.stream().mapToLong(t -> t.length() - t.decimals()).max().orElseThrow();
    return ReportedType.number(code, whole + decimals(), decimals(), false);
  }

  private ReportedType string(Collation collation) {
    if (has(Code.JSON) || has(Code.GEOMETRY)) {
      return ReportedType.string(ReportedType.MAX_LENGTH, collation);
    }
    ReportedType string =
        ReportedType.string(
            types.stream().mapToLong(type -> type.lengthAs(collation)).max().orElseThrow(),
            collation);
    return types.stream()
        .filter(ReportedType::isLarge)
        .map(ReportedType::code)
        .max(Code::compareTo)
        .map(string::with)
        .orElse(isFixedLength() && !string.isLarge() ? string.with(Code.CHAR) : string);
  }

  private boolean isFixedLength() {
    return (has(Code.CHAR) && !has(Code.VARCHAR)) || (types.size() == 1 && has(Code.ENUM));
  }
}
