package io.polarj.verify.differential;

import java.util.List;
import java.util.stream.Stream;

/**
 * The test table's columns and the expressions over them, grouped by the kind of value. A template
 * names each operand by the letter of its family, such as {@code $N}.
 */
enum TypeFamily {
  NUMBER(
      'N',
      """
      i INT: 0; 1; -1; 20; 2147483647
      tu TINYINT UNSIGNED: 0; 1; 20; 255
      b BIGINT: 1; -7; 1800000000000000001; 1800000000000000002; -9223372036854775807
      bu BIGINT UNSIGNED: 0; 20; 9223372036854775808; 18446744073709551614
      de DECIMAL(10,3): 0; 2.5; -2.5; 2.3; 20; 0.001
      dw DECIMAL(30,5): 1; 2.3; 1800000000000000001; -0.00005
      f FLOAT: 0; 2.5; 2.3; -1; 16777216
      db DOUBLE: 0; 2.5e0; 2.3e0; -1e0; 1.8e18
      ds DOUBLE(7,2): 0; 2.3; 2.567; -20
      z INT(5) ZEROFILL: 1; 20; 123456
      y YEAR: 0; 2020; 1999; 2001
      bt BIT(9): 0; 1; 20; 511
      """,
      """
      ($N + $N); ($N - $N); ($N * $N); ($N / $N); ($N DIV $N); ($N % $N); (- $N); ($N & $N);
      ABS($N); FLOOR($N); CEIL($N); SIGN($N); ROUND($N, 1); TRUNCATE($N, -1); ($S + 0);
      CAST($N AS DECIMAL(30,2)); CAST($S AS SIGNED); CAST($N AS DOUBLE); ($D + 0); ($T + 0);
      GREATEST($N + 0, $N + 0); COALESCE($N + 0, $N + 0); YEAR($D); WEEK($D, 3); TO_DAYS($D);
      DATEDIFF($D, $D); TIMESTAMPDIFF(MONTH, $D, $D); UNIX_TIMESTAMP($D); HOUR($T);
      EXTRACT(DAY_SECOND FROM $T); CHAR_LENGTH($S); INSTR($S, $S); JSON_LENGTH($J); $P
      """),
  STRING(
      'S',
      """
      s VARCHAR(30): ''; 'a'; 'A'; 'a '; 'ab'; '20'; '2.5'; '1x'; '1800000000000000001'
      c CHAR(5) COLLATE utf8mb4_bin: ''; 'a'; 'B'; '1'
      vb VARBINARY(9): ''; 'a'; 'A'; '20'
      bn BINARY(2): 'a'; 'ab'; '20'
      e ENUM('b','a','20'): 'a'; 'b'; '20'
      st SET('b','a'): ''; 'a'; 'b'; 'b,a'
      """,
      """
      CONCAT($S, $S); CONCAT($D); CONCAT($T); LEFT($S, 1); UPPER($S); HEX($S); TRIM($S);
      REPLACE($S, $S, $S); IF($P, CONCAT($S), 'b'); DATE_FORMAT($D, '%b %e %Y %T'); JSON_TYPE($J)
      """),
  DATE(
      'D',
      """
      d DATE: '2020-01-02'; '1999-12-31'; '2020-02-29'; '20-1-2'
      dt DATETIME: '2020-01-02'; '2020-01-02 10:00:00'; '20200229T235959'
      df DATETIME(3): '2020-01-02 10:00:00'; '1999-12-31 23:59:59.75'; '2020-02-29'
      ts TIMESTAMP NULL: '2020-01-02 10:00:00'; '2020-01-02'; '2001-01-01 00:00:00'
      """,
      """
      DATE($D); CAST($D AS DATETIME(1)); LAST_DAY($D); (DATE($D) + INTERVAL 1 MONTH);
      (DATE($D) - INTERVAL '1:30' HOUR_MINUTE); (TIMESTAMP($D) + INTERVAL 1.5 SECOND);
      CONVERT_TZ($D, '+00:00', '+05:30'); LEAST(DATE($D), TIMESTAMP($D)); TIMESTAMP($D, $T)
      """),
  TIME(
      'T',
      """
      t TIME: '10:00:00'; '00:00:20'; '-01:30:00'; '100:00:00'
      tf TIME(2): '10:00:00'; '23:59:59.75'; '-00:00:00.5'
      """,
      "CAST($T AS TIME(1)); TIME(TIMESTAMP($D)); ADDTIME(TIME($T), $T); TIMEDIFF($T, $T)"),
  JSON(
      'J',
      """
      j JSON: '20'; '2.5'; '"a"'; 'null'; 'true'; '[1, [2]]'; '{"a": 1}'
      """,
      """
      JSON_EXTRACT($J, '$[0]'); JSON_EXTRACT($J, '$.a'); JSON_SET($J, '$[1]', $J); JSON_ARRAY($J);
      JSON_OBJECT('a', $J); JSON_MERGE_PRESERVE($J, $J); JSON_REMOVE($J, '$[0]'); CAST($J AS JSON)
      """);

  /** A column, with literals for the values that it is filled with. */
  record Column(String definition, List<String> literals) {
    String name() {
      return definition.substring(0, definition.indexOf(' '));
    }
  }

  private final char letter;
  private final String columns;
  private final String templates;

  TypeFamily(char letter, String columns, String templates) {
    this.letter = letter;
    this.columns = columns;
    this.templates = templates;
  }

  static TypeFamily of(char letter) {
    return Stream.of(values()).filter(family -> family.letter == letter).findFirst().orElseThrow();
  }

  static List<Column> allColumns() {
    return Stream.of(values()).flatMap(family -> family.columns().stream()).toList();
  }

  List<Column> columns() {
    return columns
        .lines()
        .map(line -> line.split(": ", 2))
        .map(parts -> new Column(parts[0], split(parts[1])))
        .toList();
  }

  List<String> templates() {
    return split(templates);
  }

  static List<String> split(String list) {
    return List.of(list.strip().split(";\\s+"));
  }
}
