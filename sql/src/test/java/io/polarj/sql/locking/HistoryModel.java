package io.polarj.sql.locking;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Random statements on a parent and a child table, and their results in a serial execution. */
final class HistoryModel {
  /** Wide rows and index entries make the workload split and merge leaves. */
  static final List<String> SCHEMA =
      List.of(
          "DROP TABLE IF EXISTS child",
          "DROP TABLE IF EXISTS parent",
          "CREATE TABLE parent (id INT PRIMARY KEY)",
          """
          CREATE TABLE child (id INT PRIMARY KEY, parent INT NOT NULL, tag INT NOT NULL UNIQUE,
            v INT NOT NULL, pad VARBINARY(2000), KEY (parent, pad),
            FOREIGN KEY (parent) REFERENCES parent (id) ON DELETE CASCADE)
          """);

  /** The result of a statement that violates a unique or foreign key. */
  static final String VIOLATION = "constraint violation";

  private static final int PARENTS = 12;
  private static final int CHILDREN = 120;

  /** {@code serial} applies the statement to a model and returns its rows or its update count. */
  record Operation(String sql, Function<HistoryModel, Object> serial) {}

  private record Child(int id, int parent, int tag, int v) {}

  private final Set<Integer> parents = new HashSet<>();
  private final Map<Integer, Child> children = new TreeMap<>();

  static Operation random(Random random) {
    int id = random.nextInt(CHILDREN);
    int parent = random.nextInt(PARENTS);
    int tag = random.nextInt(2 * CHILDREN);
    int v = random.nextInt(1_000_000);
    String range = "id BETWEEN " + id + " AND " + (id + 5);
    Predicate<Child> inRange = child -> child.id >= id && child.id <= id + 5;
    return switch (random.nextInt(20)) {
      case 0 -> select("id = " + id, child -> child.id == id, false);
      case 1, 2 -> select(range, inRange, random.nextBoolean());
      case 3, 4 -> select("parent = " + parent, child -> child.parent == parent, false);
      case 5 -> select("tag = " + tag, child -> child.tag == tag, false);
      case 6, 7 ->
          new Operation(
              "UPDATE child SET v = " + v + " WHERE " + range,
              model ->
                  model.update(inRange, child -> new Child(child.id, child.parent, child.tag, v)));
      case 8, 9 ->
          new Operation(
              "UPDATE child SET parent = %d, tag = %d WHERE id = %d".formatted(parent, tag, id),
              model ->
                  model.update(
                      child -> child.id == id, child -> new Child(id, parent, tag, child.v)));
      case 10 -> new Operation("DELETE FROM child WHERE " + range, model -> model.delete(inRange));
      case 11, 12 -> v % 5 == 0 ? deleteParent(parent) : insertParent(parent);
      default -> insertChild(id, parent, tag, v);
    };
  }

  static Operation insertParent(int id) {
    return new Operation(
        "INSERT INTO parent VALUES (" + id + ")", model -> model.parents.add(id) ? 1 : VIOLATION);
  }

  private static Operation deleteParent(int id) {
    return new Operation(
        "DELETE FROM parent WHERE id = " + id,
        model -> {
          model.delete(child -> child.parent == id);
          return model.parents.remove(id) ? 1 : 0;
        });
  }

  static Operation insertChild(int id, int parent, int tag, int v) {
    return new Operation(
        "INSERT INTO child VALUES (%d, %d, %d, %d, REPEAT('x', 2000))"
            .formatted(id, parent, tag, v),
        model ->
            model.children.containsKey(id)
                ? VIOLATION
                : model.store(List.of(new Child(id, parent, tag, v))));
  }

  static Operation selectAll() {
    return select("TRUE", child -> true, false);
  }

  private static Operation select(String where, Predicate<Child> matches, boolean descending) {
    return new Operation(
        "SELECT id, parent, tag, v FROM child WHERE "
            + where
            + (descending ? " ORDER BY id DESC" : " ORDER BY id"),
        model -> {
          List<List<Integer>> rows =
              model.children.values().stream()
                  .filter(matches)
                  .map(child -> List.of(child.id, child.parent, child.tag, child.v))
                  .toList();
          return descending ? rows.reversed() : rows;
        });
  }

  private Object update(Predicate<Child> matches, UnaryOperator<Child> change) {
    return store(children.values().stream().filter(matches).map(change).toList());
  }

  private Object store(List<Child> rows) {
    for (Child row : rows) {
      if (!parents.contains(row.parent)
          || children.values().stream()
              .anyMatch(other -> other.id != row.id && other.tag == row.tag)) {
        return VIOLATION;
      }
    }
    rows.forEach(row -> children.put(row.id, row));
    return rows.size();
  }

  private int delete(Predicate<Child> matches) {
    int before = children.size();
    children.values().removeIf(matches);
    return before - children.size();
  }
}
