package io.polarj.server.migrate;

import static io.polarj.server.migrate.Servers.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * Tables on a source with each kind of key, and random changes to them. {@code -Dpolarj.seed=N}
 * selects other changes.
 */
final class MovingTables {
  static final String DATABASE = "moving";
  static final int ROUNDS = Boolean.getBoolean("polarj.campaign") ? 50 : 3;

  private static final int KEYS = 40;

  /** Each question mark becomes a random key. */
  private static final List<String> CHANGES =
      List.of(
          "INSERT IGNORE INTO parent VALUES (?, ?)",
          "UPDATE IGNORE parent SET u = ? WHERE id = ?",
          "UPDATE IGNORE parent SET id = ? WHERE id = ?",
          "DELETE FROM parent WHERE id = ?",
          "UPDATE IGNORE swapped SET u = u + 100 WHERE id = ?; UPDATE IGNORE swapped SET u = ? WHERE id = ?",
          "UPDATE IGNORE swapped SET id = -? WHERE id = ?",
          "DELETE FROM huge WHERE id = 18446744073709551615 - ?",
          "REPLACE INTO huge (n) VALUES (?)",
          "UPDATE pairs SET n = ? WHERE a = ? DIV 2",
          "UPDATE named SET n = ? WHERE name = '?'",
          "DELETE FROM keyless WHERE n = ?",
          "XA START 'm'; UPDATE pairs SET n = ? WHERE b = ?; XA END 'm'; XA PREPARE 'm'; XA COMMIT 'm'");

  private final int port;
  private final Random random = new Random(Long.getLong("polarj.seed", 1));

  /** The copy takes the largest tables first, so it ends with second_last and last. */
  MovingTables(int port) {
    this.port = port;
    run(
        port,
        "DROP DATABASE IF EXISTS moving",
        "CREATE DATABASE moving",
        "USE moving",
        "CREATE TABLE keyless AS WITH RECURSIVE r (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM r WHERE n < "
            + KEYS
            + ") SELECT n FROM r",
        "CREATE TABLE parent (id INT PRIMARY KEY, u INT UNIQUE) SELECT n id, n u FROM keyless",
        "CREATE TABLE swapped (id INT PRIMARY KEY, u INT UNIQUE) SELECT * FROM parent",
        "CREATE TABLE child (id INT PRIMARY KEY, FOREIGN KEY (id) REFERENCES parent (id) ON DELETE CASCADE ON UPDATE CASCADE)",
        "CREATE TABLE grandchild (id INT PRIMARY KEY, c INT, FOREIGN KEY (c) REFERENCES child (id) ON DELETE SET NULL ON UPDATE CASCADE)",
        "INSERT INTO child SELECT id FROM parent",
        "INSERT INTO grandchild SELECT id, id FROM child",
        "CREATE TABLE huge (id BIGINT UNSIGNED DEFAULT 7 PRIMARY KEY, n INT) SELECT 18446744073709551615 - n id, n FROM keyless",
        "CREATE TABLE pairs (a INT, b INT, n INT, PRIMARY KEY (a, b)) SELECT n DIV 2 a, n b, n FROM keyless",
        "CREATE TABLE named (name CHAR(3) PRIMARY KEY, n INT) SELECT n name, n FROM keyless",
        "CREATE TABLE second_last AS SELECT n FROM keyless LIMIT 2",
        "CREATE TABLE last (n INT)",
        "ANALYZE TABLE keyless, parent, swapped, child, grandchild, huge, pairs, named, second_last, last");
  }

  /** Runs a random half of the kinds of change, three times each. */
  void change() {
    List<String> statements = new ArrayList<>(List.of("USE moving"));
    for (String change : CHANGES) {
      for (int i = random.nextInt(2) * 3; i > 0; i--) {
        statements.add("SET binlog_row_image = " + (random.nextBoolean() ? "FULL" : "MINIMAL"));
        statements.addAll(
            List.of(
                Pattern.compile("\\?")
                    .matcher(change)
                    .replaceAll(_ -> String.valueOf(random.nextInt(KEYS)))
                    .split("; ")));
      }
    }
    run(port, statements.toArray(String[]::new));
  }
}
