package io.polarj.verify.soak;

import io.polarj.bench.jdbc.TimedRun;
import java.sql.SQLException;
import java.util.List;

/** Creates, uses and drops objects whose names never repeat. Not thread-safe. */
final class DdlClient implements TimedRun.Client {
  /** One statement per line. {@code #} stands for the new name, and {@code $} for the engine. */
  private static final List<String> SCRIPTS =
      List.of(
          """
          CREATE TABLE # (id INT AUTO_INCREMENT PRIMARY KEY, c# INT, body TEXT) ENGINE=$
          INSERT INTO # VALUES (NULL, 1, 'a'), (NULL, 2, REPEAT('b', 20000))
          CREATE INDEX i# ON # (c#)
          SELECT * FROM # WHERE c# = 2
          RENAME TABLE # TO r#
          TRUNCATE TABLE r#
          DROP TABLE r#
          """,
          """
          ALTER TABLE altered_$ ADD COLUMN # INT DEFAULT 7
          CREATE INDEX # ON altered_$ (#)
          SELECT SUM(#) FROM altered_$
          ALTER TABLE altered_$ DROP COLUMN #
          """,
          """
          CREATE DATABASE #
          CREATE TABLE #.t (id INT PRIMARY KEY) ENGINE=$ PARTITION BY HASH (id) PARTITIONS 2
          CREATE TRIGGER #.g BEFORE INSERT ON #.t FOR EACH ROW SET NEW.id = NEW.id + 1
          INSERT INTO #.t VALUES (1), (2)
          ANALYZE TABLE #.t
          SELECT COUNT(*) FROM #.t
          DROP DATABASE #
          """,
          """
          CREATE VIEW # AS SELECT id FROM account_$ WHERE id < 5
          CREATE PROCEDURE #() SELECT COUNT(*) FROM #
          CREATE USER # ACCOUNT LOCK
          GRANT SELECT ON # TO #
          CALL #()
          SELECT * FROM #
          DROP USER #
          DROP PROCEDURE #
          DROP VIEW #
          """,
          """
          CREATE INDEX # ON document_$ (id, crc) INVISIBLE
          DROP INDEX # ON document_$
          """);

  private final Client primary;
  private final Client proxy;
  private int count;

  DdlClient(SoakCluster cluster) {
    primary = new Client(cluster.primary());
    proxy = new Client(cluster.proxy());
  }

  @Override
  public void runTransaction() throws SQLException {
    int number = count++;
    String engine = SoakData.ENGINES.get(number / SCRIPTS.size() % SoakData.ENGINES.size());
    String script =
        SCRIPTS.get(number % SCRIPTS.size()).replace("#", "o" + number).replace("$", engine);
    for (String sql : script.lines().toList()) {
      // The proxy sends queries to the replicas, which then open the object too.
      (sql.startsWith("SELECT") ? proxy : primary).run(sql);
    }
  }

  @Override
  public void close() throws SQLException {
    try (primary) {
      proxy.close();
    }
  }
}
