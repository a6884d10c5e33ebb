package io.polarj.sql.error;

import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** MySQL's warnings about the features that it has deprecated. PolarJ keeps these features. */
@NullMarked
public enum Deprecation implements ErrorCode {
  REPLACED(
      1287, "'%s' is deprecated and will be removed in a future release. Please use %s instead"),
  VARIABLE(1287, "'%s' is deprecated and will be removed in a future release.%s"),
  WITH_ADVICE(1287, "%s is deprecated and will be removed in a future release. %s"),
  WITHOUT_REPLACEMENT(1681, "%s is deprecated and will be removed in a future release."),
  ZEROFILL(
      1681,
      "The ZEROFILL attribute is deprecated and will be removed in a future release. Use the LPAD function to zero-pad numbers, or store the formatted numbers in a CHAR column."),
  UNSIGNED(
      1681,
      "UNSIGNED for %s is deprecated and support for it will be removed in a future release."),
  DUPLICATE_INDEX(
      1831,
      "Duplicate index '%s' defined on the table '%s.%s'. This is deprecated and will be disallowed in a future release."),
  MODES_WITHOUT_STRICT(
      3135,
      "'NO_ZERO_DATE', 'NO_ZERO_IN_DATE' and 'ERROR_FOR_DIVISION_BY_ZERO' sql modes should be used with strict mode. They will be merged with strict mode in a future release."),
  UTF8_ALIAS(
      3719,
      "'utf8' is currently an alias for the character set UTF8MB3, but will be an alias for UTF8MB4 in a future release. Please consider using UTF8MB4 in order to be unambiguous."),
  NATIONAL(
      3720,
      "NATIONAL/NCHAR/NVARCHAR implies the character set UTF8MB3, which will be replaced by UTF8MB4 in a future release. Please consider using CHAR(x) CHARACTER SET UTF8MB4 in order to be unambiguous."),
  UTF8MB3_COLLATION(
      3778,
      "'%s' is a collation of the deprecated character set UTF8MB3. Please consider using UTF8MB4 with an appropriate collation instead."),
  INNER_INTO(
      3962,
      "The INTO clause is deprecated inside query blocks of query expressions and will be removed in a future release. Please move the INTO clause to the end of statement instead."),
  COLLATION(
      4079,
      "'%s' is a collation of the deprecated character set %s. Please consider using utf8mb4 with an appropriate collation instead."),
  DELIMITER(
      4095,
      "Delimiter '%s' in position %d in datetime value '%s' at row %d is deprecated. Prefer the standard '%c'."),
  SUPERFLUOUS_DELIMITER(
      4096,
      "Delimiter '%s' in position %d in datetime value '%s' at row %d is superfluous and is deprecated. Please remove."),
  NON_STANDARD_KEYS(
      4166,
      "'restrict_fk_on_non_standard_key' is deprecated and will be removed in a future release. Foreign key referring to non-unique or partial keys is unsafe and may break replication."),
  NON_STANDARD_KEY(
      6124,
      "Foreign key '%s' refers to non-unique key or partial key. This is deprecated and will be removed in a future release.");

  /** Receives a warning, with the arguments of its message. */
  public interface Sink {
    void accept(Deprecation warning, String... arguments);
  }

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Definition definition;

  Deprecation(int code, String pattern) {
    definition = new Definition(code, "HY000", pattern);
  }

  public static boolean hasCode(int code) {
    return Stream.of(values()).anyMatch(warning -> warning.code() == code);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
