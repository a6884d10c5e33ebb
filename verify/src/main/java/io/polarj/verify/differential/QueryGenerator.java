package io.polarj.verify.differential;

import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Generates rows, expressions and queries from a seed. With {@code anyTypes}, an operand can be of
 * any type and have an extreme value. Otherwise it has a type that suits its operator.
 */
final class QueryGenerator {
  private static final Pattern OPERAND = Pattern.compile("\\$([A-Z])");
  private static final List<String> COMPARISONS =
      List.of("=", "=", "<>", "<", "<=", ">", ">=", "<=>");
  private static final List<String> ODD_LITERALS =
      TypeFamily.split(
          """
          NULL; 0x14; x''; TRUE; 1e308; -1e-308; -9223372036854775808; 20200102; 200102; 20200231;
          20200102100000.5; 100000; '0000-00-00'; '2020-00-00'; '9999-12-31 23:59:59.9999999';
          '0000-01-01'; '-838:59:59'; '1e999'; DATE '2020-01-02'; TIME '10:00:00'; 1 / 3;
          99999999999999999999999999999999999999999999999999999999999999999.9
          """);

  private final Random random;
  private final boolean anyTypes;

  QueryGenerator(long seed, boolean anyTypes) {
    this.random = new Random(seed);
    this.anyTypes = anyTypes;
  }

  String row(int id) {
    return TypeFamily.allColumns().stream()
        .map(column -> oneIn(7) ? "NULL" : pick(column.literals()))
        .collect(Collectors.joining(", ", "(" + id + ", ", ")"));
  }

  /** A query whose rows, in any order, do not depend on the plan. */
  Query query() {
    TypeFamily family = anyFamily();
    String left = "p." + column(family);
    String right = "q." + column(operandFamily(family));
    String operator = pick(COMPARISONS);
    return new Query(
        switch (random.nextInt(12)) {
          case 0 ->
              "SELECT p.id, q.id FROM #table p %s JOIN #table q ON %s %s %s"
                  .formatted(oneIn(2) ? "LEFT" : "INNER", left, operator, right);
          case 1 ->
              "SELECT id, %s IN (SELECT %s FROM #table q WHERE q.id < 5) FROM #table p"
                  .formatted(left, right);
          case 2 ->
              "SELECT id FROM #table p WHERE EXISTS (SELECT 1 FROM #table q WHERE %s %s %s)"
                  .formatted(left, operator, right);
          case 3 ->
              "SELECT MIN(id), COUNT(*), CONCAT(AVG(de)) FROM #table p WHERE %s GROUP BY %s"
                  .formatted(predicate(1), left);
          case 4 ->
              "SELECT id FROM #table p WHERE %s ORDER BY %s, id LIMIT 5"
                  .formatted(predicate(1), left);
          default ->
              "SELECT id, CONCAT(%s) FROM #table"
                  .formatted(expression(family, 1 + random.nextInt(2)));
        });
  }

  /** An equality between columns of the tables p and q. */
  String joinCondition() {
    TypeFamily family = anyFamily();
    return "p." + column(family) + " = q." + column(operandFamily(family));
  }

  String predicate(int depth) {
    if (depth > 1 && oneIn(2)) {
      return "("
          + predicate(depth - 1)
          + pick(List.of(" AND ", " AND ", " OR ", " XOR "))
          + predicate(depth - 1)
          + ")";
    }
    TypeFamily family = anyFamily();
    String value = oneIn(4) ? expression(family, depth) : column(family);
    String operator = pick(COMPARISONS);
    // MySQL does not convert JSON in IN and BETWEEN, or constants for TIME and YEAR in rows.
    int forms =
        anyTypes
            ? 8
            : family == TypeFamily.JSON
                ? 4
                : (family == TypeFamily.TIME || value.equals("y")) ? 7 : 8;
    return switch (random.nextInt(forms)) {
      case 0 -> "(%s IS NULL)".formatted(value);
      case 1 -> "(%s %s %s)".formatted(expression(family, depth - 1), operator, value);
      case 5 -> "(%s IN (%s, %s))".formatted(value, literal(family), literal(family));
      case 6 -> "(%s BETWEEN %s AND %s)".formatted(value, literal(family), literal(family));
      case 7 -> "((%s, i) %s (%s, 1))".formatted(value, operator, literal(family));
      default -> "(%s %s %s)".formatted(value, operator, literal(family));
    };
  }

  private String expression(TypeFamily wanted, int depth) {
    TypeFamily family = operandFamily(wanted);
    if (depth <= 0) {
      return oneIn(3) ? literal(family) : column(family);
    }
    return OPERAND
        .matcher(pick(family.templates()))
        .replaceAll(
            match -> Matcher.quoteReplacement(operand(match.group(1).charAt(0), depth - 1)));
  }

  private String operand(char letter, int depth) {
    return letter == 'P' ? predicate(depth) : expression(TypeFamily.of(letter), depth);
  }

  private String literal(TypeFamily family) {
    return anyTypes && oneIn(3)
        ? pick(ODD_LITERALS)
        : Query.mark(pick(pick(operandFamily(family).columns()).literals()));
  }

  private String column(TypeFamily family) {
    return pick(family.columns()).name();
  }

  private TypeFamily operandFamily(TypeFamily wanted) {
    return anyTypes && oneIn(2) ? anyFamily() : wanted;
  }

  private TypeFamily anyFamily() {
    return oneIn(3) ? TypeFamily.NUMBER : pick(List.of(TypeFamily.values()));
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
