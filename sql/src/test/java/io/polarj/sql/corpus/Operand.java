package io.polarj.sql.corpus;

import io.polarj.engine.schema.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A column of the generated comparison's table.
 *
 * @param value the literal in the table's only row
 */
@NullMarked
record Operand(TypeKind kind, String name, String type, String value) {
  static final List<Operand> COLUMNS =
      Stream.of(TypeKind.values()).flatMap(kind -> of(kind).stream()).toList();

  static final List<String> LITERALS =
      List.of(
          "2",
          "-15",
          "18446744073709551615",
          "2.50",
          "2e0",
          "'abc'",
          "x'03'",
          "NULL",
          "TRUE",
          "DATE '2024-02-03'",
          "TIMESTAMP '2024-02-03 04:05:06.7'");

  /** All columns and literals. */
  static final List<String> ALL =
      Stream.concat(COLUMNS.stream().map(Operand::name), LITERALS.stream()).toList();

  /** The switch has no default, so that a new kind must be added. */
  private static List<Operand> of(TypeKind kind) {
    return switch (kind) {
      case TINYINT -> variants(kind, "3", "", " UNSIGNED", "(1)");
      case SMALLINT, MEDIUMINT -> variants(kind, "3", "", " UNSIGNED");
      case INT -> variants(kind, "3", "", " UNSIGNED", "(5) ZEROFILL");
      case BIGINT -> variants(kind, "3", "", " UNSIGNED", "(3)");
      case DECIMAL -> variants(kind, "3.25", "(7,2)", "(5,0)", "(20,4) UNSIGNED", "(65,30)");
      case FLOAT, DOUBLE -> variants(kind, "3.25", "", "(9,3)", " UNSIGNED");
      case BIT -> variants(kind, "1", "(12)", "(1)", "(64)");
      case YEAR -> variants(kind, "2024", "");
      case CHAR -> variants(kind, "'3'", "(5)");
      case VARCHAR ->
          variants(
              kind,
              "'3'",
              "(20)",
              "(9) CHARSET latin1",
              "(600) CHARSET utf8mb4 COLLATE utf8mb4_bin");
      case TEXT -> variants(kind, "'3'", "", " CHARSET latin1");
      case TINYTEXT, MEDIUMTEXT, LONGTEXT, TINYBLOB, BLOB, MEDIUMBLOB, LONGBLOB ->
          variants(kind, "'3'", "");
      case ENUM -> variants(kind, "'on'", "('on', 'off')", "('on', 'off') CHARSET binary");
      case SET -> variants(kind, "'on'", "('on', 'off')");
      case JSON -> variants(kind, "'3'", "");
      case BINARY -> variants(kind, "'3333'", "(4)");
      case VARBINARY -> variants(kind, "'3'", "(16)");
      case DATE -> variants(kind, "'2024-02-03'", "");
      case TIME -> variants(kind, "'00:05:06.125'", "", "(3)");
      case DATETIME -> variants(kind, "'2024-02-03 04:05:06.125'", "", "(6)");
      case TIMESTAMP -> variants(kind, "'2024-02-03 04:05:06.125'", "", "(2)");
      case GEOMETRY -> variants(kind, "POINT(1, 2)", "");
      case VECTOR -> List.of(); // MySQL 8.4 has no such type.
    };
  }

  private static List<Operand> variants(TypeKind kind, String value, String... suffixes) {
    List<Operand> operands = new ArrayList<>();
    for (String suffix : suffixes) {
      String declaration = kind + suffix;
      String words = declaration.replaceAll("'\\w+'|CHARSET( utf8mb4 COLLATE)?", "");
      String name = "c_" + String.join("_", words.toLowerCase(Locale.ROOT).split("\\W+", 0));
      operands.add(new Operand(kind, name, declaration, value));
    }
    return operands;
  }
}
