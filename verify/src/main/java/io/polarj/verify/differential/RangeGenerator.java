package io.polarj.verify.differential;

import io.polarj.verify.differential.IndexedTable.Index;
import io.polarj.verify.differential.TypeFamily.Column;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates one statement whose condition suits the indexes of an {@link IndexedTable}. Its shape
 * and its values come from separate sources, so a shape can run again with a cached plan.
 */
final class RangeGenerator {
  /**
   * A query, and the indexes that its condition was made for.
   *
   * @param changes DML that must change the rows that the query selects, or null
   */
  record Case(Query query, Query changes, List<String> indexes) {}

  /** The start of the generated condition, which is always in parentheses. */
  static final String WHERE = " WHERE (";

  private static final List<String> COMPARISONS =
      List.of("=", "=", "=", "<>", "<", "<=", ">", ">=", "<=>");
  private static final List<String> ODD_VALUES =
      TypeFamily.split("NULL; NULL; -1; 2.5; 1000; '3'; 1e0; 18446744073709551615; '2020-01-02'");

  private final IndexedTable table;
  private final Random shapes;
  private final Random values;
  private final Set<String> indexes = new LinkedHashSet<>();
  private final Index index;

  RangeGenerator(IndexedTable table, long shapeSeed, Random values) {
    this.table = table;
    this.shapes = new Random(shapeSeed);
    this.values = values;
    this.index = anyIndex();
  }

  Case generate() {
    String where = WHERE + condition() + ")";
    String from = " FROM #table#hint" + where;
    String ids = "SELECT id" + from;
    return switch (shapes.nextInt(14)) {
      case 0, 1 -> of(ids + " ORDER BY " + order() + " LIMIT " + Query.mark("7"), null);
      case 2 -> of(aggregation(List.of(), oneIn(3) ? " FROM #table#hint" : from), null);
      case 3, 4, 5 -> of(aggregation(groupColumns(), oneIn(3) ? " FROM #table#hint" : from), null);
      case 6 -> of(ids + " FOR UPDATE", null);
      case 7 -> of(ids, "UPDATE IGNORE #table#hint SET hits = hits + 1, many = many + 1" + where);
      case 8 -> of(join(), null);
      case 9 -> of(ids + " AND " + inSubQuery(), null);
      default -> of("SELECT id, few" + from, null);
    };
  }

  private Case of(String query, String changes) {
    return new Case(
        new Query(query), changes == null ? null : new Query(changes), List.copyOf(indexes));
  }

  private Index anyIndex() {
    Index picked = pick(table.indexes());
    indexes.add(picked.name());
    return picked;
  }

  private String condition() {
    return switch (shapes.nextInt(10)) {
      case 0, 1 -> tree(index.columns(), 2 + shapes.nextInt(2));
      case 2, 3 -> onKey(index.columns()) + " OR " + onKey(anyIndex().columns());
      case 4 -> onKey(index.columns()) + " OR " + onKey(index.columns());
      case 5 -> onKey(index.columns().subList(Math.min(1, width() - 1), width()));
      case 6 -> onKey(index.columns()) + " AND " + tree(table.columns(), 1);
      case 7 -> rowComparison();
      default -> onKey(index.columns());
    };
  }

  private int width() {
    return index.columns().size();
  }

  /** Lists of values for the first columns, and any predicates on the next. */
  private String onKey(List<Column> columns) {
    int listed = shapes.nextInt(columns.size());
    StringJoiner parts = new StringJoiner(" AND ", "(", ")");
    for (Column column : columns.subList(0, listed)) {
      parts.add(
          switch (shapes.nextInt(6)) {
            case 0 -> column.name() + " IN " + list(() -> value(column));
            case 1 -> "(%s = %s OR %1$s IS NULL)".formatted(column.name(), value(column));
            default -> column.name() + " = " + value(column);
          });
    }
    return parts.add(tree(List.of(columns.get(listed)), shapes.nextInt(2))).toString();
  }

  private String tree(List<Column> columns, int depth) {
    if (depth == 0) {
      return "(" + (oneIn(12) ? constant() : predicate(pick(columns))) + ")";
    }
    String both =
        "(" + tree(columns, depth - 1) + (oneIn(2) ? " AND " : " OR ") + tree(columns, depth - 1);
    return switch (shapes.nextInt(12)) {
      case 0, 1 -> "(NOT " + both + "))";
      case 2 -> "(" + both + ") IS " + pick(List.of("TRUE", "FALSE", "NOT TRUE")) + ")";
      default -> both + ")";
    };
  }

  private String constant() {
    return oneIn(2)
        ? Query.mark(String.valueOf(values.nextInt(2))) + " = " + Query.mark("1")
        : (values.nextBoolean() ? "NULL" : Query.mark("7")) + " IS NULL";
  }

  private String predicate(Column column) {
    String name = column.name();
    String not = oneIn(3) ? " NOT" : "";
    if (column.equals(table.text()) && oneIn(2)) {
      String binary = oneIn(5) ? "BINARY " : "";
      return oneIn(8)
          ? name + " = BINARY " + value(column)
          : name + (oneIn(8) ? " NOT" : "") + " LIKE " + binary + pattern();
    }
    return switch (shapes.nextInt(9)) {
      case 0 -> name + " IS" + not + " NULL";
      case 1, 2 -> name + not + " IN " + list(() -> value(column));
      case 3 -> name + not + " BETWEEN " + value(column) + " AND " + value(column);
      case 4 -> value(column) + " " + pick(COMPARISONS) + " " + name;
      default -> name + " " + pick(COMPARISONS) + " " + value(column);
    };
  }

  private String pattern() {
    List<String> texts = table.text().literals();
    String text = texts.get(values.nextInt(texts.size())).replace("'", "");
    boolean escaped = oneIn(4);
    String end = List.of("%", "%", "%", "", "_", "%c", "_%").get(values.nextInt(7));
    return Query.mark("'" + (escaped ? text.replaceAll("[%_]", "!$0") : text) + end + "'")
        + (escaped ? " ESCAPE '!'" : "");
  }

  private String rowComparison() {
    List<Column> columns = index.columns().subList(0, Math.min(width(), 2 + shapes.nextInt(2)));
    String row = joined(columns.stream().map(Column::name));
    Supplier<String> tuple = () -> "(" + joined(columns.stream().map(this::value)) + ")";
    return oneIn(3)
        ? "(" + row + ") IN " + list(tuple)
        : "(" + row + ") " + pick(COMPARISONS) + " " + tuple.get();
  }

  private String order() {
    String direction = oneIn(2) ? " DESC" : "";
    return joined(
        index.columns().stream()
            .skip(shapes.nextInt(Math.min(2, width())))
            .map(column -> column.name() + (oneIn(6) ? " DESC" : direction)));
  }

  private List<Column> groupColumns() {
    int end = 1 + shapes.nextInt(Math.min(2, width()));
    return index.columns().subList(oneIn(5) ? end - 1 : 0, end);
  }

  private String aggregation(List<Column> groups, String from) {
    List<Column> results = new ArrayList<>(groups);
    List<String> items = new ArrayList<>(groups.stream().map(Column::name).toList());
    for (int i = shapes.nextInt(3) + (groups.isEmpty() ? 1 : 0); i > 0; i--) {
      List<Column> source = groups.isEmpty() && oneIn(3) ? anyIndex().columns() : index.columns();
      Column column =
          oneIn(4) ? pick(source) : source.get(Math.min(groups.size(), source.size() - 1));
      String function = oneIn(8) ? "COUNT(DISTINCT " : oneIn(2) ? "MIN(" : "MAX(";
      items.add(function + column.name() + ")");
      results.add(function.startsWith("COUNT") ? table.columns().getFirst() : column);
    }
    String keys = joined(groups.stream().map(Column::name));
    String tail = groups.isEmpty() ? "" : " GROUP BY " + keys;
    if (!groups.isEmpty() && oneIn(3)) {
      String direction = oneIn(2) ? " DESC" : "";
      tail += " ORDER BY " + keys.replace(",", direction + ",") + direction + " LIMIT 3";
    }
    return "SELECT %s FROM (SELECT %s%s%s) g"
        .formatted(
            joined(IntStream.range(0, items.size()).mapToObj(i -> shown(results.get(i), "c" + i))),
            joined(IntStream.range(0, items.size()).mapToObj(i -> items.get(i) + " AS c" + i)),
            from,
            tail);
  }

  /**
   * A plan may return any of several texts that are equal in their collation, and the driver
   * formats the other values of a prepared statement in its own way.
   */
  private static String shown(Column column, String name) {
    return column.definition().contains("CHAR(")
        ? "FIELD(" + name + ", " + joined(column.literals().stream()) + ")"
        : "HEX(CONCAT(" + name + "))";
  }

  /** The ranges of q depend on each row of p. */
  private String join() {
    String first = index.columns().getFirst().name();
    String other = pick(oneIn(2) ? index.columns() : anyIndex().columns()).name();
    return "SELECT p.id, q.id FROM #table p JOIN #table q#hint ON p.id IN (3, 4)%s%s %s %s)"
        .formatted(
            WHERE,
            "q." + first + " = p." + first,
            oneIn(2) ? "AND" : "OR",
            "q." + other + " " + pick(COMPARISONS) + " p." + other);
  }

  private String inSubQuery() {
    String name = pick(index.columns()).name();
    return "%s IN (SELECT q.%1$s FROM #table q WHERE q.id IN (1, 2, 3))".formatted(name);
  }

  private String list(Supplier<String> item) {
    return "(" + joined(Stream.generate(item).limit(2 + shapes.nextInt(3))) + ")";
  }

  private String value(Column column) {
    List<String> literals = oneIn(15) ? ODD_VALUES : column.literals();
    String literal = literals.get(values.nextInt(literals.size()));
    return literal.equals("NULL") ? literal : Query.mark(literal);
  }

  private static String joined(Stream<String> items) {
    return items.collect(Collectors.joining(", "));
  }

  private boolean oneIn(int count) {
    return shapes.nextInt(count) == 0;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(shapes.nextInt(choices.size()));
  }
}
