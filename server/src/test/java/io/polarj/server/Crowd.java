package io.polarj.server;

import io.polarj.sql.protocol.RawClient;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Statements that fit into the heap alone, but not when many clients run them at once. The crowds
 * run in this order, and each finds the tables of the earlier ones.
 */
@NullMarked
enum Crowd {
  READERS("SELECT body FROM huge WHERE id = 1") {
    @Override
    void prepare(RawClient root, List<RawClient> clients) throws IOException {
      root.run("CREATE TABLE huge (id INT PRIMARY KEY, n INT, body LONGTEXT)");
      root.run("INSERT INTO huge VALUES (1, 0, CONCAT('€', SPACE(8000000)))");
    }
  },
  /** The long row comes after many short ones. */
  LONG_SCANS("SELECT COUNT(*) FROM huge WHERE body = 'none'") {
    @Override
    void prepare(RawClient root, List<RawClient> clients) throws IOException {
      root.run(
          "INSERT INTO huge SELECT -1024 * a.id - 32 * b.id - c.id, 0, '' FROM numbers a, numbers b, numbers c WHERE a.id < 10");
    }
  },
  OLD_VERSIONS("SELECT 1 FROM huge WHERE id = 1 AND body = ''") {
    @Override
    void prepare(RawClient root, List<RawClient> clients) throws IOException {
      for (RawClient client : clients) {
        client.run("START TRANSACTION WITH CONSISTENT SNAPSHOT");
      }
      root.run("UPDATE huge SET body = 'short' WHERE id = 1");
    }
  },
  /** Batches decode many long values at once. */
  COLUMN_SCANS("SELECT MAX(LENGTH(body)) FROM mail") {
    @Override
    void prepare(RawClient root, List<RawClient> clients) throws IOException {
      root.run("CREATE TABLE mail (id INT PRIMARY KEY, body TEXT)");
      root.run(
          "INSERT INTO mail SELECT 32 * a.id + b.id, CONCAT(a.id, SPACE(60000), b.id) FROM numbers a, numbers b WHERE a.id < 6");
      for (RawClient client : clients) {
        client.run("SET polarj_batch_execution = FORCED");
      }
    }
  },
  SYSTEM_TABLES(
      "SELECT STRAIGHT_JOIN 1 FROM information_schema.COLUMNS c0 %s WHERE c0.TABLE_NAME = 'choices' LIMIT 1"
          .formatted(
              IntStream.range(1, 8)
                  .mapToObj(
                      "JOIN information_schema.COLUMNS c%1$d ON c%1$d.TABLE_NAME = c0.TABLE_NAME"
                          ::formatted)
                  .collect(Collectors.joining(" ")))) {
    @Override
    void prepare(RawClient root, List<RawClient> clients) throws IOException {
      String members =
          IntStream.range(0, 4000).mapToObj("'%0250d'"::formatted).collect(Collectors.joining(","));
      root.run("CREATE TABLE choices (c ENUM(" + members + "))");
    }
  },
  REBUILDS("ALTER TABLE own# ADD KEY (n), FORCE") {
    @Override
    void prepare(RawClient root, List<RawClient> clients) throws IOException {
      for (int i = 0; i < SIZE; i++) {
        root.run("CREATE TABLE own" + i + " (id INT PRIMARY KEY, n INT, body LONGBLOB)");
        root.run("INSERT INTO own" + i + " VALUES (1, 0, SPACE(4000000))");
      }
    }
  },
  ROLLBACKS("ROLLBACK") {
    @Override
    void prepare(RawClient root, List<RawClient> clients) throws IOException {
      for (int i = 0; i < SIZE; i++) {
        clients.get(i).run("BEGIN");
        clients.get(i).run("UPDATE own" + i + " SET n = 1");
      }
    }
  };

  static final int SIZE = 40;

  /** The others write hundreds of megabytes, and take too long for every run. */
  static final Set<Crowd> READING = EnumSet.range(READERS, SYSTEM_TABLES);

  private final String statement;

  Crowd(String statement) {
    this.statement = statement;
  }

  /** {@code #} stands for the client's number. */
  String statement(int client) {
    return statement.replace("#", Integer.toString(client));
  }

  abstract void prepare(RawClient root, List<RawClient> clients) throws IOException;
}
