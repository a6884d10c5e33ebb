package io.polarj.verify.operator;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Generates the writes of a history, most of which create or release cold objects. */
@NullMarked
record Statements(Estate estate, Call call, Site site, Volume volume, int port) {
  static final List<String> TABLES = List.of("t", "u");

  static Statements on(Estate estate, Call call, Site site, Volume volume) throws IOException {
    return new Statements(
        estate, call, site, volume, Objects.requireNonNull(site.served().get(volume)));
  }

  void any() throws SQLException {
    String table = estate.any(TABLES);
    if (!volume.rows().tables().containsKey(table)) {
      create(table, !estate.oneIn(5));
      return;
    }
    switch (estate.below(7)) {
      case 0, 1 -> drop(table);
      case 2 -> insert(table);
      case 3 -> run("ALTER TABLE s.%s ENGINE=XENGINE COLD_STORAGE=0", table);
      case 4 -> run("OPTIMIZE TABLE s.%s", table);
      default -> {
        insert(table);
        moveToColdStore(table);
      }
    }
  }

  void create(String table, boolean cold) throws SQLException {
    run("CREATE TABLE s.%s (id BIGINT PRIMARY KEY, copy BIGINT NOT NULL, KEY (copy))", table);
    changed(table, List.of());
    insert(table);
    if (cold) {
      moveToColdStore(table);
    }
  }

  void dropAll() throws SQLException {
    for (String table : volume.rows().tables().keySet()) {
      drop(table);
    }
  }

  private void drop(String table) throws SQLException {
    run("DROP TABLE s.%s", table);
    changed(table, null);
  }

  private void moveToColdStore(String table) throws SQLException {
    run("ALTER TABLE s.%s ENGINE=XENGINE COLD_STORAGE=1, FORCE", table);
  }

  /** No two states of a history have the same rows. */
  private void insert(String table) throws SQLException {
    long id = estate.states.size();
    run("INSERT INTO s.%s VALUES (" + id + ", " + id + ")", table);
    changed(
        table,
        Stream.concat(volume.rows().tables().getOrDefault(table, List.of()).stream(), Stream.of(id))
            .toList());
  }

  private void changed(String table, @Nullable List<Long> ids) {
    volume.content = volume.content.with(volume.rows().with(table, ids));
    estate.states.add(volume.rows());
  }

  private void run(String pattern, String table) throws SQLException {
    String text = pattern.replace("%s", table);
    if (estate.oneIn(20)) {
      call.then("sql --port --execute")
          .option("--port", port)
          .option("--execute", text)
          .require(site);
      return;
    }
    System.out.println("$ %s, %s: %s".formatted(site, volume.name, text));
    try (Statement statement = site.statement(port)) {
      statement.execute(text);
    }
  }
}
