package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.ReplicaEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.sql.session.TestSessions;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DDL does not wait for a standby's readers, so it can arrive while a statement is planned. */
class StandbyPlanningTest {
  private PrimaryEngine primary;
  private SqlFixture source;
  private ReplicaEngine standby;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    primary = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    source = new SqlFixture(primary);
    source.runAll(
        "CREATE TABLE a (id INT PRIMARY KEY, note VARCHAR(9), k INT, n INT, KEY by_k (k))",
        "CREATE TABLE b (n INT, k INT, id INT PRIMARY KEY)",
        "INSERT INTO a VALUES (1, 'x', 1, 10), (2, 'y', 2, 20), (3, 'z', 3, 30)",
        "INSERT INTO b VALUES (7, 1, 1), (8, 2, 2), (9, 3, 3)");
    primary.redo().hold(() -> 0);
    standby = ReplicaEngine.open(new LocalFileSystem(directory, true), EngineConfig.small());
    primary.bounds().flushBound(standby::appliedLsn);
    primary.kernel().checkpointer().take();
    catchUp();
    standby.serve();
  }

  @AfterEach
  void stop() {
    primary.bounds().flushBound(() -> Long.MAX_VALUE);
    standby.close();
    primary.close();
  }

  private void catchUp() {
    primary.kernel().redo().flush();
    standby.applyTo(primary.redo().durableLsn());
  }

  @Test
  void temporaryTablesNeedNoMetadataLocks() {
    SqlFixture reader = new SqlFixture(standby);
    reader.runAll("CREATE TEMPORARY TABLE a (id INT)", "ALTER TABLE a ADD n INT");
    assertThat(reader.query("SELECT COUNT(n) FROM a")).isEqualTo("0");
    reader.run("DROP TEMPORARY TABLE a");
    assertThat(reader.query("SELECT COUNT(n) FROM a")).isEqualTo("3");
  }

  /** A statement opens its table to lock it, then to estimate it, then to read it. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | RENAME TABLE a TO z, b TO a, z TO b | 15
          2 | RENAME TABLE a TO z, b TO a, z TO b | 15
          1 | ALTER TABLE a DROP INDEX by_k       | 30
          2 | ALTER TABLE a DROP INDEX by_k       | 30
          1 | ALTER TABLE a DROP COLUMN note      | 30
          2 | ALTER TABLE a DROP COLUMN note      | 30
          """)
  void aStatementIsPlannedAgain(int opens, String ddl, String sum) {
    Engine engine =
        afterOpens(
            opens,
            () -> {
              source.run(ddl);
              catchUp();
            });
    assertThat(new SqlFixture(engine).query("SELECT SUM(n) FROM a WHERE k < 3 AND n > 0"))
        .isEqualTo(sum);
  }

  /** The standby's engine, which runs the action once after that many calls of openTable. */
  private Engine afterOpens(int opens, Runnable action) {
    AtomicInteger calls = new AtomicInteger();
    InvocationHandler handler =
        (_, method, arguments) -> {
          try {
            Object result = method.invoke(standby, arguments);
            if (method.getName().equals("openTable") && calls.incrementAndGet() == opens) {
              action.run();
            }
            return result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return TestSessions.intercepted(handler);
  }
}
