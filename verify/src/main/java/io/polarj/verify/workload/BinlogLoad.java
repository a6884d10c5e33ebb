package io.polarj.verify.workload;

import io.polarj.server.config.StartException;
import io.polarj.sql.error.SqlError;
import io.polarj.testbed.support.Waits;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes transactions to MySQL whose loss or repetition no later one can hide. Each appends rows to
 * a table without a key, and the DDL swaps two such tables.
 */
final class BinlogLoad {
  static final String DATABASE = "chain";

  private static final int ACCOUNTS = 16;
  private static final int TRANSACTIONS_DURING_COPY = 1000;
  private static final int TRANSACTIONS_PER_ROUND = 200;
  private static final List<String> APPENDED = List.of("ledger", "red", "blue", "fired");
  private static final Duration THINK_TIME = Duration.ofMillis(5);

  private final int port;
  private final AtomicLong transactions = new AtomicLong();
  private final CompletableFuture<Void> writer;
  private volatile long limit = TRANSACTIONS_DURING_COPY;
  private volatile boolean withDdl;
  private volatile boolean stopped;

  BinlogLoad(int port, long seed) {
    this.port = port;
    execute(
        port,
        "CREATE DATABASE chain",
        "CREATE TABLE chain.accounts (id INT PRIMARY KEY, balance BIGINT)",
        "INSERT INTO chain.accounts VALUES "
            + IntStream.range(0, ACCOUNTS)
                .mapToObj(id -> "(" + id + ", 0)")
                .collect(Collectors.joining(", ")),
        "CREATE TABLE chain.marks (n BIGINT PRIMARY KEY)");
    APPENDED.forEach(table -> execute(port, "CREATE TABLE chain." + table + " (n BIGINT)"));
    execute(
        port,
        "CREATE TRIGGER chain.fire AFTER INSERT ON chain.ledger FOR EACH ROW INSERT INTO fired VALUES (NEW.n)");
    writer =
        CompletableFuture.runAsync(
            () -> write(new SplittableRandom(seed)), Thread::startVirtualThread);
  }

  /**
   * Lets the writer go on for a while. The limit keeps a slow machine from falling ever further
   * behind. DDL begins only now, because it would make the initial copy start again.
   */
  void beginRound() {
    limit = transactions.get() + TRANSACTIONS_PER_ROUND;
    withDdl = true;
  }

  private void write(SplittableRandom random) {
    try (Connection connection = connect(port);
        Statement statement = connection.createStatement()) {
      statement.execute("USE " + DATABASE);
      while (!stopped) {
        for (String sql :
            transactions.get() < limit
                ? next(random, transactions.incrementAndGet())
                : List.<String>of()) {
          statement.execute(sql);
        }
        LockSupport.parkNanos(THINK_TIME.toNanos());
      }
    } catch (SQLException e) {
      throw new StartException("the writer has failed: " + e.getMessage(), e);
    }
  }

  private List<String> next(SplittableRandom random, long number) {
    String append = "INSERT INTO ledger VALUES (" + number + ")";
    return switch (withDdl ? random.nextInt(100) : 99) {
      case 0, 1, 2 -> List.of("RENAME TABLE red TO swap, blue TO red, swap TO blue");
      case 3 ->
          List.of(
              "CREATE TABLE part AS SELECT * FROM accounts",
              "INSERT INTO red SELECT id FROM part",
              "DROP TABLE part");
      case 4, 5 -> List.of("XA START 'x'", append, "XA END 'x'", "XA PREPARE 'x'", "XA COMMIT 'x'");
      case 6 -> List.of("INSERT INTO blue SELECT " + number + " FROM accounts a, accounts b");
      case 7 -> List.of("BEGIN", append, "ROLLBACK");
      default ->
          List.of(
              "BEGIN",
              append,
              "INSERT INTO red VALUES (" + number + ")",
              "UPDATE accounts SET balance = balance + "
                  + number
                  + " WHERE id = "
                  + random.nextInt(ACCOUNTS),
              "COMMIT");
    };
  }

  /** Commits a transaction that {@link #hasMark} can find, and returns its number. */
  long mark() {
    if (writer.isDone()) {
      writer.join();
    }
    long number = transactions.incrementAndGet();
    execute(port, "INSERT INTO chain.marks VALUES (" + number + ")");
    return number;
  }

  /** The table is missing until the initial copy has reached the server. */
  static boolean hasMark(Connection server, long number) {
    try (Statement statement = server.createStatement();
        ResultSet rows = statement.executeQuery("SELECT n FROM chain.marks WHERE n = " + number)) {
      return rows.next();
    } catch (SQLException e) {
      if (e.getErrorCode() != SqlError.NO_SUCH_TABLE.code()
          && e.getErrorCode() != SqlError.BAD_DB.code()) {
        throw new StartException("the second MySQL reports: " + e.getMessage(), e);
      }
      return false;
    }
  }

  /** A count and a checksum for each table. */
  static List<String> contents(int port) {
    return Stream.concat(
            APPENDED.stream(), Stream.of("marks", "(SELECT id * balance n FROM chain.accounts) a"))
        .flatMap(table ->
            query(
                port,
                "SELECT CONCAT(COUNT(*), '/', COALESCE(SUM(CRC32(n)), 0)) n FROM "
                    + (table.startsWith("(") ? "" : "chain.")
                    + table,
                "n")
                .stream())
        .toList();
  }

  static String replicaError(int port) {
    return Stream.of("Last_IO_Error", "Last_SQL_Error")
        .flatMap(column -> query(port, "SHOW REPLICA STATUS", column).stream())
        .collect(Collectors.joining());
  }

  private static List<String> query(int port, String sql, String column) {
    try (Connection connection = connect(port);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(column));
      }
      return values;
    } catch (SQLException e) {
      throw new StartException("the server on port " + port + " reports: " + e.getMessage(), e);
    }
  }

  static void execute(int port, String... statements) {
    try (Connection connection = connect(port);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    } catch (SQLException e) {
      throw new StartException("the server on port " + port + " reports: " + e.getMessage(), e);
    }
  }

  static Connection connect(int port) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mariadb://127.0.0.1:" + port + "/?user=root&socketTimeout=" + Waits.LIMIT.toMillis());
  }

  void stop() {
    stopped = true;
    writer.join();
  }
}
