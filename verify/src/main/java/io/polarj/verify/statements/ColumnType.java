package io.polarj.verify.statements;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A family of column types, with literals that all of its types accept. */
@SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
enum ColumnType {
  INTEGER(
      List.of("INT", "BIGINT", "TINYINT", "SMALLINT UNSIGNED", "INT UNSIGNED"),
      List.of("0", "1", "2", "3", "7", "20", "100")),
  FRACTION(
      List.of("DECIMAL(6,2)", "DECIMAL(4,0)", "DOUBLE", "FLOAT"),
      List.of("0", "1", "2.5", "-1.25", "3.75", "300")),
  STRING(
      List.of(
          "VARCHAR(10)",
          "VARCHAR(3)",
          "CHAR(5)",
          "VARCHAR(80)",
          "VARCHAR(6) CHARACTER SET latin1",
          "VARCHAR(6) COLLATE utf8mb4_bin",
          "VARBINARY(6)"),
      List.of("''", "'1'", "'2'", "'20'", "'a'", "'A'", "'b '", "'é'", "'2.5'")),
  LARGE(List.of("TEXT", "BLOB"), List.of("''", "'1'", "'abc'", "'2024-01-31'", "'[1]'")),
  DATE(
      List.of("DATE", "DATETIME", "DATETIME(3)", "TIMESTAMP"),
      List.of("'2024-01-31'", "'2000-02-29 10:20:30'", "'1999-12-31 23:59:59.6'")),
  TIME(List.of("TIME"), List.of("'00:00:01'", "'10:20:30'")),
  ENUM(List.of("ENUM('a','b','1')", "ENUM('b','a')", "SET('a','b','c')"), List.of("'a'", "'b'")),
  BIT(List.of("BIT(7)"), List.of("0", "1", "49")),
  JSON(List.of("JSON"), List.of("'1'", "'null'", "'[1, 2]'", "'{\"k\": 3}'", "'\"a\"'"));

  private final List<String> types;
  private final List<String> literals;

  ColumnType(List<String> types, List<String> literals) {
    this.types = types;
    this.literals = literals;
  }

  /** Integers are the most frequent, because they suit every index and expression. */
  static ColumnType random(Dice dice) {
    return dice.percent(45) ? INTEGER : dice.percent(30) ? STRING : dice.pick(List.of(values()));
  }

  /** The family of a column definition. Types that only a conversion produces are large. */
  static ColumnType of(String definition) {
    return Arrays.stream(values())
        .filter(family ->
            family.types.stream().anyMatch(type -> typeName(type).equals(typeName(definition))))
        .findFirst()
        .orElse(LARGE);
  }

  private static String typeName(String definition) {
    return definition.split("[ (]", 2)[0].toUpperCase(Locale.ROOT);
  }

  String type(Dice dice) {
    return dice.pick(types);
  }

  String literal(Dice dice) {
    return dice.pick(literals);
  }

  /** Whether a default must be an expression, and an index needs a prefix or is impossible. */
  boolean isLarge() {
    return this == LARGE || this == JSON;
  }
}
