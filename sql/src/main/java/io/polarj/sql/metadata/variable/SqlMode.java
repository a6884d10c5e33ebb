package io.polarj.sql.metadata.variable;

import java.util.List;

/** The flags of {@code @@sql_mode}, in MySQL's order and with MySQL's bit numbers. */
public enum SqlMode {
  REAL_AS_FLOAT(0),
  PIPES_AS_CONCAT(1),
  ANSI_QUOTES(2),
  IGNORE_SPACE(3),
  ONLY_FULL_GROUP_BY(5),
  NO_UNSIGNED_SUBTRACTION(6),
  NO_DIR_IN_CREATE(7),
  ANSI(18),
  NO_AUTO_VALUE_ON_ZERO(19),
  NO_BACKSLASH_ESCAPES(20),
  STRICT_TRANS_TABLES(21),
  STRICT_ALL_TABLES(22),
  NO_ZERO_IN_DATE(23),
  NO_ZERO_DATE(24),
  ALLOW_INVALID_DATES(25),
  ERROR_FOR_DIVISION_BY_ZERO(26),
  TRADITIONAL(27),
  NO_AUTO_CREATE_USER(28),
  HIGH_NOT_PRECEDENCE(29),
  NO_ENGINE_SUBSTITUTION(30),
  PAD_CHAR_TO_FULL_LENGTH(31),
  TIME_TRUNCATE_FRACTIONAL(32);

  final long mask;

  SqlMode(int bit) {
    this.mask = 1L << bit;
  }

  /** The flags that a combination mode turns on. */
  List<SqlMode> implied() {
    return switch (this) {
      case ANSI ->
          List.of(REAL_AS_FLOAT, PIPES_AS_CONCAT, ANSI_QUOTES, IGNORE_SPACE, ONLY_FULL_GROUP_BY);
      case TRADITIONAL ->
          List.of(
              STRICT_TRANS_TABLES,
              STRICT_ALL_TABLES,
              NO_ZERO_IN_DATE,
              NO_ZERO_DATE,
              ERROR_FOR_DIVISION_BY_ZERO,
              NO_ENGINE_SUBSTITUTION);
      default -> List.of();
    };
  }
}
