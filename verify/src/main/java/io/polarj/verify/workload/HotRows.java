package io.polarj.verify.workload;

import io.polarj.platform.random.RandomStream;
import io.polarj.sql.error.SqlError;
import io.polarj.testbed.site.SqlPort;
import io.polarj.verify.workload.ClientThreads.Operation;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Clients that lock a few accounts in any order, mode and isolation level, and so wait, time out
 * and deadlock. They write the balances that they have computed, and open and close accounts. The
 * total therefore stays zero only if each lock holds (T1, T2).
 */
@NullMarked
final class HotRows implements ClientGroup {
  private static final int CLIENTS = 3;
  private static final int ACCOUNTS = 6;
  private static final Duration MAX_PAUSE = Duration.ofMillis(300);
  private static final List<String> LEVELS =
      List.of("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE");
  private static final List<String> CLAUSES =
      List.of("FOR UPDATE", "FOR SHARE", "FOR UPDATE NOWAIT");

  /** They read the lock tables while those change. Only an internal error is a finding. */
  private static final List<String> MONITORS =
      List.of(
          "SELECT * FROM performance_schema.data_locks",
          "SELECT * FROM performance_schema.data_lock_waits",
          "SELECT * FROM performance_schema.metadata_locks",
          "SHOW ENGINE INNODB STATUS");

  private static final Set<Integer> CONFLICTS =
      Set.of(
          SqlError.DEADLOCK.code(),
          SqlError.LOCK_WAIT_TIMEOUT.code(),
          SqlError.LOCK_NOWAIT.code(),
          SqlError.DUP_ENTRY.code());

  private final String engine;
  private final String table;
  private final RandomStream seed;

  HotRows(String engine, RandomStream seed) {
    this.engine = engine;
    this.seed = seed;
    table = "trial.hot_" + engine;
  }

  @Override
  public void start(SqlPort port, Starter starter) {
    port.execute(
        "CREATE TABLE IF NOT EXISTS %s (id INT PRIMARY KEY, balance BIGINT, KEY (balance)) ENGINE = %s"
            .formatted(table, engine));
    for (int i = 0; i < CLIENTS; i++) {
      RandomStream random = seed.split("client " + i);
      starter.start("hot rows", 1, statement -> new Session(statement, random));
    }
  }

  @Override
  public void check(SqlPort port) {
    requireZero(port.number("SELECT SUM(balance) FROM " + table));
  }

  private void requireZero(long total) {
    Anomaly.requireEqual("the total of " + table, total, 0L);
  }

  private final class Session implements Operation {
    private final Statement statement;
    private final RandomStream random;

    Session(Statement statement, RandomStream random) throws SQLException {
      this.statement = statement;
      this.random = random;
      statement.execute("SET innodb_lock_wait_timeout = 1, lock_wait_timeout = 1");
    }

    @Override
    public void run() throws SQLException {
      try {
        switch (random.nextInt(20)) {
          case 0 -> readLockedTable();
          case 1 -> statement.execute(anyOf(MONITORS));
          default -> transfer();
        }
      } catch (SQLException e) {
        if (!CONFLICTS.contains(e.getErrorCode())) {
          throw e;
        }
        statement.execute("ROLLBACK");
        statement.execute("UNLOCK TABLES");
      }
    }

    private void readLockedTable() throws SQLException {
      statement.execute("LOCK TABLES " + table + (random.chance(0.5) ? " READ" : " WRITE"));
      requireRepeatable("SELECT SUM(balance * (id + 1)) FROM " + table);
      statement.execute("UNLOCK TABLES");
    }

    private void transfer() throws SQLException {
      String level = anyOf(LEVELS);
      statement.execute("SET SESSION TRANSACTION ISOLATION LEVEL " + level);
      statement.execute("BEGIN");
      if (random.chance(0.2)) {
        scan(level);
      }
      long amount = withdraw(random.nextInt(ACCOUNTS));
      ClientGroup.pauseUpTo(MAX_PAUSE, random);
      deposit(random.nextInt(ACCOUNTS), amount);
      statement.execute("COMMIT");
      requireZero(SqlPort.number(statement, "SELECT SUM(balance) FROM " + table));
    }

    /** A locking scan admits no phantom, or below REPEATABLE READ releases the rows it rejects. */
    private void scan(String level) throws SQLException {
      int from = random.nextInt(ACCOUNTS);
      if (level.equals("READ COMMITTED")) {
        statement.execute(
            "UPDATE %s SET balance = 0 WHERE id >= %d AND ABS(balance) < 0".formatted(table, from));
        statement.execute(
            "SELECT id FROM %s WHERE balance > 0 LIMIT 1 FOR UPDATE SKIP LOCKED".formatted(table));
      } else {
        requireRepeatable(
            "SELECT SUM(balance * (id + 1) + 1) FROM %s WHERE id >= %d FOR SHARE"
                .formatted(table, from));
      }
    }

    private void requireRepeatable(String query) throws SQLException {
      long first = SqlPort.number(statement, query);
      ClientGroup.pauseUpTo(MAX_PAUSE, random);
      Anomaly.requireEqual("a repeated " + query, SqlPort.number(statement, query), first);
    }

    /** Takes some money, or closes the account and takes all of it. */
    private long withdraw(int id) throws SQLException {
      Long balance = lock(id);
      if (balance != null && random.chance(0.3)) {
        statement.execute("DELETE FROM %s WHERE id = %d".formatted(table, id));
        return balance;
      }
      long amount = 1L + random.nextInt(100);
      write(id, balance, -amount);
      return amount;
    }

    private void deposit(int id, long amount) throws SQLException {
      write(id, lock(id), amount);
    }

    private void write(int id, @Nullable Long balance, long change) throws SQLException {
      statement.execute(
          balance == null
              ? "INSERT INTO %s VALUES (%d, %d)".formatted(table, id, change)
              : "UPDATE %s SET balance = %d WHERE id = %d".formatted(table, balance + change, id));
    }

    /** Returns null if the account is closed. */
    private @Nullable Long lock(int id) throws SQLException {
      try (ResultSet row =
          statement.executeQuery(
              "SELECT balance FROM %s WHERE id = %d %s".formatted(table, id, anyOf(CLAUSES)))) {
        return row.next() ? row.getLong(1) : null;
      }
    }

    private String anyOf(List<String> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }
}
