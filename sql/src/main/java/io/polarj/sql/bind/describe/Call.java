package io.polarj.sql.bind.describe;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ReportedType;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A call of a function or operator whose arguments have been described.
 *
 * @param name the upper-case name or the symbol
 * @param constants the value of each literal argument, and null for the others
 * @param values the type in which the result is computed
 * @param collation that of the result if it is reported as a string
 */
@NullMarked
record Call(
    String name,
    List<ReportedType> arguments,
    List<@Nullable Object> constants,
    ColumnType values,
    Collation collation) {
  int count() {
    return arguments.size();
  }

  ReportedType first() {
    return arguments.getFirst();
  }

  /** The value of an integer literal; null for any other argument, and for a missing one. */
  @Nullable Long integer(int index) {
    return index < count() && constants.get(index) instanceof Long value ? value : null;
  }

  /** An argument's length in the result's character set. */
  long length(int index) {
    return arguments.get(index).lengthAs(collation);
  }

  LongStream lengthsFrom(int index) {
    return IntStream.range(index, count()).mapToLong(this::length);
  }

  ReportedType string(long characters) {
    return ReportedType.string(characters, collation);
  }

  /** The description if no rule refines it. */
  ReportedType unrefined() {
    return ReportedType.ofValues(values);
  }

  boolean returnsString() {
    return MySqlTypes.isString(values) && unrefined().isString();
  }
}
