package io.polarj.verify.statements;

import io.polarj.verify.statements.TableShape.Column;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Fills a table, then alternates ALTER TABLE with inserts and reads of its rows and definition. */
final class AlterHistory {
  private static final int ALTERS = 3;
  private static final Set<Integer> ALGORITHM_REFUSED = Set.of(1845, 1846, 4092);

  private final Dice dice;
  private final Recording history;
  private final boolean temporary;
  private final boolean hasParent;
  private TableShape table;
  private int rows;

  AlterHistory(Dice dice, Recording history) {
    this.dice = dice;
    this.history = history;
    temporary = dice.percent(15);
    hasParent = !temporary && dice.percent(20);
  }

  void generate() throws SQLException {
    if (hasParent) {
      history.run("CREATE TABLE p (id INT PRIMARY KEY)");
      history.run("INSERT INTO p VALUES (0), (1), (2), (3), (7), (20)");
    }
    if (history.run(createTable()).failed()) {
      return;
    }
    readDefinition();
    insert("INSERT IGNORE", 4);
    boolean hasChild = !temporary && dice.percent(12);
    if (hasChild) {
      history.run("CREATE TABLE child (r INT, FOREIGN KEY (r) REFERENCES t (id))");
    }
    if (dice.percent(15)) {
      history.run("SET sql_mode = ''");
    }
    for (int i = 0; i < ALTERS; i++) {
      alter();
    }
    if (hasChild) {
      history.run("SHOW CREATE TABLE child");
    }
    readIndex();
    readCatalog();
  }

  private String createTable() {
    AlterClauses clauses = new AlterClauses(dice, TableShape.parse(List.of()), hasParent);
    List<String> parts = new ArrayList<>();
    parts.add(
        "id INT" + dice.pick(" PRIMARY KEY", " PRIMARY KEY", " PRIMARY KEY AUTO_INCREMENT", ""));
    for (int count = dice.between(2, 4); count > 0; count--) {
      parts.add(clauses.newColumn());
    }
    for (int count = dice.below(4); count > 0; count--) {
      parts.add(clauses.newIndexOrConstraint());
    }
    return "CREATE %sTABLE t (%s)"
        .formatted(temporary ? "TEMPORARY " : "", String.join(", ", parts));
  }

  private void alter() throws SQLException {
    String sql = "ALTER TABLE t " + new AlterClauses(dice, table, hasParent).generate();
    // PolarJ stores virtual columns, so it cannot add or change them instantly.
    boolean generated =
        sql.contains(" AS (") || table.columns().stream().anyMatch(Column::generated);
    String algorithm = dice.pick("COPY", "INPLACE", generated ? "COPY" : "INSTANT");
    Outcome outcome = history.run(sql + dice.maybe(35, ", ALGORITHM = " + algorithm));
    if (ALGORITHM_REFUSED.contains(outcome.error())) {
      // PolarJ runs more operations instantly or in place.
      history.retract();
      return;
    }
    if (!outcome.failed()) {
      readDefinition();
      insert(dice.pick("INSERT", "INSERT", "INSERT IGNORE"), 1);
    }
    history.run("SELECT * FROM t");
  }

  private void readDefinition() throws SQLException {
    if (history.run("SHOW CREATE TABLE t") instanceof Outcome.Rows(List<String> lines)) {
      table = TableShape.parse(lines);
    }
  }

  private void insert(String verb, int count) throws SQLException {
    List<Column> columns =
        table.columns().stream()
            .filter(column -> !column.generated() && (count > 1 || dice.percent(80)))
            .toList();
    String values =
        dice.list(
            count,
            count,
            () -> columns.stream().map(this::value).collect(Collectors.joining(", ", "(", ")")));
    String names = columns.stream().map(Column::name).collect(Collectors.joining(", "));
    history.run("%s INTO t (%s) VALUES %s".formatted(verb, names, values));
  }

  private String value(Column column) {
    ColumnType type = ColumnType.of(column.definition());
    if (column.name().equals("id") && type == ColumnType.INTEGER) {
      return String.valueOf(++rows);
    }
    return dice.percent(column.definition().contains("NOT NULL") ? 2 : 12)
        ? "NULL"
        : type.literal(dice);
  }

  private void readIndex() throws SQLException {
    if (!table.indexes().isEmpty()) {
      Column column = dice.pick(table.columns());
      history.run(
          "SELECT %s FROM t FORCE INDEX (%s) WHERE %1$s IS NOT NULL"
              .formatted(column.name(), dice.pick(table.indexes())));
    }
  }

  private void readCatalog() throws SQLException {
    String view =
        dice.pick(
            "column_name, ordinal_position, is_nullable, column_key, collation_name"
                + " FROM information_schema.columns",
            "index_name, seq_in_index, column_name, non_unique, sub_part, is_visible"
                + " FROM information_schema.statistics",
            "constraint_name, constraint_type, enforced FROM information_schema.table_constraints",
            "constraint_name, column_name, referenced_column_name"
                + " FROM information_schema.key_column_usage");
    history.run("SELECT " + view + " WHERE table_schema = 'case_db' AND table_name = 't'");
  }
}
