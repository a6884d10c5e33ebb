package io.polarj.verify.differential;

import static io.polarj.verify.differential.DifferentialTester.PLAIN;

import io.polarj.verify.differential.TypeFamily.Column;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates a partitioning for some columns of an {@link IndexedTable}, and the statements that
 * change it without losing rows. Bounds and lists come from the rows of the plain table.
 */
final class PartitionGenerator {
  private static final Pattern INTEGER = Pattern.compile("\\w+ (TINY|BIG)?INT\\b.*");
  private static final Pattern COMPARABLE =
      Pattern.compile("\\w+ ((TINY|BIG)?INT|(VAR)?(CHAR|BINARY)|DATE|DATETIME|TIME)\\b.*");

  /** A test changes this column, so no list could name all its values. */
  private static final String CHANGED_COLUMN = "many";

  private final ScratchDatabase database;
  private final Random random;
  private final List<Column> columns;

  /** The VALUES clause of each partition; empty for HASH and KEY. */
  private List<String> values = List.of();

  PartitionGenerator(ScratchDatabase database, Random random, List<Column> columns) {
    this.database = database;
    this.random = random;
    this.columns = columns;
  }

  String clause() throws SQLException {
    Column column = pick(columns);
    List<String> expressions = expressions(column);
    List<Column> comparable =
        columns.stream().filter(each -> COMPARABLE.matcher(each.definition()).matches()).toList();
    values = List.of();
    boolean byColumns = expressions.isEmpty() || random.nextInt(3) == 0;
    if (random.nextInt(4) == 0 || (byColumns && comparable.isEmpty())) {
      return "PARTITION BY " + hashed() + " PARTITIONS " + (3 + random.nextInt(5));
    }
    List<String> parts =
        byColumns ? comparable.stream().map(Column::name).toList() : List.of(pick(expressions));
    boolean list =
        random.nextInt(3) == 0 && parts.stream().noneMatch(part -> part.contains(CHANGED_COLUMN));
    List<String> literals =
        byColumns
            ? comparable.stream()
                .map(each -> isInteger(each) ? each.name() : "QUOTE(" + each.name() + ")")
                .toList()
            : parts;
    values = list ? lists(parts, literals) : bounds(parts, literals);
    return "PARTITION BY %s%s (%s)%s %s"
        .formatted(
            list ? "LIST" : "RANGE",
            byColumns ? " COLUMNS" : "",
            String.join(", ", parts),
            random.nextInt(4) == 0 ? " SUBPARTITION BY " + hashed() + " SUBPARTITIONS 3" : "",
            definitions(0, values.size()));
  }

  /** Statements that follow the last {@link #clause} and end with the same partitions. */
  List<String> changes(String table) {
    List<String> commands;
    if (values.isEmpty()) {
      int count = 1 + random.nextInt(2);
      commands = List.of("COALESCE PARTITION " + count, "ADD PARTITION PARTITIONS " + count);
    } else {
      int first = random.nextInt(values.size());
      int end = Math.min(values.size(), first + 2);
      String names = joined(IntStream.range(first, end).mapToObj(i -> "p" + i));
      commands =
          List.of(
              "REORGANIZE PARTITION " + names + " INTO " + definitions(first, end),
              "REBUILD PARTITION p0");
    }
    return commands.stream().map(command -> "ALTER TABLE " + table + " " + command).toList();
  }

  private static boolean isInteger(Column column) {
    return INTEGER.matcher(column.definition()).matches();
  }

  /** None of them overflows for the column's values. */
  private static List<String> expressions(Column column) {
    String type = column.definition().split("[ (]", -1)[1];
    List<String> templates =
        switch (type) {
          case "INT", "TINYINT", "BIGINT" -> List.of("%s", "%s", "%s DIV 3", "ABS(%s %% 7)");
          case "YEAR" -> List.of("%s + 0");
          case "DATE", "DATETIME" ->
              List.of("YEAR(%s)", "TO_DAYS(%s)", "TO_SECONDS(%s)", "MONTH(%s)");
          case "TIMESTAMP" -> List.of("UNIX_TIMESTAMP(%s)");
          case "TIME" -> List.of("HOUR(%s)");
          default -> List.of();
        };
    return templates.stream().map(template -> template.formatted(column.name())).toList();
  }

  private String hashed() {
    String linear = random.nextInt(3) == 0 ? "LINEAR " : "";
    List<String> expressions = expressions(pick(columns));
    return expressions.isEmpty() || random.nextBoolean()
        ? linear + "KEY (" + joined(columns.stream().map(Column::name)) + ")"
        : linear + "HASH (" + pick(expressions) + ")";
  }

  /** One tuple of literals for each distinct value, in ascending order. */
  private List<String> distinct(List<String> parts, List<String> literals, boolean withNull)
      throws SQLException {
    String query =
        "SELECT LPAD(DENSE_RANK() OVER (ORDER BY %s), 4, 0), %s FROM #table WHERE %s"
            .formatted(
                String.join(", ", parts),
                joined(
                    literals.stream()
                        .map(literal ->
                            "CONVERT("
                                + literal
                                + (literal.startsWith("QUOTE")
                                    ? " USING utf8mb4)"
                                    : " + 0, CHAR)"))),
                withNull
                    ? "TRUE"
                    : parts.stream()
                        .map(part -> part + " IS NOT NULL")
                        .collect(Collectors.joining(" AND ")));
    Map<String, String> byRank = new TreeMap<>();
    for (String row : database.text(new Query(query), PLAIN).rows()) {
      byRank.putIfAbsent(row.substring(0, 4), row.substring(5).replace('|', ','));
    }
    return List.copyOf(byRank.values());
  }

  private List<String> bounds(List<String> parts, List<String> literals) throws SQLException {
    List<String> all = distinct(parts, literals, false);
    Stream<String> chosen = all.stream().filter(_ -> random.nextInt(all.size()) < 5);
    return Stream.concat(chosen, Stream.of(joined(parts.stream().map(_ -> "MAXVALUE"))))
        .map(bound -> "VALUES LESS THAN (" + bound + ")")
        .toList();
  }

  private List<String> lists(List<String> parts, List<String> literals) throws SQLException {
    Map<Integer, List<String>> groups = new TreeMap<>();
    for (String value : distinct(parts, literals, true)) {
      groups
          .computeIfAbsent(random.nextInt(4), _ -> new ArrayList<>())
          .add(parts.size() > 1 ? "(" + value + ")" : value);
    }
    return groups.values().stream()
        .map(group -> "VALUES IN (" + String.join(", ", group) + ")")
        .toList();
  }

  private String definitions(int first, int end) {
    return "("
        + joined(IntStream.range(first, end).mapToObj(i -> "PARTITION p" + i + " " + values.get(i)))
        + ")";
  }

  private static String joined(Stream<String> items) {
    return items.collect(Collectors.joining(", "));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
