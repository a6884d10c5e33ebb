package io.polarj.verify.statements;

import io.polarj.verify.statements.TableShape.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Generates the clauses of one ALTER TABLE, in random order. Names come from small pools, so that a
 * clause often takes the name that another one releases. Most statements are valid.
 */
final class AlterClauses {
  private static final List<String> COLUMN_NAMES = List.of("a", "b", "c", "d", "e", "f", "g", "h");
  private static final List<String> INDEX_NAMES = List.of("k1", "k2", "k3", "k4", "k5");
  private static final List<String> CHECK_NAMES = List.of("c1", "c2", "c3", "c4");
  private static final List<String> FOREIGN_KEY_NAMES = List.of("f1", "f2", "f3");
  private static final int WRONG_NAME_PERCENT = 2;

  /** The names of one kind of object, while the statement is generated. */
  private final class Names {
    private final List<String> pool;
    private final List<String> untouched;
    private final List<String> released = new ArrayList<>();
    private final List<String> unused;

    Names(List<String> pool, List<String> existing) {
      this.pool = pool;
      untouched = dice.shuffled(existing);
      unused = dice.shuffled(pool);
      unused.removeAll(existing);
    }

    /** An old name that no other clause has changed. */
    String old() {
      return untouched.isEmpty() || dice.percent(WRONG_NAME_PERCENT)
          ? dice.pick(pool)
          : untouched.removeLast();
    }

    String release() {
      released.add(old());
      return released.getLast();
    }

    String fresh() {
      if (!released.isEmpty() && dice.percent(65)) {
        return released.removeFirst();
      }
      return unused.isEmpty() || dice.percent(WRONG_NAME_PERCENT)
          ? dice.pick(pool)
          : unused.removeLast();
    }

    boolean available() {
      return !untouched.isEmpty();
    }
  }

  private final Dice dice;
  private final TableShape table;
  private final boolean hasParent;
  private final Names columns;
  private final Names indexes;
  private final Names checks;
  private final Names foreignKeys;
  private final List<Column> newColumns;
  private final List<String> clauses = new ArrayList<>();

  AlterClauses(Dice dice, TableShape table, boolean hasParent) {
    this.dice = dice;
    this.table = table;
    this.hasParent = hasParent;
    columns = new Names(COLUMN_NAMES, table.columns().stream().map(Column::name).toList());
    indexes = new Names(INDEX_NAMES, table.indexes());
    checks = new Names(CHECK_NAMES, table.checks());
    foreignKeys = new Names(FOREIGN_KEY_NAMES, table.foreignKeys());
    newColumns = new ArrayList<>(table.columns());
  }

  String generate() {
    int count = dice.between(1, 4);
    while (clauses.size() < count) {
      switch (dice.below(12)) {
        case 0, 1 -> clauses.add("ADD " + newColumn() + position());
        case 2, 3, 4, 5, 6 -> changeColumn();
        case 7, 8 -> clauses.add("ADD " + newIndexOrConstraint());
        case 9 -> changeIndex();
        case 10 -> changeConstraint();
        default -> changeTable();
      }
    }
    return String.join(", ", dice.shuffled(clauses));
  }

  String newColumn() {
    String definition = dice.percent(15) ? generatedColumn() : definition(ColumnType.random(dice));
    return define(columns.fresh(), definition);
  }

  String newIndexOrConstraint() {
    if (hasParent && dice.percent(45)) {
      return "%sFOREIGN KEY (%s) REFERENCES p (id)%s"
          .formatted(
              dice.maybe(70, "CONSTRAINT " + foreignKeys.fresh() + " "),
              integerColumn(),
              dice.maybe(30, " ON DELETE " + dice.pick("CASCADE", "SET NULL")));
    }
    if (dice.percent(22)) {
      return "%sCHECK (%s %s)%s"
          .formatted(
              dice.maybe(70, "CONSTRAINT " + checks.fresh() + " "),
              integerColumn(),
              dice.pick("<> 7", "< 100", ">= 0"),
              dice.maybe(15, " NOT ENFORCED"));
    }
    List<Column> indexable =
        newColumns.stream()
            .filter(column -> ColumnType.of(column.definition()) != ColumnType.JSON)
            .toList();
    String parts =
        indexable.isEmpty()
            ? "id"
            : dice.some(2, indexable).stream().map(this::keyPart).collect(Collectors.joining(", "));
    return "%sKEY %s(%s)"
        .formatted(dice.maybe(35, "UNIQUE "), dice.maybe(75, indexes.fresh() + " "), parts);
  }

  private String keyPart(Column column) {
    ColumnType type = ColumnType.of(column.definition());
    if (type == ColumnType.INTEGER && dice.percent(6)) {
      return "(" + column.name() + " + 1)";
    }
    boolean prefix = type.isLarge() || (type == ColumnType.STRING && dice.percent(25));
    return column.name() + (prefix ? "(2)" : "") + dice.maybe(10, " DESC");
  }

  private void changeColumn() {
    if (!columns.available()) {
      return;
    }
    switch (dice.below(8)) {
      case 0, 1 -> clauses.add("DROP COLUMN " + remove(columns.release()).name());
      case 2 -> rename(remove(columns.release()), columns.fresh());
      case 3, 4 -> rotateColumns();
      case 5, 6 -> {
        Column old = remove(columns.old());
        clauses.add("MODIFY " + define(old.name(), changedDefinition(old)) + position());
      }
      default -> {
        Column column = find(columns.old());
        String value = defaultValue(ColumnType.of(column.definition()));
        clauses.add("ALTER " + column.name() + dice.pick(" DROP DEFAULT", " SET" + value));
      }
    }
  }

  /** A swap, a longer cycle, a chain, or a rename onto a dropped column. */
  private void rotateColumns() {
    List<Column> moved = new ArrayList<>();
    for (int count = dice.between(2, 3); count > 0 && columns.available(); count--) {
      moved.add(remove(columns.old()));
    }
    for (int i = 0; i + 1 < moved.size(); i++) {
      rename(moved.get(i), moved.get(i + 1).name());
    }
    switch (dice.below(4)) {
      case 0 -> clauses.add("DROP COLUMN " + moved.getLast().name());
      case 1 -> rename(moved.getLast(), columns.fresh());
      default -> rename(moved.getLast(), moved.getFirst().name());
    }
  }

  private void rename(Column old, String name) {
    if (dice.percent(55)) {
      define(name, old.definition());
      clauses.add("RENAME COLUMN " + old.name() + " TO " + name);
    } else {
      clauses.add("CHANGE " + old.name() + " " + define(name, changedDefinition(old)) + position());
    }
  }

  private void changeIndex() {
    if (!indexes.available()) {
      return;
    }
    switch (dice.below(5)) {
      case 0, 1 -> clauses.add("DROP KEY " + indexes.release());
      case 2 -> clauses.add("RENAME KEY " + indexes.release() + " TO " + indexes.fresh());
      case 3 -> clauses.add("ALTER INDEX " + indexes.old() + dice.pick(" INVISIBLE", " VISIBLE"));
      default -> {
        String first = indexes.old();
        String second = indexes.available() ? indexes.old() : indexes.fresh();
        clauses.add("RENAME KEY " + first + " TO " + second);
        if (table.indexes().contains(second)) {
          clauses.add(dice.pick("RENAME KEY " + second + " TO " + first, "DROP KEY " + second));
        }
      }
    }
  }

  private void changeConstraint() {
    if (foreignKeys.available()) {
      clauses.add(dice.pick("DROP FOREIGN KEY ", "DROP CONSTRAINT ") + foreignKeys.release());
    } else if (checks.available() && dice.percent(70)) {
      clauses.add(dice.pick("DROP CHECK ", "DROP CONSTRAINT ") + checks.release());
    } else if (checks.available()) {
      clauses.add("ALTER CHECK " + checks.old() + dice.pick(" ENFORCED", " NOT ENFORCED"));
    }
  }

  private void changeTable() {
    switch (dice.below(6)) {
      case 0 -> clauses.add("DROP PRIMARY KEY");
      case 1 -> {
        clauses.add("DROP PRIMARY KEY");
        clauses.add("ADD PRIMARY KEY (" + anyColumn() + dice.maybe(50, ", id") + ")");
      }
      case 2 -> clauses.add("AUTO_INCREMENT = " + dice.between(1, 30));
      case 3 -> clauses.add("CONVERT TO CHARACTER SET " + dice.pick("latin1", "utf8mb4"));
      case 4 -> clauses.add("COMMENT = 'note'");
      default -> clauses.add("FORCE");
    }
  }

  private String changedDefinition(Column old) {
    if (old.generated() && dice.percent(70)) {
      return generatedColumn();
    }
    return definition(dice.percent(65) ? ColumnType.of(old.definition()) : ColumnType.random(dice));
  }

  private String definition(ColumnType type) {
    return type.type(dice)
        + dice.maybe(30, " NOT NULL")
        + dice.maybe(30, defaultValue(type))
        + dice.maybe(type.isLarge() ? 0 : 6, " UNIQUE");
  }

  private String defaultValue(ColumnType type) {
    String literal = type.literal(dice);
    return " DEFAULT " + (type.isLarge() || dice.percent(8) ? "(" + literal + ")" : literal);
  }

  private String generatedColumn() {
    String expression = dice.pick("INT AS (%s + 1)", "BIGINT AS (%s * 2)", "CHAR(20) AS (HEX(%s))");
    return expression.formatted(integerColumn()) + dice.pick(" VIRTUAL", " STORED");
  }

  private String position() {
    return dice.maybe(25, dice.percent(30) ? " FIRST" : " AFTER " + anyColumn());
  }

  private String define(String name, String definition) {
    newColumns.add(new Column(name, definition));
    return name + " " + definition;
  }

  private Column find(String name) {
    return table.columns().stream()
        .filter(column -> column.name().equals(name))
        .findFirst()
        .orElse(new Column(name, "INT"));
  }

  private Column remove(String name) {
    Column old = find(name);
    newColumns.remove(old);
    return old;
  }

  private String anyColumn() {
    return newColumns.isEmpty() ? "id" : dice.pick(newColumns).name();
  }

  private String integerColumn() {
    List<Column> integers =
        newColumns.stream()
            .filter(column -> ColumnType.of(column.definition()) == ColumnType.INTEGER)
            .toList();
    return integers.isEmpty() ? "id" : dice.pick(integers).name();
  }
}
