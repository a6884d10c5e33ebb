package io.polarj.verify.differential;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Values that GROUP BY equates but that other expressions tell apart, or whose type changes in a
 * set operation. In the expressions, {@code $} stands for such a value.
 *
 * @param definition the type of the column {@code c}
 * @param value the expression over that column
 * @param canonical maps all equal values to one of them
 */
@NullMarked
record VariantFamily(
    String definition, String literals, String value, String canonical, String predicates) {
  static final List<VariantFamily> ALL =
      List.of(
          new VariantFamily(
              "VARCHAR(8)",
              "'o'; 'O'; 'ö'; 'ss'; 'ß'; 'SS'; 'z'",
              "c",
              "ELT(FIELD($, 'o', 'ss', 'z'), 'o', 'ss', 'z')",
              "$ = 'o'; $ > 'p'; $ IN ('ß', 'Z'); HEX($) <> '6F'; $ REGEXP '^[a-z]+'; CHAR_LENGTH($) = 1; CONCAT($) LIKE 's%'; $ LIKE '_'; $ LIKE 'o%'; ASCII($) > 96"),
          new VariantFamily(
              "VARCHAR(8) COLLATE utf8mb4_bin",
              "'a'; 'a '; 'a  '; 'b'; 'b '; 'B'",
              "c",
              "RTRIM($)",
              "$ = 'a'; $ BETWEEN 'a ' AND 'b'; LENGTH($) = 1; $ LIKE 'a'; $ LIKE 'a %'; $ NOT LIKE 'b_'; CONCAT($, 'x') <> 'bx'"),
          new VariantFamily(
              "DOUBLE",
              "0e0; -0e0; 0e0; -0e0; 1.5; -2",
              "c",
              "($ + 0e0)",
              "$ = 0; $ >= 0; CONCAT($) <> '0'; ATAN2($, -1) > 0"),
          new VariantFamily(
              "INT",
              "20000; 20001; 20002; 10000; 9999; 30000",
              "c / 30000",
              "ROUND($, 4)",
              "$ >= 0.6667; $ = 0.3333; $ * 3 > 2; $ < 0.9; $ <> 0.6667"),
          new VariantFamily(
              "ENUM('low', 'medium', 'high')",
              "'low'; 'medium'; 'high'",
              "c",
              "$",
              "$ = 'low'; $ <> 'high'; $ + 0 < 2; CONCAT($) > 'i'; $ LIKE '%i%'"));

  /** MySQL's INTERSECT and EXCEPT tell the two zeros apart, unlike its UNION. */
  String setOperators() {
    return definition.equals("DOUBLE") ? "UNION" : "UNION; UNION; EXCEPT; INTERSECT";
  }
}
